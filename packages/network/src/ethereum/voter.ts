/** Casts validator votes at a geth node (Clique, EIP-225), over its admin socket. */
import { blockName, type Voter, votesInSnapshot } from "../evm/voter.ts";
import { readPeers } from "./geth.ts";
import { callIpc } from "./ipc.ts";

export function cliqueVoter(ipc: string): Voter {
  return {
    async validators(block) {
      return ((await callIpc(ipc, "clique_getSigners", [blockName(block)])) as string[]).map((address) =>
        address.toLowerCase(),
      );
    },
    async propose(validator, join) {
      await callIpc(ipc, "clique_propose", [validator, join]);
    },
    async countVotes(validator, join) {
      return votesInSnapshot(await callIpc(ipc, "clique_getSnapshot"), validator, join);
    },
    newest: async () => Number(await callIpc(ipc, "eth_blockNumber")),
    makerOf: async (block) => String(await callIpc(ipc, "clique_getSigner", [blockName(block)])).toLowerCase(),
    peers: async () => [...(await readPeers(ipc)).others],
  };
}
