/** Shared by the repairs of all features: rows are saved as evidence before they are replaced. */

export interface RepairOutcome {
  /** The repaired items, as readable text: `the stored record 4f…`. */
  readonly mended: string[];
  /** The items that neither the log nor the older copy can restore. */
  readonly needsBackup: string[];
}

/** Called with each edited row before it is overwritten or deleted. */
export type SaveEvidence = (table: string, row: object) => void | Promise<void>;
