// A step that is registered as a sealing, an unsealing or an extension must be one.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { RecordState } from "./record-state.ts";
import { legalForceOf } from "./record-validity.ts";
import type { Change } from "./register-step.ts";
import { appoint, parseRules } from "./rule-file.ts";
import { courtOrderRules } from "./rules/shipped-rules.ts";
import { decide } from "./rules-engine.ts";
import { isSealed } from "./sealing.ts";

const [judge, clerk] = ["a".repeat(64), "b".repeat(64)];
const text = appoint(courtOrderRules, { judge: [judge], clerk: [clerk] });
const rules = parseRules(text);

function orderWith(state: string, kinds: readonly string[]): RecordState {
  const entries = kinds.map((kind, index) => ({ id: `1.${index}`, kind }));
  const lists = { holders: [], parcels: [], fields: [], links: [], reliances: [] };
  const versions = { version: 1, since: 1, base: 1, changed: { number: 1, time: 0 } };
  return { register: rules.register, number: "1", state, entries, ...lists, ...versions };
}

const seal: Change = { verb: "add", kind: "seal" };
const cases: readonly [state: string, kinds: string[], step: string, change: Change[], answer: string][] = [
  ["in force", [], "seal-record", [seal], "sealed"],
  ["ended", [], "seal-record", [seal], "sealed"],
  ["in force", [], "seal-record", [], "CHANGE"],
  ["in force", [], "seal-record", [{ ...seal, until: 99 }], "CHANGE"],
  ["in force", ["seal"], "seal-record", [seal], "ENTRY"],
  ["in force", ["seal"], "unseal-record", [{ verb: "end", entry: "1.0" }], "open"],
  ["in force", ["seal"], "unseal-record", [], "CHANGE"],
  ["in force", [], "unseal-record", [], "ENTRY"],
  ["made", [], "seal", [], "open"],
  ["made", ["seal"], "seal", [], "sealed"],
  ["made", [], "seal", [seal], "CHANGE"],
  ["in force", [], "expunge", [{ verb: "add", kind: "expungement" }], "STATE"],
  ["ended", [], "expunge", [{ verb: "add", kind: "expungement" }], "sealed"],
  ["ended", [], "expunge", [], "CHANGE"],
  ["ended", ["expungement"], "correct-slip", [], "STATE"],
  ["in force", [], "extend", [], "CHANGE"],
];

for (const [state, kinds, name, change, answer] of cases)
  test(`${name} with ${JSON.stringify(change)} on an order that is ${[state, ...kinds].join(", ")}: ${answer}`, () => {
    const about = { register: rules.register, rules: rules.hash, record: "1", version: 1, name, change };
    const step = { ...about, instruments: ["1".repeat(64)], applicant: judge, at: { number: 2, time: 1 } };
    const decision = decide({ rules, record: orderWith(state, kinds), step, approvals: [judge, clerk], now: 1 });
    if (decision.decision !== "register") return assert.equal(decision.reason, answer);
    assert.equal(isSealed(rules, decision.record) ? "sealed" : "open", answer);
  });

test("an entry called seal hides nothing in rules that do not say who sees sealed records", () => {
  const earlierRules = parseRules(text.replaceAll("field under seal", "count"));
  assert.equal(isSealed(earlierRules, orderWith("in force", ["seal"])), false);
});

test("an order that has ended has no force, though one can be imported in that state", () => {
  assert.equal(legalForceOf(rules, "ended"), "none");
});
