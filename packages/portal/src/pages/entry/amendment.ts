/** Replaces or revokes a registration, with this browser's key. */
import { type Signer, type Statement, signStatement } from "@attestry/core";
import { createSignerClient, type EntrySummary } from "@attestry/core/client";
import { entrySourceOf, findRelatives, planEnding } from "@attestry/core/internal/versions";
import { checkStoredKeys } from "../../verify/build-trust.ts";
import { loadTrustInput } from "../../verify/trust-store.ts";

export interface Amendment {
  readonly reason: string;
  /** The new version's content; undefined to revoke. */
  readonly content?: { readonly digest: Uint8Array; readonly contentType?: string } | undefined;
}

const notary = createSignerClient({
  url: location.origin,
  checkKeys: (serverKeys) => checkStoredKeys(serverKeys, loadTrustInput()),
});

/** The issuer's registrations of the same document under other record numbers. The form names them, and they stay in force. */
export async function findOtherRecords(statement: Statement): Promise<readonly EntrySummary[]> {
  return (await findRelatives(entrySourceOf(notary), statement)).otherRecords;
}

/** Signs a statement for the registration and for each of its copies in the same record. @throws as `planEnding` */
export async function signAmendment(
  target: Statement,
  { reason, content }: Amendment,
  key: Signer,
): Promise<Uint8Array[]> {
  const { issuer } = target;
  const request = { target, signer: issuer, reason, replacement: content, scope: "record" } as const;
  const plan = await planEnding(entrySourceOf(notary), request);

  const after = await notary.newestCheckpoint();
  const sharedClaims = { issuer, issuedAt: Math.floor(Date.now() / 1000), ...(after && { after }) };
  return Promise.all(plan.claims.map((claims) => signStatement({ ...sharedClaims, ...claims }, key)));
}

/** Safe to repeat with the same statements. @throws the first refusal */
export async function submitAmendment(statements: readonly Uint8Array[]): Promise<void> {
  if (statements.length === 0) return;
  for (const result of await notary.register(statements)) if ("error" in result) throw result.error;
}
