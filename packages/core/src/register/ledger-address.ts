/** The location of a register and its records on a ledger. */

/** The contract that accepts a register's steps. */
export interface LedgerAddress {
  /** The chain id (EIP-155). Other kinds of ledgers number their networks in the same way. */
  readonly chainId: number;
  /** 40 lower-case hexadecimal digits. */
  readonly contract: string;
}

/** A record's state on its ledger. */
export interface LedgerRecordState extends LedgerAddress {
  /** The record's version on this ledger, starting at 1. */
  readonly version: number;
  /**
   * The hash of the last step that changed the record, not counting steps that only add or end blocking entries.
   * Approvals are valid for the state that this step left.
   */
  readonly made: string;
  /** Hash chain of all steps on this ledger: the hash of the previous value and the last step's hash. */
  readonly steps: string;
}

export function isSameAddress(a: LedgerAddress | undefined, b: LedgerAddress | undefined): boolean {
  return a?.chainId === b?.chainId && a?.contract === b?.contract;
}
