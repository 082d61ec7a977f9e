/**
 * When a block is final: at once under QBFT and IBFT, whose validators agree before they create it; with the chain's
 * `finalized` block under proof of stake; elsewhere after the operator's number of confirmations.
 */

import { looseObject, v } from "@attestry/core/internal/schema";
import { ledgerRefusalError } from "../ledger-errors.ts";
import type { ContractRef } from "./anchors-contract.ts";
import type { Rpc } from "./rpc-client.ts";
import {
  blockSchema,
  callRpc,
  checkRpcResult,
  countSchema,
  hexSchema,
  quantitySchema,
  type RpcBlock,
  readBlock,
} from "./rpc-results.ts";

/** `finalized`: by the chain's rule. A number: confirmations; 0 is at once. */
export type Finality = "finalized" | number;

/** A contract on a chain whose finality rule is known. */
export interface EvmConnection extends ContractRef {
  readonly finality: Finality;
}

/** The mix hash of every Istanbul-family block (EIP-650; Besu and GoQuorum, QBFT and IBFT). */
const bftMixHash = "0x63746963616c2062797a616e74696e65206661756c7420746f6c6572616e6365";

/**
 * Detects the chain's finality rule from the newest block.
 * @throws POLICY_LEDGER when it has none; UNAVAILABLE_LEDGER
 */
export async function findFinality(rpc: Rpc): Promise<Finality> {
  const { mixHash, difficulty } = await readBlock(
    rpc,
    looseObject({ mixHash: v.nullish(hexSchema), difficulty: v.nullish(quantitySchema) }),
  );
  if (mixHash === bftMixHash) return 0;
  if (difficulty === 0n) return "finalized"; // EIP-3675: after the merge
  const message = "This chain does not say when a block is final. Set the number of confirmations with --finality.";
  throw ledgerRefusalError("finality-unset", message);
}

/** Before the first finalized block some nodes return null and some an error. */
async function readFinalized(rpc: Rpc): Promise<RpcBlock | null> {
  const response = await rpc.ask("eth_getBlockByNumber", ["finalized", false]);
  return "error" in response ? null : checkRpcResult(response.result, v.nullable(blockSchema), "the finalized block");
}

/** The newest final block; undefined when there is none. @throws UNAVAILABLE_LEDGER */
export async function readFinalBlock(rpc: Rpc, finality: Finality): Promise<number | undefined> {
  if (finality === "finalized") return (await readFinalized(rpc))?.number;
  const newestBlockNumber = await callRpc(rpc, countSchema, "eth_blockNumber");
  return newestBlockNumber < finality ? undefined : newestBlockNumber - finality;
}

/**
 * `Ledger.readProgress`: the hash of the finalized block, or of the newest block if finality is by confirmations. A
 * chain that takes minutes to finalize is not asked every second: an answer is reused for a sixtieth of its block's
 * age, 15 s at most.
 */
export function createProgressReader(): (connection: EvmConnection) => Promise<string> {
  let cached = { hash: "", expiresAt: 0 };
  return async ({ rpc, finality }) => {
    if (performance.now() < cached.expiresAt) return cached.hash;
    const finalBlock = finality === "finalized" ? await readFinalized(rpc) : null;
    const { number, hash, timestamp } = finalBlock ?? (await readBlock(rpc, blockSchema));
    const ageMs = Date.now() - 1000 * timestamp;
    // The answer is not reused for a genesis block, whose time is arbitrary.
    const cacheTtlMs = finalBlock === null || number === 0 ? 0 : Math.min(ageMs / 60, 15_000);
    cached = { hash, expiresAt: performance.now() + cacheTtlMs };
    return cached.hash;
  };
}
