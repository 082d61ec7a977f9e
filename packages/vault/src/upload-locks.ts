/**
 * Locks of uploads: one writer at a time across all processes, by a lock in the catalogue that expires. The writer's
 * state stays in memory for the next part, unless somebody else has continued the upload meanwhile.
 */

import { AttestryError, equalBytes, isAttestryError } from "@attestry/core";
import { retry } from "@attestry/core/retry";
import type { LockedUpload, UploadLock, UploadRow, UploadTail } from "./catalogue/catalogue.ts";
import { newObjectId } from "./objects/object-store.ts";
import { type ResumeOptions, resumeSession } from "./resume-session.ts";
import type { ProvedUpload } from "./state/upload-reader.ts";
import { beginUploadSession, type UploadSession, type UploadSessionDeps, wrongOffsetError } from "./upload-session.ts";
import type { VaultDeps } from "./vault-deps.ts";

/**
 * Milliseconds without activity after which another writer may take over. With several notaries the time is shorter,
 * since a client must wait that long after a notary has died.
 */
const lockTtlsMs = { alone: 60_000, shared: 15_000 };
/**
 * How many times taking a lock is retried, 20 ms apart. A request for the upload's offset holds the lock briefly, and
 * must not make a writer fail.
 */
const maxLockRetries = 10;
/** How many uploads have their state in memory, about 1 MiB each, before idle ones are evicted. */
const maxSessions = 32;

export interface UploadWriteContext {
  readonly row: ProvedUpload;
  readonly session: UploadSession;
  /** The id of the lock's holder. Writes that need the lock pass it on. */
  readonly holder: string;
  /** Renews the lock if its renewal is due. @throws CONFLICT_LOCKED when it was lost */
  renewLock(): Promise<unknown> | undefined;
}

/** Errors: NOT_FOUND, CONFLICT_LOCKED. */
export interface UploadLocks {
  /** Keeps a new upload's state for its first part. The session then owns the data key. */
  addSession(row: UploadRow, dataKey: Uint8Array): void;
  /** Runs with the upload's lock, for operations that encrypt nothing. It does not prove the row. */
  withLock<T>(id: string, run: (row: UploadRow) => Promise<T>): Promise<T>;
  /** As `withLock`, with the proved row and the upload's session. @throws CONFLICT_UPLOAD when it is complete */
  withWriteSession<T>(id: string, run: (context: UploadWriteContext) => Promise<T>): Promise<T>;
  /** Like `withWriteSession`, but lets this process's waiting writers go first, so that queries cannot starve them. */
  withQuerySession<T>(id: string, run: (context: UploadWriteContext) => Promise<T>): Promise<T>;
  /** Drops the state in memory. */
  wipe(): void;
}

type UploadLockDeps = UploadSessionDeps & Pick<VaultDeps, "catalogue" | "uploadReader" | "clock" | "isShared">;

export function createUploadLocks(deps: UploadLockDeps): UploadLocks {
  const { catalogue, clock } = deps;
  const lockTtlMs = deps.isShared ? lockTtlsMs.shared : lockTtlsMs.alone;
  const renewAfterMs = lockTtlMs / 4;
  const sessions = createSessionCache(deps);
  /**
   * For each upload whose lock this process could not release, the holder's name. The next attempt reuses that name.
   */
  const unreleasedHolders = new Map<string, string>();
  /** The writers that are trying to take a lock. */
  const waitingWriters = new Set<{ readonly id: string }>();

  async function acquire(id: string, isQuery: boolean, tryLock: () => Promise<LockedUpload>): Promise<LockedUpload> {
    const writer = { id };
    if (!isQuery) waitingWriters.add(writer);
    const attempt = async (): Promise<LockedUpload> => {
      if (isQuery && waitingWriters.values().some((other) => other.id === id))
        throw new AttestryError("CONFLICT_LOCKED");
      return tryLock();
    };
    return retry(attempt, (error, failures) =>
      failures <= maxLockRetries && isAttestryError(error) && error.code === "CONFLICT_LOCKED" ? 20 : undefined,
    ).finally(() => waitingWriters.delete(writer));
  }

  async function withLock<T>(id: string, isQuery: boolean, run: (lock: HeldLock) => Promise<T>): Promise<T> {
    const holder = unreleasedHolders.get(id) ?? newObjectId();
    unreleasedHolders.delete(id);
    let renewedAt = clock();
    const tryLock = (): Promise<LockedUpload> => {
      renewedAt = clock();
      const lockRequest: UploadLock = { holder, now: renewedAt, expiresAt: renewedAt + lockTtlMs };
      return catalogue.lockUpload(id, lockRequest);
    };
    const renewLock = (): Promise<unknown> | undefined => (clock() - renewedAt >= renewAfterMs ? tryLock() : undefined);
    let heldLock: HeldLock | undefined;
    try {
      const row = await acquire(id, isQuery, tryLock);
      heldLock = { row, holder, renewLock, isFullyStored: row.previousHolder === undefined };
      return await run(heldLock);
    } finally {
      const unlocking = catalogue.unlockUpload(id, holder, heldLock?.isFullyStored === true);
      await unlocking.catch(() => unreleasedHolders.set(id, holder)); // harmless: tried again; the lock expires by itself
    }
  }

  async function withSession<T>(
    id: string,
    heldLock: HeldLock,
    run: (context: UploadWriteContext) => Promise<T>,
  ): Promise<T> {
    const { holder, renewLock } = heldLock;
    const row = await deps.uploadReader.prove(heldLock.row);
    if (row.content !== undefined) throw wrongOffsetError(row.content.size);
    const saveCopy: ResumeOptions["saveCopy"] = async (copy) =>
      catalogue.saveCopy(id, holder, { ...copy, seal: await deps.uploadReader.seal({ ...row, ...copy }) });
    const session = await sessions.acquire(row, { holder, renewLock, saveCopy });
    try {
      return await run({ row, session, holder, renewLock });
    } finally {
      await session.flush().catch(() => {}); // harmless: reported; an error shows in `hasFailed`
      heldLock.isFullyStored = !session.hasFailed;
      sessions.release(session);
    }
  }

  return {
    addSession: (row, dataKey) => sessions.add(beginUploadSession(row, dataKey, deps)),
    withLock: (id, run) => withLock(id, false, ({ row }) => run(row)),
    withWriteSession: (id, run) => withLock(id, false, (heldLock) => withSession(id, heldLock, run)),
    withQuerySession: (id, run) => withLock(id, true, (heldLock) => withSession(id, heldLock, run)),
    wipe: sessions.wipe,
  };
}

interface HeldLock extends Pick<UploadWriteContext, "holder" | "renewLock"> {
  readonly row: LockedUpload;
  /** Whether everything that was ever encrypted for the upload is stored. */
  isFullyStored: boolean;
}

interface SessionCache {
  add(session: UploadSession): void;
  acquire(row: LockedUpload, options: ResumeOptions): Promise<UploadSession>;
  release(session: UploadSession): void;
  wipe(): void;
}

function createSessionCache(deps: UploadSessionDeps): SessionCache {
  const cache = new Map<string, UploadSession>(); // in the order of their last use

  function drop(session: UploadSession): void {
    session.wipe();
    if (cache.get(session.id) === session) cache.delete(session.id);
  }

  function evictIdle(): void {
    for (const session of cache.values()) if (cache.size > maxSessions && !session.isBusy) drop(session);
  }

  /**
   * Takes a session from memory if it is still current. It may not be, since somebody else may have continued the
   * upload, here or in another process.
   */
  async function claim(session: UploadSession, row: LockedUpload, { holder }: ResumeOptions): Promise<boolean> {
    if (session.isBusy || session.hasFailed || (row.previousHolder ?? holder) !== holder) return false;
    if (session.storageId !== row.storageId || !isSameTail(session.savedTail, row.tail)) return false;
    session.isBusy = true; // set before the await, since other requests may evict idle sessions meanwhile
    let isCurrent = false;
    try {
      isCurrent = ((await deps.objects.stat(row.storageId))?.written ?? 0) === session.segmentCount;
    } finally {
      session.isBusy = isCurrent;
    }
    return isCurrent;
  }

  return {
    async acquire(row: LockedUpload, options: ResumeOptions): Promise<UploadSession> {
      const cached = cache.get(row.id);
      if (cached !== undefined && (await claim(cached, row, options))) return cached;
      if (cached !== undefined) {
        drop(cached);
        // harmless: awaited elsewhere; the old session's pending writes must not arrive after later writes
        await cached.flush().catch(() => {});
      }
      const session = await resumeSession(row, deps, options);
      session.isBusy = true;
      cache.set(row.id, session);
      return session;
    },

    add(session: UploadSession): void {
      cache.set(session.id, session);
      evictIdle();
    },

    release(session: UploadSession): void {
      session.isBusy = false;
      if (session.hasFailed || session.isEnded) drop(session);
      else if (cache.delete(session.id)) cache.set(session.id, session);
      evictIdle();
    },

    wipe(): void {
      for (const session of [...cache.values()]) drop(session);
    },
  };
}

function isSameTail(a: UploadTail | undefined, b: UploadTail | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return a.index === b.index && equalBytes(a.ciphertext, b.ciphertext);
}
