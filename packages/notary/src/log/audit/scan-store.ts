/** Reads a store that may be damaged anywhere, page by page; unreadable parts are findings too. */
import { encodeHex, isAttestryError } from "@attestry/core";
import type { LogRows } from "../store/log-store.ts";
import type { AuditContext } from "./audit-context.ts";
import type { AuditFinding } from "./finding.ts";

const recordByTable: { readonly [T in keyof LogRows]: AuditFinding["record"] } = {
  entries: "entry",
  tiles: "tile",
  seen: "seen",
  lookUps: "lookUp",
  heads: "head",
  cosigned: "cosigned",
};

/**
 * The rows of a table after the given one, in pages. At an unreadable row it ends with a finding. Returns whether it
 * reached the table's end.
 */
export async function* scanPages<T extends keyof LogRows>(
  { store, findings }: Pick<AuditContext, "store" | "findings">,
  table: T,
  limit: number,
  after?: LogRows[T],
): AsyncGenerator<LogRows[T][], boolean> {
  let lastRow = after;
  for (;;) {
    let rows: LogRows[T][];
    try {
      rows = await store.scan(table, lastRow, limit);
    } catch (error) {
      if (limit > 1) return yield* scanPages({ store, findings }, table, 1, lastRow); // row by row, to read as many as possible
      const message = `The table of ${table} cannot be read from here on: ${reasonOf(error)}`;
      findings.push({
        code: "trail-unreadable",
        record: recordByTable[table],
        problem: "unreadable",
        at: lastRow === undefined ? {} : locationOf(lastRow),
        message,
      });
      return false;
    }
    lastRow = rows.at(-1) ?? lastRow;
    if (rows.length === 0) return true;
    yield rows;
  }
}

/** A row's values for a finding: numbers unchanged, bytes in hexadecimal unless they are long. */
function locationOf(row: LogRows[keyof LogRows]): Record<string, number | string> {
  const position: Record<string, number | string> = {};
  for (const [name, value] of Object.entries(row)) {
    if (typeof value === "number") position[name] = value;
    else if (value instanceof Uint8Array && value.length <= 32) position[name] = encodeHex(value);
  }
  return position;
}

/** Takes rows in order while a predicate is true; the rest waits for the next call. */
export interface RowCursor<R> {
  takeWhile(predicate: (row: R) => boolean): AsyncGenerator<R>;
  /** False when the table could not be read to its end. A row that seems to be missing may then exist. */
  readonly isComplete: boolean;
}

export function createCursor<T extends keyof LogRows>(context: AuditContext, table: T): RowCursor<LogRows[T]> {
  const pages = scanPages(context, table, 1024);
  let bufferedRows: LogRows[T][] = [];
  let nextIndex = 0;
  let isComplete = true;
  return {
    get isComplete(): boolean {
      return isComplete;
    },
    async *takeWhile(predicate: (row: LogRows[T]) => boolean): AsyncGenerator<LogRows[T]> {
      for (;;) {
        for (; nextIndex < bufferedRows.length; nextIndex++) {
          const row = bufferedRows[nextIndex] as LogRows[T];
          if (!predicate(row)) return;
          yield row;
        }
        const page = await pages.next();
        if (page.done === true) {
          isComplete = page.value ?? isComplete; // undefined if the generator had already ended
          return;
        }
        [bufferedRows, nextIndex] = [page.value, 0];
      }
    },
  };
}

/** The existing entries with `from` ≤ index < `to`, and the indexes that cannot be read (each a finding). */
export async function readPresentEntries(context: AuditContext, from: number, to: number): Promise<PresentEntries> {
  const presentEntries: PresentEntries = { entries: new Map(), unreadableIndexes: new Set() };
  const read = async (start: number, end: number) => {
    const rows = await context.store.scan("entries", { index: start - 1, entry: new Uint8Array() }, end - start);
    for (const { index, entry } of rows) if (index < end) presentEntries.entries.set(index, entry);
  };
  try {
    await read(from, to);
    return presentEntries;
  } catch {
    // harmless: tried again; the entries are read one by one below, so that undamaged ones are still found.
  }
  for (let index = from; index < to; index++) {
    try {
      await read(index, index + 1);
    } catch (error) {
      presentEntries.unreadableIndexes.add(index);
      const message = `Entry ${index} cannot be read: ${reasonOf(error)}`;
      context.findings.push({
        code: "entry-unreadable",
        params: { entry: index },
        record: "entry",
        problem: "unreadable",
        at: { index },
        message,
      });
    }
  }
  return presentEntries;
}

export interface PresentEntries {
  readonly entries: Map<number, Uint8Array>;
  readonly unreadableIndexes: Set<number>;
}

/** What a storage's own check finds. */
export async function checkStorage(storage: { check(): Promise<string[]> }): Promise<AuditFinding[]> {
  const messages = await storage.check().catch((error: unknown) => [reasonOf(error)]);
  return messages.map((message) => ({
    code: "storage-damaged",
    record: "storage",
    problem: "unreadable",
    at: {},
    message,
  }));
}

/** The reason of a failed step, without the details of unexpected errors. */
export function reasonOf(error: unknown): string {
  return isAttestryError(error) ? error.message : "an unexpected error.";
}
