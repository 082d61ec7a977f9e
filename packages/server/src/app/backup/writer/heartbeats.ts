/**
 * The files by which a running notary shows in its backup that it lives (docs/format/backup.md). Each has a new name,
 * since a locked bucket lets no file be replaced. They lie in a folder for each snapshot, so that a list stays short even
 * where none can be removed.
 */
import { hash } from "node:crypto";
import { encodeUtf8 } from "@attestry/core";
import { msPerDay } from "@attestry/core/internal/units";
import { discardCiphertext } from "@attestry/vault/internal/objects";
import type { BackupStore } from "../repository/backup-store.ts";
import { listIncrementNumbers } from "../repository/increment.ts";
import { describeLocation } from "../repository/open-backup-store.ts";
import { listSnapshotNumbers } from "../repository/snapshot.ts";

export interface Heartbeat {
  readonly name: string;
  /** The backup's newest snapshot at that time. */
  readonly snapshot: number;
  readonly term: number;
  /** Milliseconds of Unix time, by the writer's clock. */
  readonly time: number;
  readonly locationId: string;
  readonly isStopped: boolean;
}

/** What a backup shows of those who write to it. */
export interface Activity {
  /** Changes with each heartbeat, snapshot and increment. */
  readonly id: string;
  /** The last heartbeat of each writer. */
  readonly heartbeats: readonly Heartbeat[];
}

type Lister = Pick<BackupStore, "list">;

const namePattern = /^heartbeats\/\w+\/(\d{8})\/(\d{1,15})-(\d{1,15})-(\w+)-(running|stopped)$/;
const shortHashOf = (text: string): string => hash("sha256", text).slice(0, 12);
const rootOf = (firstOrigin: string): string => `heartbeats/${shortHashOf(firstOrigin)}`;
const folderOf = (firstOrigin: string, snapshot: number): string =>
  `${rootOf(firstOrigin)}/${String(snapshot).padStart(8, "0")}`;

/** Tells the place that a notary writes to from a copy of it, in which no heartbeat will ever arrive. */
export const locationIdOf = (location: string): string => shortHashOf(describeLocation(location));

/** The oldest first. @param snapshot default: those of all snapshots */
export async function listHeartbeats(store: Lister, firstOrigin: string, snapshot?: number): Promise<Heartbeat[]> {
  const names = await store.list(snapshot === undefined ? rootOf(firstOrigin) : folderOf(firstOrigin, snapshot));
  return names.flatMap(parseName).sort((a, b) => a.snapshot - b.snapshot || a.time - b.time);
}

function parseName(name: string): Heartbeat[] {
  const [, snapshot, term, time, locationId, state] = namePattern.exec(name) ?? [];
  if (locationId === undefined) return [];
  const numbers = { snapshot: Number(snapshot), term: Number(term), time: Number(time) };
  return [{ name, ...numbers, locationId, isStopped: state === "stopped" }];
}

/**
 * Undefined where there is no backup. It needs no passphrase.
 * @param firstOrigin the name that the log had before any successor
 */
export async function readActivity(store: Lister, firstOrigin: string): Promise<Activity | undefined> {
  const [snapshot] = await listSnapshotNumbers(store);
  if (snapshot === undefined) return undefined;
  const newest = await listHeartbeats(store, firstOrigin, snapshot);
  const all = newest.length > 0 ? newest : await listHeartbeats(store, firstOrigin);
  const heartbeats = all.filter((heartbeat) => heartbeat.snapshot === all.at(-1)?.snapshot);
  const lastIncrement = (await listIncrementNumbers(store, snapshot)).at(-1);
  return {
    id: shortHashOf(JSON.stringify([snapshot, lastIncrement, heartbeats.map(({ name }) => name).sort()])),
    heartbeats: [...new Map(heartbeats.map((heartbeat) => [heartbeat.term, heartbeat])).values()],
  };
}

export interface HeartbeatWriter {
  /** Writes nothing where there is no backup, as on a share that is not mounted. Returns the highest term there. */
  write(term: number, isStopped: boolean): Promise<number>;
}

const pruneIntervalMs = msPerDay;
/** Pruning must not hold up the next heartbeat. */
const maxRemovals = 10;

export function createHeartbeatWriter(store: BackupStore, location: string, firstOrigin: string): HeartbeatWriter {
  let lastName: string | undefined;
  let outdatedNames: string[] = [];
  let isRetained = false;
  let nextPruneAt = 0;

  /** Locks end in the order of writing, so after one retained file no other is tried for a day. */
  async function prune(snapshot: number): Promise<void> {
    if (performance.now() >= nextPruneAt) {
      nextPruneAt = performance.now() + pruneIntervalMs;
      isRetained = false;
      const older = (await listHeartbeats(store, firstOrigin)).filter((heartbeat) => heartbeat.snapshot < snapshot);
      outdatedNames = [...older.map(({ name }) => name), ...outdatedNames];
    }
    for (const name of outdatedNames.splice(0, maxRemovals)) isRetained ||= !(await discardCiphertext(store, name));
    if (isRetained) outdatedNames = [];
  }

  return {
    async write(term, isStopped) {
      const [snapshot] = await listSnapshotNumbers(store);
      if (snapshot === undefined) return term;
      const parts = [term, Date.now(), locationIdOf(location), isStopped ? "stopped" : "running"];
      const name = `${folderOf(firstOrigin, snapshot)}/${parts.join("-")}`;
      await store.put(name, encodeUtf8("\n"));
      if (lastName !== undefined && lastName !== name) outdatedNames.push(lastName);
      lastName = name;
      await prune(snapshot).catch(() => {}); // harmless: clean-up; credentials may forbid every deletion
      return Math.max(term, ...(await listHeartbeats(store, firstOrigin, snapshot)).map((other) => other.term));
    },
  };
}
