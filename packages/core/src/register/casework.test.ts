import assert from "node:assert/strict";
import { test } from "node:test";
import { checkContinuity, describeAmendment } from "./amendment.ts";
import { type FieldRule, findFieldProblem } from "./field-rules.ts";
import { matchesRequest } from "./matches-request.ts";
import { proposeNumbers, withNumbers } from "./record-numbers.ts";
import type { Step } from "./register-step.ts";
import { parseRules } from "./rule-file.ts";
import { birthRules, landRules } from "./rules/shipped-rules.ts";
import { withAdditions } from "./rules-update.ts";

const now = Date.UTC(2026, 11, 27, 12) / 1000;
const edited = (text: string, members: object): string => JSON.stringify({ ...JSON.parse(text), ...members });

test("a field's value is checked by its type", () => {
  const { fields } = parseRules(
    edited(birthRules, { fields: { ...JSON.parse(birthRules).fields, grams: { type: "number" } } }),
  );
  for (const [field, value, problem] of [
    ["date-of-birth", "2024-02-29", undefined],
    ["date-of-birth", "2026-12-28", undefined], // that day has already begun in Kiribati, the earliest time zone
    ["date-of-birth", "2026-12-29", "future"],
    ["date-of-birth", "2026-02-30", "date"],
    ["date-of-birth", "04/03/2020", "date"],
    ["sex", "female", undefined],
    ["sex", "Female", undefined],
    ["sex", "M", undefined],
    ["sex", "", "choice"],
    ["sex", "banana", "choice"],
    ["grams", "3250", undefined],
    ["grams", "3,250", "number"],
  ] as const)
    assert.equal(findFieldProblem(fields[field] as FieldRule, value, now), problem, value);
});

test("invalid field rules and number formats are refused, and the error names the member", () => {
  for (const [members, place] of [
    [{ fields: { sex: { type: "choice" } } }, /fields\.sex: a choice/],
    [{ fields: { sex: { past: true } } }, /fields\.sex: "past"/],
    [{ fields: { sex: { type: "colour" } } }, /fields\.sex\.type/],
    [{ fields: { sex: { required: ["born"] } } }, /fields\.sex\.required/],
    [{ numbers: "B-{year}" }, /numbers: /],
    [{ numbers: "{application}{month}" }, /numbers: /],
  ] as const)
    assert.throws(() => parseRules(edited(birthRules, members)), place);
});

test("the notary may replace placeholders with record numbers, but may not change any other number", () => {
  const rules = parseRules(landRules);
  const draft: Step = {
    register: "land",
    rules: rules.hash,
    record: "4711",
    version: 1,
    name: "split",
    instruments: [],
    applicant: "a".repeat(64),
    at: { number: 0, time: 0 },
    change: [
      { verb: "open", record: "new-1", holders: [] },
      { verb: "open", record: "4711b", holders: [] },
      { verb: "end", entry: "1.1", record: "new-1" },
    ],
  };
  const arrived = { ...draft, at: { number: 17, time: now } };
  const lodged = withNumbers(arrived, proposeNumbers(rules.numbers, arrived));
  assert.deepEqual(
    lodged.change.map((one) => "record" in one && one.record),
    ["2026-17-1", "4711b", "2026-17-1"],
  );
  assert.ok(matchesRequest(lodged, { rules, record: undefined, draft }));
  assert.ok(!matchesRequest(withNumbers(lodged, new Map([["4711b", "9"]])), { rules, record: undefined, draft }));
});

test("updating a rule file appends the missing rules, and preserves the office's own changes", () => {
  const { fields: _, numbers: __, ...file } = JSON.parse(birthRules);
  const { "declare-on-paper": ___, "certify-on-paper": ____, ...steps } = file.steps;
  const old = JSON.stringify({
    ...file,
    visibility: undefined,
    certificates: undefined,
    entries: { ...file.entries, correction: { stops: ["certify"], own: true } },
    steps: { ...steps, register: { ...steps.register, days: 5 } },
    ledger: { chainId: 1, contract: `0x${"0".repeat(40)}` },
  });
  const updated = withAdditions(old, birthRules);
  const [before, next] = [parseRules(old), parseRules(updated)];
  checkContinuity(before, next);
  assert.deepEqual(describeAmendment(before, next), [
    "steps.declare-on-paper: new",
    "steps.certify-on-paper: new",
    "entries.correction: changed",
    "fields: changed",
    "numbers: changed",
    "certificates: changed",
  ]);
  assert.deepEqual(next.entries["correction"]?.stops, ["certify", "certify-on-paper"]);
  assert.equal(withAdditions(updated, birthRules), updated);
});
