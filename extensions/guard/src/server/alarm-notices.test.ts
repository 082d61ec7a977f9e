import assert from "node:assert/strict";
import { test } from "node:test";
import { changedOwner } from "../../test-kit/server/guard.ts";
import { createAlarmNotices } from "./alarm-notices.ts";
import type { NewAlarm } from "./guard-actions.ts";

const county = { name: "county", issuer: "urn:county" };
const found = (...tables: string[]): NewAlarm => ({
  cause: "found ab",
  entryIndex: 7,
  scanNumber: 2,
  findings: tables.map((table) => ({ ...changedOwner, table })),
});

test("each finding of each alarm has a line, which names guard, scan, table and column", () => {
  const notices = createAlarmNotices(county, [found("deeds", "liens"), found("maps")], "noon");
  assert.deepEqual(
    notices.map(({ subject, line }) => [
      subject,
      /^noon Guard county, scan 2: table "(\w+)", 1 row \("owner"\)/.exec(line)?.[1],
    ]),
    ["deeds", "liens", "maps"].map((table) => ["Attestry: a guard raised an alarm", table]),
  );
});

test("findings beyond the eighth are summed up in one line", () => {
  assert.equal(createAlarmNotices(county, [found(..."abcdefghijkl")], "noon").length, 9);
});

test("a scan without a report is named by its entry", () => {
  const findings = [{ reason: "unreported", table: null, columns: [], rows: 0 }];
  const [notice] = createAlarmNotices(county, [{ cause: "unreported ab", entryIndex: 7, findings }], "noon");
  assert.equal(notice?.subject, "Attestry: a guard has stopped reporting");
  assert.match(notice?.line ?? "", /^noon Guard county, entry 7: /);
});
