/** The anchor kind for Corda. Its parser and checks are loaded with the first proof. */
import { encodeHex } from "../../bytes.ts";
import type { LedgerFinding } from "../ledger-finding.ts";
import type { AnchoredCheckpoint, LedgerKind } from "../ledger-kind.ts";
import type { CordaAnchor } from "./corda-anchor.ts";
import type { CordaLedger } from "./corda-ledger.ts";

/** Checks a Corda anchor against the trusted ledgers. The code that does so is loaded on first use. */
async function checkCordaAnchor(
  anchor: CordaAnchor,
  checkpoint: AnchoredCheckpoint,
  ledgers: readonly CordaLedger[],
): Promise<LedgerFinding<CordaLedger>> {
  return (await import("./check-corda-anchor.ts")).checkCordaAnchor(anchor, checkpoint, ledgers);
}

export const corda: LedgerKind<CordaAnchor, CordaLedger> = {
  parse: async (bytes) => (await import("./corda-anchor.ts")).parseCordaAnchor(bytes),
  check: checkCordaAnchor,
  claimedLedger: ({ notary, contract }) => ({
    kind: "corda",
    name: `Corda ${notary.name}`,
    notary,
    members: [],
    quorum: 0,
    contract,
    basis: "nothing",
  }),
  identifiers: ({ notary }) => ({ notary: notary.name }),
  describe: ({ notary }) => `Corda, notary ${notary.name}`,
  positionFields: ({ blockHash, signers }) => ({
    transaction: encodeHex(blockHash),
    ...(signers?.["members"] && { members: signers["members"].join("; ") }),
  }),
  describePosition: ({ blockHash }) => `transaction ${encodeHex(blockHash)}`,
  describeAttesters: ({ ledger, signers }) => {
    const count = signers?.["members"]?.length;
    return `the notary and ${count} ${count === 1 ? "member" : "members"} of ${ledger.name}`;
  },
  describeNeededTrust: (isLedgerListed) => (isLedgerListed ? "its members" : "the ledger's notary and members"),
};
