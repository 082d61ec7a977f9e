/** Collects the proof of an anchor: its block, and the channel's configurations up to the one in force. */
import {
  AttestryError,
  checkFabricAnchor,
  encodeHex,
  type FabricAnchor,
  type FabricLedger,
  isAttestryError,
} from "@attestry/core";
import { configurationNumberOf, encodeFabricAnchor, fabricBlockHash, readChannelHeader } from "@attestry/core/fabric";
import type { AnchorTarget, ProvenAnchor } from "../ledger.ts";
import { ledgerRefusalError } from "../ledger-errors.ts";
import type { FabricChannel } from "./channel.ts";
import type { ReadConfigurations } from "./configuration-chain.ts";
import type { ChaincodeCaller } from "./proposal.ts";
import type { StoredAnchor } from "./stored-anchors.ts";

const errorCode = "UNAVAILABLE_LEDGER";

/** `Ledger.collectProof`. */
export async function collectProof(
  channel: FabricChannel,
  caller: ChaincodeCaller,
  target: AnchorTarget,
  { transaction }: StoredAnchor,
  readConfigurations: ReadConfigurations,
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
    configurations: await readConfigurations(configurationNumberOf(block, errorCode)),
    block,
    transaction: block.transactions.findIndex((envelope) => readChannelHeader(envelope, errorCode).id === transaction),
  };
  const ledger: FabricLedger = {
    kind: "fabric",
    name: caller.channel,
    channel: caller.channel,
    chaincode: caller.chaincode,
    configurations: anchor.configurations.map(fabricBlockHash),
    basis: "the peer",
  };
  const proof = encodeProof(anchor);
  try {
    const { time, blockNumber, blockHash } = await checkFabricAnchor(anchor, target, [ledger]);
    return { proof, place: { block: blockNumber, id: encodeHex(blockHash), time } };
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    throw new AttestryError(
      errorCode,
      `The blocks of the peer at ${channel.peer} do not prove the anchor: ${cause.message}`,
      { cause },
    );
  }
}

/** @throws POLICY_LEDGER if it is too large */
function encodeProof(anchor: FabricAnchor): Uint8Array {
  try {
    return encodeFabricAnchor(anchor);
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    const { configurations } = anchor;
    const hint = `Set proofsFrom to ${configurations.at(-1)?.number}, as docs/reference/ledgers-reference.md#shorten-fabrics-proofs describes.`;
    throw ledgerRefusalError(
      "refused",
      `No proof can be made. ${cause.message}${configurations.length > 1 ? ` ${hint}` : ""}`,
      cause,
    );
  }
}
