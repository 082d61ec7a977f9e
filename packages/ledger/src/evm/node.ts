/** Ledgers' nodes, reached by JSON-RPC, in the form that core uses to check anchors. */
import { decodeHex } from "@attestry/core";
import type { LedgerNode } from "@attestry/core/client";
import { openRpc, parseQuantity, toQuantity } from "./rpc.ts";

/** @throws USAGE for an invalid address */
export function openLedgerNodes(urls: readonly string[]): readonly LedgerNode[] {
  return urls.map(openLedgerNode);
}

function openLedgerNode(url: string): LedgerNode {
  const rpc = openRpc(url);
  return {
    host: new URL(url).host,
    chainId: async () => Number(parseQuantity(await rpc.call("eth_chainId", []), "the chain id")),
    async blockHash(number) {
      const block = await rpc.call("eth_getBlockByNumber", [toQuantity(number), false]);
      const hash = typeof block === "object" && block !== null && "hash" in block ? block.hash : undefined;
      return typeof hash === "string" && /^0x[0-9a-f]{64}$/.test(hash) ? decodeHex(hash.slice(2)) : undefined;
    },
  };
}
