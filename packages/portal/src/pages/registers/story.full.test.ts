// A title end to end: import from an office's table, a sale that everybody approves by phone, a court's freeze, and an
// extract that shows whether it is still current.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { partyOf } from "@attestry/core/register";
import type { Page } from "playwright-core";
import { run } from "../../../../cli/test-kit/program.ts";
import { createIssuer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import {
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  screenshot,
  startPortal,
} from "../../../test-kit/browser.ts";
import { makePasskey, openPhone } from "../../../test-kit/passkeys.ts";
import { type TestFile, testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

const deed = testFile("deed.txt", new TextEncoder().encode("Ben Diaz sells his half of KT4711 to Cleo Okafor\n"));
const passport = testFile("passport.txt", new TextEncoder().encode("seen at the desk\n"));

async function look(page: Page, name: string): Promise<void> {
  await page.locator("h1").waitFor();
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, name);
}

/** What a link of the page downloads. */
async function save(page: Page, link: string): Promise<TestFile> {
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: link }).click()]);
  return testFile(download.suggestedFilename(), readFileSync(await download.path()));
}

/** Approves the application whose page is open. */
async function approve(page: Page, becomes: string): Promise<void> {
  await page.getByRole("button", { name: "Approve with your passkey" }).click();
  await page.getByRole("heading", { name: becomes }).first().waitFor();
}

test("a title is sold using only phones, a court freezes it, and its extract shows as outdated", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const site = server.url.replace("127.0.0.1", "localhost"); // passkeys need a host name, not an IP address
  const client = createRegisterClient({ url: server.url, token: server.token });

  const home = temporaryFolder(t);
  const others = Array.from({ length: 9_998 }, (_, at) => `KT${20_000 + at},Holder ${at},1\n`);
  const titles = ["number,holder,share\n", "KT4711,Ana Moreau,1/2\n", "KT4711,Ben Diaz,1/2\n", ...others];
  writeFileSync(join(home, "titles.csv"), titles.join(""));
  const imported = await run(
    ["register", "import", "land", "titles.csv", "--server", server.url, "--data", server.data],
    { home },
  );
  assert.equal(imported.code, 0, imported.stderr);

  const staff = { width: "desktop", ...(await sessionOf({ ...server, url: site }, "Olga", "registrar")) } as const;
  const [olga, sam, judge, ana, ben, cleo] = await Promise.all([
    openPhone(t, `${site}/registers/passkey`, staff),
    openPhone(t, `${site}/registers/passkey`),
    openPhone(t, `${site}/registers/passkey`),
    openPhone(t, `${site}/registers/passkey`),
    openPhone(t, `${site}/registers/passkey`),
    openPhone(t, `${site}/registers/passkey`),
  ]);
  await look(ana, "passkey-new");
  const [officer, senior, court] = [await makePasskey(olga, "Olga"), await makePasskey(sam, "Sam"), await makePasskey(judge, "Judge")]; // biome-ignore format: one line
  await client.proposeOfficials("land", { officer: [officer], senior: [senior], court: [court] });

  // Each owner comes to the desk once to be identified, and controls the title by phone from then on.
  await olga.goto(`${site}/registers/land/records/KT4711`);
  for (const [owner, name] of [
    [ana, "Ana Moreau"],
    [ben, "Ben Diaz"],
  ] as const) {
    // biome-ignore format: one line
    await olga.reload();
    const invitation = olga.locator("details", { hasText: `Add the passkey of ${name}` });
    await invitation.locator("summary").click();
    await owner.goto(await invitation.locator(".hand-over__link").innerText());
    await owner.getByLabel("What should it be called?").fill(name);
    await owner.getByRole("button", { name: "Create a passkey" }).click();
    await owner.locator("input[type=file]").setInputFiles(passport);
    await owner.locator(".outlook .approvals").waitFor();
    await owner.getByRole("button", { name: "Apply" }).click();
    await approve(owner, "You have approved");
    for (const [officer, becomes] of [
      [sam, "You have approved"],
      [olga, "Registered"],
    ] as const) {
      // biome-ignore format: one line
      await officer.goto(owner.url());
      // Only the applicant has signed so far, so the application is hidden. Sam has no account and shows a passkey
      // instead. That pass is still valid for the second owner's application.
      if (officer === sam && owner === ana) await sam.getByRole("button", { name: "Show with your passkey" }).click();
      await approve(officer, becomes);
    }
    await olga.goto(`${site}/registers/land/records/KT4711`);
  }
  await olga.getByRole("button", { name: "Issue an extract" }).click();
  const extract = [await save(olga, "Extract (PDF)"), await save(olga, "Proof file")];
  const onPaper = `${site}/registers/land/extracts/KT4711?version=3`; // the address in the QR code
  await sam.goto(onPaper);
  await sam.getByRole("heading", { name: "This extract is still current" }).waitFor();

  // Ben sells, and Cleo takes a mortgage.
  const code = await makePasskey(cleo, "Cleo");
  await ben.goto(`${site}/registers/land/records/KT4711`);
  await look(ben, "record-phone");
  await ben.getByRole("link", { name: "Apply for a change" }).click();
  await ben.getByRole("link", { name: "Transfer" }).waitFor();
  await look(ben, "apply-choose-phone");
  await ben.getByRole("link", { name: "Transfer" }).click();
  await ben.locator("#to-code").fill(code);
  await ben.locator("#to-name").fill("Cleo Okafor");
  await ben.getByLabel("Entry", { exact: true }).selectOption("mortgage");
  await ben.locator("#whose-code").fill(partyOf(createIssuer().signer.publicKey));
  await ben.locator("#whose-name").fill("Kent Bank");
  await ben.getByLabel("Amount", { exact: true }).fill("€250.000");
  await ben.getByText("That is €250,000.00.").waitFor();
  await ben.getByText("The supporting document is missing.").waitFor();
  await ben.locator("input[type=file]").setInputFiles(deed);
  await ben.locator(".outlook .approvals").waitFor();
  await look(ben, "apply-transfer-phone");
  await ben.getByRole("button", { name: "Apply" }).click();
  await approve(ben, "You have approved");

  await cleo.goto(ben.url());
  await cleo.getByRole("heading", { name: "Your approval is needed" }).waitFor();
  await cleo.getByText("Kent Bank").first().waitFor();
  await cleo.locator("input[type=file]").setInputFiles(passport);
  await cleo.getByText("No, this is another file.").waitFor();
  await cleo.locator("input[type=file]").setInputFiles(deed);
  await cleo.getByText("Yes, this is the document.").waitFor();
  await look(cleo, "approve-phone");
  await approve(cleo, "You have approved");
  await ana.goto(`${site}/registers/passkey`);
  await ana.getByRole("link", { name: "Transfer" }).click(); // the mortgage burdens her half as well
  await approve(ana, "You have approved");
  await olga.goto(`${site}/registers/land/work?mine`);
  await olga.getByRole("link", { name: "Transfer" }).waitFor();
  await look(olga, "work-list");
  await olga.getByRole("link", { name: "Transfer" }).click();
  await olga.getByRole("heading", { name: "Your approval is needed" }).waitFor();
  await look(olga, "approve-desktop");
  await approve(olga, "Registered");

  // A court freezes the title.
  await judge.goto(`${site}/registers/land/apply?record=KT4711&step=freeze`);
  await judge.locator("input[type=file]").setInputFiles(testFile("order.txt", new TextEncoder().encode("Frozen.\n")));
  await judge.locator(".outlook .approvals").waitFor();
  await judge.getByRole("button", { name: "Apply" }).click();
  await approve(judge, "Registered"); // the freeze takes effect at once
  await ana.goto(`${site}/registers/land/records/KT4711`);
  await ana.getByText("A court has frozen this record.").waitFor();
  await look(ana, "record-frozen-phone");

  // Whoever has the old extract learns that it is no longer current, with the paper or with the file.
  await sam.goto(onPaper);
  await sam.getByRole("heading", { name: "No longer current" }).waitFor();
  await sam.getByText("Transfer").waitFor();
  assert.doesNotMatch(await sam.locator("main").innerText(), /Moreau|Diaz|Okafor/);
  await sam.locator("input[type=file]").setInputFiles(deed);
  await sam.getByText("This notary has issued no such file.").waitFor();
  await sam.locator("input[type=file]").setInputFiles(extract[0] as TestFile);
  await sam.getByText("Genuine.").waitFor();
  await look(sam, "extract-phone");
  await sam.goto(site);
  await sam.locator(".file-drop input").first().setInputFiles(extract);
  await sam.locator('.verdict[data-outcome="superseded"]').waitFor();
  assert.equal(await sam.locator(".verdict h2").innerText(), "No longer current");
  assert.match(await sam.locator(".summary").innerText(), /KT4711 of the register “land”, version 3/);
  await sam.goto(`${site}/registers/births`); // an address that people shorten by hand
  assert.equal(await sam.locator("select").inputValue(), "births");
});
