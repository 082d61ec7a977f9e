/**
 * Registers statements of the map's root (docs/format/map.md), and keeps a snapshot of the map at the newest root. A
 * root is registered on request and otherwise rarely, so an idle log does not grow.
 */

import { setTimeout as pause } from "node:timers/promises";
import { equalBytes, parseStatement, type Statement, signStatement, thumbprintUri } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import { emptyMapRoot, hashRevokedIssuers, type MapSnapshot, mapRootKind } from "@attestry/core/map";
import type { Logger } from "pino";
import type { Freshness } from "../freshness.ts";
import type { HeadSigner } from "../head-signer.ts";
import type { Issuer } from "../issuers/issuer-store.ts";
import type { LogState } from "../map/log-state.ts";
import type { Sequencer } from "../sequencer.ts";
import { checkStatement, createKnownKeys } from "../signatures/check-statement.ts";
import type { CurrentHead } from "../store/log-store.ts";

export interface RegisteredRoot {
  /** The index of the root statement; the map covers all entries before it. */
  readonly index: number;
  readonly statement: Statement;
  /** The statement's own head, or a later one that witnesses cosigned. */
  readonly head: CurrentHead;
  readonly map: MapSnapshot;
}

export interface MapRoots {
  /**
   * Calls `withRoot` with a root that is at most `maxAgeSeconds` old and that `isUsable` accepts. Registers a new root if
   * there is none. The map can be read only during that call.
   * @param maxAgeSeconds Raised to `minRootAgeSeconds` if it is lower.
   * @param isUsable May return false only because of an entry that is newer than the root and is not itself a root
   *   statement.
   * @throws as `Sequencer.submit`
   */
  withRoot<T>(
    maxAgeSeconds: number,
    isUsable: (root: RegisteredRoot) => Promise<boolean>,
    callback: (root: RegisteredRoot) => T,
  ): Promise<T>;
  /** Registers the root if the map has changed since the last one. */
  registerIfChanged(): Promise<void>;
  close(): Promise<void>;
}

export interface MapRootsOptions {
  readonly signer: Pick<HeadSigner, "origin" | "receiptSigner" | "receiptKeyThumbprint">;
  readonly sequencer: Pick<Sequencer, "head" | "submitNext">;
  readonly logState: LogState;
  readonly freshness: Freshness;
  /** Whether this notary registers the periodic roots; only one notary of a database does. Default: it does. */
  readonly isLeader?: () => boolean;
  /** The public registers, which the root's statement lists (`MapRootClaim.registers`). */
  listPublicRegisters(): Promise<readonly string[]>;
  /** The issuers as verifiers are shown them. The root's statement has the hash of those that are revoked. */
  listIssuers(): Promise<readonly Pick<Issuer, "id" | "revoked">[]>;
  /** The head with its cosignatures, if they come in time. */
  waitForCosignatures(head: CurrentHead): Promise<CurrentHead>;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Pick<Logger, "warn">;
}

/**
 * Seconds for which a root is reused for all requests, so that anonymous clients can add at most one entry in that
 * time.
 */
export const minRootAgeSeconds = 10;
/** Seconds between checks whether the map has changed. */
export const rootIntervalSeconds = 600;
/** The fewest milliseconds between two roots, however busy the log. */
const minRootGapMs = 1000;
/** Milliseconds until a snapshot of the map is dropped. While it exists, it has to record every later change. */
const snapshotTtlMs = 60_000;

export function createMapRoots(options: MapRootsOptions): MapRoots {
  const { signer, sequencer, logState, freshness, now, logger } = options;
  const lock = createLock();
  let newestRoot: RegisteredRoot | undefined;
  let lastStatedRoot: Uint8Array | undefined;
  let registeredAt = Number.NEGATIVE_INFINITY;
  let lastCheckedSize = sequencer.head.size;
  let expiryTimer: NodeJS.Timeout | undefined;

  function dropSnapshot(): void {
    clearTimeout(expiryTimer);
    newestRoot?.map.release();
    newestRoot = undefined;
  }

  /**
   * Hashes the revoked issuers; undefined if they cannot be read, since damage to the record of administrative actions
   * must not stop status proofs.
   */
  async function tryHashRevokedIssuers(): Promise<Uint8Array | undefined> {
    try {
      const issuers = await options.listIssuers();
      return hashRevokedIssuers(
        issuers.flatMap(({ id, revoked }) => (revoked ? [{ thumbprint: id, at: revoked.at }] : [])),
      );
    } catch (err) {
      logger.warn({ err }, "the map's root does not name the revoked issuers");
      return undefined;
    }
  }

  async function register(): Promise<RegisteredRoot> {
    const waitMs = registeredAt + minRootGapMs - performance.now();
    if (waitMs > 0) await pause(waitMs);
    dropSnapshot();
    await logState.hashAhead(); // done first, since other entries have to wait while the statement is made
    const mapRoot = {
      ownKeys: await freshness.readNotaryThumbprints(),
      registers: await options.listPublicRegisters(),
      loss: await freshness.findLoss(),
      revokedIssuers: await tryHashRevokedIssuers(),
    };
    const attempts: Pick<RegisteredRoot, "map" | "statement">[] = []; // more than one if another notary writes first
    try {
      const { index, head } = await sequencer.submitNext(async () => {
        const issuedAt = now();
        const map = await logState.snapshot();
        const after = { origin: signer.origin, size: map.covered.size, rootHash: map.covered.rootHash };
        const issuer = thumbprintUri(signer.receiptKeyThumbprint);
        const claims = { ...mapRootKind, issuer, issuedAt, digest: map.root, after, mapRoot };
        const bytes = await signStatement(claims, signer.receiptSigner).catch((error: unknown) => {
          map.release();
          throw error;
        });
        attempts.push({ map, statement: parseStatement(bytes) });
        return checkStatement(bytes, createKnownKeys());
      });
      registeredAt = performance.now();
      newestRoot = {
        index,
        head: await options.waitForCosignatures(head),
        ...(attempts.pop() as (typeof attempts)[number]),
      };
      lastStatedRoot = newestRoot.map.root;
      expiryTimer = setTimeout(() => void lock.run(async () => dropSnapshot()), snapshotTtlMs).unref();
      return newestRoot;
    } finally {
      for (const { map } of attempts) map.release();
    }
  }

  async function registerIfChanged(): Promise<void> {
    const { size } = sequencer.head;
    if (size === lastCheckedSize || freshness.behindReason !== undefined) return;
    const map = await logState.snapshot();
    map.release();
    if (!equalBytes(map.root, lastStatedRoot ?? emptyMapRoot)) await register();
    lastCheckedSize = size;
  }

  const registerIfLeader = (): unknown => options.isLeader?.() === false || lock.run(registerIfChanged);
  const periodicTask = runEvery("registering the map's root", rootIntervalSeconds * 1000, registerIfLeader, { logger });

  return {
    withRoot: (maxAgeSeconds, isUsable, callback) =>
      lock.run(async () => {
        const age = now() - (newestRoot?.statement.issuedAt ?? 0);
        const isFresh = age >= 0 && age < Math.max(maxAgeSeconds, minRootAgeSeconds);
        return callback(
          newestRoot !== undefined && isFresh && (await isUsable(newestRoot)) ? newestRoot : await register(),
        );
      }),
    registerIfChanged: () => lock.run(registerIfChanged),
    close() {
      void periodicTask.stop();
      return lock.run(async () => dropSnapshot());
    },
  };
}
