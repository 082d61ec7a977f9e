/**
 * The status of a file's existing proof. A file that has a proof is not registered again unless the user asks for that.
 */
import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type { NotaryStatus } from "@attestry/core/client";
import {
  AttestryError,
  decodeSavedProof,
  equalBytes,
  keyThumbprint,
  type ProofFile,
  type PublicKey,
  parseProofFile,
  recordNumberOf,
  type Statement,
} from "@attestry/core/signing";
import { quotePath } from "../terminal/output.ts";

/** The requested claims, besides the hash. */
export interface RequestedClaims {
  readonly subject?: string;
  readonly contentType?: string;
  /** Set when the user chose the issuer. */
  readonly issuer?: string;
  /** From `listLogOrigins`. A proof of none of these logs is another notary's, such as that of a trial. */
  readonly logOrigins?: readonly string[];
  /** If set, `logOrigins` applies only to proofs that this key signed, since a folder may hold other offices' papers. */
  readonly ownKey?: PublicKey;
}

/** The notary's log, and those that it has succeeded. Undefined if it does not name them all. */
export function listLogOrigins({ origin, gaps = [] }: NotaryStatus): readonly string[] | undefined {
  const predecessors = gaps.flatMap(({ predecessor }) => predecessor ?? []);
  return predecessors.length === gaps.length ? [origin, ...predecessors] : undefined;
}

/** The origin of the proof's log, if the claims ask for another. */
export function findOtherLog(
  { statement, receipts }: ProofFile,
  { logOrigins, ownKey }: RequestedClaims,
): string | undefined {
  const origins = receipts.map(({ claims }) => claims.iss);
  if (logOrigins === undefined || origins.some((origin) => origin === undefined || logOrigins.includes(origin)))
    return undefined;
  return ownKey === undefined || equalBytes(statement.key.thumbprint, keyThumbprint(ownKey)) ? origins[0] : undefined;
}

/**
 * `proven`: the file has a proof of this content with the requested claims. `differs`: its proof has other claims.
 * `changed`: its proof is of other content. `open`: its proof is missing, damaged or without a receipt.
 */
export type ProofStatus = "proven" | "differs" | "changed" | "open";

/** Reads the status from the proof's content alone; `verify` checks its signatures. */
export function readProofStatus(proofPath: string, digest: Uint8Array, claims: RequestedClaims): ProofStatus {
  const proof = readProofAt(proofPath);
  if (proof === undefined) return "open";
  if (!equalBytes(proof.statement.digest, digest)) return "changed";
  return describeDifferences(proof, claims).length === 0 ? "proven" : "differs";
}

/** The record number in the proof; undefined if it has none, or if there is no proof. */
export function readRecordNumber(proofPath: string): string | undefined {
  const proof = readProofAt(proofPath);
  return proof && recordNumberOf(proof.statement);
}

/** The error that says why a file is not registered again, and what to do instead. */
export function existingProofError(
  status: "differs" | "changed",
  file: { readonly path: string },
  proofPath: string,
  claims: RequestedClaims,
): AttestryError {
  const data = { path: file.path, proof: proofPath };
  if (status === "changed") return new AttestryError("VERIFY_DIGEST", describeChange(file.path, proofPath), { data });

  const proof = readProofAt(proofPath);
  const differenceTexts = proof === undefined ? [] : describeDifferences(proof, claims);
  const number = proof && recordNumberOf(proof.statement);
  const remedy =
    number === undefined || (claims.subject ?? number) === number
      ? "Add --force to attestry notarize, and name only this file, to register it again with your options; the earlier proof is kept."
      : "If that number is wrong, revoke the file, and notarize it with --revive. If the file belongs to another record too, write its second proof elsewhere with --out.";
  const message = `${file.path} already has a proof, with ${differenceTexts.join(" and ")}. ${remedy}`;
  return new AttestryError("CONFLICT_EXISTS", message, { data });
}

function describeChange(path: string, proofPath: string): string {
  const replace = `attestry notarize ${quotePath(path)} --supersedes ${quotePath(proofPath)} --reason WHY`;
  if (resolve(dirname(proofPath)) === resolve(dirname(path)))
    return `${path} changed since its proof (${proofPath}), and was not notarized again. If it is another document, or the earlier file is revoked, move that proof away. If it is a new version: ${replace}`;
  return `${proofPath} is a proof of other content than ${path}, which was not notarized. If the proof belongs to a file of the same name in another folder, use another --out for this folder. If the file is a new version: ${replace}`;
}

function describeDifferences(proof: ProofFile, claims: RequestedClaims): string[] {
  const { statement } = proof;
  const { subject, contentType, issuer } = claims;
  const otherLog = findOtherLog(proof, claims);
  const differs = (actual: string | undefined, requested: string | undefined): boolean =>
    requested !== undefined && requested !== actual;
  return [
    ...(differs(statement.subject, subject) ? [describeSubject(statement)] : []),
    ...(differs(statement.contentType, contentType)
      ? [statement.contentType === undefined ? "no type" : `the type ${statement.contentType}`]
      : []),
    ...(differs(statement.issuer, issuer) ? [`the issuer ${statement.issuer}`] : []),
    ...(otherLog === undefined ? [] : [`an entry at another server (${otherLog})`]),
  ];
}

function describeSubject(statement: Statement): string {
  const number = recordNumberOf(statement);
  return number === undefined ? "no record number" : `the record number ${number}`;
}

/** Undefined if the proof is missing, damaged or without a receipt. */
export function readProofAt(proofPath: string): ProofFile | undefined {
  if (!existsSync(proofPath)) return undefined; // the usual case, so avoid the cost of an exception
  try {
    const proof = parseProofFile(decodeSavedProof(readFileSync(proofPath)));
    return proof.receipts.length > 0 ? proof : undefined;
  } catch {
    return undefined; // harmless: reported; `writeProof` fails unless it can keep a copy of this file
  }
}
