/** The anchors of one head of the log. */
export interface AnchoredHead {
  readonly size: number;
  readonly rootHash: Uint8Array;
  /** The names of the ledgers and authorities. */
  readonly ledgers: readonly string[];
  readonly anchors: readonly Uint8Array[];
  readonly timeStamps: readonly Uint8Array[];
}
