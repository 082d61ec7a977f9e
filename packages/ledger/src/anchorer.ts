/**
 * Anchors a log's checkpoints on one ledger, in the background. Failures affect nothing else: each is retried, and
 * shown in `status()`. A notary with several ledgers has an independent anchorer for each.
 */

import { AttestryError, type ErrorCode, isAttestryError, type Signer } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { backOff } from "@attestry/core/retry";
import type { AnchorRecord, AnchorState, AnchorStore, LedgerKind } from "./anchor-store.ts";
import type { AnchorTarget, BlockPosition, Ledger } from "./ledger.ts";

export interface AnchorerOptions {
  readonly ledger: Ledger;
  /** Default "ledger". */
  readonly kind?: LedgerKind | undefined;
  readonly store: AnchorStore;
  /** The log's origin. */
  readonly origin: string;
  /** The newest published checkpoint of that log; undefined when there is none. */
  readCheckpoint(): Promise<Pick<AnchorTarget, "size" | "rootHash"> | undefined>;
  /** The log's ES256 key. */
  readonly signForLedger: Signer;
  /** An anchor is made when the log has grown and this many milliseconds have passed since the last one. */
  readonly everyMs: number;
  /** An anchor is also made when this many entries were added. The first anchor is made at once. */
  readonly everyEntries: number;
  /**
   * For anchorers that share a store: whether this one may anchor now. The others only follow the store. It is asked
   * again before each write, since the process may have been frozen. If two anchor at once, an anchor may be sent twice.
   * Default: the store is this anchorer's alone.
   */
  hasTurn?(): boolean;
  /** Called with each record once it is stored. Must not throw. */
  onChange?(record: AnchorRecord): void;
  /** Milliseconds between checks of log and ledger. Default 2,000. */
  readonly pollMs?: number;
  /** The longest interval in milliseconds after repeated failures. Default 60,000. */
  readonly maxBackoffMs?: number;
}

export interface AnchorerStatus {
  /** `Ledger.name`. */
  readonly ledger: string;
  readonly counts: Readonly<Record<AnchorState, number>>;
  /** The largest anchor that is not lost. */
  readonly newest: AnchorRecord | undefined;
  /** The largest final anchor: it covers every entry before it. */
  readonly newestFinal: AnchorRecord | undefined;
  /**
   * Why the last check failed, and since when checks have been failing (milliseconds of Unix time); undefined without a
   * problem.
   */
  readonly problem: AnchorProblem | undefined;
}

interface AnchorProblem {
  readonly code: ErrorCode;
  readonly message: string;
  readonly since: number;
  /** For the causes that have a check of their own. */
  readonly reason?: "fee-ceiling" | "rate-limit";
}

export interface Anchorer {
  status(): AnchorerStatus;
  /** Resolves when no operation is running any more. Ledger and store stay open. */
  close(): Promise<void>;
}

/** Starts at once, with the unfinished anchors of the store. @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
export async function createAnchorer(options: AnchorerOptions): Promise<Anchorer> {
  const { ledger, pollMs = 2_000, maxBackoffMs = 60_000 } = options;
  let cache = await loadCache(options);
  let problem: AnchorerStatus["problem"];
  let failureCount = 0;

  async function poll(signal: AbortSignal): Promise<void> {
    try {
      if (options.hasTurn !== undefined && (await isOutdated(options, cache)))
        cache = await reloadCache(options, cache);
      if (options.hasTurn?.() ?? true) await runAnchoringCycle(options, cache, signal);
      [failureCount, problem] = [0, undefined];
    } catch (error) {
      failureCount = options.hasTurn?.() === false ? 0 : failureCount + 1; // no back-off while another anchorer is active, so that this one can take over at once
      problem = { ...describeError(error), since: problem?.since ?? Date.now() };
    }
  }

  const poller = runEvery("anchoring", () => backOff(failureCount + 1, pollMs, Math.max(pollMs, maxBackoffMs)), poll);
  void poller.run();
  return {
    status: () => ({
      ledger: ledger.name,
      counts: { ...cache.counts },
      newest: cache.newest,
      newestFinal: cache.newestFinal,
      problem: problem ?? problemOf(cache),
    }),
    close: poller.stop,
  };
}

/** The stored state that every check needs. */
interface AnchorCache {
  counts: Record<AnchorState, number>;
  newest: AnchorRecord | undefined;
  newestFinal: AnchorRecord | undefined;
  /** Submitted and included anchors, ordered by size. */
  unfinishedAnchors: AnchorRecord[];
  /**
   * The last check of the included anchors. `progress` is what `Ledger.readProgress` returned, `unchangedSince` is when
   * it first returned that value, and `checkedAt` is when the check ran.
   */
  lastCheck?: { readonly progress: string; readonly unchangedSince: number; readonly checkedAt: number };
}

async function readNewest({
  ledger,
  store,
  origin,
}: AnchorerOptions): Promise<Pick<AnchorCache, "newest" | "newestFinal">> {
  const findNewest = async (...states: AnchorState[]): Promise<AnchorRecord | undefined> =>
    (await store.list(ledger.name, origin, { states, limit: 1, order: "descending" }))[0];
  return { newest: await findNewest("submitted", "included", "final"), newestFinal: await findNewest("final") };
}

/** Whether another anchorer has written to the store. */
async function isOutdated(options: AnchorerOptions, cache: AnchorCache): Promise<boolean> {
  const summarize = ({ newest, newestFinal }: Pick<AnchorCache, "newest" | "newestFinal">): string =>
    JSON.stringify([newest?.size, newest?.state, newest?.journal, newestFinal?.size]);
  return summarize(await readNewest(options)) !== summarize(cache);
}

async function loadCache(options: AnchorerOptions): Promise<AnchorCache> {
  const { ledger, store, origin } = options;
  return {
    ...(await readNewest(options)),
    counts: { ...(await store.count(ledger.name, origin)) },
    unfinishedAnchors: await store.list(ledger.name, origin, {
      states: ["submitted", "included"],
      limit: Number.MAX_SAFE_INTEGER,
      order: "ascending",
    }),
  };
}

/**
 * Loads the records that other anchorers wrote. No anchorer deletes a record, so an unfinished one that has vanished is
 * stored again: otherwise anybody who can write to the store could keep every anchor from becoming final.
 */
async function reloadCache(options: AnchorerOptions, { unfinishedAnchors }: AnchorCache): Promise<AnchorCache> {
  const { ledger, store, origin } = options;
  const cache = await loadCache(options);
  for (const record of unfinishedAnchors) {
    const [storedRecord] = await store.list(ledger.name, origin, {
      covering: record.size - 1,
      limit: 1,
      order: "ascending",
    });
    const isLoaded = cache.unfinishedAnchors.some(({ size }) => size === record.size);
    const isFinished =
      storedRecord?.size === record.size && (storedRecord.state === "final" || storedRecord.state === "lost");
    if (!isLoaded && !isFinished) await storeRecord(options, cache, record);
  }
  return cache;
}

/** One check: advances every unfinished anchor, oldest first, then makes a new one if it is due. */
async function runAnchoringCycle(options: AnchorerOptions, cache: AnchorCache, signal: AbortSignal): Promise<void> {
  const hasIncluded = cache.unfinishedAnchors.some(({ state }) => state === "included");
  const progress = hasIncluded ? await options.ledger.readProgress?.() : undefined;
  const unchangedCheck = cache.lastCheck?.progress === progress ? cache.lastCheck : undefined;
  const now = performance.now();
  // Providers of hosted nodes meter calls. So while the ledger makes no progress, an included anchor is checked again
  // only if collecting its proof failed, at doubling intervals.
  const isRetryDue =
    unchangedCheck === undefined ||
    now - unchangedCheck.checkedAt >=
      Math.min(unchangedCheck.checkedAt - unchangedCheck.unchangedSince, options.maxBackoffMs ?? 60_000);
  for (const record of [...cache.unfinishedAnchors]) {
    const mayHaveChanged =
      unchangedCheck === undefined || record.state === "submitted" || (isRetryDue && record.problem !== undefined);
    if (mayHaveChanged && !signal.aborted) await advanceAnchor(options, cache, record);
  }
  if (progress !== undefined && isRetryDue)
    cache.lastCheck = { progress, unchangedSince: unchangedCheck?.unchangedSince ?? now, checkedAt: now };
  // No new anchor is made until the previous one is included. On a slow ledger, each anchor just covers more entries.
  if (signal.aborted || cache.unfinishedAnchors.some(({ state }) => state === "submitted")) return;
  const checkpoint = await options.readCheckpoint();
  if (checkpoint === undefined || !isDue(options, cache, checkpoint.size)) return;
  const { size, rootHash } = checkpoint;
  const { ledger, kind = "ledger", origin } = options;
  const record: AnchorRecord = {
    ledger: ledger.name,
    kind,
    origin,
    size,
    rootHash,
    state: "submitted",
    submittedAt: Date.now(),
  };
  await submitAnchor(options, cache, record);
}

function isDue({ everyMs, everyEntries }: AnchorerOptions, { newest }: AnchorCache, size: number): boolean {
  if (newest === undefined) return size > 0;
  if (size <= newest.size) return false;
  return size - newest.size >= everyEntries || Date.now() - newest.submittedAt >= everyMs;
}

async function advanceAnchor(options: AnchorerOptions, cache: AnchorCache, record: AnchorRecord): Promise<void> {
  try {
    const position = await options.ledger.readAnchor(record, record.journal);
    if (position.state === "absent") return await submitAnchor(options, cache, resetToSubmitted(record));
    const { place } = position;
    if (position.state === "final") return await finalizeAnchor(options, cache, { ...record, place });
    if (record.state === "included" && record.place?.id === place.id) return;
    await saveRecord(options, cache, { ...record, state: "included", place });
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "CONFLICT_ANCHOR") throw error;
    await saveRecord(options, cache, { ...resetToSubmitted(record), state: "lost", problem: error.message });
  }
}

/**
 * Collects the proof of an anchor that the ledger reports as final. A failure is stored in the record instead of
 * thrown, so it does not delay other anchors.
 */
async function finalizeAnchor(
  options: AnchorerOptions,
  cache: AnchorCache,
  record: AnchorRecord & { place: BlockPosition },
): Promise<void> {
  const { problem: _, ...anchor } = record;
  try {
    const provenAnchor = await options.ledger.collectProof(anchor, record.place, record.journal);
    await saveRecord(options, cache, { ...anchor, state: "final", ...provenAnchor });
  } catch (error) {
    if (isAttestryError(error) && error.data["reason"] === "not-final") {
      if (record.state !== "included" || record.problem !== undefined)
        await saveRecord(options, cache, { ...anchor, state: "included" });
      return;
    }
    const { message } = describeError(error);
    if (record.problem !== message)
      await saveRecord(options, cache, { ...anchor, state: "included", problem: message });
  }
}

/**
 * Sends the anchor, or advances one that was sent. The record is stored only when the driver is about to send, so an
 * earlier failure stores nothing.
 */
async function submitAnchor(options: AnchorerOptions, cache: AnchorCache, record: AnchorRecord): Promise<void> {
  let latestRecord = record;
  await options.ledger.submitAnchor(record, {
    signForLedger: options.signForLedger,
    journal: record.journal,
    save: async (journal) => {
      latestRecord = { ...latestRecord, journal };
      await saveRecord(options, cache, latestRecord);
      checkTurn(options); // the driver sends next
    },
  });
  const cachedRecord = cache.unfinishedAnchors.find(({ size }) => size === record.size);
  if (cachedRecord?.state !== "submitted") await saveRecord(options, cache, latestRecord);
}

function checkTurn({ hasTurn }: AnchorerOptions): void {
  if (hasTurn?.() === false) throw new AttestryError("CONFLICT_LOCKED", "Another notary has taken over the anchoring.");
}

/** As `storeRecord`, for the anchorer that has the turn. @throws CONFLICT_LOCKED when it has lost it */
async function saveRecord(options: AnchorerOptions, cache: AnchorCache, record: AnchorRecord): Promise<void> {
  checkTurn(options);
  await storeRecord(options, cache, record);
}

/** Stores the record, then reports it. */
async function storeRecord(options: AnchorerOptions, cache: AnchorCache, record: AnchorRecord): Promise<void> {
  await options.store.put(record);
  const previous = cache.unfinishedAnchors.find(({ size }) => size === record.size);
  if (previous !== undefined) cache.counts[previous.state] -= 1;
  cache.counts[record.state] += 1;
  const otherRecords = cache.unfinishedAnchors.filter((candidate) => candidate !== previous);
  const isFinished = record.state === "final" || record.state === "lost";
  cache.unfinishedAnchors = isFinished ? otherRecords : [...otherRecords, record].sort((x, y) => x.size - y.size);
  if (record.state === "final" && record.size >= (cache.newestFinal?.size ?? 0)) cache.newestFinal = record;
  if (record.state !== "lost" && record.size >= (cache.newest?.size ?? 0)) cache.newest = record;
  if (record.state === "lost" && record.size === cache.newest?.size) {
    const lastUnfinished = cache.unfinishedAnchors.at(-1);
    cache.newest = (lastUnfinished?.size ?? 0) > (cache.newestFinal?.size ?? 0) ? lastUnfinished : cache.newestFinal;
  }
  options.onChange?.(record);
}

function resetToSubmitted({ place: _, problem: __, ...record }: AnchorRecord): AnchorRecord {
  return { ...record, state: "submitted" };
}

function problemOf({ unfinishedAnchors }: AnchorCache): AnchorerStatus["problem"] {
  const record = unfinishedAnchors.find(({ problem }) => problem !== undefined);
  if (record?.problem === undefined) return undefined;
  return { code: "UNAVAILABLE_LEDGER", message: record.problem, since: record.submittedAt };
}

function describeError(error: unknown): Omit<AnchorProblem, "since"> {
  const { code, message, data } = isAttestryError(error) ? error : new AttestryError("FATAL_INTERNAL");
  const { reason } = data;
  return { code, message, ...((reason === "fee-ceiling" || reason === "rate-limit") && { reason }) };
}
