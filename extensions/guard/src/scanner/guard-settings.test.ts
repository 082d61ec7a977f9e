import assert from "node:assert/strict";
import { test } from "node:test";
import {
  checkGuardName,
  encodeRule,
  isIgnored,
  parseFileOption,
  parseRule,
  splitTablePrefix,
} from "./guard-settings.ts";

const usage = { code: "USAGE" };
const columns = ["state", "state=old", "price"];

test("a guard's name can be neither a path nor part of an SQL statement", () => {
  for (const name of ["a", "7", "land_records-2", "a".repeat(40)]) checkGuardName(name);
  for (const name of ["", "..", "../a", "a/b", "a.b", "a'b", "a\n", "A", "-a", "_a", "a".repeat(41)])
    assert.throws(() => checkGuardName(name), usage, name);
});

test("an option belongs to the longest table name that it begins with", () => {
  for (const tables of [
    ["a", "a:b"],
    ["a:b", "a"],
  ])
    assert.deepEqual(splitTablePrefix("--rule", "a:b:fixed:c", tables), ["a:b", "fixed:c"]);
  for (const text of ["a", "ab:append-only", "b:a:append-only"])
    assert.throws(() => splitTablePrefix("--rule", text, ["a"]), usage, text);
});

for (const [text, rule] of [
  ["append-only", { kind: "append-only" }],
  ["fixed:price", { kind: "fixed", column: "price" }],
  ["closed:price", { kind: "closed", column: "price" }],
  ["closed:state=paid", { kind: "closed", column: "state", value: "paid" }],
  ["closed:state=", { kind: "closed", column: "state", value: "" }],
  ["closed:state=old", { kind: "closed", column: "state=old" }],
  ["closed:state=old=a=b", { kind: "closed", column: "state=old", value: "a=b" }],
] as const)
  test(`the rule ${text} is read, and written the same way`, () => {
    assert.deepEqual(parseRule(text, "deeds", columns), rule);
    assert.equal(encodeRule(rule), text);
  });

test("a rule that would guard nothing is refused", () => {
  for (const text of ["", "fixed", "fixed:", "frozen:price", "unfixed:price", "append-only:price"])
    assert.throws(() => parseRule(text, "deeds", columns), { ...usage, message: /--rule takes/ }, text);
  for (const text of ["fixed:tax", "closed:tax", "closed:tax=1", "closed:prices=1", "fixed:price=1"])
    assert.throws(() => parseRule(text, "deeds", columns), { ...usage, message: /no such column/ }, text);
});

test("a file's column must be one of the table's", () => {
  assert.deepEqual(parseFileOption("state=old=/scans", "deeds", columns), { column: "state=old", folder: "/scans" });
  for (const text of ["price", "prices=/scans"])
    assert.throws(() => parseFileOption(text, "deeds", columns), usage, text);
});

for (const [patterns, column, expected] of [
  [undefined, "seen", false],
  [["deeds.seen"], "seen", true],
  [["public.deeds.seen"], "seen", true],
  [["liens.seen", "*.seen"], "seen", true],
  [["deeds.*_at"], "seen\n_at", true],
  [["deeds.seen"], "seen_by", false],
  [["eeds.seen"], "seen", false],
  [["deeds.s.en"], "seen", false],
  [["deeds.*"], undefined, true],
  [["deeds.seen"], undefined, false],
  [["deeds.", "deeds.undefined"], undefined, false],
] as const)
  test(`--ignore ${patterns} ${expected ? "hides" : "does not hide"} ${JSON.stringify(column ?? "the table")}`, () =>
    assert.equal(isIgnored(patterns, ["deeds", "public.deeds"], column), expected));
