/**
 * A revocation fact is a fact in the log that records a revocation, or the end of a session or enrollment code
 * (docs/format/administration.md). If the map has no such fact, every notary of the log knows that the token, issuer,
 * session or code has not ended, even if rows are missing. The facts' names are random or public, so they need not be
 * blinded with a secret.
 */
import { encodeHex, encodeUtf8, equalBytes, sha256 } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import { type NotaryState, nextFactVersion } from "../../log/map/notary-state.ts";

/**
 * The things that can be revoked or ended. Tokens, certificates and issuers are identified by their ids; sessions and
 * enrollment codes by their keys; an `admin.token` by its hash. `unrecorded ID` is for a token whose hash was not in
 * the log at first. It ends when the notary records the hash (`backfillTokenHashes`), and the hash is stored as the fact's
 * reason. `unshared DIGEST` is for an action whose event may be only in one notary's folder. It ends when the event is
 * in the shared database.
 */
export type RevocationSubject =
  `${"token" | "issuer" | "session" | "code" | "admin" | "unrecorded" | "unshared"} ${string}`;

/** The `RevocationSubject` that records that an action's event is now stored in a shared database. */
export const unsharedSubjectOfEvent = (event: Uint8Array): RevocationSubject => unsharedSubject(sha256(event));
export const unsharedSubject = (digest: Uint8Array): RevocationSubject => `unshared ${encodeHex(digest)}`;

export interface RevocationFact {
  /** The entry of the action. */
  readonly index: number;
  /** When the revocation takes effect, in whole seconds of Unix time. */
  readonly effectiveAt: number;
  hasReason(reason: string): boolean;
}

const noSecret = new Uint8Array();
const timeLength = 8;
const factNameOf = (subject: RevocationSubject): string => `ended ${subject}`;
const hashReason = (reason: string): Uint8Array => sha256(encodeUtf8(reason)).subarray(timeLength);

export function createRevocationFact(subject: RevocationSubject, endsAt: number, reason = ""): StatedFact {
  const value = Buffer.concat([Buffer.alloc(timeLength), hashReason(reason)]);
  value.writeBigUInt64BE(BigInt(endsAt));
  return nextFactVersion(noSecret, { name: factNameOf(subject), version: 0 }, value);
}

/**
 * When and by which action `subject` was ended; undefined when the log proves that it has not ended.
 * @throws as `LogState.read`
 */
export async function readRevocationFact(
  notaryState: NotaryState,
  subject: RevocationSubject,
): Promise<RevocationFact | undefined> {
  const [fact] = await notaryState.factStore(noSecret).read([factNameOf(subject)]);
  const index = fact?.index;
  const value = fact?.value;
  if (index === undefined || value === undefined) return undefined;
  const hasReason = (reason: string): boolean => equalBytes(hashReason(reason), value.subarray(timeLength));
  return { index, effectiveAt: Number(Buffer.from(value).readBigUInt64BE()), hasReason };
}
