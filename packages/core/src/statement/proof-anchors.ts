/** The evidence of ledgers and time stamp authorities in a proof. */
import type { ProofFile } from "./proof-file.ts";
import { withInheritedReceipts } from "./receipt.ts";

/** The anchors and time stamps beside all its receipts. */
export function anchorsOf({ receipts }: ProofFile): Uint8Array[] {
  return withInheritedReceipts(receipts).flatMap(({ evidence: { anchors = [], timeStamps = [] } }) => [
    ...anchors,
    ...timeStamps,
  ]);
}
