import assert from "node:assert/strict";
import { test } from "node:test";
import { definitionByCode } from "../../../server/src/app/checks/finding.ts";
import { attention as en } from "../words/en/admin-attention.ts";
import { checklist } from "../words/en/checklist.ts";
import { attention as es } from "../words/es/admin-attention.ts";

test("every warning and failure has words in both languages", () => {
  const codes = Object.entries(definitionByCode)
    .filter(([code, { result }]) => (result === "warn" || result === "fail") && !(code in checklist.codes))
    .map(([code]) => code);
  for (const words of [en, es]) assert.deepEqual(Object.keys(words.codes).sort(), codes.sort());
});
