import assert from "node:assert/strict";
import { test } from "node:test";
import { checkProfile, parseProfile, parseRules } from "@attestry/core/register";
import { templates } from "./templates.ts";

test("each template's profile fits its rules, and names every step and state in both languages", () => {
  assert.ok(templates().size >= 6);
  for (const { name, ...texts } of templates().values()) {
    const [rules, profile] = [parseRules(texts.rules), parseProfile(texts.profile)];
    checkProfile(profile, rules);
    assert.equal(rules.register, name);
    const steps = Object.keys(rules.steps).filter((step) => step !== "take-over");
    const unnamed = [
      ...steps.filter((step) => profile.steps[step]?.label?.es === undefined),
      ...rules.states.filter((state) => profile.states[state]?.label?.es === undefined),
    ];
    assert.deepEqual(unnamed, [], name);
  }
});
