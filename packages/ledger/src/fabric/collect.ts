/** Collects the proof of an anchor: its block, and the channel's configurations up to the one in force. */
import {
  AttestryError,
  checkFabricAnchor,
  encodeHex,
  type FabricAnchor,
  type FabricLedger,
  isAttestryError,
} from "@attestry/core";
import {
  configurationOf,
  encodeFabricAnchor,
  type FabricBlock,
  fabricBlockHash,
  parseConfiguration,
  readChannelHeader,
} from "@attestry/core/fabric";
import type { AnchorTarget, ProvenAnchor } from "../ledger.ts";
import type { Channel } from "./channel.ts";
import type { StoredAnchor } from "./position.ts";
import type { Caller } from "./proposal.ts";

const code = "UNAVAILABLE_LEDGER";

/** Configuration blocks by their numbers: there are few, and they never change. */
export type KnownConfigurations = Map<number, FabricBlock>;

/** `Ledger.collectProof`. */
export async function collectProof(
  channel: Channel,
  caller: Caller,
  target: AnchorTarget,
  { transaction }: StoredAnchor,
  known: KnownConfigurations,
): Promise<ProvenAnchor> {
  const block = await channel.blockOf(transaction);
  const { origin, size, rootHash } = target;
  const anchor: FabricAnchor = {
    kind: "fabric",
    channel: caller.channel,
    chaincode: caller.chaincode,
    origin,
    size,
    rootHash,
    configurations: await readConfigurations(channel, configurationOf(block, code), known),
    block,
    transaction: block.transactions.findIndex((envelope) => readChannelHeader(envelope, code).id === transaction),
  };
  const ledger: FabricLedger = {
    kind: "fabric",
    name: caller.channel,
    channel: caller.channel,
    chaincode: caller.chaincode,
    configurations: anchor.configurations.map(fabricBlockHash),
    basis: "the peer",
  };
  try {
    const proof = encodeFabricAnchor(anchor);
    const { time, blockNumber, blockHash } = await checkFabricAnchor(anchor, target, [ledger]);
    return { proof, place: { block: blockNumber, id: encodeHex(blockHash), time } };
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    throw new AttestryError(
      code,
      `The blocks of the peer at ${channel.peer} do not prove the anchor: ${cause.message}`,
      { cause },
    );
  }
}

/**
 * Reads the configuration blocks from block 0 to block `last`, in the form that `core/anchor/fabric` expects: with
 * signatures only where the previous configuration can verify them.
 */
async function readConfigurations(channel: Channel, last: number, known: KnownConfigurations): Promise<FabricBlock[]> {
  const blocks: FabricBlock[] = [];
  for (let number = last; ; ) {
    const block = known.get(number) ?? (await channel.readBlock(number));
    known.set(number, block);
    blocks.unshift(block);
    if (number === 0) break;
    // A configuration block's "last configuration" is itself, so the previous one is found through the block before it.
    const before = configurationOf(known.get(number - 1) ?? (await channel.readBlock(number - 1)), code);
    if (before >= number)
      throw new AttestryError(code, `The peer at ${channel.peer} does not return the channel's configurations.`);
    number = before;
  }
  return blocks.map((block, at) => {
    const before = blocks[at - 1];
    const isSigned = before !== undefined && parseConfiguration(before).consensus === "BFT";
    return isSigned ? block : { ...block, metadata: new Uint8Array(), signatures: [] };
  });
}
