/** The genesis block of a QBFT chain, in Besu's format. It names the validators, and makes gas free. */
import { toRlp } from "viem";
import { type MemberCard, settingsOf } from "../evm/cards.ts";
import type { Plan } from "../plan.ts";

/** The mix hash of every QBFT block: the last 32 bytes of "practical byzantine fault tolerance". */
const mixHash = "0x63746963616c2062797a616e74696e65206661756c7420746f6c6572616e6365";

/**
 * Seconds between blocks while there is no transaction. A longer pause would save little disk, and would delay votes,
 * as well as any transaction whose proposer is down (Besu's QbftBlockHeightManager).
 */
export const emptyBlockPeriod = 10;

export interface QbftGenesis {
  readonly config: { readonly chainId: number; readonly qbft: { readonly blockperiodseconds: number } };
}

/**
 * Enables all forks from the start. Osaka brings the P-256 precompile, which cuts an anchor's gas to about a quarter.
 */
export function makeGenesis(plan: Plan, cards: readonly MemberCard[]): QbftGenesis {
  const { chainId, blockPeriod } = settingsOf(plan);
  const validators = cards.flatMap(({ nodes }) =>
    nodes.map(({ validator }) => validator.toLowerCase() as `0x${string}`),
  );
  const genesis = {
    config: {
      chainId,
      berlinBlock: 0,
      londonBlock: 0,
      ...{ shanghaiTime: 0, cancunTime: 0, pragueTime: 0, osakaTime: 0 },
      zeroBaseFee: true,
      qbft: {
        blockperiodseconds: blockPeriod,
        ...(blockPeriod < emptyBlockPeriod && { emptyblockperiodseconds: emptyBlockPeriod }),
        epochlength: 30_000,
        requesttimeoutseconds: 2 * blockPeriod,
      },
    },
    nonce: "0x0",
    timestamp: "0x0",
    gasLimit: "0x1fffffffffffff",
    difficulty: "0x1",
    baseFeePerGas: "0x0",
    mixHash,
    extraData: toRlp([`0x${"00".repeat(32)}`, validators.sort(), [], "0x", []]),
    alloc: {},
  };
  return genesis;
}
