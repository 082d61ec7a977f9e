// An administrator who adapts the recorder's template cannot break its counter.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import {
  counterFields,
  hasCounter,
  isTypedField,
  listProfileFields,
  ordinaryStepsOf,
} from "@attestry/core/internal/register";
import { parseRules, shippedRules } from "@attestry/core/register";
import { addChoice, addField, checkDesign, createDesign, type Design, isCounterField, setRequired } from "./design.ts";

const folder = new URL("../../../../../registers/templates/", import.meta.url);
const read = (name: string, file: string): string => readFileSync(new URL(`${name}/${file}.json`, folder), "utf8");
const rulesOf = (name: string): string => shippedRules.get(name) ?? read(name, "rules");
const template = (name: string): Design => createDesign(rulesOf(name), read(name, "profile"));

test("the fields that a counter fills in are its own, in a register that has one", () => {
  const design = template("instruments");
  assert.deepEqual(
    ["protected", "copy", "note", "kind"].map((field) => isCounterField(design, field)),
    [true, true, true, false],
  );
  assert.equal(isCounterField(template("licenses"), "note"), false);
});

test("a field that must be filled in is not demanded of a rejection, which has only a reason", () => {
  const design = template("instruments");
  const field = addField(design, "Return to");
  setRequired(design, field, true);
  assert.deepEqual(checkDesign(design).rules.fields[field]?.required, ["recorded"]);
});

test("a field that is added to a counter can be corrected", () => {
  const design = template("instruments");
  const field = addField(design, "Legal description");
  assert.ok(design.rules.steps["correct-index"]?.change.includes(`set ${field}`));
  assert.deepEqual(checkDesign(design).profile.steps["correct-index"]?.fields, ["kind", "book", field]);
});

for (const name of readdirSync(folder))
  test(`${name}: whatever a form takes can be corrected, and at a counter shielded, also an added field`, () => {
    const design = template(name);
    assert.equal(checkDesign(design, [rulesOf(name)]).texts.rules, rulesOf(name), "new words alone propose no rules");
    const added = addField(design, "Legal description", true);
    const { rules, profile } = checkDesign(design, [rulesOf(name)]);
    const fieldsOf = (steps: string[]): string[] => steps.flatMap((step) => listProfileFields(rules, profile, step));
    const steps = ordinaryStepsOf(rules).flatMap(([step]) => (step === "take-over" ? [] : step));
    const entered = fieldsOf(steps).filter((field) => !hasCounter(profile) || !counterFields.includes(field));
    const corrected = fieldsOf(steps.filter((step) => /^(correct|amend)/.test(step)));
    assert.ok(entered.includes(added));
    assert.deepEqual(
      entered.filter((field) => !corrected.includes(field)),
      [],
    );
    if (hasCounter(profile)) assert.deepEqual([...new Set(entered.filter((field) => !isTypedField(field)))], ["kind"]);
    for (const step of [undefined, ...steps])
      assert.ok(!listProfileFields(parseRules(rulesOf(name)), profile, step).includes(added), "it awaits approval");
  });

test("a field that 0.3.0 added to a counter becomes correctable, and a pending proposal keeps its text", () => {
  const profile = JSON.parse(read("instruments", "profile"));
  profile.steps.record.fields.push("lot");
  profile.fields.lot = {};
  const design = createDesign(rulesOf("instruments"), JSON.stringify(profile));
  addChoice(design, "kind", "Lis pendens");
  const { rules, texts } = checkDesign(design, [rulesOf("instruments")]);
  assert.ok(rules.steps["correct-index"]?.change.includes("set lot"));
  const pending = JSON.stringify(JSON.parse(texts.rules));
  assert.equal(
    checkDesign(createDesign(pending, texts.profile), [rulesOf("instruments"), pending]).texts.rules,
    pending,
  );
});
