/** Where a register and its records are on a ledger. */

/** The contract that takes a register's steps. */
export interface LedgerAddress {
  /** EIP-155; other families of ledgers count their networks in the same way. */
  readonly chainId: number;
  /** 40 lower-case hexadecimal digits. */
  readonly contract: string;
}

/** How far a record has come on its ledger. */
export interface LedgerRecordState extends LedgerAddress {
  /** Counts the record's versions on this ledger, from 1 on. */
  readonly version: number;
  /** The step that made it what it is, but for entries that only stop steps. Approvals are good for what that step has left. */
  readonly made: string;
  /** Every step on this ledger: the hash of what this was before, and of the last step's hash. */
  readonly steps: string;
}

export function isSameAddress(a: LedgerAddress | undefined, b: LedgerAddress | undefined): boolean {
  return a?.chainId === b?.chainId && a?.contract === b?.contract;
}
