/**
 * The write lock lets one notary at a time change the registers. Like the log's lock, it is a session lock of the
 * database: granted in the order of requests, and released when the process ends. Each period of holding it is a
 * "lease", which is briefly extended for further changes that arrive. A lost connection releases the lock without its
 * notary knowing. So each new holder increments a counter (the "fence"), and every transaction checks that counter.
 */
import { randomUUID } from "node:crypto";
import { AttestryError } from "@attestry/core";
import { sql } from "kysely";
import type { Database, Querier } from "../../db/shared/database.ts";
import { sessionLock } from "../../db/shared/lock.ts";
import type { RegisterSql } from "./context.ts";

export interface WriteLock {
  withWriteLock<T>(change: () => Promise<T>, catchUp: () => Promise<void>): Promise<T>;
  /** @throws UNAVAILABLE_STORAGE when another notary has held the lock since this one took it */
  check(within: RegisterSql): Promise<void>;
  /** Makes the next lease begin as if another notary had written. */
  doubt(): void;
}

interface Lease {
  /** Resolves when the lease has begun. */
  readonly begun: Promise<void>;
  /** Resolves when the lease is over. */
  readonly over: Promise<void>;
  readonly end: () => void;
  changes: number;
  /** From this time on, changes wait for the next lease. */
  until: number;
}

/** Milliseconds during which a lease accepts further changes while other notaries may be waiting. */
const longest = 200;
/** Milliseconds that a notary waits for the lock. */
const patience = 60_000;

export function createWriteLock(database: Database, db: RegisterSql["db"]): WriteLock {
  const lock = sessionLock(database.kind, { postgres: 0x4174_7376, sqlserver: "attestry.registers" });
  const own = randomUUID();
  let last: Lease | undefined;
  let fence = -1;
  let isCertain = false;

  async function take(session: Querier): Promise<void> {
    const end = performance.now() + patience;
    while (!(await lock.take(session)))
      if (performance.now() > end)
        throw new AttestryError("UNAVAILABLE_STORAGE", "Another notary is changing the registers. Try again later.");
  }

  /**
   * Moves the fence. Returns whether another notary has held the lock, or the outcome of this notary's last lease is
   * unknown.
   */
  async function moveFence(): Promise<boolean> {
    const found = await db.selectFrom("turn").select(["holder", "fence"]).executeTakeFirstOrThrow();
    if (found.holder === own && isCertain) return false;
    isCertain = false; // stays false until this notary has caught up
    const next = found.fence + 1;
    const moving = db.updateTable("turn").set({ holder: own, fence: next }).where("fence", "=", found.fence);
    const { numUpdatedRows } = await moving.executeTakeFirst(); // waits for the previous holder's running writes
    if (numUpdatedRows === 0n) throw lost();
    fence = next;
    return true;
  }

  function begin(before: Promise<void>, catchUp: () => Promise<void>): Lease {
    const [begun, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const run = async (session: Querier): Promise<void> => {
      await take(session);
      try {
        if (await moveFence()) await catchUp();
        isCertain = true;
        lease.until = performance.now() + longest;
        begun.resolve();
        await ended.promise;
      } finally {
        await lock.release(session); // if that fails, the session is closed, and with it the lock is gone
      }
    };
    const over = before.then(() => database.session(run)).catch(begun.reject);
    const lease: Lease = {
      begun: begun.promise,
      over,
      end: ended.resolve,
      changes: 0,
      until: Number.POSITIVE_INFINITY,
    };
    lease.begun.catch(() => {
      if (last === lease) last = undefined; // harmless: awaited elsewhere
    });
    return lease;
  }

  return {
    async withWriteLock(change, catchUp) {
      if (last === undefined || performance.now() > last.until) last = begin(last?.over ?? Promise.resolve(), catchUp);
      const lease = last;
      lease.changes += 1;
      try {
        await lease.begun;
        return await change();
      } finally {
        lease.changes -= 1;
        if (lease.changes === 0) {
          lease.until = 0;
          lease.end();
        }
      }
    },
    async check(within) {
      // The row stays locked, so the fence cannot be moved before the transaction ends.
      const held =
        database.kind === "postgres"
          ? sql`SELECT fence FROM ${sql.table("turn")} WHERE fence = ${fence} FOR SHARE`
          : sql`SELECT fence FROM ${sql.table("turn")} WITH (REPEATABLEREAD) WHERE fence = ${fence}`;
      if ((await held.execute(within.db)).rows.length > 0) return;
      isCertain = false;
      throw lost();
    },
    doubt() {
      isCertain = false;
    },
  };
}

/** Changes nothing. @throws UNAVAILABLE_STORAGE when the user may not update the lock's row */
export async function checkMayChange({ db }: RegisterSql): Promise<void> {
  await db.updateTable("turn").set({ fence: 0 }).where("id", "<", 0).execute();
}

function lost(): AttestryError {
  const message =
    "The connection to the database was lost, and another notary has changed the registers since. Try again.";
  return new AttestryError("UNAVAILABLE_STORAGE", message);
}
