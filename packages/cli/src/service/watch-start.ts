/**
 * Follows a service from its start until it runs steadily, and reports if it does not. `OnFailure=` alone cannot do
 * that: before version 254, systemd ignores it for as long as it restarts the service, which here is for ever.
 */

/** systemd's properties of the unit (org.freedesktop.systemd1(5)). */
export interface UnitState {
  readonly activeState: string;
  readonly restartCount: number;
  /** Whether a start or stop is waiting, as for a disk. */
  readonly hasJob: boolean;
}

export interface StartWatchDeps {
  readUnit(): UnitState;
  isDataPresent(): boolean;
  startUnit(): void;
  /** Called at each look while it lasts. */
  reportFailure(): Promise<void>;
  /** @returns false if it must be called again */
  reportRunning(): Promise<boolean>;
  /** Waits until the next look. */
  pause(): Promise<void>;
}

export const lookIntervalMs = 2000;
/** A service that crashes soon after each start does not run. */
const steadyLookCount = 8;
/** One crash from which the service recovers is no reason to wake anybody. */
const failingRestartCount = 2;

/** Resolves when the service runs steadily, or somebody has stopped it. */
export async function watchStart(deps: StartWatchDeps): Promise<void> {
  const firstRestartCount = deps.readUnit().restartCount;
  let lastRestartCount = firstRestartCount;
  let activeLookCount = 0;
  let wasDataMissing = false;
  for (; ; await deps.pause()) {
    const { activeState, restartCount, hasJob } = deps.readUnit();
    activeLookCount = activeState === "active" && restartCount === lastRestartCount ? activeLookCount + 1 : 0;
    lastRestartCount = restartCount;
    if (activeLookCount >= steadyLookCount && (await deps.reportRunning())) return;
    if (activeState === "inactive" && !hasJob) {
      // systemd gives up when the data folder's disk fails to mount, and does not notice when that comes later.
      const isDataMissing = !deps.isDataPresent();
      if (isDataMissing) await deps.reportFailure();
      else if (wasDataMissing) deps.startUnit();
      else return;
      wasDataMissing = isDataMissing;
    } else if (activeState === "failed") await deps.reportFailure();
    else if (activeLookCount === 0 && restartCount - firstRestartCount >= failingRestartCount)
      await deps.reportFailure();
  }
}
