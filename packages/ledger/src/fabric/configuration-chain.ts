/**
 * Chooses the configuration blocks of a proof. A verifier accepts a configuration that a quorum of an earlier one's
 * orderers signed, so a proof skips as many configurations as it can. Its size grows with the number of replaced
 * orderer keys, not with the channel's age.
 */
import { AttestryError } from "@attestry/core";
import { configurationNumberOf, type FabricBlock, parseConfiguration, signedByQuorum } from "@attestry/core/fabric";
import type { FabricChannel } from "./channel.ts";

const errorCode = "UNAVAILABLE_LEDGER";

type BlockReader = Pick<FabricChannel, "peer" | "readBlock">;

/** The configurations for a block, given the number of the one in force. @throws as `FabricChannel` */
export type ReadConfigurations = (lastConfigNumber: number) => Promise<readonly FabricBlock[]>;

/**
 * @param trustedConfigNumber The number of the configuration block that verifiers trust. The proofs of anchors before
 *   that block begin at block 0.
 */
export function createConfigurationReader(channel: BlockReader, trustedConfigNumber: number): ReadConfigurations {
  let cached: { readonly lastConfigNumber: number; readonly blocks: readonly FabricBlock[] } | undefined;
  return async (lastConfigNumber) => {
    if (cached?.lastConfigNumber === lastConfigNumber) return cached.blocks;
    const blocks = await shortenChain(
      await readAllConfigurations(
        channel,
        lastConfigNumber < trustedConfigNumber ? 0 : trustedConfigNumber,
        lastConfigNumber,
      ),
    );
    cached = { lastConfigNumber, blocks };
    return blocks;
  };
}

/** Oldest first. */
async function readAllConfigurations(
  channel: BlockReader,
  firstConfigNumber: number,
  lastConfigNumber: number,
): Promise<FabricBlock[]> {
  const blocks: FabricBlock[] = [];
  for (let number = lastConfigNumber; ;) {
    blocks.unshift(await channel.readBlock(number));
    if (number === firstConfigNumber) return blocks;
    // A configuration block's "last configuration" is itself, so the previous one is found through the block before it.
    const previousNumber = configurationNumberOf(await channel.readBlock(number - 1), errorCode);
    if (previousNumber >= number || previousNumber < firstConfigNumber)
      throw new AttestryError(errorCode, `The peer at ${channel.peer} does not return the channel's configurations.`);
    number = previousNumber;
  }
}

/** Strips the signatures. They are of no use in a proof if only a trust file can vouch for the block. */
const stripSignatures = (block: FabricBlock): FabricBlock => ({ ...block, metadata: new Uint8Array(), signatures: [] });

async function shortenChain(configurations: readonly FabricBlock[]): Promise<FabricBlock[]> {
  const chain = configurations.slice(0, 1).map(stripSignatures);
  for (let rest = configurations; rest.length > 1;) {
    const next = await findFurthestReachable(rest);
    chain.push(next);
    rest = rest.filter(({ number }) => number >= next.number);
  }
  return chain;
}

/** The newest of these blocks that a proof can skip to directly from `blocks[0]`. */
async function findFurthestReachable(blocks: readonly FabricBlock[]): Promise<FabricBlock> {
  const [from, ...laterBlocks] = blocks as [FabricBlock, FabricBlock, ...FabricBlock[]];
  const configuration = parseConfiguration(from);
  // A Raft block is signed by a single orderer, which proves nothing. So the proof skips to the first BFT
  // configuration, or else to the one in force, and the trust file must name that block.
  if (configuration.consensus !== "BFT")
    return stripSignatures(
      laterBlocks.find((candidate) => parseConfiguration(candidate).consensus === "BFT") ??
        laterBlocks.at(-1) ??
        laterBlocks[0],
    );
  for (const block of laterBlocks.toReversed()) {
    const signedBlock = await signedByQuorum(block, configuration);
    if (signedBlock !== undefined) return signedBlock;
  }
  return laterBlocks[0]; // the proof's own check then reports the problem
}
