/** Lets concurrent calls share their work: while one batch runs, the next one gathers. */

export interface BatchAttempt {
  /** Set it before the step that may take effect although it fails. The batch is then not run again. */
  isCommitting: boolean;
}

interface Call<In, Out> extends PromiseWithResolvers<Out> {
  readonly item: In;
}

/**
 * Runs the items, and resolves the calls, in the order of the calls. If a batch fails before it commits, each of its
 * items is run alone, so that a failing one does not fail the others.
 * @param run resolves to a result for each item
 */
export function batchCalls<In, Out>(
  run: (items: readonly In[], attempt: BatchAttempt) => Promise<readonly Out[]>,
  maxBatchSize: number = Number.POSITIVE_INFINITY,
): (item: In) => Promise<Out> {
  const queue: Call<In, Out>[] = [];
  let isWorking = false;

  async function drainQueue(): Promise<void> {
    isWorking = true;
    while (queue.length > 0) await runBatch(queue.splice(0, maxBatchSize));
    isWorking = false;
  }

  async function runBatch(calls: readonly Call<In, Out>[]): Promise<void> {
    const items = calls.map(({ item }) => item);
    const attempt = { isCommitting: false };
    try {
      for (const [index, result] of (await run(items, attempt)).entries()) calls[index]?.resolve(result);
    } catch (error) {
      if (attempt.isCommitting || calls.length === 1) for (const { reject } of calls) reject(error);
      else for (const call of calls) await runBatch([call]);
    }
  }

  return (item) => {
    const call = { ...Promise.withResolvers<Out>(), item };
    queue.push(call);
    if (!isWorking) void drainQueue();
    return call.promise;
  };
}
