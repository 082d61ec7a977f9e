// With land on a ledger, people apply in the browser: a lender who was imported by name, and two heirs.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { join } from "node:path";
import { test } from "node:test";
import { partyOf } from "@attestry/core/register";
import { eventually } from "../../../../ledger/test-kit/chain.ts";
import { localLedger } from "../../../../server/src/anchoring/evm/local.ts";
import { signerOf, startTestServer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { hashOf, person } from "../../../../server/test-kit/register.ts";
import { awaitLedger } from "../../../../server/test-kit/register-sale.ts";
import { countyAt } from "../../../../server/test-kit/registers/county.ts";
import { builtPortal, checkAccessibility, openBrowser, screenshot } from "../../../test-kit/browser.ts";
import { openPhone } from "../../../test-kit/passkeys.ts";
import { testFile } from "../../../test-kit/records.ts";

test("on a ledger an imported lender gets a passkey, and two heirs inherit in one application", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const data = temporaryFolder(t);
  const anchoring = [localLedger({ folder: join(data, "ledger") })];
  const server = await startTestServer(t, { data, anchoring, ledgerRegisters: ["land"], portal: await builtPortal() });
  await awaitLedger(server.url);
  const { admin, anybody } = countyAt(server);
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const own = partyOf(signerOf(privateKey).publicKey);
  const [officer, senior, ana, ben] = [person(), person(), person(), person()];
  await admin.proposeOfficials("land", { officer: [officer.party, own], senior: [senior.party] });
  const holders = [{ name: "E. Old", share: [1, 1] as const }];
  await admin.importRecords("land", {
    records: [{ number: "1", holders, entries: [{ kind: "mortgage", name: "Old Bank" }] }],
  });

  const site = `${server.url.replace("127.0.0.1", "localhost")}/registers/land/apply?record=1`;
  const page = await openPhone(t, `${site}&step=identify`, { passkey: privateKey });
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  /** The applicant holds an office too, so others must approve. */
  const complete = async (name: string): Promise<void> => {
    await page.locator("input[type=file]").setInputFiles(testFile("paper.txt", new TextEncoder().encode(name)));
    await page.getByText("paper.txt").first().waitFor();
    await page.getByText("Whoever applies cannot also approve as an officer.").waitFor();
    await checkAccessibility(page);
    await screenshot(page, `ledger-${name}-form`);
    await press("Apply");
    await press("Approve with your passkey");
    await page.getByRole("heading", { name: "Another officer is needed" }).waitFor();
    await screenshot(page, `ledger-${name}`);
    const read = () => admin.application("land", Number(/applications\/(\d+)/.exec(page.url())?.[1]));
    const application = await read();
    for (const { sign } of [officer, senior])
      await anybody.approve("land", application.application, await sign(hashOf(application)));
    await eventually(read, ({ state }) => state === "registered");
  };

  await press("Use an existing passkey");
  await page.locator("#from").selectOption({ index: 2 });
  await complete("lender");
  assert.equal((await admin.record("land", "1")).entries[0]?.party, own);

  await page.goto(`${site}&step=inherit`);
  await page.locator("#share-of").fill("1/3");
  await page.locator("#to-code").fill(ana.party);
  await press("Another recipient");
  await page.locator("#also-0-code").fill(ben.party);
  await page.locator("#also-0-share").fill("2/3");
  await complete("heirs");
  assert.deepEqual(
    (await admin.record("land", "1")).holders.map(({ party, share }) => [party, share]),
    [[ana.party, "1/3"], [ben.party, "2/3"]], // biome-ignore format: one line
  );
});
