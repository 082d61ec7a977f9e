/** What a notary sends to SQL Server about locks and silent sessions, against a stand-in that records the statements. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { NamedStatement } from "../../../test-kit/sqlserver/named-statement.ts";
import { recordingDatabase } from "../../../test-kit/sqlserver/recorder.ts";
import { endSilentSessionsSql, watchSilentSessions } from "./silent-sessions.ts";
import { tryLock } from "./transaction-lock.ts";

for (const { mayEnd, hasPeers, warnings } of [
  { mayEnd: 1, hasPeers: true, warnings: 0 },
  { mayEnd: 0, hasPeers: false, warnings: 0 },
  { mayEnd: 0, hasPeers: true, warnings: 1 },
])
  test(`a user ${mayEnd ? "with" : "without"} the permissions, ${hasPeers ? "among others" : "alone"}, is warned ${warnings} times`, async (t) => {
    const sent = new Map<string, NamedStatement>();
    const database = await recordingDatabase("silence", sent, () => [{ mayEnd }]);
    const warn = t.mock.fn();
    const watch = watchSilentSessions(database, () => hasPeers, { warn });
    t.after(() => watch.stop().then(database.close));
    await watch.run();
    await watch.run();
    assert.deepEqual(sent.get(endSilentSessionsSql)?.values, [10_000]);
    assert.equal(warn.mock.callCount(), warnings);
  });

test("a lock belongs to an open transaction, which its holder keeps from looking silent", async (t) => {
  const sent = new Map<string, NamedStatement>();
  const database = await recordingDatabase("lock", sent, () => []);
  t.after(database.close);
  t.mock.timers.enable({ apis: ["setTimeout"] });
  sent.clear();
  const lock = await tryLock(database, { postgres: 1, sqlserver: "sample" });
  t.mock.timers.tick(1000);
  await new Promise(setImmediate);
  await lock?.[Symbol.asyncDispose]();
  assert.match(
    [...sent.keys()].join("|"),
    /^BEGIN TRANSACTION\|.*@LockOwner = N'Transaction'.*\|SELECT 1\|.*ROLLBACK/s,
  );
});
