/** Opens a guard, and scans with it. */
import type { NotaryClient } from "@attestry/core/client";
import { hasCode } from "@attestry/core/internal/fallback";
import type { ScanFinding } from "@attestry/core/row";
import { createFinding } from "./catalogue/catalogue-differences.ts";
import { correctScanEntries } from "./correct-entries.ts";
import { deliverReports } from "./deliver-reports.ts";
import { usageError } from "./guard-settings.ts";
import { type GuardIssuer, registerScans, signScan } from "./register-scans.ts";
import { runStep, type StepOptions } from "./scan/run-step.ts";
import { type ScanResult, summarizeScans } from "./scan-summary.ts";
import type { Drivers } from "./sources/open-snapshot.ts";
import {
  clearScratch,
  type GuardState,
  guardFolderOf,
  hasGuardState,
  openGuardState,
  withGuardLock,
} from "./state/guard-state.ts";
import { readLastScanNumber } from "./state/stored-scans.ts";

export interface Guard {
  readonly state: GuardState;
  readonly drivers: Drivers;
}

/** Opens an existing guard. The caller must close its `state`. @param data the data folder @throws USAGE */
export function openGuard(data: string, name: string, drivers: Drivers): Guard {
  const folder = guardFolderOf(data, name);
  if (!hasGuardState(folder))
    throw usageError(`There is no guard ${name} in ${data}. Add it: attestry guard add ${name} --source … --all`);
  return { state: openGuardState(folder), drivers };
}

/** The notary refuses a report that names a wrong entry, and then accepts no later one. */
async function deliverWithTrueEntries(state: GuardState, notary: NotaryClient, newestNumber: number): Promise<void> {
  try {
    await deliverReports(state, notary, newestNumber);
  } catch (error) {
    const mayBeWrongEntry = hasCode("NOT_FOUND", "MALFORMED_REQUEST", "VERIFY_AUDIT")(error);
    if (!mayBeWrongEntry || !(await correctScanEntries(state, notary))) throw error;
    await deliverReports(state, notary, newestNumber);
  }
}

/**
 * Runs one step (a scan, or a read of the stream) and registers it. `onResult` receives all findings that were not
 * reported yet, including those of a process that was killed before reporting. It is not called without a new scan.
 * @throws USAGE, UNAVAILABLE_*, CONFLICT_LOCKED, VERIFY_AUDIT when the state differs from the log
 */
export function scanGuard(
  { state, drivers }: Guard,
  issuer: GuardIssuer,
  options: StepOptions,
  onResult: (result: ScanResult) => void,
): Promise<void> {
  return withGuardLock(state.folder, async () => {
    clearScratch(state);
    const lastScan = await registerScans(state, issuer);
    await runStep(
      { state, drivers, lastScan, signScanHash: (hash) => signScan(issuer, state.settings().name, hash) },
      options,
    );
    const newestNumber = readLastScanNumber(state);
    if (newestNumber !== lastScan?.number) await registerScans(state, issuer);
    const firstUnreported = Math.min(state.read<number>("told") ?? 0, lastScan?.number ?? 0) + 1;
    const undelivered: ScanFinding[] = [];
    await deliverWithTrueEntries(state, issuer.notary, newestNumber).catch((error: unknown) => {
      issuer.warn("The notary did not take the scan's report.", error);
      undelivered.push(createFinding("undelivered", null));
    });
    if (firstUnreported <= newestNumber) {
      const result = summarizeScans(state, firstUnreported, newestNumber);
      onResult({ ...result, notices: [...result.notices, ...undelivered] });
      state.write("told", newestNumber);
    }
  });
}
