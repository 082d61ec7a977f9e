// Every template, of this version and of the released ones, can get a feed.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { forceOf } from "@attestry/core/internal/register";
import { checkContinuity, parseRules } from "@attestry/core/register";
import { loadTemplates, templatesFolder } from "../../registers/store/state/templates.ts";
import { parseFeedDefinition } from "../model/feed-definition.ts";
import { approvesFeed, withFeedSteps } from "./feed-rules.ts";

const folder = fileURLToPath(templatesFolder);
const ruleFiles = new Map([
  ...Array.from(loadTemplates(), ([name, { rules }]) => [name, rules] as const),
  ...globSync("*/released/*.rules.json", { cwd: folder }).map(
    (path) => [path, readFileSync(join(folder, path), "utf8")] as const,
  ),
]);

function definitionOf(table: object, folder = "exports") {
  const tables = [{ file: "a.csv", number: "{no}", fields: { kind: "deed" }, ...table }];
  return parseFeedDefinition("any", { target: "register", folder, mapping: { scope: "full", tables } });
}

for (const [name, text] of ruleFiles)
  test(`the rules ${name} take a feed, and their states keep their meaning`, () => {
    const before = parseRules(text);
    const after = parseRules(withFeedSteps(text, definitionOf({})));
    checkContinuity(before, after);
    for (const state of before.states) assert.equal(forceOf(after, state), forceOf(before, state), state);
    assert.equal(forceOf(after, "removed"), "revoked");
    assert.ok(approvesFeed(after, definitionOf({})));
    assert.ok(!approvesFeed(after, definitionOf({}, "elsewhere")));
    assert.ok(!approvesFeed(after, definitionOf({ correction: "always" })));
  });

test("a court's feed may follow an order to its end, but never out of it", () => {
  const text = ruleFiles.get("court-orders") ?? "";
  const state = { from: "{status}", codes: { A: "in force", S: "stayed", V: "ended" } };
  const after = parseRules(withFeedSteps(text, definitionOf({ state })));
  assert.deepEqual(after.steps["feed-correction to ended"]?.from, ["in force", "stayed"]);
  assert.deepEqual(after.steps["feed-correction to in force"]?.from, ["stayed"]);
  assert.equal(forceOf(after, "ended"), forceOf(parseRules(text), "ended"));
});

test("an order that was removed from the court's system can still be sealed and expunged, but not amended", () => {
  const { steps } = parseRules(withFeedSteps(ruleFiles.get("court-orders") ?? "", definitionOf({})));
  const ownSteps = Object.keys(steps).filter((name) => !name.startsWith("feed-"));
  assert.deepEqual(
    ownSteps.filter((name) => steps[name]?.from.includes("removed")),
    ["seal-record", "unseal-record", "expunge"],
  );
});

test("a mapping cannot fill in what decides who sees an image, or leave out the kind", () => {
  const text = ruleFiles.get("instruments") ?? "";
  assert.throws(
    () => withFeedSteps(text, definitionOf({ fields: { kind: "deed", copy: "whole" } })),
    /fills in "copy"/,
  );
  assert.throws(() => withFeedSteps(text, definitionOf({ fields: {} })), /"kind"/);
  assert.throws(() => withFeedSteps(text, definitionOf({ entries: [{ kind: "owner", name: "{a}" }] })), /"owner"/);
});
