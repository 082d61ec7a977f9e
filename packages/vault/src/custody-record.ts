import type { CustodyEvent } from "@attestry/core";

/** A custody event and its entry in the log. */
export interface CustodyRecord {
  readonly event: CustodyEvent;
  /** The event's bytes: their SHA-256 is the digest of the entry. */
  readonly bytes: Uint8Array;
  readonly entryIndex: number;
}
