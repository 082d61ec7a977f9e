import assert from "node:assert/strict";
import { test } from "node:test";
import type { ScanFinding } from "@attestry/core/row";
import { splitFindings } from "./split-findings.ts";

const batch: ScanFinding = { reason: "unvouched", table: "deeds", kind: "changed", columns: ["owner"], rows: 10 };
const repeat = (count: number, finding: ScanFinding): ScanFinding[] =>
  Array.from({ length: count }, (_, index) => ({ ...finding, table: `table ${index}` }));

test("no findings are no alarm", () => {
  assert.deepEqual(splitFindings([]), [[], [], []]);
});

test("what stands out, what is small, and a batch are acknowledged separately", () => {
  const [odd, small] = [
    { ...batch, rows: 1, isOdd: true },
    { ...batch, rows: 9 },
  ];
  assert.deepEqual(splitFindings([batch, small, odd]), [[[odd]], [[small]], [[batch]]]);
});

test("a finding about a whole table is no batch, however many rows it concerns", () => {
  const retyped = { reason: "column-retyped", table: "deeds", columns: ["price"], rows: 5000 };
  assert.deepEqual(splitFindings([retyped]), [[], [[retyped]], []]);
});

test("a migration, the rows that it kept from being checked, and forged rows are acknowledged separately", () => {
  const retyped = { reason: "column-retyped", table: "deeds", columns: ["price"], rows: 0 };
  const notChecked = { ...batch, reason: "not-checked", rows: 5000 };
  const gap = { reason: "gap-slot-lost", table: null, columns: [], rows: 0 };
  const forged = { ...batch, rows: 6 };
  const forgedWithoutKind = { reason: "fixed", table: "deeds", columns: ["price"], rows: 1 };
  assert.deepEqual(splitFindings([retyped, notChecked, gap, forged, forgedWithoutKind]), [
    [],
    [[forged, forgedWithoutKind], [notChecked], [gap], [retyped]],
    [],
  ]);
});

test("a batch that breaks two rules is one alarm, and batches that differ in anything else are two", () => {
  const count = (other: Partial<ScanFinding>) => splitFindings([batch, { ...batch, ...other }])[2]?.length;
  const others: Partial<ScanFinding>[] = [
    { reason: "fixed" },
    { table: "liens" },
    { kind: "added" },
    { columns: [] },
    { rows: 11 },
  ];
  assert.deepEqual(others.map(count), [1, 2, 2, 2, 2]);
});

test("batches beyond the tenth share its alarm, and none is lost", () => {
  const alarms = splitFindings(repeat(12, batch))[2] ?? [];
  assert.deepEqual([alarms.length, alarms.flat()], [10, repeat(12, batch)]);
});

test("an alarm lists a hundred findings, the rare ones first, and counts the rest", () => {
  const added = { reason: "definition-added", table: "deeds", columns: [], rows: 0 };
  const [listed = []] = splitFindings([...repeat(150, added), { ...added, reason: "table-missing" }])[1] ?? [];
  assert.deepEqual([listed.length, listed[0]?.reason, listed.at(-1)?.more], [101, "table-missing", 51]);
});

test("a finding is cut to a size that the log takes, without half a character", () => {
  const large = { ...batch, columns: Array(101).fill("owner"), detail: `${"a".repeat(499)}𝄞` };
  const [listed] = splitFindings([large]).flat(2);
  assert.deepEqual([listed?.columns.length, listed?.detail], [100, `${"a".repeat(499)}\ufffd`]);
});
