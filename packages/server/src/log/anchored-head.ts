/** The anchors of one head of the log. */
export interface AnchoredHead {
  readonly size: number;
  readonly rootHash: Uint8Array;
  readonly anchors: readonly Uint8Array[];
  readonly timeStamps: readonly Uint8Array[];
}
