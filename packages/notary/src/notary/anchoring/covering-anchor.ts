/** The anchors that cover an entry. */
import type { LedgerKind } from "@attestry/ledger";

/**
 * The first anchor on a ledger that covers an entry. `time`: whole seconds of Unix time, by the ledger or authority.
 */
export interface CoveringAnchor {
  readonly ledger: string;
  readonly kind: LedgerKind;
  readonly time: number;
}
