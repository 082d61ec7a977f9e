/** Ledgers' nodes, reached by JSON-RPC, in the form that core uses to check anchors. */

import { decodeHex, encodeHex } from "@attestry/core";
import type { LedgerNode } from "@attestry/core/client";
import { v } from "@attestry/core/internal/schema";
import { readMaxBlockAge } from "./max-block-age.ts";
import { createRpcClient, toQuantity } from "./rpc-client.ts";
import { callRpc, countSchema } from "./rpc-results.ts";

const blockHashSchema = v.object({ hash: v.pipe(v.string(), v.regex(/^0x[0-9a-f]{64}$/)) });
const newestBlockSchema = v.object({ number: countSchema, timestamp: countSchema });
const wordSchema = v.pipe(
  v.string(),
  v.regex(/^0x[0-9a-f]{64}$/),
  v.transform((word) => decodeHex(word.slice(2))),
);

/** @throws USAGE for an invalid address */
export function openLedgerNodes(urls: readonly string[]): readonly LedgerNode[] {
  return urls.map(openLedgerNode);
}

function openLedgerNode(url: string): LedgerNode {
  const rpc = createRpcClient(url);
  return {
    host: new URL(url).host,
    chainId: () => callRpc(rpc, countSchema, "eth_chainId"),
    async blockHash(number) {
      const block = await rpc.call("eth_getBlockByNumber", [toQuantity(number), false]);
      return v.is(blockHashSchema, block) ? decodeHex(block.hash.slice(2)) : undefined;
    },
    readMaxBlockAge: () => readMaxBlockAge(rpc),
    async readStorage(contract, slots) {
      const { number, timestamp: time } = await callRpc(
        rpc,
        newestBlockSchema,
        "eth_getBlockByNumber",
        "latest",
        false,
      );
      const readWord = (slot: Uint8Array): Promise<Uint8Array> =>
        callRpc(rpc, wordSchema, "eth_getStorageAt", contract, `0x${encodeHex(slot)}`, toQuantity(number));
      return { time, words: await Promise.all(slots.map(readWord)) };
    },
  };
}
