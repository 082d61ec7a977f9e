/**
 * What the files of one run share. Each file asks by itself, and the requests that wait together are sent as one batch.
 * After an error that would affect every file, the run stops.
 */
import { type AttestryError, isAttestryError } from "@attestry/core";
import type { EarlierUploads, FileBatch, VaultClient, VaultObject } from "@attestry/core/client";
import { createStateBatcher, type EntryState } from "@attestry/core/client/judge";
import { createSend } from "@attestry/core/internal/http";
import { isTransientUploadError, maxBatchFiles } from "@attestry/core/internal/store";
import { retry } from "@attestry/core/retry";
import { batchCalls } from "@attestry/platform/internal/batch-calls";
import { asAttestryError } from "../file-errors.ts";
import type { PinnedLog } from "../settings/contact-notary.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import type { NotarizeEvents, NotarizeFilesOptions } from "./notarize-files.ts";
import { computeRetryDelayMs, isFatalForRun, type RegisteredFile, registerFiles } from "./register-statements.ts";
import type { UploadJournal } from "./upload-journal.ts";

export interface VaultConnection extends IssuerConnection {
  readonly vault: VaultClient;
  readLog(): Promise<PinnedLog>;
}

export interface StoreFilesOptions extends Omit<NotarizeFilesOptions, "connection"> {
  readonly connection: Promise<VaultConnection>;
  readonly server: string;
  readonly journal: UploadJournal;
  readonly recordClass?: string;
  readonly purpose: string;
  /** Set by a recorder. Its files are registered already, and its journal learns of every erasure. */
  readonly isRecorder?: boolean;
}

type SmallFile = FileBatch["files"][number];
type InTurn = <T>(task: () => Promise<T>) => Promise<T>;

export interface StoreRun {
  stopError: AttestryError | undefined;
  /** The folders that were found to accept proofs. */
  readonly writableFolders: Set<string>;
  /** These three throw the file's own refusal, and are tried only once. */
  findEarlierUploads(sha256: string): Promise<EarlierUploads>;
  register(statement: Uint8Array): Promise<RegisteredFile>;
  storeSmallFile(file: SmallFile): Promise<VaultObject>;
  /** Undefined if the server does not say. */
  fetchEntryState(index: number): Promise<EntryState | undefined>;
  /** Limits how many files are sent in parts at once. */
  readonly uploadInTurn: InTurn;
  /** Limits the other requests that a file makes by itself. */
  readonly askInTurn: InTurn;
  retryDelayMs(error: AttestryError, failures: number): number | undefined;
  withRetries<T>(request: () => Promise<T>): Promise<T>;
}

/** A file up to this size is sent whole, together with others. */
export const maxSmallFileBytes: number = 256 * 1024;
const maxBatchBytes = 4 * 1024 * 1024;
/** More than one helps, since each spends much of its time waiting for the server's disk. */
const turnsAtOnce = 3;
/**
 * Seconds before each retry. Their sum exceeds both a server's start-up time and the lifetime of a dead writer's lock.
 */
const retryDelaysSeconds = [0.25, 0.75, 2, 4, 8, 15, 15, 15, 15] as const;
/** A connection that comes back sooner is not worth a message. */
const maxSilentFailures = 2;

export function createStoreRun(
  connection: VaultConnection,
  options: StoreFilesOptions,
  { onWaiting }: NotarizeEvents,
): StoreRun {
  const run: StoreRun = {
    stopError: undefined,
    writableFolders: new Set(),
    findEarlierUploads: inBatches((hashes: readonly string[]) => connection.vault.findEarlierUploadsBatch(hashes)),
    register: inBatches(async (statements: readonly Uint8Array[]) => {
      const results = await registerFiles(connection, statements, options);
      return results.map((result) => ("error" in result ? result.error : result));
    }),
    storeSmallFile: inBatches((files: readonly SmallFile[]) => storeBatches(connection.vault, files, options)),
    fetchEntryState: createStateBatcher(createSend({ url: options.server })),
    uploadInTurn: createTurns(),
    askInTurn: createTurns(),

    retryDelayMs(error, failures) {
      const delayMs = run.stopError ? undefined : computeRetryDelayMs(error, retryDelaysSeconds[failures - 1]);
      const isWorthSaying = failures > maxSilentFailures || error.code === "UNAVAILABLE_STORAGE";
      if (delayMs !== undefined && isWorthSaying) onWaiting?.(error);
      return delayMs;
    },

    withRetries: (request) =>
      retry(
        () => request().catch((error: unknown) => Promise.reject(asAttestryError(error))),
        (error, failures) => (isTransientUploadError(error) ? run.retryDelayMs(error, failures) : undefined),
      ),
  };
  return run;
}

export function affectsAllFiles(error: AttestryError): boolean {
  return isFatalForRun(error) || error.code === "POLICY_UNAUTHORISED" || error.code === "POLICY_FORBIDDEN";
}

/** If a whole batch is refused for what may be one item's fault, each item is sent alone. */
function inBatches<Item, Value>(
  send: (items: readonly Item[]) => Promise<(Value | AttestryError)[]>,
): (item: Item) => Promise<Value> {
  const sendWithOthers = batchCalls<Item, Value | AttestryError>(async (items, attempt) => {
    try {
      return await send(items);
    } catch (error) {
      attempt.isCommitting = affectsAllFiles(asAttestryError(error));
      throw error;
    }
  }, maxBatchFiles);

  return async (item) => {
    const result = await sendWithOthers(item);
    if (isAttestryError(result)) throw result;
    return result;
  };
}

async function storeBatches(
  vault: VaultClient,
  files: readonly SmallFile[],
  { purpose, recordClass, revive }: StoreFilesOptions,
): Promise<(VaultObject | AttestryError)[]> {
  let bytesSoFar = 0;
  const batches = Map.groupBy(files, ({ content }) => {
    bytesSoFar += content.length;
    return Math.floor(bytesSoFar / maxBatchBytes);
  });
  const store = (batch: SmallFile[]) => vault.storeBatch({ files: batch, purpose, recordClass, revive });
  return (await Array.fromAsync(batches.values(), store)).flat();
}

function createTurns(): InTurn {
  const waiting: (() => void)[] = [];
  let freeCount = turnsAtOnce;
  return async (task) => {
    if (freeCount > 0) freeCount -= 1;
    else await new Promise<void>((resolve) => waiting.push(resolve));
    try {
      return await task();
    } finally {
      const next = waiting.shift();
      if (next === undefined) freeCount += 1;
      else next();
    }
  };
}
