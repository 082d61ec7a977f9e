/**
 * Signs and registers statements for programs. A plain statement has no time of its own, and its signature is
 * deterministic. So a repeated request makes the same entry, which the log never takes twice, on whichever notary.
 */
import { randomBytes } from "node:crypto";
import {
  AttestryError,
  defaultSubject,
  type ErrorCode,
  encodeProofFile,
  isAttestryError,
  parseStatement,
  type Statement,
  type StatementClaims,
  signStatement,
} from "@attestry/core";
import type { RegisterOptions } from "@attestry/core/client";
import { hasCode } from "@attestry/core/internal/fallback";
import { reservedSignerOf } from "@attestry/core/internal/owners";
import { type EndingScope, planEnding, recordNumberOf } from "@attestry/core/internal/versions";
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
  /**
   * @throws POLICY_AUTHORITY for a subject or content type that belongs to the notary or a guard; POLICY_WITHDRAWN;
   *   POLICY_NUMBER_TAKEN
   */
  notarize(apiClientRequest: ApiClientRequest, file: FileDescription): Promise<NotarizeResult>;
  /** As `notarize`, with one result for each file. Files with the same record number are the pages of one document. */
  notarizeAll(
    apiClientRequest: ApiClientRequest,
    files: readonly FileDescription[],
  ): Promise<PromiseSettledResult<NotarizeResult>[]>;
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

/** How often an ending is planned at most, while other requests keep changing the same file. */
const maxEndingPlans = 8;

export function createApiClientSigning(notary: Notary, now: () => number): ApiClientSigning {
  const register = createGroupedRegistration(notary, { isSignedHere: true });
  const source = createEntrySource(notary);
  const readStoredProof = async (index: number): Promise<NotarizeResult> => ({
    index,
    proof: await notary.proofFile(index),
  });

  /** Registers the statements together, so that they count as one request. Each has its own result. */
  async function submitAll(
    request: ApiClientRequest,
    claimsList: readonly ApiClientClaims[],
  ): Promise<PromiseSettledResult<NotarizeResult>[]> {
    const signed = await Promise.allSettled(claimsList.map((claims) => signClaims(request, claims)));

    const results = signed.map(async (signing, position) => {
      if (signing.status === "rejected") throw signing.reason;
      const { revive, addPage } = claimsList[position] as ApiClientClaims;
      const { index, receipt, isNew } = await register(signing.value, { revive, addPage, request }).catch(addNextStep);
      // The stored proof has the entry's own time, and what has happened to it since.
      if (!isNew) return readStoredProof(index);
      const evidence = { coseKey: request.program.signer.publicKey };
      const statement = parseStatement(signing.value);
      return { index, proof: encodeProofFile({ statement, evidence, receipts: [receipt] }) };
    });
    return Promise.allSettled(results);
  }

  async function notarize(request: ApiClientRequest, file: FileDescription): Promise<NotarizeResult> {
    const [result] = await submitAll(request, [file]);
    if (result?.status !== "fulfilled") throw result?.reason;
    return result.value;
  }

  async function readOwnStatement({ name }: ApiClient, index: number): Promise<Statement> {
    await notary.state.refresh();
    const { statement } = await notary.entry(index);
    if (statement.issuer === name) return statement;
    const message = `Entry ${index} is not by "${name}". Give the entry of one of your own requests.`;
    throw new AttestryError("POLICY_FORBIDDEN", message);
  }

  /**
   * Plans again after each step, until nothing is left to do. Another request, on any server, may meanwhile have ended the
   * entry or registered a copy of it.
   */
  const endEntry: ApiClientSigning["endEntry"] = async (apiClientRequest, index, reason, replacement, scope) => {
    const target = await readOwnStatement(apiClientRequest.program, index);
    const request = { target, signer: target.issuer, reason, replacement };
    const alsoEnded = new Set<number>();

    for (let planCount = 0; planCount < maxEndingPlans; planCount++) {
      // Once something has ended, a new entry under another number is only reported.
      const plan = await planEnding(source, { ...request, scope: planCount > 0 ? (scope ?? "record") : scope }).catch(
        toApiError,
      );
      if (plan.existing !== undefined && plan.claims.length === 0) {
        const stillInForce = plan.remaining.map((entry) => entry.index);
        return { ...(await readStoredProof(plan.existing)), alsoEnded: [...alsoEnded], stillInForce };
      }

      const claimsList = plan.claims.map((claims) => {
        // Programs find a replacement under the earlier subject, also if that is only the first version's hash.
        const subject = replacement && recordNumberOf(claims) === undefined ? target.subject : claims.subject;
        return { ...replacement, ...claims, subject, issuedAt: now() };
      });
      for (const result of await submitAll(apiClientRequest, claimsList))
        if (result.status === "rejected" && !hasCode("CONFLICT_EXISTS")(result.reason)) throw result.reason;
      for (const other of plan.others) alsoEnded.add(other.index);
      await notary.state.refresh();
    }
    throw new AttestryError("PUSHBACK", "Other requests keep changing this file. Repeat the request.");
  };

  return { notarize, notarizeAll: submitAll, endEntry };
}

/** @throws POLICY_AUTHORITY, MALFORMED_STATEMENT */
async function signClaims({ program, idempotencyKey }: ApiClientRequest, claims: ApiClientClaims): Promise<Uint8Array> {
  const { digest, subject = defaultSubject(digest), contentType, relation, original, issuedAt } = claims;
  const requestTag = idempotencyKey === undefined ? randomBytes(16) : program.toRequestTag(idempotencyKey);
  const optionalClaims = {
    ...(contentType !== undefined && { contentType }),
    ...(relation && { relation }),
    ...(original && { original }),
  };
  const statementClaims = { issuer: program.name, digest, subject, issuedAt, request: requestTag, ...optionalClaims };
  if (reservedSignerOf(statementClaims) !== undefined) throw new AttestryError("POLICY_AUTHORITY");
  return signStatement(statementClaims, program.signer);
}

const nextSteps: Partial<Record<ErrorCode, string>> = {
  POLICY_WITHDRAWN: "To put it back in force, set the option revive.",
  POLICY_NUMBER_TAKEN: "Replace that entry, or set the option addPage if this is another page.",
};

function addNextStep(error: unknown): never {
  if (!isAttestryError(error) || nextSteps[error.code] === undefined) throw error;
  throw new AttestryError(error.code, `${error.message} ${nextSteps[error.code]}`);
}

/** The rules name options as the command does, and a server hides the message of a USAGE error. */
function toApiError(error: unknown): never {
  if (!isAttestryError(error) || !["USAGE", "CONFLICT_EXISTS"].includes(error.code)) throw error;
  throw new AttestryError("CONFLICT_EXISTS", error.message.replaceAll(/--(all|only)\b/g, '"$1": true'));
}
