import assert from "node:assert/strict";
import { test } from "node:test";
import { officeAt, paper, startInstruments } from "../../../../../server/test-kit/registers/counter.ts";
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
