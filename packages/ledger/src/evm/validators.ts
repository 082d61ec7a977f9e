/** The validators of a chain, as its blocks name them. */
import { encodeHex } from "@attestry/core";
import { validatorsOf } from "@attestry/core/internal/evm";
import { anyObject, looseObject, v } from "@attestry/core/internal/schema";
import { createRpcClient, type Nodes } from "./rpc-client.ts";
import { bytesSchema, checkRpcResult, readBlock } from "./rpc-results.ts";

const blockSchema = looseObject({ mixHash: v.nullish(bytesSchema), extraData: v.nullish(bytesSchema) });

/**
 * The validators' addresses in a block or a genesis file. Undefined if the chain's blocks carry no signature.
 * @throws UNAVAILABLE_LEDGER
 */
export function findValidators(block: unknown): string[] | undefined {
  const { mixHash, extraData } = checkRpcResult(block, blockSchema, "a block");
  const validators = validatorsOf({ mixHash: mixHash ?? new Uint8Array(32), extraData: extraData ?? new Uint8Array() });
  return validators?.map((address) => `0x${encodeHex(address)}`).sort();
}

/**
 * The validators of the first block, and those of the newest if it names any. Empty if only a block's hash can vouch
 * for the chain: under proof of stake, or where a contract names the validators.
 * @throws UNAVAILABLE_LEDGER
 */
export async function readValidatorSets(url: Nodes): Promise<string[][]> {
  const rpc = createRpcClient(url);
  const [first = [], newest] = await Promise.all(
    ["0x0", "latest"].map(async (tag) => findValidators(await readBlock(rpc, anyObject, tag))),
  );
  return newest === undefined ? [] : [first, newest].filter((validators) => validators.length > 0);
}
