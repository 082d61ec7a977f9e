/** Seals one PDF: registers it, unless it has a proof already, and writes a copy with the proof inside. */
import { existsSync, readFileSync, statSync } from "node:fs";
import {
  AttestryError,
  checkSealable,
  emptyTrust,
  encodeSeal,
  equalBytes,
  isAttestryError,
  maxSealedPdfLength,
  openSealedPdf,
  parseProofFile,
  type Statement,
  sha256,
  verify,
} from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import { hasEnded, printedNumberOf, recordNumberOf } from "@attestry/core/internal/versions";
import type { AddressObstacle } from "@attestry/notary/internal/pades";
import { withFileErrors } from "../file-errors.ts";
import { checkWritable } from "../files/check-writable.ts";
import { siblingProofPath } from "../files/proof-location.ts";
import { readSealedPdf } from "../files/read-pdf.ts";
import { readProofBytes } from "../files/read-proof.ts";
import { fileIdentity, writeFileAtomic } from "../files/write-file.ts";
import { quotePath } from "../terminal/output.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import type { PdfAdditions } from "./pdf-additions.ts";
import { findOtherLog, type RequestedClaims, readProofStatus, readRecordNumber } from "./proof-status.ts";
import { type FileClaims, type FileRegistration, registerFile } from "./register-file.ts";
import { retryWhileUnavailable } from "./register-statements.ts";

export interface SealFileOptions {
  /** Called only when a file has to be registered. Absent if `register` needs no key. */
  readonly connect?: (() => Promise<IssuerConnection>) | undefined;
  /** Registers a PDF's hash. Default: signs it with the connection's key. */
  readonly register?: ((digest: Uint8Array, claims: FileClaims) => Promise<FileRegistration>) | undefined;
  /** The server's URL. If that server has the entry of a proof that is reused, it is asked whether the entry has ended. */
  readonly server: string;
  /** As `listLogOrigins`. If given, another notary's proof of the original is not reused. */
  readonly fetchLogOrigins?: (() => Promise<readonly string[] | undefined>) | undefined;
  /** If given, another notary's proof is still reused unless this says that the user's key signed it. */
  readonly isOwnKey?: ((thumbprint: Uint8Array) => Promise<boolean>) | undefined;
  readonly subject?: string | undefined;
  /** Whether the user chose the key or the issuer. If so, an existing proof by another issuer is not reused. */
  readonly isIssuerExplicit: boolean;
  /** Overwrite a file at `out`, unless that is the input. */
  readonly force?: boolean | undefined;
  /** As in `StatementOptions`. */
  readonly revive?: boolean | undefined;
  readonly addPage?: boolean | undefined;
  /** A signature or an address, which becomes part of what is registered. */
  readonly additions?: PdfAdditions | undefined;
}

export interface SealResult {
  /** `already`: this document had its proof inside before, and nothing was registered. */
  readonly status: "sealed" | "already";
  readonly out: string;
  /** The hash that is registered in the log: the SHA-256 of the original, with the additions if there are any. */
  readonly digest: Uint8Array;
  readonly index: number | undefined;
  /** Whether the address was printed; undefined when none was asked for, or nothing was written. */
  readonly hasAddress?: boolean | undefined;
  /** Why it was not printed. */
  readonly obstacle?: AddressObstacle | undefined;
}

/** The default path of the copy. */
export function sealedPathOf(path: string): string {
  return `${path.replace(/\.pdf$/i, "")}.sealed.pdf`;
}

/** Nothing is registered unless the copy can be made. @throws USAGE_FILE, CONFLICT_EXISTS; the notary's refusal */
export async function sealFile(path: string, out: string, options: SealFileOptions): Promise<SealResult> {
  const { pdf, mode } = readInputPdf(path);
  const { additions } = options;
  const existingSeal = openSealedPdf(pdf);
  if (existingSeal !== undefined) return copySealedPdf({ path, pdf, mode }, existingSeal, out, options);
  await withSealError(path, () => checkPdf(pdf));
  checkWritable(out);
  if (fileIdentity(out) === fileIdentity(path)) throw replacesInputError(path, out);
  if (!options.force && existsSync(out)) {
    if (options.revive) throw outputExistsError(out);
    return toSealResult("already", out, await readEarlierProof(out, pdf, options));
  }

  const digest = sha256(pdf);
  const numbered = { ...options, subject: options.subject ?? findEarlierNumber(path, digest, out, options) };
  if (additions !== undefined) return sealWithAdditions({ path, pdf, mode }, out, additions, numbered);

  const proof =
    (await findSiblingProof(path, digest, numbered)) ??
    (await registerPdf(digest, { subject: numbered.subject }, numbered)).proof;
  writeFileAtomic(out, [pdf, encodeSeal(pdf, proof)], { durable: true, mode });
  return toSealResult("sealed", out, proof);
}

/** A PDF that is registered again keeps the record number of the proof beside it, or of the copy that is overwritten. */
function findEarlierNumber(
  path: string,
  digest: Uint8Array,
  out: string,
  { revive }: SealFileOptions,
): string | undefined {
  const earlierCopy = existsSync(out) ? readSealedPdf(out) : undefined;
  if (earlierCopy === undefined && !revive) return undefined;

  const siblingPath = siblingProofPath({ path });
  const siblingNumber =
    readProofStatus(siblingPath, digest, {}) === "proven" ? readRecordNumber(siblingPath) : undefined;
  const statement = earlierCopy && ifValid(() => parseProofFile(earlierCopy.proof).statement);
  const isPrinted = statement?.subject === printedNumberOf(statement?.original ?? digest);
  return siblingNumber ?? (statement === undefined || isPrinted ? undefined : recordNumberOf(statement));
}

/** @throws USAGE_FILE for a file that cannot be sealed */
export async function checkPdf(pdf: Uint8Array): Promise<void> {
  checkSealable(pdf);
  (await import("@attestry/core/internal/pdf")).checkPdfOpens(pdf);
}

interface InputPdf {
  readonly path: string;
  readonly pdf: Uint8Array;
  readonly mode: number;
}

/** Checks a PDF that is already sealed, and copies it unchanged if the user named an output path. */
async function copySealedPdf(
  { path, pdf, mode }: InputPdf,
  { original, proof }: { readonly original: Uint8Array; readonly proof: Uint8Array },
  out: string,
  options: SealFileOptions,
): Promise<SealResult> {
  const conflictError = (reason: string): AttestryError =>
    new AttestryError("CONFLICT_EXISTS", `${path} is sealed already, ${reason}. Seal its original.`);
  if (options.additions?.areAppliedTo(original) === false) throw conflictError("without this signature or URL");
  if (
    !(await matchesOptions(proof, sha256(original), {
      ...options,
      isIssuerExplicit: false,
      fetchLogOrigins: undefined,
    }))
  )
    throw conflictError("but it was changed since, or has another record number");
  if (out === sealedPathOf(path)) return toSealResult("already", path, proof);
  if (existsSync(out) && equalBytes(readInputPdf(out).pdf, pdf)) return toSealResult("already", out, proof);
  if (!options.force && existsSync(out)) throw outputExistsError(out);
  checkWritable(out);
  writeFileAtomic(out, [pdf], { durable: true, mode });
  return toSealResult("already", out, proof);
}

async function sealWithAdditions(
  original: InputPdf,
  out: string,
  additions: PdfAdditions,
  options: SealFileOptions,
): Promise<SealResult> {
  // The notary is also the time stamp authority. Connecting first gives a clearer error than a failed time stamp
  // request would.
  await options.connect?.();
  const { pdf, subject, hasAddress, obstacle } = await withSealError(original.path, async () => {
    const result = await additions.applyTo(original.pdf, options.subject);
    checkSealable(result.pdf);
    return result;
  });
  const digest = sha256(original.pdf);
  const { proof } = await registerPdf(sha256(pdf), { subject, original: digest }, options);
  if (needsLink(original.path, digest, parseProofFile(proof).statement))
    await registerPdf(digest, { subject }, { ...options, addPage: true });
  writeFileAtomic(out, [pdf, encodeSeal(pdf, proof)], { durable: true, mode: original.mode });
  return { ...toSealResult("sealed", out, proof), hasAddress, obstacle };
}

/**
 * A revocation finds a sealed copy by the record numbers of its original. So if the same issuer has notarized the original
 * without the copy's number, the original needs an entry under that number too.
 */
function needsLink(path: string, digest: Uint8Array, { subject, issuer }: Statement): boolean {
  const statusWith = (claims: RequestedClaims) => readProofStatus(siblingProofPath({ path }), digest, claims);
  return (
    subject !== printedNumberOf(digest) && statusWith({ issuer }) === "proven" && statusWith({ subject }) !== "proven"
  );
}

/**
 * Returns the proof inside the file `out`, if that file is a copy of `pdf` sealed as the options ask.
 * @throws CONFLICT_EXISTS otherwise
 */
async function readEarlierProof(out: string, pdf: Uint8Array, options: SealFileOptions): Promise<Uint8Array> {
  const earlierCopy = readSealedPdf(out);
  if (earlierCopy !== undefined && Buffer.compare(earlierCopy.original.subarray(0, pdf.length), pdf) === 0) {
    const { original, proof } = earlierCopy;
    const isSame = options.additions?.areAppliedTo(original, pdf.length) ?? original.length === pdf.length;
    if (isSame && (await matchesOptions(proof, sha256(original), options))) return proof;
  }
  throw outputExistsError(out);
}

export function replacesInputError(path: string, out: string): AttestryError {
  const message = `${path} was not sealed: its copy would replace ${out}, which is an original. Name another place with --out.`;
  return new AttestryError("CONFLICT_EXISTS", message);
}

function outputExistsError(out: string): AttestryError {
  const message = `${out} exists. Name another file with --out, or replace it with --force.`;
  return new AttestryError("CONFLICT_EXISTS", message);
}

/** Reads the PDF. Also returns the file mode for the sealed copy, so that the copy is as private as the original. */
function readInputPdf(path: string): { pdf: Uint8Array; mode: number } {
  const { size, mode } = withFileErrors(path, "read", () => statSync(path));
  if (size <= maxSealedPdfLength)
    return { pdf: withFileErrors(path, "read", () => readFileSync(path)), mode: (mode & 0o666) | 0o600 };
  throw notSealedError(path, "It is larger than 500 MiB.", "too_large");
}

/** Adds the file's name and the remedy to the reason why a PDF cannot be sealed. */
async function withSealError<T>(path: string, action: () => T | Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw isAttestryError(error) && error.code === "USAGE_FILE"
      ? notSealedError(path, error.message, error.data["reason"])
      : error;
  }
}

function notSealedError(path: string, explanation: string, reason: unknown): AttestryError {
  const message = `${path} was not sealed. ${explanation} Keep its proof in a file beside it: attestry notarize ${quotePath(path)}`;
  return new AttestryError("USAGE_FILE", message, { data: { path, reason } });
}

async function findSiblingProof(
  path: string,
  digest: Uint8Array,
  options: SealFileOptions,
): Promise<Uint8Array | undefined> {
  if (options.revive) return undefined;
  if (options.connect === undefined) return undefined; // without a key, nothing shows that the proof is the caller's
  const siblingPath = siblingProofPath({ path });
  if (readProofStatus(siblingPath, digest, {}) !== "proven") return undefined;
  const proof = readProofBytes(siblingPath);
  if (!(await matchesOptions(proof, digest, options))) return undefined;
  await checkNotEnded(path, proof, options);
  return proof;
}

/** Sealing with an existing proof needs no server, so the entry is checked only if its server answers. */
async function checkNotEnded(
  path: string,
  proof: Uint8Array,
  { server, fetchLogOrigins }: SealFileOptions,
): Promise<void> {
  const [receipt] = parseProofFile(proof).receipts;
  if (receipt === undefined || (await fetchLogOrigins?.())?.[0] !== (receipt.claims.iss ?? "")) return;

  const entry = await retryWhileUnavailable(() => createNotaryClient({ url: server }).entry(receipt.index));
  if (hasEnded(entry))
    throw new AttestryError(
      "POLICY_WITHDRAWN",
      `${path} was not sealed, because its entry ${entry.index} was revoked or replaced. If it should be in force again, add --revive.`,
    );
}

/** Whether the proof is undamaged, of this content, and says what the options ask for. */
async function matchesOptions(proof: Uint8Array, digest: Uint8Array, options: SealFileOptions): Promise<boolean> {
  const { verdict, statement } = await verify({ proof, trust: emptyTrust });
  if (verdict === "invalid" || statement === undefined || !equalBytes(statement.digest, digest)) return false;
  if (statement.relation?.kind === "revokes" || (options.subject ?? statement.subject) !== statement.subject)
    return false;
  const logOrigins = await options.fetchLogOrigins?.();
  const isOfOtherLog = logOrigins !== undefined && findOtherLog(parseProofFile(proof), { logOrigins }) !== undefined;
  if (isOfOtherLog && ((await options.isOwnKey?.(statement.keyThumbprint)) ?? true)) return false;
  return !options.isIssuerExplicit || statement.issuer === (await options.connect?.())?.identity.issuer;
}

async function registerPdf(
  digest: Uint8Array,
  { subject, original }: { readonly subject: string | undefined; readonly original?: Uint8Array },
  { connect, register, revive, addPage }: SealFileOptions,
): Promise<FileRegistration> {
  const claims = {
    contentType: "application/pdf",
    ...(subject !== undefined && { subject }),
    ...(original && { original }),
    ...(revive && { revive }),
    ...(addPage && { addPage }),
  };
  if (register !== undefined) return register(digest, claims);
  const connection = await connect?.();
  if (connection === undefined) throw new AttestryError("FATAL_INTERNAL");
  return registerFile(connection, digest, claims);
}

function toSealResult(status: SealResult["status"], out: string, proof: Uint8Array): SealResult {
  const { statement, receipts } = parseProofFile(proof);
  return { status, out, digest: statement.digest, index: receipts[0]?.index };
}
