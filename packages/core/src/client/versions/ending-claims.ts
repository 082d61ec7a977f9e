/** The claims of the statements that revoke or replace entries. */
import { leafHash } from "../../merkle/hash.ts";
import { defaultSubject, type Statement } from "../../statement/statement.ts";
import type { Relation } from "../../statement/statement-claims.ts";
import type { EntrySource } from "./entry-source.ts";

export type EndingClaims = Pick<Statement, "digest" | "subject" | "contentType"> & { readonly relation: Relation };

export function revocationOf({ digest, subject, entry }: Statement, reason: string): EndingClaims {
  return { digest, subject, relation: { kind: "revokes", target: leafHash(entry), reason } };
}

export function replacementOf(
  { entry }: Statement,
  reason: string,
  { digest, contentType }: { readonly digest: Uint8Array; readonly contentType?: string | undefined },
  recordNumber: string | undefined,
): EndingClaims {
  const relation = { kind: "supersedes", target: leafHash(entry), reason } as const;
  return { digest, subject: recordNumber ?? defaultSubject(digest), ...(contentType && { contentType }), relation };
}

/**
 * A sealed copy's original may have no entry, so nothing would stop it from being registered after the copy is revoked.
 * In that case, returns a second revocation of the copy, which has the original's hash.
 */
export async function findOriginalRevocation(
  source: EntrySource,
  copy: Statement,
  reason: string,
): Promise<EndingClaims[]> {
  const { original: digest, issuer } = copy;
  if (digest === undefined || (await source.list({ digest, issuer }, 1)).length > 0) return [];
  return [{ ...revocationOf(copy, reason), digest }];
}
