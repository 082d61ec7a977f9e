import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { countOpen, type RefusalEntry } from "../store/refusal-list.ts";
import { createRefusalCollector, type SettlingNight, settleRefusals } from "./night-refusals.ts";

type Row = readonly [number: string | undefined, content: string];
const maxRows = 3;

function settle(
  earlier: readonly RefusalEntry[],
  rows: readonly Row[],
  night: Partial<SettlingNight> = {},
): RefusalEntry[] {
  const collector = createRefusalCollector(earlier, (text) => hash("sha256", text), maxRows);
  for (const [number, content] of rows) collector.addRow(number, { code: "width" }, content);
  const facts = { night: "n", name: "n", since: "", origins: [], isNewest: true, isComplete: false };
  const never = (): boolean => false;
  const tests = { hasRow: never, isCompleted: never, hasRead: never };
  return settleRefusals(earlier, collector.list(), { ...facts, ...tests, ...night }, maxRows);
}
const dismissAll = (entries: readonly RefusalEntry[]): RefusalEntry[] =>
  entries.map((entry) => ({ ...entry, isDismissed: true }));
const rowsOf = (count: number, prefix = ""): Row[] =>
  Array.from({ length: count }, (_, index) => [prefix + index, "bad"]);

test("a refused row ends only with a row of its record that is not older", () => {
  const open = settle([], [["1", "bad"]], { origins: ["monday"] });
  const hasRow = (): boolean => true;
  assert.equal(countOpen(settle(open, [], { isComplete: true })), 1);
  assert.equal(countOpen(settle(open, [], { hasRow, isNewest: false })), 1);
  assert.equal(countOpen(settle(open, [], { hasRow, isNewest: false, origins: ["monday"] })), 0);
  assert.equal(countOpen(settle(open, [], { hasRow })), 0);
});

test("a row without a number ends with a full export, or when its own is read again", () => {
  const open = settle(
    [],
    [
      [undefined, "bad"],
      [undefined, "bad"],
    ],
    { origins: ["monday"] },
  );
  assert.equal(countOpen(settle(open, [])), 2);
  assert.equal(countOpen(settle(open, [], { isComplete: true, isNewest: false })), 2);
  assert.equal(countOpen(settle(open, [], { isComplete: true })), 0);
  assert.equal(countOpen(settle(open, [], { origins: ["monday"] })), 0);
});

test("a dismissal holds until the row changes", () => {
  for (const number of ["1", undefined]) {
    const dismissed = dismissAll(settle([], [[number, "bad"]]));
    assert.equal(countOpen(settle(dismissed, [[number, "bad"]])), 0);
    assert.equal(countOpen(settle(dismissed, [[number, "worse"]])), 1);
  }
});

test("rows beyond the list's limit are counted, stay dismissed together, and open again when one changes", () => {
  const full = { isComplete: true };
  const open = settle([], rowsOf(100), full);
  assert.equal(open.length, maxRows + 1);
  assert.equal(countOpen(open), 100);
  assert.equal(countOpen(settle(open, rowsOf(100), full)), 100);
  assert.equal(countOpen(settle(dismissAll(open), rowsOf(100), full)), 0);
  assert.equal(countOpen(settle(dismissAll(open), rowsOf(100).with(99, ["99", "worse"]), full)), 97);
  assert.equal(countOpen(settle(dismissAll(open), rowsOf(100).with(99, ["another", "bad"]), full)), 97);
});

test("dismissed rows do not pile up", () => {
  let entries: RefusalEntry[] = [];
  for (const night of "abcde") entries = dismissAll(settle(entries, rowsOf(3, night)));
  assert.equal(entries.length, 2 * maxRows);
});

test("a dismissed row of totals stays dismissed, whatever its figures", () => {
  const idsOf = (label: string): string[] => {
    const collector = createRefusalCollector([], (text) => hash("sha256", text));
    collector.addRow(label, { code: "not_record" }, label);
    return collector.list().flatMap(({ id, fingerprint }) => [id, fingerprint]);
  };
  assert.deepEqual(idsOf("Total: 31"), idsOf("Total: 32"));
});
