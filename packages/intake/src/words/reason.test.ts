import assert from "node:assert/strict";
import { test } from "node:test";
import { reasons as spanish } from "../../../portal/src/words/es/register-import-reasons.ts";
import { reasonWords } from "./en.ts";
import { type ReasonCode, sayReason } from "./reason.ts";

test("a cell's text stays text in a reason", () => {
  assert.equal(sayReason(["holder", "{1} $&", ["is-no-name"]]), 'its holder "{1} $&" is not a name; correct the cell');
});

test("each reason has Spanish words of its own, which use no value that it lacks", () => {
  const valuesIn = (text: string): Set<string> => new Set(text.match(/\{\d\}/g));
  const wrong = (Object.keys(reasonWords) as ReasonCode[]).filter(
    (code) => spanish[code] === reasonWords[code] || !valuesIn(spanish[code]).isSubsetOf(valuesIn(reasonWords[code])),
  );
  assert.deepEqual(wrong, ["notary"], "the portal words the notary's refusals by their own codes");
});
