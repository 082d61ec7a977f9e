/** Tells a node that answers, but gets no new blocks: too few validators run, or it is cut off from them. */
import { waitFor } from "@attestry/core/internal/every";
import { type EvmConnection, readFinalBlock } from "./finality.ts";
import { toQuantity } from "./rpc-client.ts";
import { blockSchema, callRpc, countSchema, readBlock } from "./rpc-results.ts";

const minStallSeconds = 120;
/** The longest pause between blocks that is taken for a chain's usual one. */
const maxBlockPeriodSeconds = 3600;
const pollIntervalMs = 500;

/** The longest pause between blocks that is not yet a stall: two minutes, or three block periods. */
export function maxPauseSecondsOf(blockPeriodSeconds: number): number {
  return Math.max(minStallSeconds, 3 * Math.min(blockPeriodSeconds, maxBlockPeriodSeconds));
}

/**
 * Describes the stall, if there is one.
 * @param account the sender whose transactions may be waiting
 * @param maxBlockWaitMs how long a chain that makes blocks on demand may take for one
 * @throws UNAVAILABLE_LEDGER
 */
export async function findStall(
  { rpc, finality }: Pick<EvmConnection, "rpc" | "finality">,
  account: string,
  maxBlockWaitMs = 5000,
): Promise<string | undefined> {
  const { number, timestamp } = await readBlock(rpc, blockSchema);
  const ageSeconds = Date.now() / 1000 - timestamp;
  if (ageSeconds <= minStallSeconds) return undefined;
  const parent = await readBlock(rpc, blockSchema, toQuantity(Math.max(number - 1, 0)));
  if (ageSeconds <= maxPauseSecondsOf(timestamp - parent.timestamp)) return undefined;
  // A chain whose blocks are final at once needs no empty ones.
  if (finality === 0 || (await readFinalBlock(rpc, finality)) === number) {
    const countTransactions = (block: string) => callRpc(rpc, countSchema, "eth_getTransactionCount", account, block);
    if ((await countTransactions("pending")) <= (await countTransactions("latest"))) return undefined;
  }
  const hasNewBlock = async (): Promise<boolean> => (await callRpc(rpc, countSchema, "eth_blockNumber")) > number;
  if (await waitFor(hasNewBlock, maxBlockWaitMs, pollIntervalMs)) return undefined;
  const since = new Date(1000 * timestamp).toISOString();
  return `The node at ${rpc.node} has had no new block since ${since}: too few validators run, it cannot reach them, or this machine's clock is ahead.`;
}
