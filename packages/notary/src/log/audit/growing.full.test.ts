import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { collectAudit, openSequencer, origin, sampleEntry, temporaryFolder } from "../../../test-kit/log/sample-log.ts";
import type { LogStore } from "../store/log-store.ts";
import { openSqliteStore } from "../store/sqlite/sqlite-log-store.ts";

/** Audits a log that gets `growth` more entries before each page is read. Returns how many rows were read. */
async function rowsRead(t: TestContext, size: number, growth: number): Promise<number> {
  const store = openSqliteStore({ folder: temporaryFolder(t), origin });
  const sequencer = await openSequencer(store);
  let [made, pages, rows] = [0, 0, 0];
  const add = (length: number) => sequencer.submit(Array.from({ length }, () => sampleEntry(`entry-${made}`, ++made)));
  const scan: LogStore["scan"] = async (table, after, limit) => {
    assert.ok(++pages < 80, "the audit follows the log"); // the audit reports this error as a finding
    if (growth > 0) await add(growth);
    const page = await store.scan(table, after, limit);
    rows += page.length;
    return page;
  };
  try {
    while (made < size) await add(500);
    const { findings, summary } = await collectAudit({ ...store, scan });
    assert.deepEqual([findings, summary.head?.size], [[], size]);
    return rows;
  } finally {
    await sequencer.close();
    await store.close();
  }
}

test("an audit ends even if every table gets new rows before each page is read", async (t) => {
  await rowsRead(t, 500, 256);
});

test("the rows that an audit reads are proportional to the entries", async (t) => {
  assert.ok((await rowsRead(t, 4000, 0)) <= 8 * (await rowsRead(t, 500, 0)));
});
