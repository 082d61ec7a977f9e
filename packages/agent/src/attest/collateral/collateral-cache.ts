/**
 * Fetches and caches collateral: the manufacturer's certificates, revocation lists and other data needed to check
 * hardware evidence. An offline device uses the cached copy, which is valid for some weeks.
 */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { looseObject, v } from "@attestry/core/internal/schema";
import { retry } from "@attestry/core/retry";
import { writeAtomicallySync } from "@attestry/files";
import type { CollateralStage } from "../../attester.ts";
import {
  type CollateralFetchOptions,
  type CollateralResponse,
  type FetchCollateral,
  unavailableError,
} from "../attestation-driver.ts";

/** How long a cached copy is used for new recordings without a new download. All times here are in milliseconds. */
const cacheTtlMs = 12 * 3600 * 1000;
/** The time limit of one download. It is short, because the start of a recording waits for the download. */
const downloadTimeoutMs = 5000;
const maxBytes = 1024 * 1024;
/** After a failed download, new recordings use the cached copy for this long, so that they need not wait too. */
const retryDelayMs = 600_000;
/** How long the result of a download, or its failure, is reused while a backlog of recordings is registered. */
const backlogReuseMs = 60_000;
/** The wait after a 429 that names none. AMD's Key Distribution Service answers 429 to a second request within 10 s. */
const defaultWaitMs = 10_000;
/** The longest wait after a 429 that is accepted. */
const maxWaitMs = 15_000;
/** How often one download may wait after a 429. */
const maxRetries = 3;

/**
 * The monotonic times before which a server is not asked again. `allUntil` comes from the server's Retry-After and
 * applies to every request. `startUntil` and `registrationUntil` are set after a failed download, and apply when a
 * recording starts or is registered.
 */
interface Backoff {
  allUntil: number;
  startUntil: number;
  registrationUntil: number;
}

/**
 * When a recording starts, a copy that was cached in the last few hours is used. At registration a copy is used only if
 * it was just fetched, since an older copy may be the very collateral that has expired. Only the stage `registered`
 * waits for a busy server.
 * @param folder the cache's folder; if undefined, nothing is cached
 */
export function createCollateralCache(folder: string | undefined): (stage: CollateralStage) => FetchCollateral {
  const backoffByOrigin = new Map<string, Backoff>();
  /** For each file that was fetched for a registration, the time until which it is reused. */
  const reusableUntil = new Map<string, number>();
  return (stage) =>
    async (url, { header = "", parseImmutable } = {}) => {
      const { origin } = new URL(url);
      const backoff = backoffByOrigin.get(origin) ?? { allUntil: 0, startUntil: 0, registrationUntil: 0 };
      backoffByOrigin.set(origin, backoff);
      const path = join(folder ?? "", createHash("sha256").update(`${url}\n${header}`).digest("hex"));
      const cached = folder === undefined ? undefined : readCacheEntry(path, parseImmutable);
      const isCurrent =
        stage === "start"
          ? isFresh(cached) || performance.now() < backoff.startUntil
          : performance.now() < (reusableUntil.get(path) ?? 0);
      if (cached !== undefined && (parseImmutable !== undefined || isCurrent)) return cached;
      try {
        if (stage !== "start" && performance.now() < backoff.registrationUntil)
          throw new Error("it failed a moment ago");
        const download = await fetchWithRetryAfter(url, header, backoff, stage === "registered" ? maxRetries : 0);
        parseImmutable?.(download.bytes);
        if (folder !== undefined) writeCacheEntry(path, download);
        if (stage !== "start") reusableUntil.set(path, performance.now() + backlogReuseMs);
        return download;
      } catch (error) {
        backoff.startUntil = performance.now() + retryDelayMs;
        if (stage === "registered" && performance.now() >= backoff.registrationUntil)
          backoff.registrationUntil = performance.now() + backlogReuseMs;
        if (cached !== undefined) return cached;
        const { message, cause } = error as Error & { cause?: Error };
        throw unavailableError(`Collateral cannot be fetched from ${origin}: ${cause?.message ?? message}.`, error);
      }
    };
}

/** Fetches the URL, and obeys Retry-After (RFC 9110 §10.2.3). @param maxWaits how often to wait for a busy server */
function fetchWithRetryAfter(
  url: string,
  header: string,
  backoff: Backoff,
  maxWaits: number,
): Promise<CollateralResponse> {
  const busyError = new Error("status 429, it asks to wait");
  async function attempt(): Promise<CollateralResponse> {
    if (performance.now() < backoff.allUntil) throw busyError;
    const response = await fetch(url, { signal: AbortSignal.timeout(downloadTimeoutMs), redirect: "error" });
    const bytes = new Uint8Array(await response.arrayBuffer());
    if (response.status === 429) {
      backoff.allUntil = performance.now() + parseRetryAfterMs(response.headers.get("retry-after") ?? "");
      throw busyError;
    }
    if (!response.ok) throw new Error(`status ${response.status}`);
    if (bytes.length > maxBytes) throw new Error("the response is too long");
    return { bytes, header: header === "" ? "" : decodeURIComponent(response.headers.get(header) ?? "") };
  }
  return retry(attempt, (error, failures) => {
    const waitMs = backoff.allUntil - performance.now();
    return error === busyError && failures <= maxWaits && waitMs <= maxWaitMs ? Math.ceil(waitMs) + 1 : undefined;
  });
}

/** Converts a Retry-After header (seconds or a date) to a wait in milliseconds, from 100 up to `retryDelayMs`. */
function parseRetryAfterMs(retryAfter: string): number {
  const waitMs = /^\d+$/.test(retryAfter) ? 1000 * Number(retryAfter) : Date.parse(retryAfter) - Date.now();
  return Number.isNaN(waitMs) ? defaultWaitMs : Math.min(Math.max(waitMs, 100), retryDelayMs);
}

/** The time is in the file, since an enclave's files have none. A file without it counts as outdated. */
const cacheFileSchema = looseObject({ bytes: v.string(), header: v.string(), cachedAtMs: v.optional(v.number(), 0) });
type CacheEntry = CollateralResponse & { readonly cachedAtMs: number };

function isFresh(cached: CacheEntry | undefined): boolean {
  return cached !== undefined && Math.abs(Date.now() - cached.cachedAtMs) < cacheTtlMs;
}

function readCacheEntry(path: string, parse: CollateralFetchOptions["parseImmutable"]): CacheEntry | undefined {
  try {
    const { bytes, header, cachedAtMs } = v.parse(cacheFileSchema, JSON.parse(readFileSync(path, "utf8")));
    const decoded = new Uint8Array(Buffer.from(bytes, "base64"));
    parse?.(decoded);
    return { bytes: decoded, header, cachedAtMs };
  } catch {
    return undefined; // harmless: cache
  }
}

/** If caching fails, the collateral is fetched again next time. */
function writeCacheEntry(path: string, { bytes, header }: CollateralResponse): void {
  try {
    const text = JSON.stringify({ bytes: Buffer.from(bytes).toString("base64"), header, cachedAtMs: Date.now() });
    writeAtomicallySync(path, text, { folderMode: 0o700 });
  } catch {
    // harmless: cache
  }
}
