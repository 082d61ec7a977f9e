/**
 * Asks a notary about many files. Most entries were never superseded or revoked, and one request confirms that for up
 * to 128 of them. The others are asked about one by one, a few at a time, and within the notary's rate limit.
 */

import { createKeyedLock, createLock } from "../async/lock.ts";
import { pause, retry } from "../async/retry.ts";
import { encodeHex } from "../bytes.ts";
import { isAttestryError } from "../errors.ts";
import { fallbackIf } from "../fallback.ts";
import { v } from "../json/json-schema.ts";
import type { RegisterSummary } from "./api-types.ts";
import { type ConnectResult, connectWithWatch } from "./check-notary.ts";
import { createSend, type Send } from "./http.ts";
import { getJson } from "./json-requests.ts";
import type { NotaryClientOptions } from "./notary-client.ts";
import { watchAnswers } from "./signed-answers.ts";

/** An item of `GET /v1/entry-states`. */
export interface EntryState {
  readonly index: number;
  readonly leafHash: string;
  /** Whether a later statement, by anybody, may be about the entry. Such statements are in the entry's proof file. */
  readonly hasLater: boolean;
  /** Set if the same issuer has an earlier entry of the same content. */
  readonly hasEarlier?: boolean;
}

/** The most entries in one request, so that the URL stays below the 2 kB that some proxies allow. */
export const maxEntryStates = 128;

const concurrency = 16;
/** The longest total time that a request waits for the rate limit, in seconds. */
const maxRateLimitWaitSeconds = 30;

/** Connects to a notary like `reachNotary`, but queues and batches the requests of concurrent `judge()` calls. */
export async function reachNotaryForMany(options: NotaryClientOptions): Promise<ConnectResult> {
  const responseWatch = watchAnswers(options.fetch);
  const connection = await connectWithWatch(options, responseWatch);
  if ("error" in connection) return connection;
  const { notary, findPaper, findRecordStanding } = connection;
  const enqueue = createQueue();
  const fetchState = createStateBatcher(createSend({ ...options, fetch: responseWatch.fetch }));
  const hasEarlierByIndex = new Map<number, boolean>();
  let hasCounter: Promise<boolean> | undefined;
  return {
    ...connection,
    hasCounter: () => (hasCounter ??= enqueue(() => fetchHasCounter(createSend(options)))),
    notary: {
      ...notary,
      proofFile: (index) => enqueue(() => notary.proofFile(index)),
      statusProof: (index, maxAge) => enqueue(() => notary.statusProof(index, maxAge)),
      find: (query) => enqueue(() => notary.find(query)),
    },
    ...(findPaper && { findPaper: (digest: Uint8Array, key?: string) => enqueue(() => findPaper(digest, key)) }),
    ...(findRecordStanding && {
      findRecordStanding: (...query) => enqueue(() => findRecordStanding(...query)),
    }),
    async isUnchanged({ index, leafHash }) {
      if (connection.mirror !== undefined) return false; // a mirror has no such route
      const state = await fetchState(index);
      if (state !== undefined) hasEarlierByIndex.set(index, state.hasEarlier === true);
      return state?.hasLater === false && state.leafHash === encodeHex(leafHash);
    },
    async mayHaveEarlier(index) {
      if (connection.mirror !== undefined) return true;
      const hasEarlier = hasEarlierByIndex.get(index) ?? (await fetchState(index))?.hasEarlier === true;
      hasEarlierByIndex.delete(index);
      return hasEarlier;
    },
  };
}

async function fetchHasCounter(send: Send): Promise<boolean> {
  const members = { registers: v.array(v.object({ steps: v.array(v.string()) })) };
  const { registers } = await getJson<{ registers: RegisterSummary[] }>(send, "/v1/registers", members);
  if (registers.some(({ steps }) => steps.includes("record"))) return true;
  // Most offices keep a register of orders without using it. One without a judge has no judge's document.
  for (const { name } of registers.filter(({ steps }) => steps.includes("seal-record"))) {
    const path = `/v1/registers/${encodeURIComponent(name)}/rules`;
    const { text } = await getJson<{ text: string }>(send, path, { text: v.string() });
    if (!/"judge":\s*\[\s*\]/.test(text)) return true;
  }
  return false;
}

/** Sends one request at a time; the next one batches the lookups that arrived meanwhile. */
export function createStateBatcher(send: Send): (index: number) => Promise<EntryState | undefined> {
  let pendingBatch: number[] | undefined;
  const lock = createLock();
  let batchResult = Promise.resolve<readonly EntryState[]>([]);
  return async (index) => {
    if (pendingBatch === undefined || pendingBatch.length >= maxEntryStates) {
      const indexes: number[] = [];
      pendingBatch = indexes;
      batchResult = lock.run(async () => {
        await pause(0);
        if (pendingBatch === indexes) pendingBatch = undefined;
        return fetchStates(send, indexes);
      });
    }
    pendingBatch.push(index);
    return (await batchResult).find((state) => state?.index === index);
  };
}

/** Returns an empty list if the request fails, so that each entry is asked about by itself. */
function fetchStates(send: Send, indexes: readonly number[]): Promise<readonly EntryState[]> {
  const path = `/v1/entry-states?indexes=${indexes.join(",")}`;
  const request = (): Promise<{ entries: EntryState[] }> => getJson(send, path, { entries: v.array(v.unknown()) });
  return withinRate(request).then(({ entries }) => entries, fallbackIf(isAttestryError, []));
}

function createQueue(): <T>(request: () => Promise<T>) => Promise<T> {
  const lanes = createKeyedLock<number>();
  let count = 0;
  return (request) => lanes.run([count++ % concurrency], () => withinRate(request));
}

/** Repeats a request that the rate limit refused, after the time that the notary names. @throws as `request` */
export function withinRate<T>(request: () => Promise<T>): Promise<T> {
  let waitedSeconds = 0;
  return retry(request, (error) => {
    if (!isAttestryError(error) || error.data["status"] !== 429) return undefined;
    const seconds = Math.max(Number(error.data["retryAfter"]) || 0, 1);
    waitedSeconds += seconds;
    return waitedSeconds > maxRateLimitWaitSeconds ? undefined : seconds * 1000;
  });
}
