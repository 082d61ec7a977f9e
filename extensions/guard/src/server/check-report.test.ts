import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeHex, type Statement } from "@attestry/core";
import { encodeScan, encodeScanReport, guardSubject, hashDocument, scanContentType } from "@attestry/core/row";
import type { FoundEntry } from "../../../../packages/notary/src/log/find-entries.ts";
import { changedOwner } from "../../test-kit/server/guard.ts";
import { checkReport } from "./check-report.ts";

const anyHash = hashDocument("");
const found = { salt: anyHash, changes: anyHash, every: null, tables: [], alarms: [changedOwner], notices: [] };
const report = encodeScanReport(found);

function check({ guard = "county", statement = {} as Partial<Statement>, sent = report }) {
  const scan = encodeScan({
    guard,
    number: 1,
    kind: "scan",
    previous: null,
    time: "2020-01-01T00:00:00.000Z",
    settings: anyHash,
    tables: [],
    stream: null,
    report: hashDocument(report),
  });
  const logged = { contentType: scanContentType, subject: guardSubject(guard), digest: decodeHex(hashDocument(scan)) };
  const entry = async (index: number) => ({ index, statement: { ...logged, ...statement } }) as FoundEntry;
  return checkReport({ entry }, { entry: 7, scan, report: sent });
}

test("a report that its logged scan names is accepted, with a guard's name of up to 40 characters", async () => {
  const { entry, report } = await check({ guard: "0_-".padEnd(40, "a") });
  assert.deepEqual([entry.index, report.alarms], [7, [changedOwner]]);
});

for (const [what, input] of [
  ["its entry is of another content type", { statement: { contentType: "application/json" } }],
  ["its entry is about another scan", { statement: { digest: decodeHex(anyHash) } }],
  ["its entry is about another guard", { statement: { subject: guardSubject("city") } }],
  ["its alarms were taken out", { sent: encodeScanReport({ ...found, alarms: [] }) }],
  ["its guard's name has a space", { guard: "call us" }],
  ["its guard's name begins like an option", { guard: "-county" }],
  ["its guard's name is too long", { guard: "a".repeat(41) }],
] as const)
  test(`a report is refused if ${what}`, async () => {
    await assert.rejects(check(input), { code: "MALFORMED_REQUEST" });
  });
