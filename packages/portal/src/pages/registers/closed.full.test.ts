// A closed register in the browser: a stranger sees nothing, and a mother without an account declares and follows a birth.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { test } from "node:test";
import { partyOf } from "@attestry/core/register";
import { countyAt, createPeople, populate } from "../../../../registers/test-kit/county.ts";
import { hashOf } from "../../../../registers/test-kit/register.ts";
import { signerOf, startTestServer } from "../../../../server/test-kit/notary.ts";
import { builtPortal, checkAccessibility, openBrowser, screenshot } from "../../../test-kit/browser.ts";
import { openPhone } from "../../../test-kit/passkeys.ts";

test("a birth is shown to its mother's passkey, and to nobody else", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startTestServer(t, { portal: await builtPortal() });
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const site = `${server.url.replace("127.0.0.1", "localhost")}/registers`;
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const page = await openPhone(t, `${site}/births/apply?step=declare`, { passkey: privateKey });
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();

  await press("Use an existing passkey");
  await page.locator("#set-name").fill("Ana Diaz");
  await press("Apply");
  await press("Approve with your passkey");
  await page.getByRole("heading", { name: "You have approved" }).waitFor();
  await screenshot(page, "closed-application-party");
  const [{ application, record } = { application: 0, record: "" }] = (await county.admin.applications("births"))
    .applications;
  const signed = await people.clerk.sign(hashOf(await county.admin.application("births", application)));
  assert.equal((await county.anybody.approve("births", application, signed)).state, "registered");

  await press("Show only what is public");
  await page.getByText("There is no such application, or it is not public.").waitFor();
  await page.goto(`${site}/births/records/${record}`);
  await page.getByText("There is no record with this number, or it is not public.").waitFor();
  await page.getByRole("heading", { name: "Does it concern you?" }).waitFor();
  await checkAccessibility(page);
  await screenshot(page, "closed-record-stranger");

  await page.evaluate(() => localStorage.clear()); // as on another device, which has not stored the public key
  await press("Show with your passkey");
  await page.getByText("You see only part of the record.").waitFor();
  await page.getByRole("heading", { name: "You are recognized by your passkey" }).waitFor();
  await screenshot(page, "closed-record-party");
  await page.goto(`${site}/births/records/B1`);
  await page.getByText("There is no record with this number, or it is not public.").waitFor();
});

test("an application with free text is shown only to its parties until the seller approves", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startTestServer(t, { portal: await builtPortal() });
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const seller = partyOf(signerOf(privateKey).publicKey);
  const holders = [{ name: "C. Roe", key: seller, share: [1, 1] as const }];
  await county.admin.importRecords("land", { records: [{ number: "2", holders }] });
  const change = [{ verb: "move", from: { party: seller }, to: { party: people.buyer.party }, share: [1, 1] }] as const;
  const sale = await county.apply({ about: ["land", "2", "transfer"], change, set: { deposit: "10" } }, people.buyer);

  const link = `${server.url.replace("127.0.0.1", "localhost")}/registers/land/applications/${sale.application}`;
  const page = await openPhone(t, link, { passkey: privateKey });
  await page.getByText("If it concerns you, show your passkey below.").waitFor();
  await page.getByRole("button", { name: "Show with your passkey" }).click();
  await page.getByText("deposit").first().waitFor();
  await page.getByRole("button", { name: "Approve with your passkey" }).click();
  await page.getByRole("heading", { name: "You have approved" }).waitFor();
  assert.equal((await county.anybody.application("land", sale.application)).state, "waiting");
});
