/**
 * The write lock lets one notary at a time change the registers. Like the log's lock, it is a transaction lock of the
 * database. Each period of holding it is a "lease", which is briefly extended for further changes that arrive. A notary
 * that is frozen or cut off loses the lock without knowing. So each new holder increments a counter (the "fence"), and
 * every transaction checks that counter.
 */
import { randomUUID } from "node:crypto";
import { AttestryError, isAttestryError } from "@attestry/core";
import { retry } from "@attestry/core/retry";
import { type Database, type HeldLock, type LockName, lockedReason, tryLock } from "@attestry/platform/internal/db";
import { sql } from "kysely";
import type { RegisterSql } from "./store-types.ts";

export interface SharedWriteLock {
  withWriteLock<T>(change: () => Promise<T>, catchUp: () => Promise<void>): Promise<T>;
  /** @throws UNAVAILABLE_STORAGE when another notary has held the lock since this one took it */
  checkFence(transaction: RegisterSql): Promise<void>;
  /** Makes the next lease begin as if another notary had written. */
  invalidate(): void;
}

interface LockLease {
  /** Resolves when the lease has begun. */
  readonly started: Promise<void>;
  /** Resolves when the lease is over. */
  readonly finished: Promise<void>;
  readonly end: () => void;
  activeChanges: number;
  /** From this time on, changes wait for the next lease. */
  acceptsUntil: number;
}

/** Milliseconds during which a lease accepts further changes while other notaries may be waiting. */
const maxLeaseMs = 200;
/** Milliseconds that a notary waits for the lock. */
const lockTimeoutMs = 60_000;
const registersLock: LockName = { postgres: 0x4174_7376, sqlserver: "attestry.registers" };

export function createSharedWriteLock(database: Database, db: RegisterSql["db"]): SharedWriteLock {
  const holderId = randomUUID();
  let lastLease: LockLease | undefined;
  let fence = -1;
  let isCaughtUp = false;

  async function acquire(deadline: number): Promise<HeldLock> {
    do {
      const lock = await tryLock(database, registersLock);
      if (lock !== undefined) return lock;
    } while (performance.now() < deadline);
    const message = "Another notary is changing the registers. Try again later.";
    throw new AttestryError("UNAVAILABLE_STORAGE", message, { data: { reason: lockedReason } });
  }

  /**
   * Moves the fence. Returns whether another notary has held the lock, or the outcome of this notary's last lease is
   * unknown.
   */
  async function advanceFence(): Promise<boolean> {
    const row = await db.selectFrom("turn").select(["holder", "fence"]).executeTakeFirstOrThrow();
    if (row.holder === holderId && isCaughtUp) return false;
    isCaughtUp = false; // stays false until this notary has caught up
    const nextFence = row.fence + 1;
    const update = db.updateTable("turn").set({ holder: holderId, fence: nextFence }).where("fence", "=", row.fence);
    const { numUpdatedRows } = await update.executeTakeFirst(); // waits for the previous holder's running writes
    if (numUpdatedRows === 0n) throw lockLostError();
    fence = nextFence;
    return true;
  }

  function beginLease(previousFinished: Promise<void>, catchUp: () => Promise<void>): LockLease {
    const started = Promise.withResolvers<void>();
    const ended = Promise.withResolvers<void>();
    const run = async (): Promise<void> => {
      const deadline = performance.now() + lockTimeoutMs;
      await using _lock = await acquire(deadline);
      // A silent holder's last transaction may end later than its lock.
      const delayIfBlocked = (error: unknown): number | undefined =>
        isAttestryError(error) && error.data["storage"] === "locked" && performance.now() < deadline ? 0 : undefined;
      if (await retry(advanceFence, delayIfBlocked)) await catchUp();
      isCaughtUp = true;
      lease.acceptsUntil = performance.now() + maxLeaseMs;
      started.resolve();
      await ended.promise;
    };
    const finished = previousFinished.then(run).catch(started.reject);
    const lease: LockLease = {
      started: started.promise,
      finished,
      end: ended.resolve,
      activeChanges: 0,
      acceptsUntil: Number.POSITIVE_INFINITY,
    };
    lease.started.catch(() => {
      if (lastLease === lease) lastLease = undefined; // harmless: awaited elsewhere
    });
    return lease;
  }

  return {
    async withWriteLock(change, catchUp) {
      if (lastLease === undefined || performance.now() > lastLease.acceptsUntil)
        lastLease = beginLease(lastLease?.finished ?? Promise.resolve(), catchUp);
      const lease = lastLease;
      lease.activeChanges += 1;
      try {
        await lease.started;
        return await change();
      } finally {
        lease.activeChanges -= 1;
        if (lease.activeChanges === 0) {
          lease.acceptsUntil = 0;
          lease.end();
        }
      }
    },
    async checkFence(transaction) {
      // The row stays locked, so the fence cannot be moved before the transaction ends.
      const fenceQuery =
        database.kind === "postgres"
          ? sql`SELECT fence FROM ${sql.table("turn")} WHERE fence = ${fence} FOR SHARE`
          : sql`SELECT fence FROM ${sql.table("turn")} WITH (REPEATABLEREAD) WHERE fence = ${fence}`;
      if ((await fenceQuery.execute(transaction.db)).rows.length > 0) return;
      isCaughtUp = false;
      throw lockLostError();
    },
    invalidate() {
      isCaughtUp = false;
    },
  };
}

/** Changes nothing. @throws UNAVAILABLE_STORAGE when the user may not update the lock's row */
export async function checkWritePrivilege({ db }: RegisterSql): Promise<void> {
  await db.updateTable("turn").set({ fence: 0 }).where("id", "<", 0).execute();
}

function lockLostError(): AttestryError {
  const reason =
    "The connection to the database was lost, and another notary has changed the registers since. Try again.";
  return new AttestryError("UNAVAILABLE_STORAGE", reason, { data: { reason } });
}
