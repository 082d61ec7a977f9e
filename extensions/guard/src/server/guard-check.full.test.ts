import assert from "node:assert/strict";
import { test } from "node:test";
import { createGuardClient, createNotaryClient } from "@attestry/core/client";
import { listFindings } from "../../../../packages/server/test-kit/list-findings.ts";
import { startTestServer } from "../../../../packages/server/test-kit/notary.ts";
import { inventGuard } from "../../test-kit/server/guard.ts";

const hourMs = 3_600_000;

test("a guard that is not watching warns until it is mended or retired", async (t) => {
  let aheadMs = 0;
  const server = await startTestServer(t, { registers: [], clock: () => Date.now() + aheadMs });
  const notary = createNotaryClient({ url: server.url });
  const guards = createGuardClient({ url: server.url, token: server.token });
  const scan = inventGuard("county", server.issuer);
  const unreadable = { reason: "table-unreadable", table: "liens", columns: [], rows: 0 };
  await notary.reportScans([await scan(server, { notices: [unreadable] })]);
  assert.deepEqual(await listFindings(server, "guards"), ["guard-unreadable county"]);
  aheadMs = 37 * hourMs;
  assert.deepEqual(await listFindings(server, "guards"), ["guard-unscheduled county", "guard-unreadable county"]);
  for (const hasRules of [false, undefined]) {
    await notary.reportScans([await scan(server, { hasRules })]);
    assert.deepEqual(await listFindings(server, "guards"), ["guard-no-rules county"]);
  }
  await notary.reportScans([await scan(server, { every: 3600 })]);
  assert.deepEqual(await listFindings(server, "guards"), ["guard-working county"]);

  aheadMs += 2 * hourMs;
  const [county] = await guards.list();
  assert.ok(county);
  // With three servers, each answers once, and so has seen the alarm before another server acknowledges it.
  for (const _ of [1, 2, 3])
    assert.deepEqual(await listFindings(server, "guards"), ["guard-alarm undefined", "guard-overdue county"]);
  const alarmIds = county.alarms.map(({ id }) => id);
  await guards.acknowledge(alarmIds, "DBA is informed");
  assert.deepEqual(await listFindings(server, "guards"), ["guard-overdue county"]);
  assert.equal((await guards.retire(county, "shut down")).retired?.reason, "shut down");
  assert.deepEqual(await listFindings(server, "guards"), []);
});
