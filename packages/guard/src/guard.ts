/** Opens a guard, and scans with it. */
import type { Finding, RowCounts } from "@attestry/core/row";
import { deliverReports } from "./deliver.ts";
import { type Issuer, registerScans, signScan } from "./log.ts";
import { type StepOptions, takeStep } from "./scan/step.ts";
import { usage } from "./settings.ts";
import type { Drivers } from "./sources/open.ts";
import { type Change, readChanges } from "./state/changes.ts";
import { lastNumber, readScan, type StoredScan } from "./state/scans.ts";
import { clearScratch, guardFolder, hasState, openState, type State, withLock } from "./state/state.ts";
import { moveToVault } from "./vault.ts";

export interface Guard {
  readonly state: State;
  readonly drivers: Drivers;
}

/** Opens an existing guard. The caller must close its `state`. @param data the data folder @throws USAGE */
export function openGuard(data: string, name: string, drivers: Drivers): Guard {
  const folder = guardFolder(data, name);
  if (!hasState(folder))
    throw usage(`There is no guard ${name} in ${data}. Add it: attestry guard add ${name} --source … --table …`);
  return { state: openState(folder), drivers };
}

/** A changed row that raised an alarm, or a finding about a whole table or the guard (then `key` is null). */
export type Alarm =
  | Change
  | (Omit<Finding, "reason"> & { readonly scan: number; readonly key: null; readonly reasons: readonly string[] });

export interface ScanResult extends RowCounts {
  readonly guard: string;
  /** The newest scan's number, kind, time, and index in the log. */
  readonly scan: number;
  readonly kind: StoredScan["kind"];
  readonly time: string;
  readonly entry: number | undefined;
  /** `changes` and `alarms` each list at most their first thousand items. */
  readonly changes: readonly Change[];
  readonly alarms: readonly Alarm[];
  readonly alarmCount: number;
  readonly notices: readonly Finding[];
}

const mostListed = 1000;
const reasonsOfRows = ["append-only", "fixed", "closed", "unvouched", "unstreamed"];

/**
 * Runs one step (a scan, or a read of the stream) and registers it. `tell` receives all findings that were not reported
 * yet, including those of a process that was killed before reporting. It is not called if there is no new scan.
 * @throws USAGE, UNAVAILABLE_*, CONFLICT_LOCKED, VERIFY_AUDIT when the state differs from the log
 */
export function scanGuard(
  { state, drivers }: Guard,
  issuer: Issuer,
  options: StepOptions,
  tell: (result: ScanResult) => void,
): Promise<void> {
  return withLock(state.folder, async () => {
    clearScratch(state);
    const last = await registerScans(state, issuer);
    await takeStep({ state, drivers, last, sign: (hash) => signScan(issuer, state.settings().name, hash) }, options);
    const newest = lastNumber(state);
    if (newest !== last?.number) await registerScans(state, issuer);
    const from = Math.min(state.read<number>("told") ?? 0, last?.number ?? 0) + 1;
    const undelivered: Finding[] = [];
    await deliverReports(state, issuer.notary, newest).catch((error: unknown) => {
      issuer.warn("The notary did not take the scan's report.", error);
      undelivered.push({ reason: "undelivered", table: null, columns: [], rows: 0 });
    });
    if (from <= newest) {
      const result = summarise(state, from, newest);
      tell({ ...result, notices: [...result.notices, ...undelivered] });
      state.write("told", newest);
    }
    await moveToVault(state, issuer, options.signal).catch((error: unknown) =>
      issuer.warn("Earlier values could not be moved to the vault. They stay here until the next scan.", error),
    );
  });
}

/** Sums up the findings of the scans numbered `from` to `to`, inclusive. @throws VERIFY_AUDIT */
export function summarise(state: State, from: number, to: number): ScanResult {
  const counts = { added: 0, changed: 0, removed: 0, alarmCount: 0 };
  const [changes, alarms, notices]: [Change[], Alarm[], Finding[]] = [[], [], []];
  const raise = (alarm: Alarm): void => void (++counts.alarmCount <= mostListed && alarms.push(alarm));
  for (let number = from; number <= to; number++) {
    const scan = readScan(state, number);
    for (const table of scan.report.tables)
      for (const kind of ["added", "changed", "removed"] as const) counts[kind] += table[kind];
    for (const { reason, ...finding } of scan.report.alarms)
      if (!reasonsOfRows.includes(reason)) raise({ scan: number, ...finding, key: null, reasons: [reason] });
    notices.push(...scan.report.notices);
    for (const change of readChanges(state, scan)) {
      if (changes.length < mostListed) changes.push(change);
      if (change.reasons.length > 0) raise(change);
    }
  }
  const { guard, kind, time, entry, tables } = readScan(state, to);
  const rows = tables.reduce((sum, table) => sum + table.rows, 0);
  return { guard, scan: to, kind, time, entry, rows, ...counts, alarms, notices, changes };
}
