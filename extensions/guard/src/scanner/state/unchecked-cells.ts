/**
 * The cells that a scan could not compare with their earlier values, and that nobody has accepted yet. The stored row
 * has what the scan saw, so that the next change is noticed. But the earlier cell is kept here, and is the baseline:
 * a value that returns to it has not changed. The catalogue has a hash of the list, so it is checked like the rows.
 */
import { createHash } from "node:crypto";
import type { StatementSync } from "node:sqlite";
import type { ColumnType } from "../values/conversion.ts";
import { mapValueOf, toBufferView } from "./cells.ts";
import { type GuardState, stateMismatchError } from "./guard-state.ts";

export interface UncheckedSummary {
  readonly rows: number;
  /** The scans that have listed rows since the list was last empty. */
  readonly scans: readonly number[];
  readonly hash: string;
}

export interface UncheckedCell {
  /** The row's hashed key. */
  readonly key: string;
  /** Null for a whole row. */
  readonly column: string | null;
  /** The scan that listed it. */
  readonly scan: number;
  /** The earlier cell, as the cells of a row of one column, and its type. */
  readonly baseline?: { readonly cell: Buffer; readonly type: ColumnType } | undefined;
}

export interface UncheckedCells {
  /** @throws VERIFY_AUDIT, as do the others */
  list(key: string): UncheckedCell[];
  /** A cell that is listed already keeps its baseline. */
  add(cell: UncheckedCell): void;
  remove(cell: UncheckedCell): void;
  /** The cell has changed since, so that a return to its baseline would be a change too. */
  dropBaseline(cell: UncheckedCell): void;
  /** Undefined if the list is empty. */
  summarize(): UncheckedSummary | undefined;
}

type StoredCell = { key: string; col: string; scan: number; type: string | null; cell: Uint8Array | null };

/** @param summary as of the last scan. Without it, whatever is stored counts as accepted. */
export function openUncheckedCells(
  { db }: GuardState,
  table: string,
  summary: UncheckedSummary | undefined,
): UncheckedCells {
  let isChecked = false;
  let isChanged = false;
  /** A cell that is listed again keeps its first scan, so the stored cells do not have every scan. */
  const scans = new Set(summary?.scans);
  const statements = new Map<string, StatementSync>();
  /** Most tables never need a statement, so each is prepared at its first use. */
  function prepare(sql: string): StatementSync {
    if (!statements.has(sql)) statements.set(sql, db.prepare(sql));
    return statements.get(sql) as StatementSync;
  }

  function readSummary(): UncheckedSummary | undefined {
    const hash = createHash("sha256");
    let rows = 0;
    let lastKey: string | undefined;
    const cells = prepare("SELECT * FROM unchecked WHERE tbl = ? ORDER BY key, col").iterate(table);
    for (const { key, col, scan, type, cell } of cells as Iterable<StoredCell>) {
      // The salt is left out, since it may be erased. With a wrong one, no value matches.
      hash.update(
        `${JSON.stringify([key, col, scan, type, cell && mapValueOf(toBufferView(cell)).toString("hex")])}\n`,
      );
      rows += Number(key !== lastKey);
      lastKey = key;
    }
    return rows === 0 ? undefined : { rows, scans: [...scans].sort((a, b) => a - b), hash: hash.digest("hex") };
  }

  function check(): void {
    if (isChecked) return;
    if (summary === undefined) prepare("DELETE FROM unchecked WHERE tbl = ?").run(table);
    else if (readSummary()?.hash !== summary.hash)
      throw stateMismatchError(`its list of the rows of ${table} that were not checked was altered`);
    isChecked = true;
  }

  function beginChange(): void {
    check();
    isChanged = true;
  }

  function changeCell(sql: string, { key, column }: UncheckedCell): void {
    beginChange();
    prepare(`${sql} WHERE tbl = ? AND key = ? AND col = ?`).run(table, key, JSON.stringify(column));
  }

  return {
    list(rowKey) {
      if (summary === undefined) return [];
      check();
      const cells = prepare("SELECT * FROM unchecked WHERE tbl = ? AND key = ?").all(table, rowKey) as StoredCell[];
      return cells.map(({ key, col, scan, type, cell }) => ({
        key,
        scan,
        column: JSON.parse(col),
        baseline: cell === null ? undefined : { cell: toBufferView(cell), type: JSON.parse(type as string) },
      }));
    },
    add({ key, column, scan, baseline }) {
      beginChange();
      scans.add(scan);
      const type = baseline === undefined ? null : JSON.stringify(baseline.type);
      prepare("INSERT OR IGNORE INTO unchecked VALUES (?, ?, ?, ?, ?, ?)").run(
        table,
        key,
        JSON.stringify(column),
        scan,
        type,
        baseline?.cell ?? null,
      );
    },
    remove: (cell) => changeCell("DELETE FROM unchecked", cell),
    dropBaseline: (cell) => changeCell("UPDATE unchecked SET type = NULL, cell = NULL", cell),
    summarize: () => (isChanged ? readSummary() : summary),
  };
}

/** Deletes the lists of all tables but these. */
export function pruneUncheckedCells({ db }: GuardState, keptTables: readonly string[]): void {
  db.prepare("DELETE FROM unchecked WHERE tbl IN (SELECT name FROM tables EXCEPT SELECT value FROM json_each(?))").run(
    JSON.stringify(keptTables),
  );
}

/** Wipes the salts of the baselines that are among a row's cells, so that their values cannot be guessed. */
export function wipeBaselines({ db }: GuardState, table: string, rowCells: Uint8Array): void {
  db.prepare(
    `UPDATE unchecked SET cell = unhex(hex(substr(cell, 1, 64)) || hex(zeroblob(length(cell) - 64)))
     WHERE tbl = ? AND instr(?, substr(cell, 1, 32))`,
  ).run(table, rowCells);
}
