/** Tells from a chain's recent blocks how long its nodes go without a new block while all is well. */
import { looseObject, v } from "@attestry/core/internal/schema";
import { maxPauseSecondsOf } from "./find-stall.ts";
import { type Rpc, toQuantity } from "./rpc-client.ts";
import { countSchema, readBlock } from "./rpc-results.ts";

const sampleSize = 8;
const sampledBlockSchema = looseObject({
  number: countSchema,
  timestamp: countSchema,
  transactions: v.array(v.unknown()),
});

interface BlockPause {
  /** Since the block before. */
  readonly seconds: number;
  readonly isEmpty: boolean;
}

/**
 * The age in seconds beyond which the node's newest block means that the node is cut off, or the chain has stalled.
 * @returns undefined if the chain makes blocks only on demand, so that an old block is no sign of either
 * @throws UNAVAILABLE_LEDGER
 */
export async function readMaxBlockAge(rpc: Rpc): Promise<number | undefined> {
  // The built-in chain (anvil) and Hardhat both know this method.
  const automine = await rpc.ask("hardhat_getAutomine", []);
  if ("result" in automine && automine.result === true) return undefined;

  // Only a timer makes an empty block. The shortest pause counts, since a longer one may have been an outage.
  const pauses = await readRecentPauses(rpc);
  const timerPauses = pauses.filter(({ isEmpty }) => isEmpty).map(({ seconds }) => seconds);
  if (timerPauses.length > 0) return maxPauseSecondsOf(Math.min(...timerPauses));

  // A busy chain has no empty blocks either, but it has no long pauses.
  const busyLimit = maxPauseSecondsOf(0);
  return pauses.some(({ seconds }) => seconds > busyLimit) ? undefined : busyLimit;
}

async function readRecentPauses(rpc: Rpc): Promise<BlockPause[]> {
  const { number: newest } = await readBlock(rpc, sampledBlockSchema);
  const first = Math.max(newest - sampleSize, 1); // the time of the genesis block is arbitrary
  const blocks = await Promise.all(
    Array.from({ length: newest - first + 1 }, (_, offset) =>
      readBlock(rpc, sampledBlockSchema, toQuantity(first + offset)),
    ),
  );

  return blocks.flatMap(({ timestamp, transactions }, index) => {
    const parent = blocks[index - 1];
    return parent === undefined ? [] : { seconds: timestamp - parent.timestamp, isEmpty: transactions.length === 0 };
  });
}
