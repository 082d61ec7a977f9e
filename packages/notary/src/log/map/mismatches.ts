/**
 * The mismatches that this process has found between stored data and the log. Only the affected data is refused, and
 * each mismatch is reported once.
 */
import { AttestryError } from "@attestry/core";
import type { Logger } from "pino";
import { describeStoredItem, type StoredItem, storedItemKeyOf } from "./stored-item.ts";

export interface Mismatch extends StoredItem {
  /** Whole seconds of Unix time. */
  readonly time: number;
}

export interface MismatchTracker {
  /** Notes the mismatch, and returns the error to refuse with: UNAVAILABLE_MISMATCH. */
  report(item: StoredItem): AttestryError;
  /** Removes a mismatch once the data passes its check again. */
  clear(item: StoredItem): void;
  /** Whether a listed mismatch has all of these codes. */
  has(codes: Partial<StoredItem>): boolean;
  /** The newest thousand mismatches, oldest first. */
  list(): Mismatch[];
  /** Calls `listener` for each new mismatch, and `onCleared` when one is cleared. Neither may throw. */
  watch(listener: (mismatch: Mismatch) => void, onCleared?: () => void): void;
  /** Adds mismatches that were found earlier back to the list. No listener is called. */
  restore(earlierMismatches: readonly Mismatch[]): void;
}

/** The `part` of a record that differs from its register's ledger. Neither an audit nor a repair asks the ledger. */
export const ledgerPart = "ledger";

const maxListed = 1000;

export function createMismatchTracker(now: () => number, logger: Pick<Logger, "error">): MismatchTracker {
  let unresolved = new Map<string, Mismatch>();
  const listeners: ((mismatch: Mismatch) => void)[] = [];
  const clearListeners: (() => void)[] = [];
  return {
    report(item) {
      const key = storedItemKeyOf(item);
      const description = describeStoredItem(item);
      const { part } = item;
      if (!unresolved.has(key)) {
        const mismatch = { ...item, time: now() };
        unresolved.set(key, mismatch);
        if (unresolved.size > maxListed) unresolved.delete(unresolved.keys().next().value as string);
        logger.error(
          { part, what: description },
          `stored data differs from the ${part === ledgerPart ? "ledger" : "log"}`,
        );
        for (const listener of listeners) listener(mismatch);
      }
      const message = `The notary's copy of ${description} differs from its log, so it is neither shown nor acted on. Its operator can mend that with attestry repair.`;
      return new AttestryError("UNAVAILABLE_MISMATCH", message);
    },
    clear(item) {
      if (unresolved.size > 0 && unresolved.delete(storedItemKeyOf(item)))
        for (const listener of clearListeners) listener();
    },
    has(codes) {
      const names = Object.keys(codes) as (keyof StoredItem)[];
      return unresolved.values().some((mismatch) => names.every((name) => mismatch[name] === codes[name]));
    },
    list: () => [...unresolved.values()],
    watch(listener, onCleared) {
      listeners.push(listener);
      if (onCleared !== undefined) clearListeners.push(onCleared);
    },
    restore(earlier) {
      unresolved = new Map(
        [...earlier, ...unresolved.values()].slice(-maxListed).map((mismatch) => [storedItemKeyOf(mismatch), mismatch]),
      );
    },
  };
}
