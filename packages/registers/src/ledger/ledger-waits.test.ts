import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { Rules } from "@attestry/core/register";
import type { RegisterLedger } from "@attestry/ledger";
import { signer } from "../../../core/test-kit/register-people.ts";
import { rulesFor } from "../../../core/test-kit/register-stage.ts";
import { createMemoryRegisterLedger } from "../../../ledger/test-kit/memory-register-ledger.ts";
import { createLedgerWaits } from "./ledger-waits.ts";

const rules: Rules = { ...rulesFor("land"), version: 2 };
const nextRules: Rules = { ...rules, version: 3 };
const refusal = new AttestryError("POLICY_LEDGER", "The contract refuses.", { data: { reason: "refused" } });

/** Asks a ledger to take a record over, as an extract does, while the next rules wait. The ledger refuses. */
async function adoptWhileRulesWait(versionOnLedger: number): Promise<void> {
  const ledger: RegisterLedger = {
    ...createMemoryRegisterLedger(),
    adopt: () => Promise.reject(refusal),
    readMissingApprovals: async ({ version }) =>
      version > versionOnLedger ? { members: ["court", "state"], needed: 1 } : undefined,
  };
  const waits = createLedgerWaits();
  await waits.refresh(ledger, nextRules);
  await waits.watch(ledger).adopt(rules, [], signer("the log"));
}

test("a record that cannot reach the ledger before the first rules names the members, and their command", () =>
  assert.rejects(adoptWhileRulesWait(0), {
    code: "POLICY_LEDGER",
    message:
      /Version 3 .* 1 more of the ledger's members: court, state\. .*attestry ledger approve-rules land .* --dry-run$/,
  }));

test("a refusal under rules that the ledger has is not blamed on the members", () =>
  assert.rejects(adoptWhileRulesWait(2), refusal));
