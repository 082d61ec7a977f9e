/**
 * Notarizes files in a pipeline: hashes them on all cores, signs them, registers them with up to two batches in flight,
 * and writes each proof as soon as its batch is acknowledged. Stops early only on an error that would affect every
 * file, and then reports the files that have no proof.
 */
import { existsSync } from "node:fs";
import type { AttestryError } from "@attestry/core";
import type { NotaryClient } from "@attestry/core/client";
import { asAttestryError } from "../file-errors.ts";
import { findProofPathProblem } from "../files/check-writable.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { saveCopy, writeFileAtomic } from "../files/write-file.ts";
import { importKeysModule } from "../settings/import-keys-module.ts";
import { type HashOutcome, hashFiles } from "./hash-pool.ts";
import type { SigningContext } from "./hash-worker.ts";
import type { OtherContent, OtherContentFinder } from "./other-content.ts";
import { existingProofError, type RequestedClaims, readProofStatus } from "./proof-status.ts";
import { isFatalForRun, registerWithIdentity } from "./register-statements.ts";
import {
  newProofPathFor,
  proofPathFor,
  requestedClaimsOf,
  type StatementContext,
  type StatementOptions,
  signFileIfNeeded,
  withFileSubject,
} from "./sign-file.ts";

/** The notary and the issuer. */
export interface IssuerConnection extends StatementContext {
  readonly notary: NotaryClient;
  /** Absent where files have no record numbers of the user's. */
  readonly findOtherContent?: OtherContentFinder;
  /** Only for a replacement. Called once the new file is registered, it ends the earlier file's other entries. */
  readonly supersedeCopies?: (
    digest: Uint8Array,
    claims: Pick<StatementOptions, "subject" | "contentType">,
  ) => Promise<void>;
}

export interface NotarizeFilesOptions extends StatementOptions {
  /** Hashing starts while the connection is still being made. */
  readonly connection: Promise<IssuerConnection>;
}

/** The result for a file. */
export type FileOutcome =
  /**
   * The file's proof was written. An earlier proof of that name was saved as `kept` unless it was empty. `wasDamaged`:
   * the earlier proof was not a valid proof file.
   */
  | {
      status: "notarized";
      proofPath: string;
      digest: Uint8Array;
      index: number;
      kept?: string;
      wasDamaged?: true;
      otherContent?: OtherContent;
      object?: string;
    }
  /** The file already had a proof of this content. `object`: its id in the vault. */
  | { status: "already"; proofPath: string; digest: Uint8Array; object?: string }
  /** The file's proof is of other content, or differs from the options; nothing was changed. */
  | { status: "changed" | "differs"; proofPath: string; error: AttestryError }
  /** The file has no proof because of its own error. */
  | { status: "failed"; error: AttestryError }
  /** The file has no proof because another error stopped the run. */
  | { status: "left"; error: AttestryError };

export interface NotarizeEvents {
  /** Called with the number of newly read bytes. */
  onBytes(count: number): void;
  onOutcome(file: FoundFile, outcome: FileOutcome): void;
}

type ReportOutcome = NotarizeEvents["onOutcome"];

interface SignedFile {
  readonly file: FoundFile;
  readonly digest: Uint8Array;
  readonly statement: Uint8Array;
}

// The limits of one request: 512 statements without certificates have about 200 kB. With long certificate chains, the
// limit in bytes is reached first.
const maxBatchSize = 512;
const maxBatchBytes = 1024 * 1024;
const batchConcurrency = 2;

/**
 * Notarizes the files, and reports exactly one result for each. Resolves with the error that stopped the run early, if
 * any.
 * @throws the connection's error
 */
export async function notarizeFiles(
  files: AsyncIterable<FoundFile>,
  options: NotarizeFilesOptions,
  events: NotarizeEvents,
): Promise<AttestryError | undefined> {
  const running = runPipeline(files, options, events);
  running.catch(() => {}); // harmless: awaited elsewhere; awaited below, unless the connection fails first
  await options.connection;
  return running;
}

async function runPipeline(
  files: AsyncIterable<FoundFile>,
  options: NotarizeFilesOptions,
  events: NotarizeEvents,
): Promise<AttestryError | undefined> {
  const pendingFiles = new Set<FoundFile>();
  const reportOutcome: ReportOutcome = (file, outcome) => {
    pendingFiles.delete(file);
    events.onOutcome(file, outcome);
  };
  const writableFolders = new Set<string>();
  const canWriteProof = ({ file }: SignedFile): boolean => {
    const error = findProofPathProblem(newProofPathFor(file, options.out), writableFolders);
    if (error !== undefined) reportOutcome(file, { status: "failed", error });
    return error === undefined;
  };
  const batcher = createBatcher(options, reportOutcome);
  for await (const outcomes of hashFiles(
    trackPending(files, pendingFiles),
    events.onBytes,
    loadSigningContext(options),
  )) {
    const signedFiles = await Promise.all(outcomes.map((outcome) => signHashedFile(outcome, options, reportOutcome)));
    await batcher.add(signedFiles.filter((signedFile) => signedFile !== undefined).filter(canWriteProof));
    if (batcher.stopError() !== undefined) break;
  }
  await batcher.finish();
  const error = batcher.stopError();
  if (error === undefined) return undefined;
  for (const file of [...pendingFiles]) reportOutcome(file, { status: "left", error });
  for await (const file of files) reportOutcome(file, { status: "left", error });
  return error;
}

/** Passes the files through, and adds each to `pendingFiles`. Stopping early does not end the underlying search. */
function trackPending(files: AsyncIterable<FoundFile>, pendingFiles: Set<FoundFile>): AsyncIterable<FoundFile> {
  const iterator = files[Symbol.asyncIterator]();
  const next = async (): Promise<IteratorResult<FoundFile>> => {
    const result = await iterator.next();
    if (!result.done) pendingFiles.add(result.value);
    return result;
  };
  return { [Symbol.asyncIterator]: () => ({ next }) };
}

/** A file's signed statement; undefined when it could not be hashed or already has its proof. */
async function signHashedFile(
  outcome: HashOutcome,
  options: NotarizeFilesOptions,
  reportOutcome: ReportOutcome,
): Promise<SignedFile | undefined> {
  const { file, digest, error } = outcome;
  if (digest === undefined) {
    reportOutcome(file, { status: "failed", error: asAttestryError(error) });
    return undefined;
  }
  const connection = await options.connection;
  const { statement = await signFileIfNeeded(file, digest, connection, options) } = outcome;
  if (typeof statement !== "string") return { file, digest, statement };
  const proofPath = proofPathFor(file, options.out);
  if (statement === "proven") reportOutcome(file, { status: "already", proofPath, digest });
  else
    reportOutcome(
      file,
      toRefusedOutcome(statement, file, proofPath, requestedClaimsOf(withFileSubject(file, options), connection)),
    );
  return undefined;
}

/** The result for a file whose proof is of other content or differs from the options. */
export function toRefusedOutcome(
  status: "differs" | "changed",
  file: FoundFile,
  proofPath: string,
  claims: RequestedClaims,
): FileOutcome {
  return { status, proofPath, error: existingProofError(status, file, proofPath, claims) };
}

/** The data that the hashing threads need to sign statements; undefined when the key cannot be used in a thread. */
async function loadSigningContext(options: NotarizeFilesOptions): Promise<SigningContext | undefined> {
  const { identity, quotedCheckpoint, logOrigins } = await options.connection;
  const { signer, issuer, chain } = identity;
  const key = (await importKeysModule()).threadKey(signer);
  if (key === undefined) return undefined;
  const { connection: _, ...statementOptions } = options;
  return {
    key,
    issuer,
    ...(chain && { chain }),
    ...(quotedCheckpoint && { after: quotedCheckpoint }),
    logOrigins,
    options: statementOptions,
  };
}

interface Batcher {
  add(signedFiles: readonly SignedFile[]): Promise<void>;
  finish(): Promise<void>;
  stopError(): AttestryError | undefined;
}

function createBatcher(options: NotarizeFilesOptions, reportOutcome: ReportOutcome): Batcher {
  const inFlight = new Set<Promise<void>>();
  let nextBatch: SignedFile[] = [];
  let batchBytes = 0;
  let stopError: AttestryError | undefined;

  const register = async (batch: readonly SignedFile[]): Promise<void> => {
    try {
      const statements = batch.map(({ statement }) => statement);
      const { notary, identity, findOtherContent, supersedeCopies } = await options.connection;
      const results = await registerWithIdentity(identity, notary, statements);
      if (supersedeCopies !== undefined)
        for (const [position, { file, digest }] of batch.entries())
          if (results[position] && !("error" in results[position]))
            await supersedeCopies(digest, withFileSubject(file, options));
      const otherContents = await findOtherContent?.(
        batch.map(({ file, digest }) => ({ subject: file.subject ?? options.subject, digest })),
      );
      for (const [position, result] of results.entries()) {
        const { file, digest } = batch[position] as SignedFile;
        if (!("error" in result))
          reportOutcome(
            file,
            withOtherContent(writeProof(file, options.out, digest, result), otherContents?.[position]),
          );
        else if (isFatalForRun(result.error)) stopError ??= result.error;
        else reportOutcome(file, { status: "failed", error: result.error });
      }
    } catch (error) {
      stopError ??= asAttestryError(error); // the batch's files remain pending, and are reported with the rest
    }
  };
  const dispatch = async (): Promise<void> => {
    const batch = nextBatch;
    nextBatch = [];
    batchBytes = 0;
    while (inFlight.size >= batchConcurrency) await Promise.race(inFlight);
    if (stopError !== undefined) return;
    const running: Promise<void> = register(batch).finally(() => inFlight.delete(running));
    inFlight.add(running);
  };

  return {
    async add(signedFiles) {
      for (const signedFile of signedFiles) {
        nextBatch.push(signedFile);
        batchBytes += signedFile.statement.length;
        if (nextBatch.length >= maxBatchSize || batchBytes >= maxBatchBytes) await dispatch();
      }
    },
    async finish() {
      if (nextBatch.length > 0) await dispatch();
      await Promise.all(inFlight);
    },
    stopError: () => stopError,
  };
}

export function withOtherContent(outcome: FileOutcome, otherContent: OtherContent | undefined): FileOutcome {
  return outcome.status === "notarized" && otherContent !== undefined ? { ...outcome, otherContent } : outcome;
}

/** Writes the proof. An earlier proof at that path is first saved under a numbered name. */
export function writeProof(
  file: FoundFile,
  out: string | undefined,
  digest: Uint8Array,
  { index, proof }: { readonly index: number; readonly proof: Uint8Array },
): Extract<FileOutcome, { status: "notarized" | "failed" }> {
  const proofPath = newProofPathFor(file, out);
  try {
    const wasDamaged = existsSync(proofPath) && readProofStatus(proofPath, digest, {}) === "open";
    const backupPath = saveCopy(proofPath);
    writeFileAtomic(proofPath, proof);
    const earlierProofInfo = {
      ...(backupPath === undefined ? {} : { kept: backupPath }),
      ...(wasDamaged ? { wasDamaged } : {}),
    };
    return { status: "notarized", proofPath, digest, index, ...earlierProofInfo };
  } catch (error) {
    return { status: "failed", error: asAttestryError(error) };
  }
}
