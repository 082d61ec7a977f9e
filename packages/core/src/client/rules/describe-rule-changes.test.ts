import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { runs } from "../../../test-kit/runs.ts";
import { ifValid } from "../../fallback.ts";
import { withProofsOnly } from "../../register/proofs-only.ts";
import { newVersion, parseRules, withNames } from "../../register/rule-file.ts";
import { shippedRules } from "../../register/rules/shipped-rules.ts";
import { describeRuleChanges, formatRuleChanges } from "./describe-rule-changes.ts";
import { ruleWords } from "./rule-words.ts";

const [ana = "", ben = "", eva = ""] = ["a", "b", "e"].map((digit) => digit.repeat(64));
const land = newVersion(shippedRules.get("land") ?? "", 3, { officer: [ana], senior: [ben] });
const births = shippedRules.get("births") ?? "";
const ledger = { chainId: 1, contract: `0x${"1".repeat(40)}` };

/** @param values by their paths, such as "steps.transfer.days" */
function edit(text: string, values: Record<string, unknown>): string {
  const file = JSON.parse(text);
  for (const [path, value] of Object.entries(values)) {
    const names = path.split(".");
    names.slice(0, -1).reduce((parent, name) => parent[name], file)[names.at(-1) ?? ""] = value;
  }
  return JSON.stringify(file);
}

const show = (before: string, after: string): string =>
  formatRuleChanges(describeRuleChanges(before, after)).join("\n");

test("another deadline is one change, with both values", () => {
  assert.deepEqual(describeRuleChanges(land, edit(land, { days: 30 })), [
    { concern: "other", subject: "Days to collect approvals", lines: ["Until now: 20", "From now on: 30"] },
  ]);
});

test("a ledger, a lost consent, a new official and wider visibility come before the rest", () => {
  const next = edit(land, {
    days: 30,
    "visibility.public": ["all"],
    "officials.court": [eva],
    "steps.transfer.needs": ["officer", "senior"],
    "steps.transfer.ground": "sale",
    ledger,
  });
  const changes = describeRuleChanges(land, next);
  assert.equal(changes.map(({ concern }) => concern).join(), "ledger,consent,consent,official,visibility,other");
  assert.match(changes[0]?.lines[0] ?? "", /even a sealed or confidential one/);
  assert.match(changes[1]?.lines[0] ?? "", /^No longer has to approve: .*seller.*buyer/);
});

test("each way to weaken the rules ranks high, and its reversal does not", () => {
  const cases: [string, unknown, string][] = [
    ["steps.transfer.needs", ["losers", "taker", ["officer", "clerk"]], "consent"],
    ["steps.transfer.instrument", false, "consent"],
    ["steps.inherit.change", ["move", "set name", "end mortgage"], "consent"],
    ["steps.constructor", { from: ["open"], needs: ["losers"], change: ["move"] }, "consent"],
    ["entries.freeze.stops", ["charge"], "consent"],
    ["entries.lease.burdens", false, "consent"],
    ["amend", ["officer"], "consent"],
    ["apart", [], "consent"],
    ["visibility.public", ["all"], "visibility"],
    ["visibility.offices", { clerk: ["names"] }, "visibility"],
    ["certificates", { title: { for: "parties", parties: ["holders"] } }, "visibility"],
  ];
  for (const [path, value, concern] of cases) {
    const next = edit(land, { [path]: value });
    assert.equal(describeRuleChanges(land, next)[0]?.concern, concern, path);
    assert.equal(describeRuleChanges(next, land)[0]?.concern, "other", path);
  }
});

test("what follows from a change is said too", () => {
  assert.match(show(land, edit(land, { "officials.senior": [] })), /administrator alone can then/);
  const sealing = edit(land, { ledger, "visibility.officers": ["all", "field under seal"] });
  assert.match(show(edit(land, { ledger }), sealing), /^What a ledger will show/);
  assert.match(show(sealing, edit(land, { ledger })), /A seal will no longer hide/);
  assert.doesNotMatch(show(edit(land, { ledger }), sealing), /More is shown/);
  assert.match(show(sealing, edit(sealing, { "visibility.auditors": ["all", "field under seal"] })), /^More is shown/);
  const steps = Object.fromEntries(Object.entries(JSON.parse(land).steps).reverse());
  assert.match(show(land, edit(land, { steps })), /Change types: another order/);
  assert.match(show(land, edit(land, { holidays: [] })), /Holidays\n.*means the same/);
});

test("officers are told what the ledger shows when a register that is on it begins to withhold records", () => {
  const step = { from: ["open"], needs: ["keeper"], change: ["set"] };
  const onLedger = edit(land, { ledger });
  const fed = edit(onLedger, { "steps.feed-entry": step });
  const proofsOnly = edit(fed, { "visibility.public": ["field with file"] });
  assert.match(show(onLedger, fed), /^What a ledger will show/);
  assert.match(show(onLedger, edit(onLedger, { "steps.record": step, "steps.shield": step })), /^What a ledger will/);
  assert.match(show(fed, proofsOnly), /^What a ledger will show/);
  assert.doesNotMatch(show(fed, edit(fed, { days: 30 })), /What a ledger will show/);
});

test("a feed's steps are one change, but a step cannot hide under such a name", () => {
  const step = { from: ["open"], needs: ["keeper"], change: ["move"], ground: "feed 1" };
  const next = edit(land, {
    "steps.feed-change": step,
    "steps.feed-correction": step,
    "steps.feed-removal": { ...step, needs: ["clerk"] },
  });
  const [disguised, feed, ...others] = describeRuleChanges(land, next);
  assert.equal(disguised?.subject, "Change type “feed-removal”: new");
  assert.match(feed?.details?.join() ?? "", /feed-change.*feed-correction.*transfer shares/);
  assert.deepEqual(others, []);
});

test("the new correction steps are one change, which shows each set of approvers", () => {
  const file = JSON.parse(births);
  const steps = Object.entries(file.steps).filter(([name]) => !name.startsWith("correct-mistake"));
  const old = edit(births, { steps: Object.fromEntries(steps) });
  const [corrections, ...others] = describeRuleChanges(old, births);
  assert.deepEqual([corrections?.subject, others], [ruleWords.phrases.corrections, []]);
  assert.match(corrections?.lines.slice(1).join("\n") ?? "", /^[^\n]*officer[^\n]*senior$/);

  const [weakened] = describeRuleChanges(old, edit(births, { "steps.correct-mistake to closed.needs": ["clerk"] }));
  assert.match(weakened?.lines.at(-1) ?? "", /: clerk$/);
});

test("proofs only reads as less for the public, and its end as more", () => {
  const next = edit(land, { visibility: withProofsOnly(parseRules(land)).visibility });
  assert.match(show(land, next), /^Other rules:.*From now on: a check of a file that they already have\n/s);
  assert.doesNotMatch(show(land, next), /with file/);
  assert.match(show(next, land), /^More is shown/);
});

test("every member of the format has words", () => {
  const {
    hash: _h,
    draft: _d,
    terms: _t,
    ownRules: _o,
    kind: _k,
    version: _v,
    approvals: _a,
    ...rules
  } = parseRules(births);
  for (const member of Object.keys(rules)) assert.ok(member in ruleWords.members, member);
  for (const items of [rules.steps, rules.entries, rules.fields, rules.certificates])
    for (const property of Object.values(items).flatMap(Object.keys))
      assert.ok(property in ruleWords.properties, property);
});

/** Every path of the value, with what it has there. */
function listPlaces(value: unknown, path = ""): [string, unknown][] {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return [];
  return Object.entries(value).flatMap(([name, inner]) => [
    [path + name, inner],
    ...listPlaces(inner, `${path}${name}.`),
  ]);
}

function listVariants(value: unknown): unknown[] {
  if (typeof value === "boolean") return [!value];
  if (typeof value === "number") return [value + 1, value + 2];
  if (typeof value === "string") return [undefined, `${value.slice(0, -1)}a`, "staff", "text", "holder", "order"];
  if (!Array.isArray(value)) return value === undefined ? ["open", "holder", 7] : [undefined];
  const additions = [eva, "clerk", "closed", "names", "set x", "by name"].map((item) => [...value, item]);
  return [value.slice(1), value.slice(0, -1), value.toReversed(), ...additions];
}

test("no change of any member goes unshown beside another, and no two values read alike", async () => {
  const fullLand = withNames(edit(land, { ledger, page: "https://a.example" }), { [ana]: "Ana" });
  const places = [fullLand, births, shippedRules.get("court-orders") ?? ""].flatMap((text) =>
    listPlaces(parseRules(text))
      .filter(([path]) => !/^(hash|draft|terms|ownRules|kind|version|approvals)$/.test(path))
      .map(([path, value]) => ({ text, path, value })),
  );
  // Each kind of member is as likely as any other, however many steps there are.
  const kinds = [...Map.groupBy(places, ({ path }) => path.replace(/^(?!visibility)(\w+)\.[^.]+/, "$1.*")).values()];
  const anyPlace = fc.constantFrom(...kinds).chain((kind) => fc.constantFrom(...kind));
  let comparisons = 0;
  const property = fc.property(anyPlace, ({ text, path, value }) => {
    const decoy = edit(text, { days: 99 });
    const meaningOf = (file: string): string =>
      JSON.stringify({ ...parseRules(file), hash: 0, draft: 0, terms: 0, ownRules: 0 });
    const meanings = new Map([[show(text, decoy), meaningOf(decoy)]]);
    for (const variant of listVariants(value)) {
      const next = edit(decoy, { [path]: variant });
      const meaning = ifValid(() => meaningOf(next));
      if (meaning === undefined || meaning === meaningOf(decoy)) continue;
      const shown = show(text, next);
      assert.equal(meanings.get(shown) ?? meaning, meaning, path);
      assert.doesNotMatch(shown, /undefined|[{}]"|means the same/, path);
      meanings.set(shown, meaning);
      comparisons++;
    }
  });
  await fc.assert(property, { seed: 20270101, numRuns: runs(800) });
  assert.ok(comparisons >= runs(800) / 2);
});
