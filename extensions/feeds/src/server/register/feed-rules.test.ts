// Every template, of this version and of the released ones, can get a feed.

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { forceOf, publicationOf } from "@attestry/core/internal/register";
import { checkContinuity, parseRules, type Rules } from "@attestry/core/register";
import { loadTemplates, templatesFolder } from "../../../../../packages/registers/src/store/state/templates.ts";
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
  return parseFeedDefinition("any", {
    target: "register",
    publishes: "records",
    folder,
    mapping: { scope: "full", seal: "none", tables },
  });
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

for (const [name, text] of ruleFiles)
  test(`the rules ${name} let a feed remove a record from each state that it can have`, () => {
    const before = parseRules(text);
    const state = { from: "{status}", codes: Object.fromEntries(before.states.map((one) => [one, one])) };
    const listOpenStates = (rules: Rules): string[] =>
      before.states.filter((one) => ["suspended", "pending"].includes(forceOf(rules, one)));
    const mapped = withFeedSteps(text, definitionOf({ state }));
    // The records of an earlier mapping keep their states.
    for (const after of [mapped, withFeedSteps(mapped, definitionOf({}))].map((file) => parseRules(file))) {
      assert.deepEqual(after.steps["feed-removal"]?.from.toSorted(), before.states.toSorted());
      assert.deepEqual(listOpenStates(after), listOpenStates(before), "what has ended does not read as suspended");
    }
  });

test("an order that was imported as stayed or ended can be removed, although the mapping has no state", () => {
  const { steps } = parseRules(withFeedSteps(ruleFiles.get("court-orders") ?? "", definitionOf({})));
  assert.deepEqual(steps["feed-removal"]?.from, ["in force", "stayed", "ended"]);
});

test("a court's feed may follow an order to its end, and out of it only by a change that a person accepts", () => {
  const text = ruleFiles.get("court-orders") ?? "";
  const state = { from: "{status}", codes: { A: "in force", S: "stayed", V: "ended" } };
  const after = parseRules(withFeedSteps(text, definitionOf({ state })));
  assert.deepEqual(after.steps["feed-correction to ended"]?.from, ["in force", "stayed"]);
  assert.deepEqual(after.steps["feed-correction to in force"]?.from, ["stayed"]);
  assert.deepEqual(after.steps["feed-correction to stayed"]?.from, ["in force"]);
  assert.deepEqual(after.steps["feed-change to in force"]?.from, ["stayed", "ended", "removed"]);
  assert.deepEqual(after.steps["feed-change to stayed"]?.from, ["in force", "ended", "removed"]);
  const released = withFeedSteps(
    ruleFiles.get("court-orders/released/0.5.0.rules.json") ?? "",
    definitionOf({ state }),
  );
  assert.deepEqual(parseRules(released).steps["feed-change to in force"]?.from, ["stayed", "removed"]);
  assert.equal(forceOf(after, "ended"), forceOf(parseRules(text), "ended"));
});

for (const [template, hidingSteps] of Object.entries({
  "court-orders": ["seal-record", "unseal-record", "expunge"],
  instruments: ["shield"],
  births: ["adopt", "open-original"],
}))
  test(`a record of ${template} that the office's system has removed takes only the steps that decide who sees it`, () => {
    const { steps } = parseRules(withFeedSteps(ruleFiles.get(template) ?? "", definitionOf({})));
    const ownSteps = Object.keys(steps).filter((name) => !name.startsWith("feed-"));
    assert.deepEqual(
      ownSteps.filter((name) => steps[name]?.from.includes("removed")),
      hidingSteps,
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

const publishing = (text: string, publishes?: "proofs" | "records"): string => {
  const { publishes: _, ...unchosen } = definitionOf({});
  return withFeedSteps(text, { ...unchosen, ...(publishes && { publishes }) });
};

for (const [name, text] of ruleFiles)
  test(`the rules ${name} give proofs only until a feed chooses records, and then show what they did`, () => {
    const closed = publishing(text, "proofs");
    assert.equal(publicationOf(parseRules(closed)), "proofs");
    assert.equal(publishing(closed, "proofs"), closed, "saving again needs no approval");
    assert.equal(publishing(closed), closed);
    const unchosen = publicationOf(parseRules(text)) === "nothing" ? "nothing" : "proofs";
    assert.equal(publicationOf(parseRules(publishing(text))), unchosen);
    assert.deepEqual(parseRules(publishing(closed, "records")).visibility.public, parseRules(text).visibility.public);
  });

test("with proofs only, owners and officials see what they saw, and no restricted name", () => {
  const land = ruleFiles.get("land") ?? "";
  const { recordParties, offices } = parseRules(publishing(land, "proofs")).visibility;
  for (const grants of [recordParties, offices["surveyor"]])
    assert.deepEqual(grants, parseRules(land).visibility.public);
  assert.deepEqual(
    parseRules(publishing(ruleFiles.get("instruments") ?? "", "proofs")).visibility.offices["recorder"],
    undefined,
  );
  assert.equal(
    parseRules(publishing(ruleFiles.get("court-orders") ?? "", "proofs")).visibility.offices["keeper"],
    undefined,
  );
});

test("proofs only are refused while a certificate is for anybody", () => {
  const file = { ...JSON.parse(ruleFiles.get("licenses") ?? ""), certificates: { card: { for: "anybody" } } };
  assert.throws(() => publishing(JSON.stringify(file), "proofs"), /certificate "card" to anybody/);
});
