/** Under Clique one validator signs a block. So an anchor also gets the blocks by which the others agreed to it. */
import {
  AttestryError,
  checkAnchor,
  type EvmAnchor,
  encodeEvmAnchor,
  equalBytes,
  parseEvmAnchor,
} from "@attestry/core";
import { isCliqueHeader, maxLaterHeaders, parseHeader, readSignatures } from "@attestry/core/internal/evm";
import { keccak256 } from "viem";
import type { ProvenAnchor } from "../ledger.ts";
import { readBlockHeader } from "./block-header.ts";
import { type EvmConnection, readFinalBlock } from "./finality.ts";

/**
 * Other chains' anchors stay as they are, and so do those for which no confirmation is awaited.
 * @throws as `withLaterHeaders`
 */
export async function addLaterHeaders(
  { rpc, finality }: EvmConnection,
  { proof, place }: ProvenAnchor,
): Promise<ProvenAnchor> {
  const anchor = parseEvmAnchor(proof);
  if (finality === 0 || !isCliqueHeader(parseHeader(anchor.header))) return { proof, place };
  const newestBlock = (await readFinalBlock(rpc, 0)) ?? 0;
  const readHeader = async (block: number): Promise<Uint8Array | undefined> =>
    block > newestBlock ? undefined : (await readBlockHeader(rpc, block)).header;
  return { proof: await withLaterHeaders(anchor, readHeader, finality === "finalized" ? 0 : finality), place };
}

/**
 * For a record's proof, which nobody waits for: the headers that follow its block by now. Empty on other chains.
 * @throws UNAVAILABLE_LEDGER
 */
export async function readFollowingHeaders({ rpc, finality }: EvmConnection, proof: Uint8Array): Promise<Uint8Array[]> {
  let { header: parent } = parseEvmAnchor(proof);
  const firstHeader = parseHeader(parent);
  if (finality === 0 || !isCliqueHeader(firstHeader)) return [];
  const lastBlock = Math.min((await readFinalBlock(rpc, 0)) ?? 0, firstHeader.number + maxLaterHeaders);
  const headers: Uint8Array[] = [];
  for (let block = firstHeader.number + 1; block <= lastBlock; block++) {
    const { header } = await readBlockHeader(rpc, block);
    if (!equalBytes(parseHeader(header).parentHash, keccak256(parent, "bytes"))) break; // the chain's end was replaced
    headers.push(header);
    parent = header;
  }
  return headers;
}

/**
 * Adds at least `minCount` headers, and more until a validator has signed twice. It may do so only after more than half of the validators
 * have signed (EIP-225), however many they are by now.
 * @param readHeader gives undefined for a block that is not made yet
 * @throws UNAVAILABLE_LEDGER; with the reason "not-final" if it only waits for blocks
 */
export async function withLaterHeaders(
  anchor: EvmAnchor,
  readHeader: (block: number) => Promise<Uint8Array | undefined>,
  minCount: number,
): Promise<Uint8Array> {
  const signerOf = (header: Uint8Array): string | undefined => readSignatures(parseHeader(header))[0]?.signer;
  const block = parseHeader(anchor.header).number;
  const signers = new Set([signerOf(anchor.header)]);
  const laterHeaders: Uint8Array[] = [];
  const isEnough = (): boolean => laterHeaders.length >= Math.max(minCount, signers.size);
  while (!isEnough() && laterHeaders.length < maxLaterHeaders) {
    const header = await readHeader(block + 1 + laterHeaders.length);
    if (header === undefined) {
      const message = "The proof waits for more validators to sign blocks.";
      throw new AttestryError("UNAVAILABLE_LEDGER", message, { data: { reason: "not-final" } });
    }
    laterHeaders.push(header);
    signers.add(signerOf(header));
  }
  try {
    const proof = encodeEvmAnchor({ ...anchor, laterHeaders });
    await checkAnchor(proof, anchor, []);
    return proof;
  } catch (cause) {
    const message = `The blocks after block ${block} were replaced meanwhile. The proof will be requested again.`;
    throw new AttestryError("UNAVAILABLE_LEDGER", message, { cause });
  }
}
