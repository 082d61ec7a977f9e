/**
 * Names the entries that their signers were not entitled to, but that the log has admitted. They are not damage: they
 * stay in the log for good, and no repair removes them, so they are listed apart from the findings.
 */
import { encodeHex, handOverKind, type Statement } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { guardNameOf, reservedSignerOf } from "@attestry/core/internal/owners";
import { scanContentType } from "@attestry/core/row";

export interface AuthorityAudit {
  /** Call it for each entry, in the log's order. */
  add(index: number, statement: Statement): void;
  /** Each such entry, up to `maxListed`, and then a limit that counts the rest. */
  listUnentitled(): AuditLimit[];
}

/** @param ownKeys thumbprints of the notary's own keys and of the log's receipt keys, current and earlier */
export function createAuthorityAudit(ownKeys: readonly Uint8Array[], maxListed = 1000): AuthorityAudit {
  const ownKeyIds = new Set(ownKeys.map(encodeHex));
  const replacedKeyIds = new Set<string>();
  /** By guard, the issuers of its scans; the first holds the name. */
  const issuersByGuard = new Map<string, string[]>();
  const listed: AuditLimit[] = [];
  let count = 0;

  function findGuardProblem({ subject, contentType, issuer }: Statement): string | undefined {
    const guard = guardNameOf(subject);
    if (guard === undefined) return "It imitates a guard's statement.";
    const issuers = issuersByGuard.get(guard) ?? [];
    if (issuers.includes(issuer)) return undefined;
    if (contentType === scanContentType) issuersByGuard.set(guard, [...issuers, issuer]);
    return issuers[0] && `The guard ${guard} was first used by ${issuers[0]}. This issuer speaks only for its own.`;
  }

  function findProblem(statement: Statement): string | undefined {
    const { key, contentType, subject, digest } = statement;
    const signer = encodeHex(key.thumbprint);
    if (replacedKeyIds.has(signer)) return "This key of the notary had been replaced by then.";
    if (ownKeyIds.has(signer)) {
      const isHandOver = contentType === handOverKind.contentType && subject === handOverKind.subject;
      if (isHandOver && encodeHex(digest) !== signer) replacedKeyIds.add(encodeHex(digest));
      return undefined;
    }
    const owner = reservedSignerOf(statement);
    if (owner === "guard") return findGuardProblem(statement);
    return owner && "Only the notary may sign that. It does not speak for the notary or its registers.";
  }

  return {
    add(index, statement) {
      const reason = findProblem(statement);
      if (reason === undefined || ++count > maxListed) return;
      const { subject, issuer } = statement;
      listed.push(createAuditLimit("unentitled-entry", { entry: index, subject, issuer, reason }));
    },
    listUnentitled: () =>
      count > maxListed ? [...listed, createAuditLimit("unentitled-more", { count: count - maxListed })] : listed,
  };
}
