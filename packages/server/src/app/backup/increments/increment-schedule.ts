/** Has a running notary's changes backed up several times a minute, and knows how far behind the backup is. */
import { type ChildProcess, fork } from "node:child_process";
import { runEvery } from "@attestry/core/internal/every";
import { withTimeout } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { BackupOptions } from "../backup-options.ts";
import type { IncrementAnswer, IncrementTask } from "./process.ts";

export interface IncrementState {
  /** For how many seconds acknowledged work may have waited for the backup. Undefined until an attempt succeeds. */
  readonly lagSeconds?: number | undefined;
  /** The number of stored files that were still on their way after the last increment. */
  readonly pendingCount?: number | undefined;
  /** Why the last attempt failed. */
  readonly problem?: string | undefined;
}

export interface IncrementSchedule {
  /** Undefined for a copy that may not write to the backup. */
  state(): IncrementState | undefined;
  /** Writes an increment now. Never rejects. */
  run(): Promise<void>;
  /** Call it once the notary is closed. It writes the last increment. Never rejects. */
  finish(): Promise<void>;
}

export interface IncrementDeps {
  readonly options: BackupOptions;
  /** Default: 15. */
  readonly intervalSeconds?: number | undefined;
  shouldRun(): boolean;
  /** Whether the folder was ever backed up. */
  hasBackup(): boolean;
  /** Called before each attempt. The function that it returns is called with the result. It never rejects. */
  onAttempt(): (answer: IncrementAnswer) => Promise<void>;
  readonly logger: Pick<Logger, "error" | "warn" | "info">;
}

/** The promise: acknowledged work is in the backup after this time. */
export const maxLagSeconds = 60;
const firstDelaySeconds = 5;
/** An attempt that hangs, as on a lost share, is ended after this time. The next one reuses the stored files it wrote. */
const attemptTimeoutMs = 3_600_000;
/** Service managers allow 30 seconds for a stop, of which running requests may take 10. */
const finishTimeoutMs = 18_000;

export function scheduleIncrements(deps: IncrementDeps): IncrementSchedule {
  const { options, intervalSeconds = 15, logger } = deps;
  let child: ChildProcess | undefined;
  let completeAt: number | undefined;
  let last: { readonly problem?: string | undefined } | undefined;
  let pendingCount: number | undefined;
  let isAbandoned = false;

  function startProcess(): ChildProcess {
    const worker = fork(new URL("./process.ts", import.meta.url), {
      stdio: ["ignore", "inherit", "pipe", "ipc"], // a killed notary's output stays open until this process has ended
      execArgv: [],
      serialization: "advanced",
    });
    worker.stderr?.on("data", (text: Buffer) => logger.error({ text: String(text) }, "backing up changes"));
    for (const event of ["error", "exit"])
      worker.on(event, () => {
        if (child === worker) child = undefined;
      });
    return worker;
  }

  async function ask(job: IncrementTask["job"]): Promise<IncrementAnswer> {
    if (isAbandoned) return { failure: "The notary has stopped." };
    child ??= startProcess();
    const worker = child;
    const { promise, resolve } = Promise.withResolvers<IncrementAnswer>();
    const onEnd = (): void => resolve({ failure: "Its process ended early. The notary's log may say why." });
    worker.on("message", resolve).on("exit", onEnd).on("error", onEnd).send({ job, options });
    const answer = await withTimeout(attemptTimeoutMs, promise, () => {
      worker.kill("SIGKILL");
      return { failure: "It did not end within an hour. Check that the backup's storage answers." };
    });
    worker.off("message", resolve).off("exit", onEnd).off("error", onEnd);
    return answer;
  }

  async function attempt(): Promise<void> {
    if (!deps.shouldRun()) return void child?.kill("SIGKILL"); // it may still be copying stored files
    const startedAt = performance.now();
    const onAnswer = deps.onAttempt();
    const answer = await ask("write");
    const problem = "failure" in answer ? answer.failure : answer.problem;
    if (problem !== undefined && problem !== last?.problem) logger.error({ problem }, "changes are not backed up");
    if (problem === undefined && last?.problem !== undefined) logger.info("changes are backed up again");
    if ("pendingCount" in answer) pendingCount = answer.pendingCount;
    const needsSnapshot = "needsSnapshot" in answer && answer.needsSnapshot;
    if (problem === undefined && !needsSnapshot) completeAt = startedAt;
    last = { problem };
    await onAnswer(answer);
  }

  const nextDelayMs = (): number =>
    (child === undefined && last === undefined ? Math.min(firstDelaySeconds, intervalSeconds) : intervalSeconds) * 1000;
  const schedule = runEvery("backing up changes", nextDelayMs, attempt, { logger });

  async function writeLast(): Promise<IncrementAnswer | undefined> {
    await schedule.stop();
    return child !== undefined || (deps.shouldRun() && deps.hasBackup()) ? ask("finish") : undefined;
  }

  return {
    state() {
      // Rounded up, since the check must not name a later time than the backup has reached.
      const lagSeconds = completeAt === undefined ? undefined : Math.ceil((performance.now() - completeAt) / 1000);
      return deps.shouldRun() ? { lagSeconds, pendingCount, ...last } : undefined;
    },
    run: schedule.run,
    async finish() {
      const answer = await withTimeout(finishTimeoutMs, writeLast(), () => ({ failure: "It took too long." }));
      isAbandoned = true;
      child?.kill("SIGKILL");
      if (answer !== undefined && "failure" in answer)
        return void logger.warn(
          { problem: answer.failure },
          "the last changes may not be backed up; run attestry backup",
        );
      if (answer?.problem !== undefined) logger.warn({ problem: answer.problem }, "changes are not backed up");
      if (answer?.pendingCount)
        logger.warn(
          { count: answer.pendingCount },
          "stored files are not backed up yet; start again, or run attestry backup",
        );
    },
  };
}
