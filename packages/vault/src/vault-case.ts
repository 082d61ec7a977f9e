/** A case, which gathers exhibits. */
export interface VaultCase {
  /** As it was first typed. */
  readonly number: string;
  readonly isOpen: boolean;
  /** The orders that hold the case, and so every exhibit that is in it. */
  readonly holds: readonly string[];
  /** The id under which its label is kept. */
  readonly id: string;
  /** Whole seconds of Unix time. */
  readonly openedAt: number;
  /** The entry of its first custody event. */
  readonly openedIndex: number;
}

export interface ListedCase extends VaultCase {
  /** From 1. Later cases have higher positions, with gaps, and a case's position never changes. */
  readonly position: number;
}

export interface CaseOrder {
  /** The position of the case after which the list goes on. */
  readonly after?: number | undefined;
  readonly isOldestFirst?: boolean;
}
