/** Rows that were not checked raise an alarm at every scan, until a person accepts them. */
import type { ScanFinding } from "@attestry/core/row";
import { createFinding } from "../catalogue/catalogue-differences.ts";
import { type KnownCatalogue, type KnownTable, readCatalogue } from "../catalogue/known-catalogue.ts";
import { currentNameOf, findKnownTable } from "../catalogue/table-names.ts";
import { usageError } from "../guard-settings.ts";
import type { GuardState } from "../state/guard-state.ts";

export interface Acceptance {
  readonly tables: readonly string[] | "all";
  readonly by: string;
  /** The last scan whose rows the person knows of. By default the first one that waits, since any other may be news. */
  readonly throughScan?: number | undefined;
}

export interface WaitingRows {
  readonly table: string;
  readonly rows: number;
  /** The scans that listed them. */
  readonly scans: readonly number[];
}

/** @throws VERIFY_AUDIT */
export function listWaitingRows(state: GuardState): WaitingRows[] {
  return readCatalogue(state).tables.flatMap((table) =>
    table.unchecked ? { table: currentNameOf(table), rows: table.unchecked.rows, scans: table.unchecked.scans } : [],
  );
}

/** An alarm for each table whose rows waited before a step, and still do after it. */
export function findWaitingRows(before: KnownCatalogue, after: KnownCatalogue): ScanFinding[] {
  const waitingNames = new Set(before.tables.flatMap(({ name, unchecked }) => (unchecked ? name : [])));
  return after.tables.flatMap(({ name, unchecked }) =>
    unchecked && waitingNames.has(name)
      ? { ...createFinding("not-accepted", name, [], `scan ${unchecked.scans.join(", ")}`), rows: unchecked.rows }
      : [],
  );
}

/** @returns the catalogue without the accepted rows, and the findings that log who accepted them @throws USAGE */
export function acceptUncheckedRows(
  catalogue: KnownCatalogue,
  acceptance: Acceptance | undefined,
): { readonly catalogue: KnownCatalogue; readonly findings: readonly ScanFinding[] } {
  if (acceptance === undefined) return { catalogue, findings: [] };
  function findWaitingTable(name: string): KnownTable {
    const table = findKnownTable(catalogue, name);
    if (table?.unchecked === undefined) throw usageError(`No row of ${name} waits to be accepted.`);
    return table;
  }
  const chosenTables = new Set(
    acceptance.tables === "all" ? catalogue.tables : acceptance.tables.map(findWaitingTable),
  );
  const scans = [...chosenTables].flatMap(({ unchecked }) => unchecked?.scans ?? []);
  const { throughScan = Math.min(...scans) } = acceptance;
  const lastScan = Math.max(...scans);
  if (lastScan > throughScan)
    throw usageError(
      `Scan ${lastScan} listed more rows than were known at scan ${throughScan}, so nothing was accepted. ` +
        `Look at them (guard changes with --from ${throughScan + 1} --alarms), and then add --through ${lastScan}.`,
    );
  const findings = [...chosenTables].flatMap(({ name, unchecked }) => {
    if (unchecked === undefined) return [];
    return { ...createFinding("rows-accepted", name, [], acceptance.by), rows: unchecked.rows };
  });
  const tables = catalogue.tables.map((table) =>
    chosenTables.has(table) ? { ...table, unchecked: undefined } : table,
  );
  return { catalogue: { ...catalogue, tables }, findings };
}
