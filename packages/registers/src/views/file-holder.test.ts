import assert from "node:assert/strict";
import { test } from "node:test";
import { withProofsOnly } from "@attestry/core/internal/register";
import { parseRules, shippedRules } from "@attestry/core/register";
import { stubStep } from "../../test-kit/history-step.ts";
import { confirmsFilesOf } from "./file-holder.ts";

const rulesOf = (register: string) => parseRules(shippedRules.get(register) ?? "");

test("a closed register confirms only its feed's files, and only by choice", () => {
  const births = rulesOf("births");
  assert.ok(!confirmsFilesOf(births, stubStep("feed-entry")));
  assert.ok(confirmsFilesOf(withProofsOnly(births), stubStep("feed-entry")));
  for (const step of ["adopt", "feed-adoption"]) assert.ok(!confirmsFilesOf(withProofsOnly(births), stubStep(step)));
});

test("a register that was public goes on confirming the files of all its steps", () => {
  assert.ok(confirmsFilesOf(withProofsOnly(rulesOf("land")), stubStep("transfer")));
});
