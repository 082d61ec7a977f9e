/** Ledgers' nodes, reached by JSON-RPC, in the form that core uses to check anchors. */

import { decodeHex } from "@attestry/core";
import type { LedgerNode } from "@attestry/core/client";
import { v } from "@attestry/core/internal/schema";
import { count, read } from "./answers.ts";
import { openRpc, toQuantity } from "./rpc.ts";

const hashed = v.object({ hash: v.pipe(v.string(), v.regex(/^0x[0-9a-f]{64}$/)) });

/** @throws USAGE for an invalid address */
export function openLedgerNodes(urls: readonly string[]): readonly LedgerNode[] {
  return urls.map(openLedgerNode);
}

function openLedgerNode(url: string): LedgerNode {
  const rpc = openRpc(url);
  return {
    host: new URL(url).host,
    chainId: () => read(rpc, count, "eth_chainId"),
    async blockHash(number) {
      const block = await rpc.call("eth_getBlockByNumber", [toQuantity(number), false]);
      return v.is(hashed, block) ? decodeHex(block.hash.slice(2)) : undefined;
    },
  };
}
