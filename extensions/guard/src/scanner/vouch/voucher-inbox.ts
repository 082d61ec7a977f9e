/**
 * The vouchers that no change has used yet. They have a database of their own, so that a running scan does not block
 * the application that sends them.
 */

import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { inTransaction } from "@attestry/files/internal/sqlite";
import type { Voucher } from "./voucher.ts";

export interface VoucherInbox {
  /** Stores the vouchers durably before it returns. */
  add(vouchers: readonly Voucher[]): void;
  /** The vouchers for one row, oldest first. Ids are never reused. */
  findForRow(table: string, key: string): { readonly id: number; readonly voucher: Voucher }[];
  /** Removes the vouchers with these ids, and all received earlier than `receivedBefore` (milliseconds since 1970). */
  remove(ids: Iterable<number>, receivedBefore: number): void;
  close(): void;
}

export function openVoucherInbox(folder: string): VoucherInbox {
  const db = new DatabaseSync(join(folder, "vouchers.db"), { timeout: 5000 });
  db.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON; PRAGMA secure_delete = ON;
    CREATE TABLE IF NOT EXISTS vouchers (id INTEGER PRIMARY KEY AUTOINCREMENT, tbl TEXT NOT NULL, key TEXT NOT NULL,
      received INTEGER NOT NULL, voucher TEXT NOT NULL) STRICT;
    CREATE INDEX IF NOT EXISTS by_row ON vouchers (tbl, key)`);
  const insert = db.prepare("INSERT INTO vouchers VALUES (NULL, ?, ?, ?, ?)");
  const select = db.prepare("SELECT id, voucher FROM vouchers WHERE tbl = ? AND key = ? ORDER BY id");
  const deleteById = db.prepare("DELETE FROM vouchers WHERE id = ?");
  return {
    add: (vouchers) =>
      inTransaction(db, () => {
        for (const voucher of vouchers) insert.run(voucher.table, voucher.key, Date.now(), JSON.stringify(voucher));
      }),
    findForRow: (table, key) =>
      select.all(table, key).map(({ id, voucher }) => ({ id: id as number, voucher: JSON.parse(voucher as string) })),
    remove: (ids, receivedBefore) =>
      inTransaction(db, () => {
        for (const id of ids) deleteById.run(id);
        db.prepare("DELETE FROM vouchers WHERE received < ?").run(receivedBefore);
      }),
    close: () => db.close(),
  };
}
