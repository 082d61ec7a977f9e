/**
 * Copies vault objects to the backup, and removes erased ones, while increments go on. Objects of very different sizes
 * wait in separate lanes, so that a scan does not wait behind a video.
 */
import { withTimeout } from "@attestry/platform/internal/system";
import type { VaultObjectRow } from "../vault-objects.ts";
import type { ObjectTransfer } from "./object-transfer.ts";

export interface ObjectQueue {
  /**
   * Call it after each capture of the folder, with the new objects. It also repeats what has failed,
   * and ends a pause. Resolves when the new work is done, or after `waitMs`; never rejects.
   */
  copy(rows: readonly VaultObjectRow[]): Promise<void>;
  /** Removes erased objects, after any write that is under way for them. Resolves like `copy`. */
  remove(rows: readonly VaultObjectRow[]): Promise<void>;
  /** The ids of the objects that are still on their way. */
  listPending(): Set<string>;
  /** A sentence, if an object could not be copied or removed. */
  findProblem(): string | undefined;
  /** Forgets the objects that are missing or damaged at the notary, once a snapshot has looked at them. */
  forgetDamage(): void;
  /** No further segment is written or removed until the next `copy`. */
  pause(): void;
}

interface Job {
  readonly kind: "copy" | "remove";
  readonly row: VaultObjectRow;
  onAttemptEnded?: () => void;
  attempt?: Promise<void>;
}

interface Lane {
  /** The smallest object is last. */
  readonly waiting: Job[];
  freeWorkers: number;
}

/** A segment has 1 MiB. */
const maxSmallSegments = 4;
const maxMediumSegments = 64;

export function createObjectQueue(transfer: ObjectTransfer, waitMs: number): ObjectQueue {
  const createLane = (freeWorkers: number): Lane => ({ waiting: [], freeWorkers });
  const lanes = { small: createLane(6), medium: createLane(2), large: createLane(2), removal: createLane(4) };
  const jobs = { copy: new Map<string, Job>(), remove: new Map<string, Job>() };
  const interruptedJobs: Job[] = [];
  /** A job's error counts until it writes a segment again, or ends. */
  const failures = new Map<Job, string>();
  /** These stay pending until a capture shows their erasure, since an increment must not say that they have arrived. */
  const erasedIds = new Set<string>();
  const damageById = new Map<string, string>();
  let running = new AbortController();

  function laneOf({ kind, row: { segments } }: Job): Lane {
    if (kind === "remove") return lanes.removal;
    if (segments <= maxSmallSegments) return lanes.small;
    return segments <= maxMediumSegments ? lanes.medium : lanes.large;
  }

  async function perform(job: Job, signal: AbortSignal): Promise<void> {
    const { kind, row } = job;
    if (kind === "remove") {
      await jobs.copy.get(row.id)?.attempt;
      damageById.delete(row.id);
      return transfer.remove(row, signal);
    }
    const result = await transfer.copy(row, signal, () => failures.delete(job));
    if (result === "erased") {
      erasedIds.add(row.id);
      void add("remove", [row]); // a snapshot may be first to note the erasure, and know only some of the segments
    } else if (result !== "stored")
      damageById.set(row.id, `The stored record ${row.id} is ${result} at the notary, and is not in the backup.`);
  }

  async function attempt(job: Job, { signal }: AbortController): Promise<void> {
    try {
      await perform(job, signal);
      jobs[job.kind].delete(job.row.id);
      failures.delete(job);
    } catch (error) {
      const action = job.kind === "copy" ? "copied to" : "removed from";
      if (!signal.aborted)
        failures.set(
          job,
          `The stored record ${job.row.id} could not be ${action} the backup. ${(error as Error).message}`,
        );
      interruptedJobs.push(job);
    }
    job.onAttemptEnded?.();
  }

  function startWorkers(lane: Lane): void {
    while (lane.freeWorkers > 0 && !running.signal.aborted) {
      const job = lane.waiting.pop();
      if (job === undefined) return;
      lane.freeWorkers -= 1;
      job.attempt = attempt(job, running).then(() => {
        lane.freeWorkers += 1;
        startWorkers(lane);
      });
    }
  }

  async function add(kind: Job["kind"], rows: readonly VaultObjectRow[], repeated: readonly Job[] = []): Promise<void> {
    const added = [...repeated];
    for (const row of rows) {
      if (jobs[kind].has(row.id)) continue;
      const job = { kind, row };
      jobs[kind].set(row.id, job);
      added.push(job);
    }
    const endings = added.map((job) => {
      const { promise, resolve } = Promise.withResolvers<void>();
      job.onAttemptEnded = resolve;
      laneOf(job).waiting.push(job);
      return promise;
    });
    for (const lane of Object.values(lanes)) {
      lane.waiting.sort((a, b) => b.row.segments - a.row.segments);
      startWorkers(lane);
    }
    await withTimeout(waitMs, Promise.all(endings), () => []);
  }

  return {
    copy(rows) {
      erasedIds.clear();
      if (running.signal.aborted) running = new AbortController();
      return add("copy", rows, interruptedJobs.splice(0));
    },
    remove: (rows) => add("remove", rows),
    listPending: () => erasedIds.union(jobs.copy),
    findProblem: () => damageById.values().next().value ?? failures.values().next().value,
    forgetDamage: () => damageById.clear(),
    pause: () => running.abort(),
  };
}
