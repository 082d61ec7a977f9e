/**
 * A certified copy may have an upgrade notice: a seal without a receipt, by a key that was thrown away. It is no source
 * of the copy, so a verifier skips it (docs/format/versions.md).
 */
import { ifValid } from "../fallback.ts";
import { parseProofFile } from "../statement/proof-file.ts";
import { findBackwards } from "./pdf-search.ts";

export const upgradeNoticeSubject = "(check this file with Attestry 0.4.0 or later)";

export function isUpgradeNotice(proof: Uint8Array): boolean {
  if (findBackwards(proof, upgradeNoticeSubject).next().done) return false;
  const parsed = ifValid(() => parseProofFile(proof));
  return parsed?.statement.subject === upgradeNoticeSubject && parsed.receipts.length === 0;
}
