import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRules, shippedRules } from "@attestry/core/register";
import { sayStep } from "../../../server/src/documents/step-words.ts";
import { inRegister, say } from "../pages/registers/terms.ts";
import { terms as en } from "./en/register-terms.ts";
import { terms as es } from "./es/register-terms.ts";

test("an extract names every shipped step as the portal does", () => {
  for (const [register, text] of shippedRules)
    for (const [language, terms] of [
      ["en", en],
      ["es", es],
    ] as const) {
      const { steps } = inRegister({ terms }, register).terms;
      for (const name of Object.keys(parseRules(text).steps))
        assert.equal(sayStep(register, name, language), say(steps, name));
    }
});
