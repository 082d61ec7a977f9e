/**
 * Signs and registers statements for programs. A plain statement has no time of its own, and its signature is
 * deterministic. So a repeated request makes the same entry, which the log never takes twice, on whichever notary.
 */
import { randomBytes } from "node:crypto";
import {
  AttestryError,
  defaultSubject,
  encodeProofFile,
  equalBytes,
  parseStatement,
  type Relation,
  type StatementClaims,
  signStatement,
} from "@attestry/core";
import { reservedSignerOf } from "@attestry/core/internal/owners";
import { createLock } from "@attestry/core/lock";
import { type FoundEntry, findAllEntries } from "../../log/find-entries.ts";
import { createGroupedRegistration } from "../../notary/group-statements.ts";
import type { Notary } from "../../notary/notary.ts";
import type { ApiClient } from "./api-client-keys.ts";

/** A program's request. Without an idempotency key, it differs from every other one. */
export interface ApiClientRequest {
  readonly program: ApiClient;
  readonly idempotencyKey: string | undefined;
}

export interface FileDescription {
  readonly digest: Uint8Array;
  /** Default: the hash. */
  readonly subject?: string | undefined;
  readonly contentType?: string | undefined;
}

export interface NotarizeResult {
  readonly index: number;
  /** The proof file. */
  readonly proof: Uint8Array;
}

/** All methods are durable when they resolve, and throw as `Notary.register`, and MALFORMED_STATEMENT. */
export interface ApiClientSigning {
  /** @throws POLICY_AUTHORITY for a subject or content type that belongs to the notary or a guard */
  notarize(apiClientRequest: ApiClientRequest, file: FileDescription): Promise<NotarizeResult>;
  /**
   * Revokes an entry, or replaces it with a file. The program's other entries of the same content and subject end too.
   * An entry that has been revoked before gives that revocation.
   * @throws NOT_FOUND; POLICY_FORBIDDEN for another's entry; CONFLICT_EXISTS for replacing what has ended
   */
  endEntry(
    apiClientRequest: ApiClientRequest,
    index: number,
    reason: string,
    replacement?: Omit<FileDescription, "subject">,
  ): Promise<NotarizeResult>;
}

type ApiClientClaims = FileDescription & Pick<StatementClaims, "relation"> & { readonly issuedAt?: number };

/** The most entries of one content and subject that end together. */
const maxCopies = 64;

export function createApiClientSigning(notary: Notary, now: () => number): ApiClientSigning {
  const register = createGroupedRegistration(notary, { isSignedHere: true });
  const endLock = createLock();
  const readStoredProof = async (index: number): Promise<NotarizeResult> => ({
    index,
    proof: await notary.proofFile(index),
  });

  async function submit(
    { program, idempotencyKey }: ApiClientRequest,
    claims: ApiClientClaims,
  ): Promise<NotarizeResult> {
    const { digest, subject = defaultSubject(digest), contentType, relation, issuedAt } = claims;
    const requestTag = idempotencyKey === undefined ? randomBytes(16) : program.toRequestTag(idempotencyKey);
    const optionalClaims = { ...(contentType !== undefined && { contentType }), ...(relation && { relation }) };
    const statementClaims = { issuer: program.name, digest, subject, issuedAt, request: requestTag, ...optionalClaims };
    if (reservedSignerOf(statementClaims) !== undefined) throw new AttestryError("POLICY_AUTHORITY");
    const statement = await signStatement(statementClaims, program.signer);
    const { index, receipt, isNew } = await register(statement);
    // The stored proof has the entry's own time, and what has happened to it since.
    if (!isNew) return readStoredProof(index);
    const evidence = { coseKey: program.signer.publicKey };
    return { index, proof: encodeProofFile({ statement: parseStatement(statement), evidence, receipts: [receipt] }) };
  }

  async function readApiClientEntry({ name }: ApiClient, index: number): Promise<FoundEntry> {
    const entry = await notary.entry(index);
    if (entry.statement.issuer !== name) {
      const message = `Entry ${index} is not by "${name}". Give the entry of one of your own requests.`;
      throw new AttestryError("POLICY_FORBIDDEN", message);
    }
    if (entry.statement.relation?.kind !== "revokes") return entry;
    const message = `Entry ${index} is a revocation, which is final. To put the file in force again, notarize it anew.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }

  /** The program's statements about an entry, oldest first. */
  async function findLaterStatements({ leafHash, statement }: FoundEntry): Promise<FoundEntry[]> {
    return (await findAllEntries(notary, { relatesTo: leafHash, issuer: statement.issuer }, maxCopies)).reverse();
  }

  async function endEntry(
    apiClientRequest: ApiClientRequest,
    index: number,
    reason: string,
    replacement?: Omit<FileDescription, "subject">,
  ): Promise<NotarizeResult> {
    await notary.state.refresh();
    const target = await readApiClientEntry(apiClientRequest.program, index);
    const { digest, subject, issuer } = target.statement;
    const kind: Relation["kind"] = replacement === undefined ? "revokes" : "supersedes";
    const submitEnding = ({ leafHash }: FoundEntry): Promise<NotarizeResult> =>
      submit(apiClientRequest, {
        digest,
        ...replacement,
        subject,
        issuedAt: now(),
        relation: { kind, target: leafHash, reason },
      });
    const isSameEnding = ({ statement }: FoundEntry): boolean =>
      statement.relation?.kind === kind && equalBytes(statement.digest, replacement?.digest ?? digest);

    const laterStatements = await findLaterStatements(target);
    const existingEnding = laterStatements.find(isSameEnding);
    if (existingEnding !== undefined) return readStoredProof(existingEnding.index);
    if (replacement !== undefined && laterStatements[0] !== undefined) {
      const message = `Entry ${index} was ended by entry ${laterStatements[0].index}. Supersede the newest version, or notarize the file anew.`;
      throw new AttestryError("CONFLICT_EXISTS", message);
    }
    // The copies go first: once the entry itself has ended, a repeated request does nothing more.
    for (const copy of await findAllEntries(notary, { digest, issuer, subject }, maxCopies))
      if (
        copy.index !== index &&
        copy.statement.relation?.kind !== "revokes" &&
        (await findLaterStatements(copy)).length === 0
      )
        await submitEnding(copy);
    const result = await submitEnding(target);
    // Another notary may have had the same request at the same moment. Both then answer with the earlier entry.
    const earliest = (await findLaterStatements(target)).find(isSameEnding);
    return earliest === undefined || earliest.index === result.index ? result : readStoredProof(earliest.index);
  }

  return { notarize: submit, endEntry: (...args) => endLock.run(() => endEntry(...args)) };
}
