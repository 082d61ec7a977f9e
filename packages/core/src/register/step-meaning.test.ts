import assert from "node:assert/strict";
import { test } from "node:test";
import { rewriteMark } from "./feed-steps.ts";
import { namesFile, parseStepMeaning } from "./step-meaning.ts";

const application = { origin: "application", isImported: false, sources: [], isRewrite: false, setsScan: false };
const imported = { ...application, origin: "import", isImported: true, documents: [] };
const fed = { ...application, origin: "feed", sources: ["row"] };

for (const [name, instruments, meaning] of [
  ["transfer", ["deed", "plan"], { ...application, documents: ["deed", "plan"] }],
  ["rescan", ["scan", rewriteMark], { ...application, documents: ["scan", rewriteMark] }],
  ["take-overs", ["deed"], { ...application, documents: ["deed"] }],
  ["feed-cattle", ["deed"], { ...application, documents: ["deed"] }],
  ["take-over", ["table"], { ...imported, sources: ["table"] }],
  ["take-over-stayed", [], imported],
  ["feed-entry", ["row"], { ...fed, feedKind: "entry", isImported: true, documents: [] }],
  ["feed-entry to stayed", ["row", "order"], { ...fed, feedKind: "entry", isImported: true, documents: ["order"] }],
  ["feed-change", ["row", "scan", rewriteMark], { ...fed, feedKind: "change", isRewrite: true, documents: ["scan"] }],
] as const)
  test(`the step "${name}" says where it came from, and which documents it has`, () => {
    assert.deepEqual(parseStepMeaning({ name, instruments }), meaning);
  });

test("a step names its source and its documents, but not the mark of a rewrite", () => {
  const meaning = parseStepMeaning({ name: "feed-change", instruments: ["row", "scan", rewriteMark] });
  assert.deepEqual(
    ["row", "scan", rewriteMark, "other"].filter((hash) => namesFile(meaning, hash)),
    ["row", "scan"],
  );
});

test("only a change of the scan's field sets a scan", () => {
  const setsScan = (field: string) =>
    parseStepMeaning({ name: "rescan", instruments: [], change: [{ verb: "set", field, digest: "a" }] }).setsScan;
  assert.deepEqual([setsScan("counter-scan"), setsScan("copy")], [true, false]);
});
