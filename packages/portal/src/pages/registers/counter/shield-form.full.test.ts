import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { officeAt, paper, startInstruments } from "../../../../../registers/test-kit/counter.ts";
import { clerk, openCounter } from "../../../../../registers/test-kit/open-counter.ts";
import { temporaryFolder } from "../../../../../server/test-kit/notary.ts";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";
import { words } from "../../../words/en/register-counter.ts";

test("a clerk confirms a person's other instruments, leaves out a namesake, and saves once", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const { record, stranger, anybody } = officeAt(server.url, await startInstruments(server));
  async function recordFor(kind: string, name: string): Promise<string> {
    const lines = Object.entries({ grantor: name, grantee: "FIRST BANK", parcel: "12-345" }).map(([role, name]) => ({
      role,
      name,
    }));
    return (await record(await paper(name), kind, "", "", { lines })).number;
  }
  const deed = await recordFor("deed", "QUILL, ANN");
  const mortgage = await recordFor("mortgage", "Ann M Quill");
  const namesake = await recordFor("lien", "QUILL, ANN B");
  const similar = await recordFor("lien", "QUILL, ANNETTE");
  await recordFor("lease", "LARCH, ANN");
  const findPublic = async (text: string) =>
    (await anybody.search("instruments", text)).map(({ number }) => number).sort();

  const page = await openPage(
    t,
    `${server.url}/registers/instruments/records/${deed}`,
    await sessionOf(server, "Rita", "registrar"),
  );
  assert.ok(page);
  const save = page.getByRole("button", { name: words.submitShield });
  await page.locator("summary", { hasText: words.shield }).click();
  for (const label of ["QUILL, ANN", "12-345"]) await page.getByLabel(label, { exact: true }).check();
  await page.getByLabel("Grantor: QUILL, ANN B").uncheck();
  await page.getByLabel(words.others.otherName).fill("Ann Larch");
  await save.click();
  await page.getByText(words.others.checkFirst).waitFor();
  await page.getByText(words.others.willShield(2)).waitFor();
  assert.equal((await findPublic("12-345")).length, 5);

  const halfDone = {
    code: "UNAVAILABLE_STORAGE",
    detail: "Stopped",
    data: { fault: "half_shielded", numbers: [mortgage, deed] },
  };
  await page.route("**/shielding", (route) =>
    route.fulfill({ status: 503, contentType: "application/problem+json", json: halfDone }),
  );
  await save.click();
  await page.getByText(words.others.halfDone(mortgage)).waitFor();
  await look(page, "counter-shield-person");
  await page.unroute("**/shielding");

  await save.click();
  await page.getByText(words.others.shielded).waitFor();
  for (const text of ["Ann", "12-345"]) assert.deepEqual(await findPublic(text), [namesake, similar]);
  await assert.rejects(stranger.paper(mortgage, "certified-copy"), { code: "POLICY_FORBIDDEN" });
  assert.equal(await page.getByLabel("Grantor: QUILL, ANN B").isChecked(), false, "the next save leaves her out too");
});

test("the page says what its own instrument still shows of the person, also after a save that was cut off", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const data = temporaryFolder(t);
  const [name, otherSpelling, formerValue] = ["LARK, EVA", "Eva M Lark", "File of Eva Lark"];
  let number = "";
  await t.test("the save stops before it erases", async (t) => {
    const { counter, registers } = await openCounter(t, { data });
    const { scan } = await counter.uploadScan(clerk, await paper(name));
    const lines = Object.entries({ grantor: name, grantee: otherSpelling }).map(([role, name]) => ({ role, name }));
    ({ number } = await counter.recordInstrument(clerk, { scan, values: { kind: "deed", book: formerValue }, lines }));
    await counter.correctIndex(clerk, number, { version: 1, note: "Misread", values: { book: "12/34" } });
    const { context } = registers.keeper;
    const transact = t.mock.method(context, "transact", context.transact);
    transact.mock.mockImplementationOnce(() => Promise.reject(new AttestryError("UNAVAILABLE_STORAGE")), 1);
    await assert.rejects(counter.shieldNames(clerk, number, { version: 2, names: [name] }), /Shielding stopped/);
  });
  const server = await startPortal(t, { data, registers: [clerk.register] });
  const path = `/registers/instruments/records/${number}`;
  const page = await openPage(t, server.url + path, await sessionOf(server, "Rita", "registrar"));
  assert.ok(page);
  async function checkAndSave(labels: readonly string[], left: readonly string[]): Promise<void> {
    assert.ok(page);
    for (const label of labels) await page.getByLabel(label, { exact: true }).check();
    await page.getByText(words.others.none).waitFor();
    const saved = page.waitForResponse(`**${path}`);
    await page.getByRole("button", { name: words.submitShield }).click();
    await saved;
    await page.getByLabel(labels[0] ?? "", { exact: true }).waitFor({ state: "detached" });
    if (left.length > 0) await page.getByText(words.others.alsoHere(left.join("; "))).waitFor();
  }

  const stillPublic = page.getByText(words.stillPublic(name));
  await stillPublic.waitFor();
  await page.locator("summary", { hasText: words.shield }).click();
  await page.getByText(words.others.alsoHere([name, otherSpelling, formerValue].join("; "))).waitFor();
  await look(page, "counter-shield-cut-off");
  await checkAndSave([name], [otherSpelling, formerValue]);
  assert.equal(await stillPublic.count(), 0);
  await checkAndSave([otherSpelling, formerValue], []);
  assert.doesNotMatch(await (await server.fetch(`/v1${path}`)).text(), /lark/i);
});
