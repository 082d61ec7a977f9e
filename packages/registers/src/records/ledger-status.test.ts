import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeHex, encodeHex, sha256 } from "@attestry/core";
import { type Grants, headOf, ledgerRecord, type RecordState, type Rules } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";
import { describeLedgerStatus } from "./ledger-status.ts";

const ledger = { chainId: 1, contract: "11".repeat(20) };
const rules = { states: ["open"], entries: {}, ledger } as unknown as Rules;
const holders = [{ party: "22".repeat(32), share: [1, 1] }];
const record = { register: "land", number: "4711", state: "open", holders, entries: [] } as unknown as RecordState;
const head = headOf(ledgerRecord(rules, record));

/** @param heads What the ledger has of the record, from version 1. */
async function readEncoded(grants: Grants, heads: readonly string[]): Promise<string | undefined> {
  const read = async (_name: string, version: number) => heads[version - 1] && { head: heads[version - 1] };
  const context = {
    ruleBook: { current: () => ({ rules }) },
    ledgers: { ledgerOf: () => ({ read, blockOf: async () => 1 }) },
    issuer: { notaryState: { log: { mismatches: { clear() {}, report() {} } } } },
  } as unknown as ReadContext;
  return (await describeLedgerStatus(context, rules, record, grants)).ledger?.encoded;
}

test("a record's encoding is what the ledger has the hash of", async () => {
  const encoded = (await readEncoded(["all"], [head])) ?? "";
  assert.equal(encodeHex(sha256(decodeHex(encoded.slice(2)))), head);
});

test("a viewer who may not see the holders gets no encoding", async () => {
  assert.equal(await readEncoded(["record", "state", "step", "entries", "parcels", "links"], [head]), undefined);
});

test("a record that is not in force on the ledger has no encoding", async () => {
  assert.equal(await readEncoded(["all"], []), undefined);
  assert.equal(await readEncoded(["all"], ["33".repeat(32)]), undefined);
});
