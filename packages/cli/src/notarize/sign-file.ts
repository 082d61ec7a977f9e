/** Signs a statement about a file's hash, unless the file already has a proof. */
import { join } from "node:path";
import { defaultSubject, type QuotedCheckpoint, type StatementClaims, signStatement } from "@attestry/core/signing";
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import { defaultProofPath, proofPathsInBags } from "../files/proof-location.ts";
import type { FoundFile } from "../files/walk-files.ts";
import type { Identity } from "../settings/identity.ts";
import { type ProofStatus, type RequestedClaims, readProofStatus, readRecordNumber } from "./proof-status.ts";

/** The issuer, and the checkpoint to quote. */
export interface StatementContext {
  readonly identity: Identity;
  /** The checkpoint that the statements quote, the same for a whole run. */
  readonly quotedCheckpoint?: QuotedCheckpoint;
  /** From `listLogOrigins`. If set, the issuer's proof from another notary is not accepted in place of a new one. */
  readonly logOrigins?: readonly string[] | undefined;
}

/** The claims besides the hash, where the proofs go, and whether files that have a proof are notarized again. */
export interface StatementOptions {
  /** Folder for the proofs, with the same structure as the files; default: beside each file. */
  readonly out?: string;
  /** CWT `sub`; default: derived from each file's hash. */
  readonly subject?: string;
  readonly contentType?: string;
  /** Set if the folder's manifest will list the files. */
  readonly isListed?: true;
  /** Register a file even if it has a proof. That proof is kept, and the new one has the same record number. */
  readonly force?: boolean;
  /** Register content that was revoked or replaced, and store content that was erased. */
  readonly revive?: boolean;
  /** Declares the files as further pages of the record that has their number. */
  readonly addPage?: boolean;
  /** Whether the user chose the issuer. If so, an existing proof by another issuer is not accepted. */
  readonly isIssuerNamed?: boolean;
  /** Whether another notary's proof is refused whoever has signed it, as it is with `isIssuerNamed`. */
  readonly refusesOtherNotaries?: boolean;
}

/** `open`: the file is to be signed, under the record number `subject`. */
export interface ProofPlan {
  readonly status: ProofStatus;
  readonly subject?: string;
}

/** Decides whether the file's existing proof stands, and which record number a new proof gets. */
export function planProof(
  file: FoundFile,
  digest: Uint8Array,
  { out, force, revive }: Pick<StatementOptions, "out" | "force" | "revive">,
  claims: RequestedClaims,
): ProofPlan {
  const proofPath = proofPathFor(file, out);
  const status = readProofStatus(proofPath, digest, claims);
  if (status === "open") return { status, ...(claims.subject !== undefined && { subject: claims.subject }) };

  // The proof of withdrawn content has ended, so it neither stands in the way of a revival nor fixes its number.
  const isRevival = revive && status !== "changed";
  if (!force && !isRevival) return { status };

  const number = readRecordNumber(proofPath);
  const subject = claims.subject ?? number;
  if (!isRevival && number !== undefined && subject !== number)
    return { status: status === "changed" ? status : "differs" };
  return { status: "open", ...(subject !== undefined && { subject }) };
}

/**
 * Signs a statement about the file with that hash. If the file needs no new statement, returns the status of its
 * existing proof instead.
 * @throws as `signDigest`
 */
export async function signFileIfNeeded(
  file: FoundFile,
  digest: Uint8Array,
  context: StatementContext,
  runOptions: StatementOptions,
): Promise<Uint8Array | Exclude<ProofStatus, "open">> {
  const options = withFileSubject(file, runOptions);
  const { status, ...planned } = planProof(file, digest, options, requestedClaimsOf(options, context));
  if (status !== "open") return status;

  const contentType = options.contentType ?? mediaTypeOf(file.path);
  return signDigest(digest, context, { ...options, ...planned, ...(contentType && { contentType }) });
}

/**
 * A signed statement about content with that hash.
 * @param issuedAt in seconds of Unix time; default: now
 * @throws MALFORMED_STATEMENT when a claim is out of bounds
 */
export function signDigest(
  digest: Uint8Array,
  { identity: { signer, issuer, chain }, quotedCheckpoint }: StatementContext,
  options: Pick<StatementOptions, "subject" | "contentType" | "isListed"> &
    Pick<StatementClaims, "relation" | "original" | "redaction" | "recipe">,
  issuedAt: number = Math.floor(Date.now() / 1000),
): Promise<Uint8Array> {
  const claims: StatementClaims = {
    issuer,
    subject: options.subject ?? defaultSubject(digest),
    issuedAt,
    digest,
    ...(options.contentType === undefined ? {} : { contentType: options.contentType }),
    ...(options.isListed && { isListed: true }),
    ...(options.relation === undefined ? {} : { relation: options.relation }),
    ...(options.original === undefined ? {} : { original: options.original }),
    ...(options.redaction === undefined ? {} : { redaction: options.redaction }),
    ...(options.recipe === undefined ? {} : { recipe: options.recipe }),
    ...(quotedCheckpoint === undefined ? {} : { after: quotedCheckpoint }),
  };
  return signStatement(claims, signer, chain === undefined ? {} : { chain });
}

/** The options of a run, with the file's own record number if it has one. */
export function withFileSubject<Options extends StatementOptions>({ subject }: FoundFile, options: Options): Options {
  return subject === undefined ? options : { ...options, subject };
}

/** The claims that the user requested. */
export function requestedClaimsOf(
  options: StatementOptions,
  { identity: { issuer, signer }, logOrigins }: StatementContext,
): RequestedClaims {
  const { subject, contentType, isIssuerNamed, refusesOtherNotaries } = options;
  return {
    ...(subject !== undefined && { subject }),
    ...(contentType !== undefined && { contentType }),
    ...(isIssuerNamed && { issuer }),
    ...(!isIssuerNamed && !refusesOtherNotaries && { ownKey: signer.publicKey }),
    ...(logOrigins && { logOrigins }),
  };
}

export function proofPathFor(file: FoundFile, out?: string): string {
  return file.proofPath ?? (out === undefined ? defaultProofPath(file) : `${join(out, file.relativePath)}.proof`);
}

/**
 * Where to write a file's new proof. For a file in a BagIt bag the default is the bag's folder of proofs, even if an
 * earlier proof is beside the file, because the bag's payload must not change.
 */
export function newProofPathFor(file: FoundFile, out?: string): string {
  return (out === undefined ? proofPathsInBags(file)[0] : undefined) ?? proofPathFor(file, out);
}
