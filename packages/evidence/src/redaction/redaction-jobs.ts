/**
 * Renderings that go on without their client. Each person has one for an object. Its state is in the object's label, so
 * every notary of the database can tell it, or cancel it.
 */
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Vault } from "@attestry/vault/internal/vault";
import type { FastifyBaseLogger } from "fastify";
import type { FiledCopy } from "./create-redacted-copy.ts";
import type { Failure, Work } from "./work-queue.ts";

export interface RedactionJob extends Partial<FiledCopy> {
  /** `interrupted`: its notary ended before it did. */
  readonly state: "none" | "running" | "done" | "failed" | "interrupted";
  readonly progress?: number | undefined;
  readonly error?: Failure;
}

/** `updatedAt` is in milliseconds of Unix time. */
type StoredJob = RedactionJob & { readonly updatedAt: number };

/** `name` tells the people apart. */
export interface RedactionJobs {
  read(id: string, name: string): Promise<RedactionJob>;
  /** @throws CONFLICT_EXISTS while one is running; the errors of `begin` */
  start(id: string, name: string, begin: () => Work<FiledCopy>): Promise<RedactionJob>;
  /** Cancels a running job, or forgets one that has ended. */
  clear(id: string, name: string): Promise<void>;
  /** Resolves when the outcomes of this notary's jobs are stored. */
  idle(): Promise<void>;
}

const heartbeatMs = 2000;
const maxSilenceMs = 30_000;

export function createRedactionJobs(
  vault: Pick<Vault, "readWork" | "writeWork">,
  logger: FastifyBaseLogger,
): RedactionJobs {
  const running = new Map<string, { readonly work: Work<FiledCopy>; readonly finished: Promise<void> }>();
  const write = (id: string, name: string, revision: number, job: RedactionJob): Promise<number> =>
    vault.writeWork<StoredJob>(id, name, { revision, value: { ...job, updatedAt: Date.now() } });

  async function readStored(id: string, name: string): Promise<{ revision: number; job: RedactionJob }> {
    const { revision, value } = await vault.readWork<StoredJob>(id, name);
    const { updatedAt, ...job } = value ?? { state: "none", updatedAt: 0 };
    const isSilent = job.state === "running" && Date.now() - updatedAt > maxSilenceMs && !running.has(`${id} ${name}`);
    return { revision, job: isSilent ? { state: "interrupted" } : job };
  }

  /** Keeps the stored state up to date. If somebody else has changed it, the job was cancelled. */
  async function follow(id: string, name: string, firstRevision: number, work: Work<FiledCopy>): Promise<void> {
    let revision: number | undefined = firstRevision;
    async function update(job: RedactionJob): Promise<void> {
      if (revision !== undefined)
        revision = await write(id, name, revision, job).catch(
          fallbackIf(hasCode("CONFLICT_EXISTS", "POLICY_ERASED"), undefined),
        );
      if (revision === undefined) work.cancel();
    }
    const report = () => update({ state: "running", progress: work.progress() });
    const heartbeat = runEvery("storing the progress of a redaction", heartbeatMs, report, { logger });
    const outcome = await work.outcome;
    await heartbeat.stop();
    if ("result" in outcome) await update({ state: "done", ...outcome.result });
    else
      await update(
        outcome.error.code === "UNAVAILABLE_STOPPING" ? { state: "interrupted" } : { state: "failed", ...outcome },
      );
  }

  return {
    read: async (id, name) => (await readStored(id, name)).job,
    async start(id, name, begin) {
      const { revision, job } = await readStored(id, name);
      if (job.state === "running")
        throw new AttestryError(
          "CONFLICT_EXISTS",
          "Your last copy of this is still being made. Wait for it, or cancel it.",
        );
      const firstRevision = await write(id, name, revision, { state: "running" });
      let work: Work<FiledCopy>;
      try {
        work = begin();
      } catch (error) {
        await write(id, name, firstRevision, job);
        throw error;
      }
      const key = `${id} ${name}`;
      const finished = follow(id, name, firstRevision, work)
        .catch((err: unknown) => logger.warn({ err, id }, "the outcome of a redaction was not stored"))
        .finally(() => running.get(key)?.work === work && running.delete(key));
      running.set(key, { work, finished });
      return { state: "running" };
    },
    async clear(id, name) {
      const attempt = async () => write(id, name, (await readStored(id, name)).revision, { state: "none" });
      // A heartbeat may come between reading and writing, but not twice.
      await attempt().catch((error: unknown) =>
        hasCode("CONFLICT_EXISTS")(error) ? attempt() : Promise.reject(error),
      );
      running.get(`${id} ${name}`)?.work.cancel();
    },
    idle: async () => void (await Promise.all(running.values().map(({ finished }) => finished))),
  };
}
