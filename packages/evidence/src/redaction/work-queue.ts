/** Runs ffmpeg's long jobs one at a time, and ends them when they take too long or the notary stops. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import type { FastifyBaseLogger } from "fastify";

/** Why a job failed, for its user. */
export interface Failure {
  readonly code: string;
  readonly message: string;
  readonly problem?: string | undefined;
}

export interface Work<T> {
  /** From 0 to 1; undefined while other jobs come first. */
  progress(): number | undefined;
  /** Never rejects. */
  readonly outcome: Promise<{ readonly result: T } | { readonly error: Failure }>;
  cancel(): void;
}

export interface WorkQueue {
  /** @throws PUSHBACK */
  add<T>(task: (signal: AbortSignal, onProgress: (fraction: number) => void) => Promise<T>): Work<T>;
  /** Ends all jobs, and waits for them. */
  close(): Promise<void>;
}

const maxQueued = 8;
const maxHours = 4;

export function toFailure(err: unknown, logger: FastifyBaseLogger): Failure {
  if (!isAttestryError(err)) logger.error({ err }, "decoding or rendering failed");
  const { code, message, data } = isAttestryError(err) ? err : new AttestryError("FATAL_INTERNAL");
  return { code, message, problem: data["problem"] as string | undefined };
}

export function createWorkQueue(isStopping: () => boolean, logger: FastifyBaseLogger): WorkQueue {
  const lock = createLock();
  const controllers = new Set<AbortController>();
  return {
    add(task) {
      if (controllers.size >= maxQueued)
        throw new AttestryError("PUSHBACK", `${maxQueued} recordings are waiting to be rendered. Try again later.`);
      const controller = new AbortController();
      let progress: number | undefined;
      let startedAt = Number.POSITIVE_INFINITY;
      const watch = runEvery("limiting the time of a rendering", 1000, () => {
        if (isStopping()) controller.abort(new AttestryError("UNAVAILABLE_STOPPING"));
        if (performance.now() - startedAt > maxHours * 3_600_000) controller.abort(createTimeoutError());
      });
      controllers.add(controller);
      const outcome = lock
        .run(() => {
          controller.signal.throwIfAborted();
          startedAt = performance.now();
          progress = 0;
          return task(controller.signal, (fraction) => {
            progress = Math.max(progress ?? 0, Math.round(fraction * 1000) / 1000);
          });
        })
        .then(
          (result) => ({ result }),
          (error: unknown) => ({ error: toFailure(error, logger) }),
        )
        .finally(() => {
          controllers.delete(controller);
          void watch.stop();
        });
      const cancel = (): void => controller.abort(new AttestryError("UNAVAILABLE_SERVER", "It was cancelled."));
      return { progress: () => progress, outcome, cancel };
    },
    close() {
      for (const controller of controllers) controller.abort(new AttestryError("UNAVAILABLE_STOPPING"));
      return lock.idle();
    },
  };
}

function createTimeoutError(): AttestryError {
  const message = `Rendering took more than ${maxHours} hours, and was stopped. Release the recording in parts.`;
  return new AttestryError("UNAVAILABLE_TIMEOUT", message, { data: { problem: "too_slow" } });
}
