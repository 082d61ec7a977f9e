/**
 * Group commit: concurrent writes to a database share one transaction and one sync. They run in order, as in a file.
 */
import type { Reading, Writing } from "./tables.ts";

/** Runs a change in a transaction: durable when this resolves. It may run more than once. @throws what the change throws */
export type Write = <T>(change: (tables: Writing) => Promise<T>) => Promise<T>;

interface Waiting {
  /** Returns a function that notifies the caller once the transaction has ended. */
  run(tables: Writing): Promise<() => void>;
  fail(error: unknown): void;
}

/** Maximum changes per transaction. */
const most = 64;

export interface WriterParts {
  readonly db: Reading;
  /** Runs first in each transaction. */
  begin(tables: Writing): Promise<void>;
  /** Called when the outcome of a transaction is unknown. */
  doubt(): void;
}

export function createWriter({ db, begin, doubt }: WriterParts): Write {
  const queue: Waiting[] = [];
  let isWorking = false;

  async function work(): Promise<void> {
    isWorking = true;
    while (queue.length > 0) await runTogether(queue.splice(0, most));
    isWorking = false;
  }

  async function runTogether(group: readonly Waiting[]): Promise<void> {
    const tell: (() => void)[] = [];
    try {
      await db.transaction().execute(async (tables) => {
        await begin(tables);
        for (const one of group) tell.push(await one.run(tables));
      });
    } catch (error) {
      const isAtEnd = tell.length === group.length;
      if (isAtEnd) doubt();
      // A failing change must not fail the others.
      if (isAtEnd || group.length === 1) for (const { fail } of group) fail(error);
      else for (const one of group) await runTogether([one]);
      return;
    }
    for (const one of tell) one();
  }

  return (change) =>
    new Promise((resolve, reject) => {
      queue.push({
        async run(tables) {
          const result = await change(tables);
          return () => resolve(result);
        },
        fail: reject,
      });
      if (!isWorking) void work();
    });
}
