/** Summarizes a step's changes in a report, which contains no row's key or values. */
import { randomBytes } from "node:crypto";
import type { Finding, ScanReport, TableDescription } from "@attestry/core/row";
import { hashChanges } from "../state/changes.ts";
import type { Step } from "./table.ts";

/** @param first the tables with no earlier scan to compare with: all their rows are new, and none is listed */
export function makeReport(
  { state, number, alarms, notices }: Step,
  described: readonly TableDescription[],
  first: ReadonlySet<string>,
  every: number | null,
): ScanReport {
  const tables = described.map(({ name, rows }) => ({
    name,
    rows,
    added: first.has(name) ? rows : 0,
    changed: 0,
    removed: 0,
  }));
  const groups = new Map<string, Omit<Finding, "columns" | "rows"> & { columns: Set<string>; rows: number }>();
  const changes = hashChanges(state, number, ({ table, kind, columns, reasons }) => {
    for (const counts of tables) if (counts.name === table) counts[kind] += 1;
    for (const reason of reasons) {
      const group = groups.get(`${reason} ${table}`) ?? { reason, table, columns: new Set(), rows: 0 };
      groups.set(`${reason} ${table}`, group);
      group.rows += 1;
      if (kind === "changed") for (const column of columns) group.columns.add(column);
    }
  });
  const ofRows = [...groups.values()].map((group) => ({ ...group, columns: [...group.columns] }));
  return { salt: randomBytes(32).toString("hex"), every, tables, alarms: [...alarms, ...ofRows], notices, changes };
}
