/**
 * Holds back the entries of a notary that has started while its backup still proves a clean stop. A restore would take that
 * backup for whole, and give out the same numbers again. The notary serves everything else meanwhile.
 */
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import type { Logger } from "pino";
import { withTimeout } from "../../platform/system/with-timeout.ts";
import { isStopWaived, saveStopWaiver, withdrawCleanStop } from "./clean-stop.ts";
import type { StoreCredentials } from "./repository/backup-store.ts";

export interface StopHoldState {
  /** Why the proof has not been withdrawn. */
  readonly problem: string;
  /** Whether an administrator has chosen to go on all the same. */
  readonly isWaived: boolean;
}

export interface StopHold {
  /** Undefined once the proof is withdrawn, or if there was none. */
  state(): StopHoldState | undefined;
  /** The answer to a new entry; undefined if entries are taken. */
  findRefusal(): AttestryError | undefined;
  /** Tries to withdraw the proof, and waits a few seconds at most. Further attempts follow by themselves. Never rejects. */
  withdraw(): Promise<void>;
  /**
   * Ends the hold, also for later starts. It does nothing if there is no hold.
   * @param logAction writes the administrator's action to the log. If it throws, the hold stays.
   */
  waive(logAction: () => Promise<unknown>): Promise<void>;
  close(): void;
}

export interface StopHoldDeps {
  readonly data: string;
  readonly credentials: StoreCredentials;
  /** Called when entries may be taken again. */
  onRelease(): void;
  readonly logger: Pick<Logger, "error" | "warn" | "info">;
}

const retryIntervalMs = 3000;
const maxStartDelayMs = 5000;
const noAnswer = "The backup's storage has not answered.";

export function createStopHold({ data, credentials, onRelease, logger }: StopHoldDeps): StopHold {
  let problem: string | undefined;
  let isWaived = false;
  let isLoggingWaiver = false;
  let isClosed = false;

  async function attempt(): Promise<void> {
    if (problem === undefined) return;
    try {
      await withdrawCleanStop(data, credentials);
    } catch (error) {
      const { message } = error as Error;
      if (message !== problem) logger.error({ problem: message }, "the proof of the last stop cannot be withdrawn");
      problem = message;
      return;
    }
    if (problem !== noAnswer) logger.info("the proof of the last stop is withdrawn");
    problem = undefined;
    if (!isClosed) onRelease();
  }

  // Attempts never overlap, since each one on a share that hangs would keep one of Node's few threads waiting.
  const schedule = runEvery("withdrawing the proof of a clean stop", retryIntervalMs, attempt, { logger });
  const isHeld = (): boolean => problem !== undefined && !isWaived && !isLoggingWaiver;

  return {
    state: () => (problem === undefined ? undefined : { problem, isWaived }),
    findRefusal() {
      if (!isHeld()) return undefined;
      const message =
        "Registration is paused until this notary reaches its backup, which still says that it has stopped. An administrator can go on without the backup in the portal, at /admin.";
      return new AttestryError("UNAVAILABLE_LOG", message);
    },
    async withdraw() {
      if (problem !== undefined) return; // the attempts are under way
      problem = noAnswer;
      isWaived = isStopWaived(data);
      await withTimeout(maxStartDelayMs, schedule.run(), () => undefined);
    },
    async waive(logAction) {
      if (!isHeld()) return;
      isLoggingWaiver = true;
      try {
        await logAction();
        await saveStopWaiver(data);
        isWaived = true;
      } finally {
        isLoggingWaiver = false;
      }
      onRelease();
    },
    close() {
      isClosed = true;
      void schedule.stop(); // an attempt that hangs must not hold up the stop
    },
  };
}
