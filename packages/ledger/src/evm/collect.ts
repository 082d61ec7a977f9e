/**
 * Collects the proof of an anchor: the block's header and the Merkle-Patricia proofs from its state root to the
 * contract's storage.
 */
import {
  AttestryError,
  anchorStorageSlot,
  checkEvmAnchor,
  type EvmLedger,
  encodeEvmAnchor,
  encodeHex,
} from "@attestry/core";
import type { AnchorTarget, ProvenAnchor } from "../ledger.ts";
import { toHex } from "./contract.ts";
import type { Connection } from "./finality.ts";
import { readHeader } from "./header.ts";
import { asRecord, parseData, toQuantity } from "./rpc.ts";

/**
 * Collects and checks the anchor's proof in the chain's state after the given block.
 * @param name the ledger's name
 * @throws UNAVAILABLE_LEDGER
 */
export async function collectAt(
  { rpc, chainId, contract }: Connection,
  name: string,
  target: AnchorTarget,
  block: number,
  expectedHash?: string,
): Promise<ProvenAnchor> {
  const { origin, size, rootHash } = target;
  const slot = toHex(await anchorStorageSlot(origin, size));
  const [{ header, hash }, answer] = await Promise.all([
    readHeader(rpc, block),
    rpc.call("eth_getProof", [contract, [slot], toQuantity(block)]),
  ]);
  if (expectedHash !== undefined && encodeHex(hash) !== expectedHash) {
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      `Block ${block} was replaced meanwhile. The proof will be requested again.`,
    );
  }
  const proof = asRecord(answer, "the proof");
  const [storage] = asList(proof["storageProof"]);
  const contractBytes = parseData(contract, "the contract's address");
  const anchor = {
    kind: "evm" as const,
    chainId,
    contract: contractBytes,
    origin,
    size,
    rootHash,
    header,
    accountProof: asList(proof["accountProof"]).map((node) => parseData(node, "a node of the account proof")),
    storageProof: asList(asRecord(storage, "the storage proof")["proof"]).map((node) =>
      parseData(node, "a node of the storage proof"),
    ),
  };
  const ledger: EvmLedger = {
    kind: "evm",
    name,
    chainId,
    contract: contractBytes,
    blockHashes: [hash],
    basis: "the node",
  };
  try {
    const proof = encodeEvmAnchor(anchor);
    const { time } = await checkEvmAnchor(anchor, target, [ledger]);
    return { proof, place: { block, id: encodeHex(hash), time } };
  } catch (cause) {
    throw new AttestryError("UNAVAILABLE_LEDGER", `The node's answers for block ${block} do not prove the anchor.`, {
      cause,
    });
  }
}

function asList(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw new AttestryError("UNAVAILABLE_LEDGER", "The node's proof is not valid.");
}
