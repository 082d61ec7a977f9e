// Casework in the browser: a bank is identified once, and a clerk sells for an owner who has no device.

import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient, type OldRecord } from "@attestry/core/client";
import type { Page } from "playwright-core";
import { hashOf, tokenWith } from "../../../../registers/test-kit/register.ts";
import { look, openBrowser, startPortal } from "../../../test-kit/browser.ts";
import { fill } from "../../../test-kit/office/day.ts";
import { openOwnPhone, passkeyHolder } from "../../../test-kit/passkeys.ts";
import { testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";
import { words as spanish } from "../../words/es/register-application.ts";

const file = (name: string, text: string): ReturnType<typeof testFile> =>
  testFile(name, new TextEncoder().encode(text));
const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();

test("an office identifies a bank once, acts on a signed paper, reads the deed and asks for more", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, {});
  const token = await tokenWith(server, "registrar");
  const registrar = createRegisterClient({ url: server.url, token });
  const administrator = createRegisterClient({ url: server.url, token: server.token });
  const [officer, senior, clerk, bank] = [passkeyHolder(), passkeyHolder(), passkeyHolder(), passkeyHolder()];
  await administrator.proposeOfficials("land", {
    officer: [officer.party],
    senior: [senior.party],
    clerk: [clerk.party],
  });
  await administrator.proposeOfficials("births", { clerk: [clerk.party] });
  const title = (number: string, name: string, lender: string): OldRecord => ({
    number,
    holders: [{ name, share: [1, 1] }],
    parcels: [{ number: `02-022-00${number}` }],
    entries: [{ kind: "mortgage", name: lender }],
    fields: { address: `${number} Mill Lane, Kent` },
  });
  const records = [
    title("1", "Ana Moreau", "Old Bank"),
    title("2", "Ben Diaz", "OLD BANK"),
    title("3", "Eva Roe", "Old Bank of Leeds"),
  ];
  await registrar.importRecords("land", { records });
  const site = `${server.url.replace("127.0.0.1", "localhost")}/registers`;

  const desk = await openOwnPhone(t, `${site}?in=land&q=moreau`, officer, {
    width: "desktop",
    ...(await sessionOf({ ...server, url: new URL(site).origin }, "Olga", "registrar")),
  });
  await desk.getByText("1 Mill Lane, Kent · Ana Moreau").waitFor();
  await look(desk, "casework-search");
  await desk.getByRole("link", { name: "1", exact: true }).click();
  await desk.getByRole("link", { name: "Identify Old Bank once" }).click();
  await fill(desk, "their-code", bank.party);
  await desk.locator("input[type=file]").setInputFiles(file("charter.txt", "The bank's charter"));
  await look(desk, "casework-identify");
  await press(desk, "Apply and approve with your passkey");
  await desk.waitForURL("**/applications/*");
  await desk.getByText(`must show ${bank.party.slice(0, 4)}`).waitFor();
  const pending = (await registrar.applications("land", { state: "waiting" })).applications;
  assert.deepEqual(
    pending.map(({ record }) => record),
    ["2", "1"],
  );
  const approveAs = async (who: typeof senior, application: number): Promise<void> => {
    await registrar.approve(
      "land",
      application,
      await who.sign(hashOf(await registrar.application("land", application))),
    );
  };
  for (const { application } of pending) for (const who of [clerk, senior]) await approveAs(who, application);

  const lender = await openOwnPhone(t, desk.url(), bank);
  await lender.getByRole("button", { name: "Approve all 2" }).waitFor();
  assert.doesNotMatch(await lender.locator("main").innerText(), /Person \w{4} \w{4}|Old Bank/);
  await press(lender, "Show with your passkey");
  await lender.locator(".together").getByText("OLD BANK", { exact: true }).waitFor();
  await look(lender, "casework-together");
  await press(lender, "Approve all 2");
  await lender.getByRole("heading", { name: "Registered" }).waitFor();
  assert.equal((await registrar.record("land", "2")).entries[0]?.party, bank.party);

  const counter = await openOwnPhone(t, `${site}/land/apply?record=1&step=dealing-on-paper`, clerk);
  await counter.locator("#from").selectOption({ index: 1 });
  await counter.locator("#to-name").fill("Carl Ruiz");
  await counter.locator("fieldset.choices input").check();
  await counter.locator("input[type=file]").setInputFiles(file("deed.txt", "Ana Moreau sells to Carl Ruiz."));
  await counter.getByLabel("Send a copy to the agency").waitFor();
  await look(counter, "casework-on-paper");
  await press(counter, "Apply");
  await counter.getByText("once an owner or another deciding official has approved").waitFor();
  const fullDisk = { status: 503, contentType: "application/problem+json", json: { code: "UNAVAILABLE_STORAGE" } };
  await counter.route(/\/documents\?name=/, (route) => route.fulfill(fullDisk));
  await press(counter, "Approve with your passkey");
  await counter.getByText("The system cannot save anything right now.").waitFor();
  await counter.getByRole("heading", { name: "the agency has not received your documents" }).waitFor();
  await look(counter, "casework-unsent");
  await counter.unrouteAll();
  await press(counter, "Send again: deed.txt");
  await counter.getByText("The agency has received what you sent.").waitFor();
  const sale = Number(/applications\/(\d+)/.exec(counter.url())?.[1]);

  await desk.goto(`${site}/land/applications/${sale}`);
  await press(desk, "Read deed.txt");
  await desk.getByText("Ana Moreau sells to Carl Ruiz.").waitFor();
  await desk.getByRole("heading", { name: "Ask for more" }).click();
  await desk.getByLabel("What is needed").fill("The seller’s passport");
  await press(desk, "Ask the parties");
  await desk.getByText("not answered yet").waitFor();
  await look(desk, "casework-examiner");

  await counter.goto(`${site}/land/applications/${sale}?lang=es`);
  await counter.getByText("The seller’s passport").waitFor();
  await press(counter, spanish.documents.add);
  await counter.locator("input[type=file]").first().setInputFiles(file("passport.txt", "A passport"));
  await counter.getByText(spanish.requests.answered).waitFor();
  await look(counter, "casework-answered-es");
  await desk.goto(`${site}/land/work`);
  await desk.getByText("The request for more information was answered. It is the agency’s turn.").waitFor();
  await desk.getByText("Still to approve: Old Bank; The registrar").waitFor();
  await look(desk, "casework-work-list");
  for (const who of [officer, senior, bank]) await approveAs(who, sale);
  await desk.goto(`${site}/land/records/1`);
  await desk.getByText("The clerk acted for those without a passkey, on a signed paper document.").waitFor();
  await desk.locator(".holders").getByText("Carl Ruiz").waitFor();
  await look(desk, "casework-history");

  await counter.goto(`${site}/births/apply?step=declare-on-paper&lang=en`);
  await counter.locator("#set-date-of-birth").fill("2931-02-03");
  await counter.locator("#set-sex").selectOption("Female");
  await counter.locator("input[type=file]").setInputFiles(file("form.txt", "A declaration"));
  await counter.getByLabel("Send a copy to the agency").waitFor();
  await press(counter, "Apply");
  await counter.getByText("This day is in the future.").waitFor();
  await look(counter, "casework-birth");
  await counter.locator("#set-date-of-birth").fill("2026-02-03");
  await press(counter, "Apply");
  await press(counter, "Approve with your passkey");
  await counter.getByRole("link", { name: /^Record B-\d{4}-1$/ }).waitFor();
  await counter.getByRole("button", { name: "Read form.txt" }).waitFor();
});
