/** The list of the rows that a scan found changed. It contains their keys, so it is never sent to the notary. */
import { createHmac } from "node:crypto";
import { type GuardState, stateMismatchError } from "./guard-state.ts";
import type { StoredScan } from "./stored-scans.ts";

export interface Change {
  readonly scan: number;
  readonly table: string;
  /** The value of the key's column, or a JSON array of several. */
  readonly key: string;
  readonly kind: "added" | "changed" | "removed";
  /** The columns that changed; all of them for a row that was added or removed. */
  readonly columns: readonly string[];
  /** Why the change raises an alarm; empty if it raises none. */
  readonly reasons: readonly string[];
  /** The id of the transaction that made the change, if the replication stream reported it. */
  readonly transaction: number | null;
}

export interface ChangeWriter {
  /** Appends a change to a scan's list. @returns its place in the list */
  write(change: Change): number;
  /** Gives a change one more reason, before its others. */
  addReason(scan: number, seq: number, reason: string): void;
}

export function createChangeWriter({ db }: GuardState): ChangeWriter {
  const insert = db.prepare(
    "INSERT INTO changes (scan, seq, tbl, key, kind, columns, reasons, xid) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
  );
  const select = db.prepare("SELECT reasons FROM changes WHERE scan = ? AND seq = ?");
  const update = db.prepare("UPDATE changes SET reasons = ? WHERE scan = ? AND seq = ?");
  let nextSeq = 0;
  return {
    write({ scan, table, key, kind, columns, reasons, transaction }) {
      insert.run(scan, nextSeq, table, key, kind, JSON.stringify(columns), JSON.stringify(reasons), transaction);
      return nextSeq++;
    },
    addReason(scan, seq, reason) {
      const reasons: string[] = JSON.parse(select.get(scan, seq)?.["reasons"] as string);
      update.run(JSON.stringify([reason, ...reasons]), scan, seq);
    },
  };
}

/** False for a row that is listed although it is not known to have changed, or although it could not be stored. */
export function isCountedChange({ reasons }: Pick<Change, "reasons">): boolean {
  return !reasons.includes("not-checked") && !reasons.includes("key-repeated");
}

/** A scan's changes in the order in which they were found. They are not checked against the report's hash. */
function* listChanges({ db }: GuardState, scan: number): Generator<Change> {
  const selectPage = db.prepare("SELECT * FROM changes WHERE scan = ? AND seq > ? ORDER BY seq LIMIT 1000");
  for (
    let rows = selectPage.all(scan, -1);
    rows.length > 0;
    rows = selectPage.all(scan, rows.at(-1)?.["seq"] as number)
  )
    for (const { tbl, key, kind, columns, reasons, xid } of rows) {
      const lists = { columns: JSON.parse(columns as string), reasons: JSON.parse(reasons as string) };
      yield { scan, table: tbl, key, kind, ...lists, transaction: xid } as Change;
    }
}

/** The keyed hash of a scan's list, for its report. `visit` sees each change. */
export function hashChanges(state: GuardState, scan: number, visit?: (change: Change) => void): string {
  const hash = createHmac("sha256", Buffer.from(state.settings().secret, "hex")).update(`changes ${scan}\n`);
  for (const change of listChanges(state, scan)) {
    const { table, key, kind, columns, reasons, transaction } = change;
    hash.update(`${JSON.stringify([table, key, kind, columns, reasons, transaction])}\n`);
    visit?.(change);
  }
  return hash.digest("hex");
}

/** Returns a scan's changes, after checking them against the hash in its report. @throws VERIFY_AUDIT */
export function readChanges(state: GuardState, { number, report }: StoredScan): Iterable<Change> {
  if (hashChanges(state, number) !== report.changes)
    throw stateMismatchError(`the changes of scan ${number} were altered`);
  return listChanges(state, number);
}
