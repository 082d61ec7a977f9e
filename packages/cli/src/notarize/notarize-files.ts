/**
 * Notarizes files in a pipeline: hashes them on all cores, signs them, registers them with up to two batches in flight,
 * and writes each proof as soon as its batch is acknowledged. Stops early only on an error that would affect every
 * file, and then reports the files that have no proof.
 */
import type { AttestryError } from "@attestry/core";
import { asAttestryError } from "../file-errors.ts";
import { findProofPathProblem } from "../files/check-writable.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { importKeysModule } from "../settings/import-keys-module.ts";
import type { FileEnding } from "./end-entries.ts";
import { type FileOutcome, toFailedOutcome, toRefusedOutcome, withNotes, writeProof } from "./file-outcome.ts";
import { type HashOutcome, hashFiles } from "./hash-pool.ts";
import type { SigningContext } from "./hash-worker.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import { notarizeOneFile, registerFile } from "./register-file.ts";
import { isFatalForRun, registerFiles } from "./register-statements.ts";
import {
  newProofPathFor,
  proofPathFor,
  requestedClaimsOf,
  type StatementOptions,
  signFileIfNeeded,
  withFileSubject,
} from "./sign-file.ts";

export interface NotarizeFilesOptions extends StatementOptions {
  /** Hashing starts while the connection is still being made. */
  readonly connection: Promise<IssuerConnection>;
  /** The earlier file that the run's only file replaces. */
  readonly replaces?: FileEnding;
}

export interface NotarizeEvents {
  /** Called with the number of newly read bytes. */
  onBytes(count: number): void;
  /** Called before a signed file is registered. If it throws, the file fails with that error. */
  onSigned?(file: FoundFile): void;
  onOutcome(file: FoundFile, outcome: FileOutcome): void;
  /** Called each time that a file has to wait for the server before it is tried again. */
  readonly onWaiting?: (error: AttestryError) => void;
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
  const running = (options.replaces === undefined ? runPipeline : runReplacement)(files, options, events);
  running.catch(() => {}); // harmless: awaited elsewhere; awaited below, unless the connection fails first
  await options.connection;
  return running;
}

async function runReplacement(
  files: AsyncIterable<FoundFile>,
  options: NotarizeFilesOptions,
  events: NotarizeEvents,
): Promise<undefined> {
  const connection = await options.connection;
  for await (const file of files) {
    const register = (digest: Uint8Array, claims: object) =>
      registerFile(connection, digest, { ...options, ...claims });
    events.onOutcome(file, await notarizeOneFile(file, options, register));
  }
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
  const mayRegister = ({ file }: SignedFile): boolean => {
    try {
      events.onSigned?.(file);
      const problem = findProofPathProblem(newProofPathFor(file, options.out), writableFolders);
      if (problem !== undefined) throw problem;
      return true;
    } catch (error) {
      reportOutcome(file, { status: "failed", error: asAttestryError(error) });
      return false;
    }
  };
  const batcher = createBatcher(options, reportOutcome);
  for await (const outcomes of hashFiles(
    trackPending(files, pendingFiles),
    events.onBytes,
    loadSigningContext(options),
  )) {
    const signedFiles = await Promise.all(outcomes.map((outcome) => signHashedFile(outcome, options, reportOutcome)));
    await batcher.add(signedFiles.filter((signedFile) => signedFile !== undefined).filter(mayRegister));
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
      const connection = await options.connection;
      const results = await registerFiles(connection, statements, options);
      for (const [position, result] of results.entries()) {
        const { file, digest } = batch[position] as SignedFile;
        if (!("error" in result)) {
          const outcome = writeProof(file, options.out, digest, result, { keepsOtherProof: !options.force });
          reportOutcome(file, withNotes(outcome, result));
        } else if (isFatalForRun(result.error)) stopError ??= result.error;
        else reportOutcome(file, toFailedOutcome(result.error, digest));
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
