/** Runs one of the notary's own backups, or one trial of a restore, in the process that `process.ts` describes. */
import { fork } from "node:child_process";
import { secondsPerDay } from "@attestry/core/internal/units";
import { lowerPriority } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { BackupMessage, BackupTask, BackupTaskResult } from "./process.ts";

/** The time after which a job that hangs, as on a lost share, counts as failed. */
const jobTimeoutSeconds = secondsPerDay;

export interface ChildProcessDeps {
  /** Ends the process, which is harmless. */
  readonly signal: AbortSignal;
  /** Aborts the signal if another notary may have begun the same job. Never rejects. */
  checkTurn(): Promise<void>;
  readonly logger: Pick<Logger, "error">;
}

/** Never rejects. */
export async function runInChildProcess(
  task: BackupTask,
  { signal, checkTurn, logger }: ChildProcessDeps,
): Promise<BackupTaskResult> {
  if (signal.aborted) return { problem: "The notary has stopped." };
  const worker = fork(new URL("./process.ts", import.meta.url), {
    stdio: ["ignore", "inherit", "pipe", "ipc"], // a killed notary's output stays open until this process has ended
    execArgv: [],
    serialization: "advanced",
  });
  const kill = (): void => void worker.kill("SIGKILL");
  signal.addEventListener("abort", kill);
  worker.stderr?.on("data", (text: Buffer) => logger.error({ text: String(text) }, task.job));
  if (worker.pid !== undefined) lowerPriority(worker.pid);
  const { promise, resolve } = Promise.withResolvers<BackupTaskResult>();
  const timer = setTimeout(() => {
    kill();
    resolve({ problem: "It did not end within a day. Check that the backup's storage answers." });
  }, jobTimeoutSeconds * 1000);
  let result: BackupTaskResult = { problem: "Its process ended early. The notary's log may say why." };
  worker.on("message", (message: BackupMessage) => {
    if (message !== "turnQuestion") result = message;
    else void checkTurn().then(() => signal.aborted || worker.send("go on"));
  });
  worker.on("error", ({ message }) => resolve({ problem: `Its process failed: ${message}` }));
  worker.once("close", () => resolve(result));
  worker.send(task);
  return promise.finally(() => {
    clearTimeout(timer);
    signal.removeEventListener("abort", kill);
  });
}
