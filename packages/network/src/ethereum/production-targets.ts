/**
 * Deployment files for a geth trial. Real machines run Besu: a new chain with the trial's members and nodes, and new
 * keys, since the trial's have run in programs that may leak them. Each member gets a network folder of kind `quorum`,
 * with only its own keys.
 */

import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { v } from "@attestry/core/internal/schema";
import { createDeploymentTargets } from "../deploy/deployment-targets.ts";
import { mergeIntoFolder } from "../deploy/machines.ts";
import { createChain } from "../evm/evm-keys.ts";
import { type EvmNetwork, evmPathsOf, evmSettingsOf, loadEvmNetwork } from "../evm/evm-network.ts";
import { programPins } from "../install/program-pins.ts";
import { findJson, type NetworkFolder, writeJson } from "../network-folder.ts";
import type { DeploymentFileOptions, GeneratedFiles, NetworkKind } from "../network-kind.ts";
import { checkVersion, withNodes } from "../network-plan.ts";
import { describeBesu, folderFilesOf } from "../quorum/besu-deployment.ts";
import { findBesuUpgradeAdvice } from "../quorum/besu-versions.ts";
import { readOperatorKeys } from "../quorum/operator-auth.ts";
import { createQbftGenesis } from "../quorum/qbft-genesis.ts";

const besuTargets = createDeploymentTargets(async (folder) => {
  const chain = await loadEvmNetwork(folder);
  return { ...describeBesu(chain, readOperatorKeys(chain)), topLevelFiles: memberFoldersOf(chain) };
});

export const productionTargets: NetworkKind["targets"] = Object.fromEntries(
  Object.entries(besuTargets).map(([target, generate]) => [
    target,
    async (trial: NetworkFolder, options: DeploymentFileOptions): Promise<GeneratedFiles> => {
      const { relativePath, chain } = await ensureProductionChain(trial);
      const files = await generate(chain, options);
      const note = [files.note, findBesuUpgradeAdvice(chain)].filter(Boolean).join("\n");
      return {
        ...files,
        note,
        keys: files.keys.map((key) => ({ ...key, sourcePath: `${relativePath}/${key.sourcePath}` })),
      };
    },
  ]),
);

/** The new chain's folder, inside the trial's keys folder. It is created once for each set of nodes. @throws USAGE */
async function ensureProductionChain(trial: NetworkFolder): Promise<{ relativePath: string; chain: NetworkFolder }> {
  const memberWithoutKeys = trial.plan.members.find(
    ({ name }) => !existsSync(evmPathsOf(trial.path).accountKeyFile(name)),
  );
  if (memberWithoutKeys !== undefined) {
    const message = `Real machines need new keys, and ${memberWithoutKeys.name} makes its own. Run attestry network new --kind quorum, and invite it.`;
    throw new AttestryError("USAGE", message);
  }
  const chainId = evmSettingsOf(trial.plan).chainId + 1; // so that the trial's transactions cannot be replayed there
  const settings = { ...evmSettingsOf(trial.plan), chainId, maySend: "members" };
  const plan = { ...trial.plan, kind: "quorum", settings } as const;
  const names = JSON.stringify(plan.members.map(({ name, nodes }) => [name, nodes.map((node) => node.name)]));
  const relativePath = `keys/.for-real-${createHash("sha256").update(names).digest("hex").slice(0, 8)}`;
  const chain = { path: join(trial.path, relativePath), plan };
  const versionFile = join(chain.path, "besu-version.json");
  if (!existsSync(evmPathsOf(chain.path).genesisFile)) {
    await rm(chain.path, { recursive: true, force: true }); // left by an interrupted run
    await mkdir(chain.path, { recursive: true, mode: 0o700 });
    await writeJson(versionFile, programPins.besu.version);
    await createChain(chain, createQbftGenesis);
  }
  const version = await findJson(versionFile, v.string());
  if (version === undefined) return { relativePath, chain }; // made before versions were recorded
  const versionedPlan = withNodes(plan, (node) => ({ ...node, version: node.version ?? checkVersion(version) }));
  return { relativePath, chain: { ...chain, plan: versionedPlan } };
}

function memberFoldersOf(chain: EvmNetwork): GeneratedFiles {
  const folders = chain.cards.map(({ name, nodes }) => {
    const keys = ["account", ...nodes.map((node) => node.name)].map((node) => {
      const sourcePath = `keys/${name}/${node}.key`;
      return { node, sourcePath, path: `network/${sourcePath}` };
    });
    return mergeIntoFolder(name, { files: folderFilesOf(chain, "network"), keys });
  });
  const note =
    "geth is for trials. These files run Besu: a new chain with the same members, and new keys. From now on each member uses its folder MEMBER/network there.";
  return { ...mergeIntoFolder("", ...folders), note };
}
