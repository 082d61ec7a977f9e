/** Revokes an entry with a key, together with its issuer's other entries of the same content. */
import { existsSync, readFileSync } from "node:fs";
import { AttestryError, equalBytes, leafHash, parseProofFile, type Statement, sha256 } from "@attestry/core";
import type { NotaryClient, Registration } from "@attestry/core/client";
import { readSealedPdf } from "../files/read-pdf.ts";
import type { Identity } from "../settings/identity.ts";
import { checkMayRevoke } from "./check-may-revoke.ts";
import { findOtherEntries, type OtherEntry } from "./other-entries.ts";
import { registerWithIdentity } from "./register-statements.ts";
import { signDigest } from "./sign-file.ts";

export interface RevocationRequest {
  readonly statement: Statement;
  /** Where its proof, or the file, was read from. */
  readonly path: string | undefined;
  readonly reason: string;
  readonly all?: boolean | undefined;
  readonly only?: boolean | undefined;
  readonly trust?: string | undefined;
}

export interface Revocations {
  /** The entry that revokes the statement. */
  readonly index: number;
  readonly others: readonly (OtherEntry & { readonly result: Registration })[];
}

/** @throws USAGE, POLICY_FORBIDDEN, and the notary's refusal of the statement's own revocation */
export async function revokeEntries(
  notary: NotaryClient,
  identity: Identity,
  { statement, path, reason, all, only, trust }: RevocationRequest,
): Promise<Revocations> {
  checkMayRevoke(identity, statement, trust);
  const otherEntries = only
    ? []
    : [
        ...(await findOtherEntries(notary, statement)),
        ...(path === undefined ? [] : findEmbeddedEntries(path, statement)),
      ];
  if (!all) checkOneRecord(statement, otherEntries);
  const checkpoint = await notary.newestCheckpoint();
  const connection = { identity, ...(checkpoint && { quotedCheckpoint: checkpoint }) };
  const statements = [statement, ...otherEntries.map((entry) => entry.statement)].map(async (target) => {
    const relation = { kind: "revokes", target: leafHash(target.entry), reason } as const;
    return signDigest(target.digest, connection, { subject: target.subject, relation });
  });
  const [firstResult, ...otherResults] = await registerWithIdentity(identity, notary, await Promise.all(statements));
  if (firstResult === undefined || "error" in firstResult)
    throw firstResult?.error ?? new AttestryError("FATAL_INTERNAL");
  const others = otherEntries.map((entry, position) => ({ ...entry, result: otherResults[position] as Registration }));
  return { index: firstResult.index, others };
}

/**
 * If a sealed PDF was notarized again as a whole, returns the same issuer's entry from the proof inside it. That entry
 * must be revoked too, or copies of the PDF would still verify.
 */
function findEmbeddedEntries(path: string, outerStatement: Statement): OtherEntry[] {
  const file = path.replace(/\.proof$/, "");
  const sealedPdf = existsSync(file) ? readSealedPdf(file) : undefined;
  if (sealedPdf === undefined) return [];
  const { statement, receipts } = parseProofFile(sealedPdf.proof);
  const index = receipts[0]?.index;
  const coversWholeFile = equalBytes(sha256(readFileSync(file)), outerStatement.digest);
  return coversWholeFile && statement.issuer === outerStatement.issuer && index !== undefined
    ? [{ index, statement }]
    : [];
}

/**
 * @throws USAGE when the content is also registered as another record, since the user may mean to revoke only one of
 * the records
 */
function checkOneRecord({ subject }: Statement, otherEntries: readonly OtherEntry[]): void {
  const otherRecords = otherEntries.filter((entry) => entry.statement.subject !== subject);
  if (otherRecords.length === 0) return;
  const names = otherRecords.map(({ index, statement }) => `entry ${index} (record ${statement.subject})`).join(", ");
  const message = `The same content is also registered under another record number: ${names}. Nothing was revoked. Add --all to revoke that too, or --only to revoke this entry alone.`;
  throw new AttestryError("USAGE", message);
}
