import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { RegisterLedger } from "@attestry/ledger";
import { rulesFor } from "../../../core/test-kit/register-stage.ts";
import { createMemoryRegisterLedger } from "../../../ledger/test-kit/memory-register-ledger.ts";
import { readLedgerConditions } from "./ledger-health.ts";

const rules = rulesFor("land", createMemoryRegisterLedger().address);
const waiting = { rules, wait: { members: ["court"], needed: 1, command: "", message: "" } };

async function readCode(ledger: RegisterLedger | undefined, wait?: typeof waiting): Promise<string | undefined> {
  const [condition] = await readLedgerConditions({ ledgerOf: () => ledger, waitOf: () => wait }, () => [rules], 0);
  return condition?.code;
}

test("a ledger works only if it answers with the notary's rules", async () => {
  const ledger = createMemoryRegisterLedger();
  assert.equal(await readCode(undefined), "unconnected");
  assert.equal(await readCode(ledger), "other-rules");
  assert.equal(await readCode(ledger, waiting), "unapproved");
  await ledger.follow(rules);
  assert.equal(await readCode(ledger), "working");
  const stalled = { ...(await ledger.readHealth(rules)), stall: "It has no new block." };
  assert.equal(await readCode({ ...ledger, readHealth: async () => stalled }), "stalled");
  const readHealth = () => Promise.reject(new AttestryError("UNAVAILABLE_LEDGER"));
  assert.equal(await readCode({ ...ledger, readHealth }), "unreachable");
});

test("other officers under the same version are other rules, also while a vote is open", async () => {
  const ledger = createMemoryRegisterLedger();
  await ledger.follow({ ...rules, officials: { ...rules.officials, court: ["ab".repeat(32)] } });
  assert.equal(await readCode(ledger, waiting), "other-rules");
});
