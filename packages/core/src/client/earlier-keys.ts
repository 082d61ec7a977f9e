/** The key changes in a notary's status, checked before anything relies on them. */
import { decodeBase64 } from "../bytes.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import { v } from "../json/json-schema.ts";
import { type KeyHistory, readKeyHistory } from "../log-keys/key-history.ts";
import { sameKeys } from "./known-logs.ts";
import type { NotaryStatus } from "./notary-status.ts";

/** The status with `earlierKeys`. @throws VERIFY_UNTRUSTED when its key changes do not lead to its keys */
export async function withEarlierKeys(response: NotaryStatus & KeyHistory): Promise<NotaryStatus> {
  // These are derived here, never taken from the server.
  const { earlierKeys, lastSize, stolenSince, ...status } = response;
  const { keyChanges } = status;
  if (keyChanges === undefined) return status;
  let cause: unknown;
  try {
    if (!v.is(v.array(v.string()), keyChanges)) throw new AttestryError("MALFORMED_KEY");
    const history = await readKeyHistory(keyChanges.map((change) => decodeBase64(change)));
    if (history === undefined) return status;
    if (sameKeys(history, status)) return { ...status, earlierKeys: history.earlierKeys };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    cause = error;
  }
  const message = "The server's key changes do not lead to the keys that it shows. Someone may be impersonating it.";
  throw new AttestryError("VERIFY_UNTRUSTED", message, { cause });
}
