/**
 * The sequencer gives admitted entries their index and makes them durable. While one batch is being written, the next
 * one gathers; each batch needs one signed head.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { createBatchWindow } from "./batch-window.ts";
import { createLogWriter, type LogWriterOptions, type SequencedEntry } from "./log-writer.ts";
import type { AdmittedEntry, CurrentHead } from "./store/log-store.ts";

export type { SequencedEntry } from "./log-writer.ts";

export interface SequencerOptions extends LogWriterOptions {
  /** Refuses new entries by throwing. Unlike `findRefusal` it leaves the notary ready, so that its pages stay reachable. */
  checkNotPaused?(): void;
  /** The most entries in one write. */
  readonly maxBatchSize?: number;
  /**
   * The most milliseconds that a request waits for others that are being checked. Default 10: a head costs as much
   * processor time as some ten statements.
   */
  readonly maxGatheringMs?: number;
  /** The most entries in the queue, before `submit` rejects with PUSHBACK. */
  readonly maxQueuedEntries?: number;
  /** The same limit, in bytes. */
  readonly maxQueuedBytes?: number;
}

export interface Sequencer {
  /** The newest durable head that this process knows. */
  readonly head: CurrentHead;
  /** Entries that are queued or being written. */
  readonly queueSize: { readonly entries: number; readonly bytes: number };
  /**
   * Why nothing can be registered: the reason that registration has stopped, or the last batch's error if it is less
   * than ten seconds old.
   */
  readonly blockingError: AttestryError | undefined;
  /**
   * Resolves, in the order of the entries, once all of them are durable. Entries that are still being checked are
   * passed as a promise: other requests wait for them briefly, to share a head. When it rejects, some entries may have
   * been registered; submitting them again is safe and returns their index. An entry that `findOutdated` names gets
   * undefined.
   * @param requestCount the number of requests that wait for these entries; default 1
   * @throws PUSHBACK when the queue is full; UNAVAILABLE_STOPPING after `close`; UNAVAILABLE_STORAGE, CONFLICT_SIZE and
   *   FATAL_INTERNAL (all of them: try again); FATAL_CLOCK; FATAL_CORRUPT; the reason for a stop
   */
  submit(
    entries: readonly AdmittedEntry[] | Promise<readonly AdmittedEntry[]>,
    requestCount?: number,
  ): Promise<(SequencedEntry | undefined)[]>;
  /**
   * Registers an entry that `createEntry` derives from all before it; other entries wait meanwhile.
   * @throws as `submit`
   */
  submitNext(createEntry: () => Promise<AdmittedEntry>): Promise<SequencedEntry>;
  /** Resolves when a batch could be written now. @throws as `submit` */
  checkWritable(): Promise<void>;
  /** Reads the head that other processes have written by now. @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
  refresh(): Promise<void>;
  /** Resolves when everything submitted so far is answered. The store stays open. */
  close(): Promise<void>;
}

/**
 * Checks the log's right edge and the clock, and publishes the head of size 0 when the log is new.
 * @throws FATAL_CORRUPT, FATAL_CLOCK, UNAVAILABLE_STORAGE
 */
export async function createSequencer(options: SequencerOptions): Promise<Sequencer> {
  const { maxBatchSize = 2048, maxQueuedEntries = 32_768, maxQueuedBytes = 32 * 1024 * 1024 } = options;
  const writer = await createLogWriter(options);
  const queue: QueuedEntry[] = [];
  const queueSize = { entries: 0, bytes: 0 };
  const batchWindow = createBatchWindow(options.maxGatheringMs ?? 10);
  const writeLock = createLock();
  let draining: Promise<void> | undefined;
  let isClosed = false;
  let lastFailure: { readonly error: AttestryError; readonly time: number } | undefined;

  async function drain(): Promise<void> {
    while (queue.length > 0) {
      await nextTurn(); // entries that arrived during the last write join this batch
      if (queue.length < maxBatchSize) await batchWindow.waitUntilReady();
      const batch = queue.splice(0, maxBatchSize);
      try {
        const sequenced = await writeLock.run(() => writer.write(batch.map(({ entry }) => entry)));
        lastFailure = undefined;
        batch.forEach(({ submission, position }, i) => {
          const result = sequenced[i];
          if (result instanceof AttestryError) submission.reject(result);
          else submission.setResult(position, result);
        });
      } catch (cause) {
        const error = toAttestryError(cause);
        lastFailure = { error, time: performance.now() };
        for (const { submission } of batch) submission.reject(error);
      }
      for (const { entry } of batch) updateQueueSize(entry, -1);
    }
    draining = undefined;
  }

  function updateQueueSize({ entry }: AdmittedEntry, sign: 1 | -1): void {
    queueSize.entries += sign;
    queueSize.bytes += sign * entry.length;
  }

  return {
    get head(): CurrentHead {
      return writer.head;
    },
    queueSize,
    get blockingError(): AttestryError | undefined {
      const refusal = options.findRefusal?.();
      if (refusal !== undefined) return refusal;
      return lastFailure !== undefined && performance.now() - lastFailure.time < 10_000 ? lastFailure.error : undefined;
    },
    async submit(input, requestCount = 1): Promise<(SequencedEntry | undefined)[]> {
      const entries = input instanceof Promise ? await batchWindow.trackIncoming(input) : input;
      if (isClosed) throw new AttestryError("UNAVAILABLE_STOPPING");
      if (entries.length === 0) return [];
      options.checkNotPaused?.();
      const bytes = entries.reduce((sum, { entry }) => sum + entry.length, 0);
      // A request to an empty queue is accepted whatever its size, since it is in memory already.
      const isFull = queueSize.entries + entries.length > maxQueuedEntries || queueSize.bytes + bytes > maxQueuedBytes;
      if (isFull && queueSize.entries > 0) throw new AttestryError("PUSHBACK", undefined, { data: { ...queueSize } });
      return new Promise((resolve, reject) => {
        const submission = createSubmission(entries.length, resolve, reject);
        entries.forEach((entry, position) => {
          queue.push({ entry, submission, position });
          updateQueueSize(entry, 1);
        });
        batchWindow.addWaiting(requestCount);
        draining ??= drain();
      });
    },
    async submitNext(createEntry) {
      if (isClosed) throw new AttestryError("UNAVAILABLE_STOPPING");
      options.checkNotPaused?.();
      return writeLock.run(() => writer.writeNext(createEntry));
    },
    checkWritable: () => writer.checkWritable(),
    refresh: () => writer.refresh(),
    async close(): Promise<void> {
      isClosed = true;
      await draining;
      await writeLock.run(async () => writer.stop());
    },
  };
}

interface QueuedEntry {
  readonly entry: AdmittedEntry;
  readonly submission: Submission;
  readonly position: number;
}

/** Collects the results of one `submit`, whose entries may be in several batches. */
interface Submission {
  setResult(position: number, sequenced: SequencedEntry | undefined): void;
  reject(error: unknown): void;
}

function createSubmission(
  length: number,
  resolve: (results: (SequencedEntry | undefined)[]) => void,
  reject: (e: unknown) => void,
): Submission {
  const results = new Array<SequencedEntry | undefined>(length);
  let remainingCount = length;
  return {
    setResult(position, sequenced): void {
      results[position] = sequenced;
      remainingCount -= 1;
      if (remainingCount === 0) resolve(results);
    },
    reject,
  };
}

/** Gives an unexpected error a retryable code, since callers match on codes. */
function toAttestryError(cause: unknown): AttestryError {
  return isAttestryError(cause) ? cause : new AttestryError("FATAL_INTERNAL", undefined, { cause });
}

function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
