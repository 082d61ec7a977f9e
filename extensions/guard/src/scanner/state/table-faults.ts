/**
 * Why the last scan could not read some tables, in the source's words. Those may quote a row, so they are not in the
 * report and stay with the guard. Nothing is decided by them.
 */
import type { GuardState } from "./guard-state.ts";

/** @param faults by the table's name */
export function storeTableFaults(state: GuardState, faults: ReadonlyMap<string, string>): void {
  state.write("faults", [...faults]);
}

export function readTableFaults(state: GuardState): ReadonlyMap<string, string> {
  return new Map(state.read<[string, string][]>("faults"));
}
