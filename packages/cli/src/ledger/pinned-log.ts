/** The log of `--notary`. A vote gives its key power on the ledger, so it is compared with the pinned one. */
import { AttestryError, keyThumbprint, type PublicKey, thumbprintUri } from "@attestry/core";
import type { Output } from "../terminal/output.ts";
import type { ReachedLog } from "../trust/served-proof.ts";

export interface LogWithKey extends ReachedLog {
  readonly publicKey: PublicKey;
}

/** @throws as `reachPinnedLog` */
export async function readPinnedLog(
  { notary, data }: { readonly notary?: string; readonly data?: string },
  output: Output,
): Promise<LogWithKey> {
  const { reachPinnedLog } = await import("../trust/served-proof.ts");
  const log = await reachPinnedLog({ server: notary, data }, output.note);
  const publicKey = await log.notary.receiptKey();
  if (thumbprintUri(keyThumbprint(publicKey)) !== log.status.receiptKey)
    throw new AttestryError("VERIFY_UNTRUSTED", "The server has just shown two different keys. Try again.");
  return { ...log, publicKey };
}
