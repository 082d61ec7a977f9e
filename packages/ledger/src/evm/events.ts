/** Reads a contract's events in pages, since nodes limit the range of `eth_getLogs`: Besu to 5,000 blocks by default. */
import { parseQuantity, type Rpc, toQuantity } from "./rpc.ts";

export interface EventFilter {
  readonly address: string;
  readonly topics: readonly unknown[];
}

/**
 * The maximum number of blocks in one request. With a wider range, a node that sets no limit could exceed the request's
 * time-out.
 */
const widest = 100_000;
const usualLimit = 5000;
const narrowest = 50;

/**
 * The events of the whole chain, the newest page first; within a page, the oldest event first.
 * @param firstRange blocks in the first page. Each further one has twice as many, until the node refuses.
 * @throws UNAVAILABLE_LEDGER
 */
export async function* readEventPages(
  rpc: Rpc,
  filter: EventFilter,
  firstRange: number = widest,
): AsyncGenerator<readonly unknown[]> {
  let last = Number(parseQuantity(await rpc.call("eth_blockNumber", []), "the newest block's number"));
  let [range, limit] = [firstRange, widest];
  while (last >= 0) {
    range = Math.min(range, limit, last + 1);
    const request = [{ ...filter, fromBlock: toQuantity(last - range + 1), toBlock: toQuantity(last) }];
    // Each kind of node has its own error for a range that is too wide, so the range is narrowed after any error.
    const answer =
      range > narrowest ? await rpc.ask("eth_getLogs", request) : { result: await rpc.call("eth_getLogs", request) };
    if ("error" in answer) {
      limit = range > usualLimit ? usualLimit : Math.ceil(range / 2);
      continue;
    }
    yield Array.isArray(answer.result) ? answer.result : [];
    [last, range] = [last - range, 2 * range];
  }
}
