/**
 * The mismatches that this process has found between stored data and the log. Only the affected data is refused, and
 * each mismatch is reported once.
 */
import { AttestryError } from "@attestry/core";
import type { Logger } from "pino";

export interface Mismatch {
  /** The feature that stores the data: "registers", "vault", "access", "log". */
  readonly part: string;
  /** A description of the data, for people, without personal data: `record 4711 of the register "land"`. */
  readonly what: string;
  /** Whole seconds of Unix time. */
  readonly time: number;
}

export interface Mismatches {
  /** Notes the mismatch, and returns the error to refuse with: UNAVAILABLE_MISMATCH. */
  report(part: string, what: string): AttestryError;
  /** Removes a mismatch once the data passes its check again. */
  clear(part: string, what: string): void;
  /** The newest thousand mismatches, oldest first. */
  list(): Mismatch[];
  /** Calls `listener` for each new mismatch, and `onCleared` when one is cleared. Neither may throw. */
  watch(listener: (mismatch: Mismatch) => void, onCleared?: () => void): void;
  /** Adds mismatches that were found earlier back to the list. No listener is called. */
  restore(earlier: readonly Mismatch[]): void;
}

/** The `part` of a record that differs from its register's ledger. Neither an audit nor a repair asks the ledger. */
export const ledgerPart = "ledger";

const maxListed = 1000;

export function createMismatches(now: () => number, logger: Pick<Logger, "error">): Mismatches {
  let open = new Map<string, Mismatch>();
  const listeners: ((mismatch: Mismatch) => void)[] = [];
  const clearListeners: (() => void)[] = [];
  return {
    report(part, what) {
      if (!open.has(`${part} ${what}`)) {
        const mismatch = { part, what, time: now() };
        open.set(`${part} ${what}`, mismatch);
        if (open.size > maxListed) open.delete(open.keys().next().value as string);
        logger.error({ part, what }, `stored data differs from the ${part === ledgerPart ? "ledger" : "log"}`);
        for (const listener of listeners) listener(mismatch);
      }
      const message = `The notary's copy of ${what} differs from its log, so it is neither shown nor acted on. Its operator can mend that with attestry repair.`;
      return new AttestryError("UNAVAILABLE_MISMATCH", message);
    },
    clear(part, what) {
      if (open.size > 0 && open.delete(`${part} ${what}`)) for (const listener of clearListeners) listener();
    },
    list: () => [...open.values()],
    watch(listener, onCleared) {
      listeners.push(listener);
      if (onCleared !== undefined) clearListeners.push(onCleared);
    },
    restore(earlier) {
      open = new Map([...earlier, ...open.values()].slice(-maxListed).map((one) => [`${one.part} ${one.what}`, one]));
    },
  };
}
