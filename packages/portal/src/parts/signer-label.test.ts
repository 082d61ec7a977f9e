import assert from "node:assert/strict";
import { test } from "node:test";
import type { Report } from "@attestry/core";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import { verdicts } from "../words/es/verdicts.ts";
import { describeSigner } from "./signer-label.ts";

test("a Spanish page has no English name for the signer of a file that was only stored", () => {
  const statement = { issuer: storedFileIssuer };
  const issuedBy = { role: "issuer", name: storedFileIssuer, isKeyHeld: true };
  for (const report of [{ statement }, { statement, issuedBy }])
    assert.match(describeSigner(verdicts.facts, report as Report), /solo lo guardó/);
});
