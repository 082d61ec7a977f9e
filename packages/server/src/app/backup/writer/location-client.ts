/** Asks the process of `process.ts` about one location. */
import { type ChildProcess, fork } from "node:child_process";
import { withTimeout } from "@attestry/platform/internal/system";
import type { LocationAnswer, LocationTask } from "./process.ts";

export interface LocationClient {
  /** One call at a time. Never rejects. */
  ask(heartbeat?: LocationTask["heartbeat"]): Promise<LocationAnswer>;
  close(): void;
}

const timeoutMs = 30_000;
const noAnswer: LocationAnswer = { failure: "It does not answer." };

export function createLocationClient(task: Omit<LocationTask, "heartbeat">): LocationClient {
  let child: ChildProcess | undefined;
  let pending: PromiseWithResolvers<LocationAnswer> | undefined;
  let isClosed = false;

  function settle(answer: LocationAnswer): void {
    pending?.resolve(answer);
    pending = undefined;
  }

  function startProcess(): ChildProcess {
    const worker = fork(new URL("./process.ts", import.meta.url), {
      stdio: ["ignore", "inherit", "inherit", "ipc"], // a killed notary's output stays open until this process has ended
      execArgv: [],
      serialization: "advanced",
    });
    function onEnd(): void {
      if (child !== worker) return;
      child = undefined;
      settle({ failure: "The process that reads it has ended. The notary's log may say why." });
    }
    return worker.on("message", settle).on("error", onEnd).on("exit", onEnd);
  }

  return {
    async ask(heartbeat) {
      // A process that hangs on a share is left waiting, since one more would hang too.
      if (isClosed || pending !== undefined) return noAnswer;
      pending = Promise.withResolvers();
      child ??= startProcess();
      child.send({ ...task, heartbeat });
      return withTimeout(timeoutMs, pending.promise, () => noAnswer);
    },
    close() {
      isClosed = true;
      settle(noAnswer);
      child?.kill("SIGKILL");
      child?.unref();
      child?.channel?.unref();
    },
  };
}
