/** Chooses the snapshot and the increments that a restore takes, and says what it cannot read. */

import { AttestryError } from "@attestry/core";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { filesAtOnce } from "../concurrency.ts";
import {
  type Increment,
  incrementIdOf,
  listIncrementNumbers,
  readIncrement,
  readLastIncrement,
} from "../repository/increment.ts";
import { type BackupRepository, noBackupError } from "../repository/repository.ts";
import {
  listSnapshotNumbers,
  readNewestSnapshot,
  readSnapshot,
  type Snapshot,
  stateIdOf,
  termOf,
} from "../repository/snapshot.ts";

export interface SnapshotChoice {
  /** The snapshot to restore. Its time, its log and its erasures are those after `increments`. */
  readonly snapshot: Snapshot;
  /** To be applied to the snapshot's files, in this order. */
  readonly increments: readonly Increment[];
  /** The most that the backup knows of the log, with all erasures that it knows. */
  readonly newestSnapshot: Snapshot;
  /** A sentence for each newer snapshot or increment that cannot be read. */
  readonly unreadableSnapshots: readonly string[];
}

/** A snapshot with its increments. */
interface History {
  readonly snapshot: Snapshot;
  /** The increment with the number N is at index N - 1; undefined if it is missing or damaged. */
  readonly increments: readonly (Increment | undefined)[];
}

/**
 * By default, the newest state. A snapshot that is named is taken as it was made, without increments, unless all later
 * snapshots are damaged.
 * @throws USAGE, USAGE_FILE, FATAL_CORRUPT, FATAL_VERSION
 */
export async function chooseSnapshot(
  repository: BackupRepository,
  options: { readonly location: string; readonly snapshot?: number | undefined },
): Promise<SnapshotChoice> {
  const numbers = await listSnapshotNumbers(repository);
  const newest = await readNewestSnapshot(repository, numbers);
  if (newest === undefined) throw noBackupError(options.location);
  const number = options.snapshot ?? newest.number;
  if (!numbers.includes(number))
    throw new AttestryError("USAGE", `The backup has no snapshot ${number}. --list shows the available snapshots.`);
  const named = await readSnapshot(repository, number);
  if (named === undefined)
    throw new AttestryError(
      "FATAL_CORRUPT",
      `Snapshot ${number} is damaged. Restore another: --snapshot ${newest.number}.`,
    );
  const unreadableSnapshots = numbers
    .filter((snapshotNumber) => snapshotNumber > newest.number)
    .map((snapshotNumber) => `Snapshot ${snapshotNumber} is damaged: its entries and erasures are unknown.`);
  const nextNumber = (numbers[0] ?? 0) + 1;
  if ((await listIncrementNumbers(repository, nextNumber)).length > 0)
    unreadableSnapshots.push(`Snapshot ${nextNumber} is missing: its entries and erasures are unknown.`);

  const history = await readHistory(repository, await findLongestSnapshot(repository, newest));
  const newestSnapshot = advance(
    history.snapshot,
    history.increments.filter((increment) => increment !== undefined),
  );
  const isExact = options.snapshot !== undefined && (number !== newest.number || number === numbers[0]);
  if (isExact) return { snapshot: named, increments: [], newestSnapshot, unreadableSnapshots };
  const { increments, nextIndex } = await findUsableIncrements(repository, history);
  const snapshot = advance(history.snapshot, increments);
  const isWhole = nextIndex === history.increments.length;
  if (!isWhole)
    unreadableSnapshots.push(
      `Increment ${nextIndex + 1} of ${history.increments.length} after snapshot ${snapshot.number} is missing or damaged, so the changes after ${snapshot.time} are not restored. Another copy of the backup may have them.`,
    );
  return { snapshot, increments, newestSnapshot, unreadableSnapshots };
}

/** The other states of the same log and writer, the newest first, for a restore that finds the chosen one damaged. */
export async function* listFallbacks(
  repository: BackupRepository,
  choice: SnapshotChoice,
): AsyncGenerator<SnapshotChoice> {
  for (const number of await listSnapshotNumbers(repository)) {
    const snapshot = number === choice.snapshot.number ? undefined : await readSnapshot(repository, number);
    if (snapshot?.origin !== choice.snapshot.origin || termOf(snapshot) !== termOf(choice.snapshot)) continue;
    const { increments } = await findUsableIncrements(repository, await readHistory(repository, snapshot));
    yield { ...choice, snapshot: advance(snapshot, increments), increments };
  }
}

/**
 * Returns the newest snapshot, with the log's state from its last increment. If the increments of the snapshot before
 * it reach further, that earlier snapshot is used instead.
 */
export async function findLongestState(repository: BackupRepository, newest: Snapshot): Promise<Snapshot> {
  return addLastIncrement(repository, await findLongestSnapshot(repository, newest));
}

/** A snapshot with the log's state from its last increment; undefined if the snapshot is missing or damaged. */
export async function readLastState(repository: BackupRepository, number: number): Promise<Snapshot | undefined> {
  const snapshot = await readSnapshot(repository, number);
  return snapshot && addLastIncrement(repository, snapshot);
}

async function addLastIncrement(repository: BackupRepository, snapshot: Snapshot): Promise<Snapshot> {
  const last = await readLastIncrement(repository, snapshot.number);
  return advance(snapshot, last === undefined ? [] : [last]);
}

/**
 * While a snapshot is being written, increments are still added to the snapshot before it. So for a moment those
 * increments hold the newer state.
 */
async function findLongestSnapshot(repository: BackupRepository, newest: Snapshot): Promise<Snapshot> {
  const { treeSize } = (await readLastIncrement(repository, newest.number)) ?? newest;
  const earlierIncrement = await readLastIncrement(repository, newest.number - 1);
  if (earlierIncrement === undefined || earlierIncrement.treeSize <= treeSize) return newest;
  const earlier = await readSnapshot(repository, newest.number - 1);
  return earlier?.origin === newest.origin && termOf(earlier) === termOf(newest) ? earlier : newest;
}

async function readHistory(repository: BackupRepository, snapshot: Snapshot): Promise<History> {
  const numbers = await listIncrementNumbers(repository, snapshot.number);
  const increments = new Array<Increment | undefined>(numbers.at(-1) ?? 0);
  await mapConcurrently(numbers, filesAtOnce, async (number) => {
    increments[number - 1] = await readIncrement(repository, snapshot.number, number);
  });
  return { snapshot, increments };
}

/**
 * The run of whole increments that reaches furthest. A run begins with an increment that builds on the snapshot itself,
 * which makes all earlier ones needless.
 */
async function findUsableIncrements(
  repository: BackupRepository,
  { snapshot, increments }: History,
): Promise<{ readonly increments: Increment[]; readonly nextIndex: number }> {
  const snapshotId = stateIdOf(repository, snapshot);
  for (let start = increments.length - 1; start >= 0; start--) {
    const run: Increment[] = [];
    let stateId = snapshotId;
    for (let next = increments[start]; next?.baseId === stateId; next = increments[start + run.length]) {
      if (!(await hasAllParts(repository, next))) break;
      run.push(next);
      stateId = incrementIdOf(repository, next);
    }
    if (run.length > 0) return { increments: run, nextIndex: start + run.length };
  }
  return { increments: [], nextIndex: 0 };
}

async function hasAllParts(repository: BackupRepository, { parts }: Increment): Promise<boolean> {
  let isWhole = true;
  await mapConcurrently(parts, filesAtOnce, async (name) => {
    if ((await repository.read(name)) === undefined) isWhole = false;
  });
  return isWhole;
}

function advance(snapshot: Snapshot, increments: readonly Increment[]): Snapshot {
  const last = increments.at(-1);
  if (last === undefined) return snapshot;
  const { time, treeSize, rootHash, lastCheckpoint } = last;
  const erasures = [snapshot, ...increments].map(({ erased }) => erased);
  const values = new Map(erasures.flatMap((erased) => erased.values).map((value) => [value.entry, value]));
  const erased = { objects: [...new Set(erasures.flatMap(({ objects }) => objects))], values: [...values.values()] };
  return { ...snapshot, time, treeSize, rootHash, lastCheckpoint, erased };
}
