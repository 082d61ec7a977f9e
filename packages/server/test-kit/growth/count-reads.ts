/** Counts what this process reads from its SQLite databases. The log's entries are rows of one of them. */
import { StatementSync } from "node:sqlite";

export interface ReadCounts {
  /** The rows that queries have returned, other than the log's entries. */
  readonly rows: number;
  readonly entries: number;
  /** The steps of SQLite's virtual machine. They show rows that a query passes over or only counts. */
  readonly steps: number;
  readonly stepsByQuery: ReadonlyMap<string, number>;
}

type Statement = StatementSync & { stat(counter: "vmStep"): number };
type Method = (this: Statement, ...parameters: unknown[]) => unknown;

/** The file of the map of current state is hashed and saved on a timer, whatever is requested meanwhile. */
const usesMapFile = /\b(FROM|INTO) (bucket|hashes|saved)\b/;

let isCounting = false;
let isPaused = false;

/** Runs what only prepares a task, without counting its reads. */
export async function uncounted<T>(prepare: () => Promise<T>): Promise<T> {
  if (!isCounting || isPaused) return prepare();
  isPaused = true;
  try {
    return await prepare();
  } finally {
    isPaused = false;
  }
}

/** Whether a read would be counted now. */
export const isCounted = (): boolean => isCounting && !isPaused;

export async function countReads(run: () => Promise<unknown>): Promise<ReadCounts> {
  const counts = { rows: 0, entries: 0, steps: 0, stepsByQuery: new Map<string, number>() };
  const prototype = StatementSync.prototype as unknown as Record<"all" | "get" | "iterate" | "run", Method>;
  const { all, get, iterate, run: execute } = prototype;

  function count<T>(statement: Statement, call: () => T, rowCountOf: (result: T) => number): T {
    if (isPaused || usesMapFile.test(statement.sourceSQL)) return call();
    const stepsBefore = statement.stat("vmStep");
    const result = call();
    const steps = statement.stat("vmStep") - stepsBefore;
    counts.steps += steps;
    counts.stepsByQuery.set(statement.sourceSQL, steps + (counts.stepsByQuery.get(statement.sourceSQL) ?? 0));
    counts[/from "?entr(y|ies)\b/i.test(statement.sourceSQL) ? "entries" : "rows"] += rowCountOf(result);
    return result;
  }

  prototype.all = function (...parameters) {
    return count(
      this,
      () => all.apply(this, parameters) as unknown[],
      ({ length }) => length,
    );
  };
  prototype.get = function (...parameters) {
    return count(
      this,
      () => get.apply(this, parameters),
      (row) => (row === undefined ? 0 : 1),
    );
  };
  prototype.run = function (...parameters) {
    return count(
      this,
      () => execute.apply(this, parameters),
      () => 0,
    );
  };
  prototype.iterate = function (...parameters) {
    const rows = iterate.apply(this, parameters) as IteratorObject<unknown>;
    return Iterator.from({
      next: () =>
        count(
          this,
          () => rows.next(),
          ({ done }) => (done ? 0 : 1),
        ),
      return: () => rows.return?.() ?? { done: true, value: undefined },
    });
  };
  isCounting = true;
  try {
    await run();
  } finally {
    isCounting = false;
    Object.assign(prototype, { all, get, iterate, run: execute });
  }
  return counts;
}
