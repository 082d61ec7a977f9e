/** A notary whose land register is on a ledger in memory, with members who vote only when a test lets them. */
import type { TestContext } from "node:test";
import { AttestryError } from "@attestry/core";
import type { RegisterLedger } from "@attestry/ledger";
import { createMemoryRegisterLedger } from "../../ledger/test-kit/memory-register-ledger.ts";
import type { LedgerConfig } from "../../notary/src/notary/anchoring/ledger-config.ts";
import { startTestServer, type TestServer } from "../../server/test-kit/notary.ts";
import { awaitLedger } from "./register-sale.ts";

export interface VotingLedger {
  readonly server: TestServer;
  /** For a restart. */
  readonly options: { anchoring: LedgerConfig[]; ledgerRegisters: string[]; publicUrl: string };
  /** Later versions of the rules wait for the members. */
  readonly votes: { lastVersion: number };
  /** For each step that was sent, the number of its approvals. */
  readonly sentApprovals: number[];
  /** While it is down, the ledger takes no steps. */
  readonly node: { isDown: boolean };
}

export async function startOnLedger(t: TestContext, data?: string): Promise<VotingLedger> {
  const memory = createMemoryRegisterLedger();
  const votes = { lastVersion: Number.POSITIVE_INFINITY };
  const unapproved = new AttestryError("POLICY_LEDGER", "Members must vote.", { data: { reason: "rules-unapproved" } });
  const sentApprovals: number[] = [];
  const node = { isDown: false };
  const ledger: RegisterLedger = {
    ...memory,
    async follow(rules) {
      if (rules.version > votes.lastVersion) throw unapproved;
      return memory.follow(rules);
    },
    async send(rules, steps, signer) {
      if (node.isDown) throw new AttestryError("UNAVAILABLE_LEDGER", "The node is down.");
      sentApprovals.push(...steps.map(({ approvals }) => approvals.length));
      return memory.send(rules, steps, signer);
    },
  };
  const config: LedgerConfig = {
    name: "memory",
    kind: "ledger",
    everyMs: 3_600_000,
    everyEntries: 1_000_000,
    registers: Promise.resolve({ openRegister: async () => ledger }),
    open: () => Promise.reject(new AttestryError("UNAVAILABLE_LEDGER")),
  };
  const options = { anchoring: [config], ledgerRegisters: ["land"], publicUrl: "https://titles.example.gov" };
  const server = await startTestServer(t, { ...options, ...(data && { data }) });
  await awaitLedger(server.url);
  return { server, options, votes, sentApprovals, node };
}
