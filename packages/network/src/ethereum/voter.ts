/** Casts validator votes at a geth node (Clique, EIP-225), over its admin socket. */
import { count, read } from "@attestry/ledger/internal/answers";
import { address, addresses, blockName, peerIds, type Voter, votesInSnapshot } from "../evm/voter.ts";
import { ipcNode } from "./ipc.ts";

export function cliqueVoter(ipc: string): Voter {
  const node = ipcNode(ipc);
  return {
    validators: (block) => read(node, addresses, "clique_getSigners", blockName(block)),
    async propose(validator, join) {
      await node.call("clique_propose", [validator, join]);
    },
    countVotes: (validator, join) => read(node, votesInSnapshot(validator, join), "clique_getSnapshot"),
    newest: () => read(node, count, "eth_blockNumber"),
    makerOf: (block) => read(node, address, "clique_getSigner", blockName(block)),
    peers: () => read(node, peerIds, "admin_peers"),
  };
}
