/**
 * Keeps files locked that later snapshots reuse. A lock with less than half of the storage's period left is extended to
 * a whole period, so a file costs two requests in each half period, and no lock is longer than the operator chose.
 */

import { isAttestryError } from "@attestry/core";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import type { LockState } from "@attestry/platform/internal/folder";
import { filesAtOnce } from "../concurrency.ts";
import { keyringNames } from "./backup-key.ts";
import type { StoreLocks } from "./backup-store.ts";
import { type BackupRepository, isInKeyStore } from "./repository.ts";

/** When each file's lock is known to end, in milliseconds of Unix time. */
export type LockEnds = Map<string, number>;

/** Their locks are extended each time, so a refusal shows long before any lock ends. */
const idNames = ["backup.id", "keys/backup.id"];

/**
 * Extends the locks of these files, of the keyring and of the ids. Undefined if the storage has no locks.
 * @param ends gains what is learned, and loses the locks that have ended
 * @param maxMs after this time the rest is left to the next call, so that a large backup does not hold up snapshots
 */
export async function extendLocks(
  repository: Pick<BackupRepository, "readLocks">,
  listNames: () => Promise<Iterable<string>>,
  ends: LockEnds,
  maxMs: number = 20 * 60_000,
): Promise<LockState | undefined> {
  let refusal: string | undefined;
  function noteRefusal(error: unknown): undefined {
    if (!isAttestryError(error)) throw error;
    refusal ??= error.message;
  }
  const [dataLocks, keyLocks] = await Promise.all(idNames.map((name) => repository.readLocks(name).catch(noteRefusal)));
  const { nowMs = Number.POSITIVE_INFINITY } = typeof dataLocks === "object" ? dataLocks : {};
  for (const [name, endMs] of ends) if (endMs <= nowMs) ends.delete(name);
  if (dataLocks === undefined && keyLocks === undefined && refusal === undefined) return undefined;

  const names = [...new Set([...idNames, ...keyringNames, ...(await listNames())])];
  const deadlineMs = performance.now() + maxMs;
  let state: "locked" | "partial" | "behind" = "locked";
  let untilMs = Number.POSITIVE_INFINITY;
  for (const [isKey, locks] of [[true, keyLocks] as const, [false, dataLocks] as const]) {
    if (typeof locks !== "object") {
      state = "partial";
      continue;
    }
    const storeNames = names.filter((name) => isInKeyStore(name) === isKey);
    const firstEndMs = await extendInStore(locks, storeNames, ends, deadlineMs, noteRefusal);
    if (state === "locked" && firstEndMs < locks.nowMs + locks.periodMs / 4) state = "behind";
    untilMs = Math.min(untilMs, firstEndMs);
  }
  if (refusal !== undefined) return { state: "refused", problem: refusal };
  if (dataLocks === "fixed" || keyLocks === "fixed") return { state: "fixed" };
  return state === "locked" ? { state, untilMs } : { state };
}

/** One refused file must not leave the others unlocked, but a missing permission need not be met a million times. */
const maxRefusals = 16;

/** Returns when the first of the files' locks ends; 0 if one is not known. */
async function extendInStore(
  locks: StoreLocks,
  names: readonly string[],
  ends: LockEnds,
  deadlineMs: number,
  onRefusal: (error: unknown) => void,
): Promise<number> {
  const endOf = (name: string): number => ends.get(name) ?? 0;
  const dueMsOf = (name: string): number =>
    idNames.includes(name) ? Number.POSITIVE_INFINITY : locks.nowMs + locks.periodMs / 2;
  const dueNames = names.filter((name) => endOf(name) < dueMsOf(name)).sort((a, b) => endOf(a) - endOf(b));
  const absentNames = new Set<string>(); // the snapshot names those among its problems
  let refusalCount = 0;
  await mapConcurrently(dueNames, filesAtOnce, async (name) => {
    if (refusalCount >= maxRefusals || performance.now() >= deadlineMs) return;
    try {
      const endMs = await locks.extend(name, dueMsOf(name));
      if (endMs === undefined) absentNames.add(name);
      else ends.set(name, endMs);
    } catch (error) {
      refusalCount += 1;
      onRefusal(error);
    }
  });
  return names.reduce(
    (first, name) => (absentNames.has(name) ? first : Math.min(first, endOf(name))),
    locks.nowMs + locks.periodMs,
  );
}
