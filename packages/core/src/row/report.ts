/**
 * A scan's report (docs/format/guard.md): how many rows changed, and which alarms it raised. It contains no row's key
 * or values.
 */
import { asCount, asHash, asList, asMembers, asString, orNull, parseDocument } from "./shape.ts";

export interface RowCounts {
  readonly rows: number;
  readonly added: number;
  readonly changed: number;
  readonly removed: number;
}

/** Findings of one kind in one table. */
export interface Finding {
  /** A code from docs/format/guard.md. Readers show an unknown code unchanged. */
  readonly reason: string;
  /** Null if it concerns the whole guard. */
  readonly table: string | null;
  readonly columns: readonly string[];
  /** How many row changes it concerns. */
  readonly rows: number;
}

export interface ScanReport {
  /** Random, so that the report cannot be guessed from its hash. */
  readonly salt: string;
  /** Seconds until the next scan is due, if the guard runs as a service. */
  readonly every: number | null;
  readonly tables: readonly (RowCounts & { readonly name: string })[];
  readonly alarms: readonly Finding[];
  /** Findings that people should know of, but that raise no alarm. */
  readonly notices: readonly Finding[];
  /** A keyed hash of the list of changed rows, which stays with the guard. */
  readonly changes: string;
}

const format = "attestry-guard-report/1";

export function encodeScanReport(report: ScanReport): string {
  return JSON.stringify({ format, ...report });
}

/** @throws MALFORMED_PROOF_FILE */
export function parseScanReport(text: string): ScanReport {
  const { salt, every, tables, alarms, notices, changes } = parseDocument(text, format);
  return {
    salt: asHash(salt, "the salt"),
    every: orNull(every, "the interval", asCount),
    tables: asList(tables, "the tables", (value, what) => {
      const table = asMembers(value, what);
      const count = (name: string): number => asCount(table[name], name);
      const counts = { rows: count("rows"), added: count("added"), changed: count("changed") };
      return { name: asString(table["name"], "a table's name"), ...counts, removed: count("removed") };
    }),
    alarms: asList(alarms, "the alarms", asFinding),
    notices: asList(notices, "the notices", asFinding),
    changes: asHash(changes, "the changes"),
  };
}

function asFinding(value: unknown, what: string): Finding {
  const { reason, table, columns, rows } = asMembers(value, what);
  return {
    reason: asString(reason, "a reason"),
    table: orNull(table, "a table's name", asString),
    columns: asList(columns, "the columns", asString),
    rows: asCount(rows, "the rows"),
  };
}
