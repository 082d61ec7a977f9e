/** The name that anchors on an EVM chain are stored under. */
import { ledgerFacts, type TrustedLedger } from "@attestry/core";

/** The name is the same for every node of the chain and every spelling of the contract's address. */
export function toStoredLedgerName(chainId: number, contract: string): string {
  return `chain ${chainId} ${contract.toLowerCase()}`;
}

/**
 * Whether a stored name refers to another chain or contract than the ledger's. False for a name that does not begin
 * with "chain ".
 */
export function isNameOfOtherChain(name: string, ledger: TrustedLedger): boolean {
  const { chainId, contract } = ledgerFacts(ledger);
  if (/^chain \d+ 0x/.test(name)) return name !== toStoredLedgerName(Number(chainId), String(contract));
  return name.startsWith("chain ") && !name.startsWith(`${ledger.name} `);
}
