/**
 * The thread that `hash-pool.ts` starts: hashes groups of files one by one, signs statements if it has a key, and posts
 * the results.
 */

import type { KeyObject } from "node:crypto";
import { workerData } from "node:worker_threads";
import type { QuotedCheckpoint } from "@attestry/core";
import { serveTasks, type TaskReply } from "@attestry/files/internal/serve";
import { readAndHash } from "../files/read-and-hash.ts";
import type { FoundFile } from "../files/walk-files.ts";
import type { ProofStatus } from "./proof-status.ts";
import type { StatementOptions, signFileIfNeeded } from "./sign-file.ts";

/** The data that a thread needs to sign statements. All of it can be posted to a thread. */
export interface SigningContext {
  readonly key: KeyObject;
  readonly issuer: string;
  readonly chain?: readonly Uint8Array[];
  readonly after?: QuotedCheckpoint;
  readonly logOrigins: readonly string[] | undefined;
  readonly options: StatementOptions;
}

/** A thread's result for a group. While it reads a large file, its progress is the bytes newly read. */
export interface GroupResult {
  /** 32 bytes per file. */
  readonly digests: Uint8Array;
  readonly sizes: Float64Array;
  /** For each file, as `HashedFile.firstBytesHex`. */
  readonly firstBytesHex: readonly (string | undefined)[];
  readonly failures: readonly { readonly fileIndex: number; readonly code: string; readonly message: string }[];
  /** The signed statements, concatenated; absent if the thread did not sign. */
  readonly statements?: Uint8Array;
  /** Length of each file's statement; 0 if it needs none, or could not be hashed. */
  readonly statementLengths?: Uint32Array;
  /** For files without a statement: the state of their proofs. */
  readonly proofStatuses?: readonly (Exclude<ProofStatus, "open"> | undefined)[];
  /** Milliseconds of work, without waiting for the signing key. */
  readonly elapsedMs: number;
}

/** `signsStatements`: whether the thread signs statements. If so, it gets one `signing` message, possibly after some groups. */
export interface WorkerData {
  readonly signsStatements: boolean;
}

/** A message to the thread. `signing: undefined` tells it to sign no statements after all. */
export type WorkerMessage = { readonly files: readonly FoundFile[] } | { readonly signing: SigningContext | undefined };

type SignFile = (file: FoundFile, digest: Uint8Array) => ReturnType<typeof signFileIfNeeded>;

const { signsStatements } = workerData as WorkerData;
/** The signing code loads while the first files are read, since it takes longer to load than the rest of the thread. */
const modules = signsStatements ? Promise.all([import("@attestry/server/keys"), import("./sign-file.ts")]) : undefined;
/** Hashing starts before the signing key has arrived. */
const signerReady = Promise.withResolvers<SignFile | undefined>();
if (!signsStatements) signerReady.resolve(undefined);

serveTasks(async (message: WorkerMessage, reply) =>
  "signing" in message
    ? signerReady.resolve(message.signing && createSignFile(message.signing))
    : handleGroup(message.files, reply),
);

async function createSignFile({
  key,
  issuer,
  chain,
  after: quotedCheckpoint,
  logOrigins,
  options,
}: SigningContext): Promise<SignFile | undefined> {
  if (modules === undefined) return undefined;
  const [{ createThreadSigner }, { signFileIfNeeded }] = await modules;
  const identity = { signer: createThreadSigner(key), issuer, ...(chain && { chain }) };
  return (file, digest) =>
    signFileIfNeeded(file, digest, { identity, logOrigins, ...(quotedCheckpoint && { quotedCheckpoint }) }, options);
}

async function handleGroup(files: readonly FoundFile[], { transfer, reportProgress }: TaskReply): Promise<GroupResult> {
  const startedAt = performance.now();
  const hashes = await hashGroup(files, reportProgress);
  const hashingMs = performance.now() - startedAt;
  const signFile = await signerReady.promise;
  const resumedAt = performance.now();
  const signingResult = signFile === undefined ? {} : await signGroup(files, hashes, signFile);
  if (signingResult.statements !== undefined) transfer(signingResult.statements.buffer as ArrayBuffer);
  return { ...hashes, ...signingResult, elapsedMs: hashingMs + performance.now() - resumedAt };
}

type GroupHashes = Pick<GroupResult, "digests" | "sizes" | "firstBytesHex" | "failures">;

async function hashGroup(files: readonly FoundFile[], onBytes: (count: number) => void): Promise<GroupHashes> {
  const digests = new Uint8Array(files.length * 32);
  const sizes = new Float64Array(files.length);
  const firstBytesByFile = files.map((): string | undefined => undefined);
  const failures: GroupResult["failures"][number][] = [];
  for (const [fileIndex, { path }] of files.entries()) {
    try {
      const { digest, size, firstBytesHex } = await readAndHash(path, onBytes);
      digests.set(digest, fileIndex * 32);
      sizes[fileIndex] = size;
      firstBytesByFile[fileIndex] = firstBytesHex;
    } catch (error) {
      const { code = "", message } = error as NodeJS.ErrnoException;
      failures.push({ fileIndex, code, message });
    }
  }
  return { digests, sizes, firstBytesHex: firstBytesByFile, failures };
}

async function signGroup(
  files: readonly FoundFile[],
  { digests, failures }: GroupHashes,
  signFile: SignFile,
): Promise<Pick<GroupResult, "statements" | "statementLengths" | "proofStatuses">> {
  const failedIndexes = new Set(failures.map(({ fileIndex }) => fileIndex));
  const statementLengths = new Uint32Array(files.length);
  const proofStatuses: (Exclude<ProofStatus, "open"> | undefined)[] = [];
  const statements: Uint8Array[] = [];
  for (const [fileIndex, file] of files.entries()) {
    if (failedIndexes.has(fileIndex)) continue;
    const statement = await signFile(file, digests.subarray(fileIndex * 32, fileIndex * 32 + 32));
    if (typeof statement === "string") proofStatuses[fileIndex] = statement;
    else {
      statementLengths[fileIndex] = statement.length;
      statements.push(statement);
    }
  }
  return { statements: concat(statements), statementLengths, proofStatuses };
}

/** Concatenates the parts into a buffer of its own, which can be transferred to another thread. */
function concat(parts: readonly Uint8Array[]): Uint8Array {
  const joined = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    joined.set(part, offset);
    offset += part.length;
  }
  return joined;
}
