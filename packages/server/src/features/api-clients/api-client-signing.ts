/**
 * Signs and registers statements for programs. A plain statement has no time of its own, and its signature is
 * deterministic. So a repeated request makes the same entry, which the log never takes twice, on whichever notary.
 */
import { randomBytes } from "node:crypto";
import {
  AttestryError,
  defaultSubject,
  encodeProofFile,
  isAttestryError,
  parseStatement,
  type Statement,
  type StatementClaims,
  signStatement,
} from "@attestry/core";
import type { RegisterOptions } from "@attestry/core/client";
import { reservedSignerOf } from "@attestry/core/internal/owners";
import { type EndingScope, findExistingEnding, planEnding, recordNumberOf } from "@attestry/core/internal/versions";
import { createLock } from "@attestry/core/lock";
import { createEntrySource, createGroupedRegistration, type Notary } from "@attestry/notary/internal/notary";
import type { ApiClient } from "./api-client-keys.ts";

/** A program's request. Without an idempotency key, it differs from every other one. */
export interface ApiClientRequest {
  readonly program: ApiClient;
  readonly idempotencyKey: string | undefined;
}

export interface FileDescription extends RegisterOptions {
  readonly digest: Uint8Array;
  /** Default: the hash. */
  readonly subject?: string | undefined;
  readonly contentType?: string | undefined;
  /** As `StatementClaims.original`. */
  readonly original?: Uint8Array | undefined;
}

export interface NotarizeResult {
  readonly index: number;
  /** The proof file. */
  readonly proof: Uint8Array;
}

/** `index` and `proof` are those of the statement that ends the requested entry. */
export interface EndingResult extends NotarizeResult {
  /** The other entries that this request has ended. */
  readonly alsoEnded: readonly number[];
  /** The entries of the same content or record number that stay in force. */
  readonly stillInForce: readonly number[];
}

/** All methods are durable when they resolve, and throw as `Notary.register`, and MALFORMED_STATEMENT. */
export interface ApiClientSigning {
  /** @throws POLICY_AUTHORITY for a subject or content type that belongs to the notary or a guard; POLICY_WITHDRAWN */
  notarize(apiClientRequest: ApiClientRequest, file: FileDescription): Promise<NotarizeResult>;
  /**
   * Revokes an entry, or replaces it with a file, together with its copies. A repeated request gives the first result.
   * @throws NOT_FOUND; POLICY_FORBIDDEN for another's entry; as `planEnding` and `notarize`
   */
  endEntry(
    apiClientRequest: ApiClientRequest,
    index: number,
    reason: string,
    replacement?: Omit<FileDescription, "subject">,
    scope?: EndingScope,
  ): Promise<EndingResult>;
}

type ApiClientClaims = FileDescription & Pick<StatementClaims, "relation"> & { readonly issuedAt?: number };

export function createApiClientSigning(notary: Notary, now: () => number): ApiClientSigning {
  const registerChecked = createGroupedRegistration(notary, { isSignedHere: true });
  const registerForced = createGroupedRegistration(notary, { isSignedHere: true, revive: true });
  const source = createEntrySource(notary);
  const endLock = createLock();
  const readStoredProof = async (index: number): Promise<NotarizeResult> => ({
    index,
    proof: await notary.proofFile(index),
  });

  async function submit(
    { program, idempotencyKey }: ApiClientRequest,
    claims: ApiClientClaims,
  ): Promise<NotarizeResult> {
    const { digest, subject = defaultSubject(digest), contentType, relation, original, issuedAt } = claims;
    const requestTag = idempotencyKey === undefined ? randomBytes(16) : program.toRequestTag(idempotencyKey);
    const optionalClaims = {
      ...(contentType !== undefined && { contentType }),
      ...(relation && { relation }),
      ...(original && { original }),
    };
    const statementClaims = { issuer: program.name, digest, subject, issuedAt, request: requestTag, ...optionalClaims };
    if (reservedSignerOf(statementClaims) !== undefined) throw new AttestryError("POLICY_AUTHORITY");
    const statement = await signStatement(statementClaims, program.signer);
    const { index, receipt, isNew } = await (claims.revive ? registerForced : registerChecked)(statement);
    // The stored proof has the entry's own time, and what has happened to it since.
    if (!isNew) return readStoredProof(index);
    const evidence = { coseKey: program.signer.publicKey };
    return { index, proof: encodeProofFile({ statement: parseStatement(statement), evidence, receipts: [receipt] }) };
  }

  async function readOwnStatement({ name }: ApiClient, index: number): Promise<Statement> {
    await notary.state.refresh();
    const { statement } = await notary.entry(index);
    if (statement.issuer === name) return statement;
    const message = `Entry ${index} is not by "${name}". Give the entry of one of your own requests.`;
    throw new AttestryError("POLICY_FORBIDDEN", message);
  }

  const endEntry: ApiClientSigning["endEntry"] = async (apiClientRequest, index, reason, replacement, scope) => {
    const target = await readOwnStatement(apiClientRequest.program, index);
    const request = { target, signer: target.issuer, reason, replacement };
    const plan = await planEnding(source, { ...request, scope }).catch(toApiError);

    for (const claims of plan.claims) {
      // Programs find a replacement under the earlier subject, also if that is only the first version's hash.
      const subject = replacement && recordNumberOf(claims) === undefined ? target.subject : claims.subject;
      await submit(apiClientRequest, { ...replacement, ...claims, subject, issuedAt: now() });
    }

    // Another notary may have had the same request at the same moment. Both then answer with the earlier entry.
    const earliest = plan.existing ?? (await findExistingEnding(source, request));
    if (earliest === undefined) throw new AttestryError("FATAL_INTERNAL");
    return {
      ...(await readStoredProof(earliest)),
      alsoEnded: plan.others.map((entry) => entry.index),
      stillInForce: plan.remaining.map((entry) => entry.index),
    };
  };

  return { notarize: submit, endEntry: (...args) => endLock.run(() => endEntry(...args)) };
}

/** The rules name options as the command does, and a server hides the message of a USAGE error. */
function toApiError(error: unknown): never {
  if (!isAttestryError(error) || !["USAGE", "CONFLICT_EXISTS"].includes(error.code)) throw error;
  throw new AttestryError("CONFLICT_EXISTS", error.message.replaceAll(/--(all|only|force)\b/g, '"$1": true'));
}
