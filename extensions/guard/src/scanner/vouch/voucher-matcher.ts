/**
 * Matches changes with vouchers. A voucher is marked as used in the scan's transaction, so a crash before the commit
 * leaves it unused.
 */
import type { GuardState } from "../state/guard-state.ts";
import { allowsValue } from "./voucher.ts";
import { openVoucherInbox } from "./voucher-inbox.ts";

export interface VoucherMatcher {
  /**
   * Returns the columns whose new values no voucher covers.
   * @param isSingleWrite false for a change that a scan found, which may be the result of several writes
   */
  findUnvouchedColumns(
    table: string,
    key: string,
    values: ReadonlyMap<string, string | null>,
    isSingleWrite: boolean,
  ): string[];
  isRemovalVouched(table: string, key: string, isSingleWrite: boolean): boolean;
  /**
   * Deletes used and expired vouchers. Call it after the scan is committed.
   * @param time the time of the scan's snapshot, in milliseconds since 1970
   */
  deleteUsed(time: number): void;
  close(): void;
}

/** How soon a change must be committed after it was vouched for. */
const voucherTtlMs = 3_600_000;

export function openVoucherMatcher({ db, folder }: GuardState): VoucherMatcher {
  const inbox = openVoucherInbox(folder);
  const selectUsed = db.prepare("SELECT 1 FROM used_vouchers WHERE id = ?");
  const markAsUsed = db.prepare("REPLACE INTO used_vouchers VALUES (?)");
  const findUnused = (table: string, key: string): ReturnType<typeof inbox.findForRow> =>
    inbox.findForRow(table, key).filter(({ id }) => selectUsed.get(id) === undefined);
  return {
    findUnvouchedColumns(table, key, values, isSingleWrite) {
      const uncoveredValues = new Map(values);
      const supersededIds: number[] = [];
      for (const { id, voucher } of findUnused(table, key)) {
        const allowedValues = [...uncoveredValues].filter(([column, text]) => allowsValue(voucher, column, text));
        for (const [column] of allowedValues) uncoveredValues.delete(column);
        // Earlier vouchers that this one supersedes are used up too, or they would allow a change back to their values.
        if (allowedValues.length > 0) for (const usedId of [id, ...supersededIds.splice(0)]) markAsUsed.run(usedId);
        else if (!isSingleWrite) supersededIds.push(id);
      }
      return [...uncoveredValues.keys()];
    },
    isRemovalVouched(table, key, isSingleWrite) {
      const vouchers = findUnused(table, key);
      const removalIndex = vouchers.findIndex(({ voucher }) => voucher.removed);
      if (removalIndex >= 0)
        for (const { id } of vouchers.slice(isSingleWrite ? removalIndex : 0, removalIndex + 1)) markAsUsed.run(id);
      return removalIndex >= 0;
    },
    deleteUsed(time) {
      const selectUsedIds = db.prepare("SELECT id FROM used_vouchers");
      inbox.remove(
        selectUsedIds.iterate().map(({ id }) => id as number),
        time - voucherTtlMs,
      );
      db.exec("DELETE FROM used_vouchers");
    },
    close: inbox.close,
  };
}
