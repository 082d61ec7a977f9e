// The notary stops at each commit of a strike in turn, and starts again.
import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { findAllEntries } from "../../../notary/src/log/find-entries.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";

test("after a crash, a lien is struck and its copies are revoked, or neither", async (t) => {
  const data = temporaryFolder(t);
  const { exec } = DatabaseSync.prototype;
  let room = Number.POSITIVE_INFINITY;
  t.mock.method(DatabaseSync.prototype, "exec", function (this: DatabaseSync, sql: string) {
    if (sql === "COMMIT" && this.location()?.endsWith("registers.db") && room-- <= 0)
      throw Object.assign(new Error("database or disk is full"), { code: "ERR_SQLITE_ERROR", errcode: 13 });
    exec.call(this, sql);
  });
  const numbers: string[] = [];
  let isAnswered = false;
  for (let commits = 0; !isAnswered; commits++) {
    await t.test(`it stops after ${commits} commits`, async (t) => {
      const { counter } = await openCounter(t, { data });
      const { scan } = await counter.uploadScan(clerk, testPdf(`lien ${commits}`));
      const lines = [{ role: "grantor", name: "PINE, JO" }];
      const { number } = await counter.recordInstrument(clerk, { scan, values: { kind: "lien" }, lines });
      numbers.push(number);
      await counter.renderPaper(clerk, number, "certified", "en");
      room = commits;
      try {
        await counter.correctIndex(clerk, number, { version: 1, note: "Order", voidedBy: "77", refersOutside: true });
        isAnswered = true;
      } catch (error) {
        assert.equal((error as { code?: string }).code, "UNAVAILABLE_STORAGE");
      }
    });
    room = Number.POSITIVE_INFINITY;
    assert.ok(commits < 20, "the strike succeeds at last");
  }

  await t.test("it starts again", async (t) => {
    const { registers, notary } = await openCounter(t, { data });
    const outcomes = await Array.fromAsync(numbers, async (number) => {
      const { version } = await registers.getRecord(clerk.register, number, anonymousViewer);
      const entries = await findAllEntries(notary, { subject: `register:${clerk.register}/${number}` }, 100);
      const copies = entries.filter(({ statement }) => statement.contentType === "application/pdf");
      return `${version === 2 ? "struck" : "stands"}, ${await notary.statusesOf(copies)}`;
    });
    assert.deepEqual([...new Set(outcomes)], ["stands, in_force", "struck, revoked"]);
    assert.equal(outcomes.at(-2), "struck, revoked", "a start has completed a strike");
  });
  assert.deepEqual(await findingsOf({ data }), []);
});
