/**
 * Group commit: concurrent writes to a database share one transaction and one sync. They run in the order of their
 * calls.
 */
import type { Sql, Tables } from "../sql/schema.ts";

/** Runs a change in a transaction: durable when this resolves. It may run more than once. @throws what the change throws */
export type Write<DB> = <T>(change: (tables: Sql<DB>) => Promise<T>) => Promise<T>;

interface Waiting<DB> {
  /** Runs the change. Returns a function that gives the caller its result, to be called after the commit. */
  run(tables: Sql<DB>): Promise<() => void>;
  fail(error: unknown): void;
}

/** Maximum changes per transaction. */
const most = 64;

export interface WriteHooks<DB> {
  /** Runs first in each transaction. */
  begin(tables: Sql<DB>): Promise<void>;
  /** Called when the outcome of a transaction is unknown. */
  doubt(): void;
}

export function createWriteGroup<DB>({ transaction }: Tables<DB>, hooks?: WriteHooks<DB>): Write<DB> {
  const queue: Waiting<DB>[] = [];
  let isWorking = false;

  async function work(): Promise<void> {
    isWorking = true;
    while (queue.length > 0) await runTogether(queue.splice(0, most));
    isWorking = false;
  }

  async function runTogether(group: readonly Waiting<DB>[]): Promise<void> {
    const tell: (() => void)[] = [];
    try {
      await transaction(async (tables) => {
        tell.length = 0; // the transaction may run more than once
        await hooks?.begin(tables);
        for (const one of group) tell.push(await one.run(tables));
      });
    } catch (error) {
      const isAtEnd = tell.length === group.length;
      if (isAtEnd) hooks?.doubt();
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
