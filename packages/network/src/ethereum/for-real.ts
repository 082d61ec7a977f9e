/**
 * Deployment files for a geth trial. geth 1.13 gets no more fixes, so real machines run Besu: a new chain with the
 * trial's members, nodes and keys. Each member gets a network folder of kind `quorum`, with only its own keys.
 */
import { inFolder } from "../deploy/machines.ts";
import { targetsOf } from "../deploy/targets.ts";
import { type EvmNetwork, openCards, settingsOf } from "../evm/cards.ts";
import type { MadeFiles, NetworkKind } from "../kind.ts";
import { describeBesu, folderFiles } from "../quorum/deployment.ts";
import { makeGenesis } from "../quorum/genesis.ts";

export const targets: NetworkKind["targets"] = targetsOf(async (folder) => {
  const { cards } = await openCards(folder);
  const chainId = settingsOf(folder.plan).chainId + 1; // so that the trial's transactions cannot be replayed there
  const plan = { ...folder.plan, kind: "quorum", settings: { ...settingsOf(folder.plan), chainId } } as const;
  const chain = { ...folder, plan, cards, genesis: makeGenesis(plan, cards) };
  return { ...describeBesu(chain), beside: foldersOf(chain) };
});

function foldersOf(chain: EvmNetwork): MadeFiles {
  const folders = chain.cards.map(({ name, nodes }) => {
    const keys = ["account", ...nodes.map((node) => node.name)].map((node) => {
      const from = `keys/${name}/${node}.key`;
      return { node, from, path: `network/${from}` };
    });
    return inFolder(name, { files: folderFiles(chain, "network"), keys });
  });
  const note =
    "geth is for trials. These files run Besu: a new chain with the same members and keys. From now on each member uses its folder MEMBER/network there.";
  return { ...inFolder("", ...folders), note };
}
