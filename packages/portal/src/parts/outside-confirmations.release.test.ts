/** What a first-time visitor is told of outside parties, and what the witness's own page then says. */
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { waitFor } from "@attestry/core/internal/every";
import { startWitness } from "../../../notary/src/notary/witness/start-witness.ts";
import { startStandInAuthority } from "../../../notary/test-kit/tsa.ts";
import { openCourt, register } from "../../../registers/test-kit/court.ts";
import type { ServerOptions } from "../../../server/src/app/server.ts";
import type { TestServer } from "../../../server/test-kit/notary.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { look, openBrowser, openPage, startPortal } from "../../test-kit/browser.ts";
import { openTask } from "../../test-kit/checklist.ts";
import { testFile } from "../../test-kit/records.ts";

/** Registers a record, and returns its entry's index once it has a time stamp. */
async function registerStamped(office: TestServer, daysAgo = 0): Promise<number> {
  await office.batch([await office.issuer.statement({ issuedAt: Math.floor(Date.now() / 1000) - daysAgo * 86_400 })]);
  const { size } = office.notary.status.head;
  const isStamped = async () => office.notary.status.anchoring.places[0]?.newestFinal?.size === size;
  assert.ok(await waitFor(isStamped, 30_000, 20));
  return size - 1;
}

/** Opens the page of a witness, which asks the office's address, and returns its outcome. */
async function readOutcome(t: TestContext, link: string, picture: string): Promise<string | null> {
  const page = await (await openBrowser(t))?.newPage();
  assert.ok(page);
  t.after(() => page.close());
  await page.goto(link);
  const outcome = await page
    .locator('[data-outcome]:not([hidden], [data-outcome="checking"])')
    .getAttribute("data-outcome");
  await look(page, picture);
  return outcome;
}

test("a visitor follows a witness's name to its page, which confirms the genuine log and no rebuilt one", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const [data, earlyCopy] = [temporaryFolder(t), temporaryFolder(t)];
  const publicAuthorities = [await startStandInAuthority(t, "Stamps Inc.")];
  const settings: Partial<ServerOptions> = { agency: { name: "Kent County" }, registers: [], publicAuthorities };
  const first = await startPortal(t, { ...settings, data });
  const admin = await openPage(t, `${first.url}/admin`, { signInLink: first.makePortalLink() });
  assert.ok(admin);
  const item = await openTask(admin, "time-stamps");
  await item.getByText("Only a hash leaves the agency").waitFor();
  await look(admin, "checklist-time-stamps");
  await item.getByRole("button", { name: "Turn on public time stamps" }).click();
  await item.getByText("The server asks Stamps Inc. for time stamps.").waitFor();
  await openTask(admin, "trust-file");
  await admin.getByText("The file trusts, as run by Stamps Inc.:").waitFor();
  await admin.goto("about:blank");
  await first.close();
  cpSync(data, earlyCopy, { recursive: true });

  const name = "archives.example.gov";
  const startNamedWitness = async () => {
    const { url, witness, close } = await startWitness({
      data: temporaryFolder(t),
      port: 0,
      name,
      logs: first.notary.verifierKeys,
    });
    t.after(close);
    return { url, verifierKeys: witness.verifierKeys.map(({ text }) => text) };
  };
  const witness = await startNamedWitness();
  const witnessed = { ...settings, runBy: new Map([[name, "State Archives"]]), witnessWait: 20_000 };
  const office = await startPortal(t, { ...witnessed, data, witnesses: [witness] });
  const index = await registerStamped(office);
  await registerStamped(office); // the witness is now ahead of the first record's receipt
  const visitor = await openPage(t, `${office.url}/entry/${index}`);
  assert.ok(visitor);
  const box = visitor.locator(".verdict--open");
  await box.getByText(/^The agency says it was cosigned by State Archives \(.*\)\.$/).waitFor();
  await visitor.locator(".details > summary").click();
  await visitor.getByText(/^Time stamp from Stamps Inc\., .* An authority confirms only a time\./).waitFor();
  await visitor.getByText("only Kent County says who made them").waitFor();
  assert.doesNotMatch(await visitor.locator("main").innerText(), /who signed it and when|Also confirmed|is dated/);
  await look(visitor, "verdict-named-signers");
  const link = (await box.getByRole("link", { name: /^State Archives/ }).getAttribute("href")) ?? "";
  assert.equal(await readOutcome(t, link, "witness-confirms"), "confirmed");
  assert.equal((await fetch(`${witness.url}/?log=another`)).status, 404);
  await visitor.context().route("**/trust.json", (route) => route.abort(), { times: 1 });
  await visitor.reload();
  await box.getByText("No independent confirmation could be checked.").waitFor();

  // The office rebuilds its log with a backdated record, and signs as "State Archives" with a key of its own.
  const rebuilt = await startPortal(t, { ...witnessed, data: earlyCopy, witnesses: [await startNamedWitness()] });
  const backdated = await registerStamped(rebuilt, 400);
  await registerStamped(rebuilt);
  const misled = await openPage(t, `${rebuilt.url}/entry/${backdated}`, { width: "phone" });
  assert.ok(misled);
  await misled.getByText(/^It is dated .*, but was first independently confirmed on/).waitFor();
  assert.doesNotMatch(await misled.locator(".verdict").innerText(), /confirmed by/i);
  assert.equal(await misled.locator(".verdict--open .verdict__late").count(), 1);
  await look(misled, "verdict-backdated");
  await misled.locator(".details > summary").click();
  const forgedLink = new URL((await misled.getByRole("link", { name: /^State Archives/ }).getAttribute("href")) ?? "");
  forgedLink.host = new URL(witness.url).host;
  assert.equal(await readOutcome(t, forgedLink.href, "witness-refuses"), "different");
});

test("an original order has the time stamp of its step, whose proof is not offered for saving", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const publicAuthorities = [await startStandInAuthority(t, "Stamps Inc.")];
  const office = await startPortal(t, { registers: [register], publicAuthorities, publicTimeStamps: true });
  const order = await (await openCourt(office)).enter("PO-1");
  await registerStamped(office);
  const visitor = (await openPage(t, office.url, { width: "phone" })) ?? assert.fail();
  await visitor.locator(".verify > .file-drop input").setInputFiles(testFile("order.pdf", order));
  await visitor.getByText("The agency says it was time-stamped by Stamps Inc..").waitFor();
  // Nor does a link open the order in a tab of its own, which would outlast a session.
  assert.equal(await visitor.locator('a[href^="blob:"]').count(), 0);
});
