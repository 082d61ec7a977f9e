/** Serializes register changes that touch the same records; other changes run concurrently. */

export interface RecordLocks {
  /**
   * Runs the change after all earlier changes that touch one of its records.
   * @param records the records' unique keys; if omitted, the change is exclusive with all others
   */
  run<T>(change: () => Promise<T>, records?: readonly string[]): Promise<T>;
  /** Resolves once all queued changes have finished. */
  idle(): Promise<void>;
}

export function createRecordLocks(): RecordLocks {
  /** By record: the last unfinished change that touches it. */
  const last = new Map<string, Promise<unknown>>();
  let lastOfAll: Promise<unknown> = Promise.resolve();

  function runAlone<T>(change: () => Promise<T>): Promise<T> {
    const result = Promise.all([lastOfAll, ...last.values()]).then(change);
    last.clear();
    lastOfAll = result.catch(() => {});
    return result;
  }

  return {
    run(change, records) {
      if (records === undefined) return runAlone(change);
      const result = Promise.all([lastOfAll, ...records.map((record) => last.get(record))]).then(change);
      const over = result
        .catch(() => {})
        .then(() => {
          for (const record of records) if (last.get(record) === over) last.delete(record);
        });
      for (const record of records) last.set(record, over);
      return result;
    },
    idle: () => runAlone(async () => {}),
  };
}
