// Somebody new makes a register of dog licenses as docs/registers/make-a-register.md says, and a dog's owner gets the certificate.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import type { Locator, Page } from "playwright-core";
import { textOf } from "../../../../../registers/test-kit/counter.ts";
import { look, openBrowser, startPortal } from "../../../../test-kit/browser.ts";
import { approve, follow, heading, press, save, sees } from "../../../../test-kit/office/day.ts";
import { openPhone } from "../../../../test-kit/passkeys.ts";
import { acceptInvitation, appoint, goTo } from "../../../../test-kit/people.ts";
import { recordHref } from "../register-hrefs.ts";

const skip = spawnSync("pdftotext", ["-v"]).error ? "pdftotext is not installed: apt-get install poppler-utils" : false;

const write = (within: Page | Locator, label: string, text: string): Promise<void> =>
  within.getByLabel(label, { exact: true }).fill(text);

test("an administrator makes a register of dog licenses from a template, and later changes it", {
  skip,
}, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { agency: { name: "Kent County" } });
  const anybody = createRegisterClient({ url: server.url });
  const desk = await acceptInvitation(t, (await server.inviteAdministrator()).link, { name: "Ana Lee" });
  const panel = (name: string): Locator => desk.getByRole("group", { name, exact: true });
  const opened = async (name: string): Promise<Locator> => {
    await panel(name).locator("summary").click();
    return panel(name);
  };
  await goTo(desk, "/admin");
  await follow(desk, "Registers and their forms");
  await follow(desk, "Start from “Recorded instruments”");
  await press(desk, "See the form and the certificate");
  await desk.getByRole("region", { name: "The form" }).getByLabel("Grantor").waitFor();
  const stamp = desk.getByRole("region", { name: "The stamp and the fees" }).getByRole("button", { name: "Save" });
  assert.match(textOf((await save(stamp)).buffer), /Receipt.*\d{4}-000000.*Further pages.*Total\s+\$27\.00/s);
  assert.equal(await desk.getByText("before version").count(), 0);
  await look(desk, "counter-specimen");
  await goTo(desk, "/admin/registers");
  await follow(desk, "Start from “Register of licenses”");
  await write(desk, "Title of the register", "Land");
  await press(desk, "See the form and the certificate");
  await sees(desk, "A register has this short name already");
  await write(desk, "Title of the register", "Dog licenses");
  await write(desk, "Text before each number", "DL-");
  for (const field of ["Category", "Premises"])
    await (await opened(field)).getByRole("button", { name: "Remove the field" }).click();
  await write(await opened("Name"), "Label", "Dog’s name");
  await write(desk, "Label of a new field", "Size");
  await press(desk, "Add the field");
  await panel("Size").getByLabel("What is entered").selectOption("choice");
  await panel("Size").getByLabel("It is printed on").check();
  await press(desk, "See the form and the certificate");
  await sees(desk, "Check the field “size”. A choice needs an option.");
  for (const option of ["Small", "Very large"]) {
    await write(desk, "A new option", option);
    await press(desk, "Add the option");
  }
  await write(desk, "Title of the certificate", "Dog license");
  await look(desk, "register-design");
  assert.doesNotMatch((await desk.locator("main").textContent()) ?? "", /\[|\{"|":/, "the page shows no JSON");
  await press(desk, "See the form and the certificate");
  await desk.getByRole("region", { name: "The form" }).getByLabel("Size").waitFor();
  await desk.getByRole("region", { name: "Dog license" }).getByRole("button", { name: "Save" }).waitFor();
  await look(desk, "register-specimen");
  await assert.rejects(anybody.rules("dog-licenses"), { code: "NOT_FOUND" }, "looking makes nothing");
  await press(desk, "Create the register");
  await heading(desk, "The register was created");
  await appoint(desk, "Dog licenses", [["The licensing officer", "Ana Lee"]]);

  const phone = await openPhone(t, new URL("/", desk.url()).href);
  await follow(phone, "Application for a license");
  await write(phone, "Dog’s name", "Rex");
  await phone.getByLabel("Size").selectOption("Very large");
  await write(phone, "Your full name", "Olive Owner");
  assert.match(await phone.locator("#set-name-hint").innerText(), /It is published/);
  assert.match(await phone.locator("#set-size-hint").innerText(), /not published, but certificates show it/);
  assert.doesNotMatch((await phone.locator("form.apply").textContent()) ?? "", /parcel|share|whole|code/i);
  await look(phone, "dog-form");
  await press(phone, "Create a passkey");
  await press(phone, "Apply");
  await approve(phone);

  // New words end no pending application.
  await goTo(desk, "/admin/registers");
  await follow(desk, "Change “Dog licenses”");
  await write(await opened("Size"), "Label", "Size of the dog");
  assert.ok(await panel("Size of the dog").getByLabel("Anyone can read it").isDisabled());
  await press(desk, "See the form and the certificate");
  await press(desk, "Save the changes");
  await heading(desk, "The changes are saved");

  await goTo(desk, "/registers/passkey");
  await desk.getByRole("link", { name: /^Application for/ }).waitFor();
  await goTo(desk, "/registers/mine");
  await desk
    .getByRole("region", { name: "What awaits you" })
    .getByRole("link", { name: /^Application for/ })
    .click();
  await sees(desk, "Size of the dog: Very large");
  await approve(desk, "Registered");
  await desk.getByRole("link", { name: /^Record DL-/ }).click();
  await follow(desk, "Apply for a change");
  await follow(desk, "Issue of the license");
  await write(desk, "Valid until", "2099-01-31");
  await press(desk, "Apply");
  await approve(desk, "Registered");

  await phone.evaluate(() => sessionStorage.clear());
  await goTo(phone, "/registers/mine");
  await press(phone, "Show with your passkey");
  const certificate = await save(phone.getByRole("button", { name: "Get the dog license (PDF)" }));
  await look(phone, "dog-certificate");
  const { stdout } = spawnSync("pdftotext", ["-layout", "-", "-"], { input: certificate.buffer, encoding: "utf8" });
  assert.match(stdout, /Dog license.*Rex.*Size of the dog.*Very large/is);

  // A register with records gets a field and an option, once its officer has approved.
  await goTo(desk, "/admin/registers");
  await follow(desk, "Change “Dog licenses”");
  await write(await opened("Size of the dog"), "A new option", "Medium");
  await press(desk, "Add the option");
  assert.equal(await desk.getByRole("button", { name: /^Remove option/ }).count(), 1);
  await write(desk, "Label of a new field", "Breed");
  await press(desk, "Add the field");
  await panel("Breed").getByLabel("Anyone can read it").check();
  await press(desk, "See the form and the certificate");
  await sees(desk, "New field “Breed”, which anyone can read");
  await look(desk, "register-change");
  await press(desk, "Propose the change");
  await heading(desk, "The change awaits approval");
  assert.doesNotMatch((await anybody.rules("dog-licenses")).text, /breed/);
  await follow(desk, "See what awaits approval");
  await sees(desk, "New option “Medium” for “Size of the dog”");
  await look(desk, "register-change-proposed");
  await press(desk, "Approve with your passkey");
  await sees(desk, "No change awaits approval");

  // A day that makes no sense stops the officer with a question.
  const [{ number = "" } = {}] = await anybody.search("dog-licenses", "Rex");
  await goTo(desk, recordHref("dog-licenses", number));
  await follow(desk, "Apply for a change");
  await follow(desk, "Correction");
  await write(desk, "Breed", "Collie");
  await desk.getByLabel("Size of the dog").selectOption("Medium");
  await write(desk, "Valid until", "2001-01-31");
  await press(desk, "Apply");
  await press(desk, "Approve with your passkey");
  await sees(desk, "The license ends before it takes effect. Why?");
  await write(desk, "Your answer", "It was issued on paper in 2000.");
  await look(desk, "date-question");
  await press(desk, "Answer and approve");
  await desk.getByRole("region", { name: "Questions about the dates" }).getByText("issued on paper").waitFor();
  await look(desk, "date-answered");
});
