/**
 * Making a package takes as long as reading its exhibits. The client repeats its request, and is told how far it is, by
 * any notary of the database. A job ends with its notary, and the next request starts it again. Two notaries that are
 * asked at the same moment may both start it. So a job's work must be safe to repeat.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { AttestryError, type ErrorCode, isAttestryError } from "@attestry/core";
import { decryptWithSecret, encryptWithSecret } from "@attestry/notary/internal/access";
import { exchangeNow, type Peers } from "@attestry/notary/internal/peers";
import { withTimeout } from "@attestry/platform/internal/system";
import type { PackingProgress } from "./package/inspect-exhibits.ts";

type PackageWork = (progress: PackingProgress, signal: AbortSignal) => Promise<void>;

export interface PackageJobs {
  /**
   * Starts the job unless it is running at any notary, and waits a moment for its end.
   * @returns undefined once it has ended at this notary
   * @throws the job's error; PUSHBACK when too many are running
   */
  startOrPoll(id: string, work: PackageWork): Promise<PackingProgress | undefined>;
  /** Whether a notary is at work on the job, or keeps its error. */
  has(id: string): Promise<boolean>;
  close(): Promise<void>;
}

export interface PackageJobsDeps {
  readonly peers: Pick<Peers, "publish" | "readPublished" | "sendHeartbeat"> | undefined;
  /** Encrypts a job's error for the other notaries, since its message may name an exhibit. */
  readonly secret: string;
}

/** What a notary tells the others of a job. */
interface JobState {
  readonly progress: PackingProgress;
  encryptedError?: string;
}

interface Job {
  readonly state: JobState;
  readonly done: Promise<void>;
}

const topic = "packages";
const maxRunningJobs = 4;
/** How long a request waits for its job. */
const pollTimeoutMs = 1000;
/** How long a job's error is kept for the next request. */
const errorTtlMs = 60_000;

export function createPackageJobs({ peers, secret }: PackageJobsDeps): PackageJobs {
  const jobs = new Map<string, Job>();
  const stopController = new AbortController();
  let runningCount = 0;
  peers?.publish(topic, () => Object.fromEntries([...jobs].map(([id, { state }]) => [id, state])));

  async function findElsewhere(id: string): Promise<JobState | undefined> {
    await exchangeNow(peers?.sendHeartbeat());
    return peers?.readPublished<Record<string, JobState>>(topic).find((states) => id in states)?.[id];
  }

  function encryptError(error: unknown): string {
    const { code, message, data } = isAttestryError(error) ? error : new AttestryError("FATAL_INTERNAL");
    return encryptWithSecret(secret, JSON.stringify({ code, message, data }));
  }

  function decryptError(encrypted: string): AttestryError {
    const error: Pick<AttestryError, "message" | "data"> & { code: ErrorCode } = JSON.parse(
      decryptWithSecret(secret, encrypted),
    );
    return new AttestryError(error.code, error.message, { data: error.data });
  }

  function start(id: string, work: PackageWork): Job {
    if (runningCount >= maxRunningJobs)
      throw new AttestryError("PUSHBACK", "Other packages are being made. Try again soon.");
    runningCount += 1;
    const state: JobState = { progress: { read: 0, size: 0 } };
    // The job is announced first, so that no notary takes what it stores for the remains of a crash.
    const announced = Promise.resolve().then(() => exchangeNow(peers?.sendHeartbeat()));
    const done = announced.then(() => work(state.progress, stopController.signal)).finally(() => runningCount--);
    const job = { state, done };
    const evict = (): unknown => jobs.get(id) === job && jobs.delete(id);
    done.then(evict, (error: unknown) => {
      state.encryptedError = encryptError(error);
      setTimeout(evict, errorTtlMs).unref();
    });
    jobs.set(id, job);
    return job;
  }

  return {
    has: async (id) => jobs.has(id) || (await findElsewhere(id)) !== undefined,
    async startOrPoll(id, work) {
      const other = jobs.has(id) ? undefined : await findElsewhere(id);
      if (other?.encryptedError !== undefined) throw decryptError(other.encryptedError);
      if (other !== undefined) return sleep(pollTimeoutMs, other.progress);
      const { state, done } = jobs.get(id) ?? start(id, work);
      try {
        return await withTimeout(
          pollTimeoutMs,
          done.then(() => undefined),
          () => state.progress,
        );
      } catch (error) {
        jobs.delete(id);
        await exchangeNow(peers?.sendHeartbeat()); // the next request starts anew, at whichever notary
        throw error;
      }
    },
    async close() {
      stopController.abort(new AttestryError("UNAVAILABLE_STOPPING"));
      await Promise.allSettled([...jobs.values()].map(({ done }) => done)); // harmless: awaited elsewhere
    },
  };
}
