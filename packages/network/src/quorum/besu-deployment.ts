/** Besu on real machines. */
import { isIP } from "node:net";
import { AttestryError } from "@attestry/core";
import type { AlertRule, NetworkDeployment, NodeProgram, NotaryAccess, PlacedNode } from "../deploy/deployment.ts";
import { toJson } from "../deploy/machines.ts";
import { renderShellScript } from "../deploy/shell-script.ts";
import { type EvmNetwork, evmSettingsOf, findGenesisContract } from "../evm/evm-network.ts";
import { besuChecksums, besuReleaseOf } from "../install/releases.ts";
import { formatPlan, nodesOf, withNodes } from "../network-plan.ts";
import { isVersionAtLeast } from "../preflight-checks.ts";
import { listAllowedSenders } from "./allowed-senders.ts";
import {
  type BesuNode,
  formatEnode,
  generateBesuFiles,
  minBesuVersion,
  defaultPorts as ports,
  sendersFileName,
} from "./besu-config.ts";
import { besuVersionOf } from "./besu-versions.ts";

type ChainDefinition = Omit<EvmNetwork, "path">;

const heightMetric = "ethereum_blockchain_height";

/** @param operators as `readOperatorKeys` gives them */
export function describeBesu(
  chain: ChainDefinition,
  operators: ReadonlyMap<string, string> = new Map(),
): NetworkDeployment {
  const { plan, cards, genesis } = chain;
  const ids = new Map(cards.flatMap(({ nodes }) => nodes.map(({ name, id }) => [name, id])));
  const enodeOf = (name: string, host: string): string => {
    const id = ids.get(name);
    if (id === undefined) throw new AttestryError("USAGE", `${name} is in the plan and has no keys yet.`);
    return formatEnode(id, host, ports.peers);
  };
  return {
    id: String(evmSettingsOf(plan).chainId),
    nodes: nodesOf(plan),
    programsOf: (node, allNodes) => [
      programOf(
        node,
        allNodes,
        { genesis, operatorPublicKey: operators.get(node.name), accounts: listAllowedSenders(chain) },
        enodeOf,
      ),
    ],
    metrics: {
      heightQuery: heightMetric,
      peerHeightQuery: "ethereum_best_known_block_number",
      alerts: [ledgerStoppedAlert],
    },
    portStep: 1,
    notaryAccessOf: (member, nodes) => notaryAccessOf(chain, member, nodes),
    hasNotaryFailover: true,
  };
}

const ledgerStoppedAlert: AlertRule = {
  name: "LedgerStopped",
  condition: `max(increase(${heightMetric}[5m])) == 0`,
  duration: "1m",
  severity: "critical",
  summary:
    "No new block for five minutes: more than a third of the validators are away. Start them, then restart all validators.",
};

interface SharedConfig extends Pick<BesuNode, "genesis" | "operatorPublicKey"> {
  /** The accounts that may send; undefined if anyone may. */
  readonly accounts: readonly string[] | undefined;
}

function programOf(
  node: PlacedNode,
  allNodes: readonly PlacedNode[],
  { accounts, ...sharedConfig }: SharedConfig,
  enodeOf: (name: string, host: string) => string,
): NodeProgram {
  const { name, member, host } = node;
  const version = besuVersionOf(node);
  checkBesuVersion(version);
  const dialHostOf = (placedNode: PlacedNode): string => placedNode.podName ?? placedNode.host;
  const peers = allNodes.map((placedNode) => enodeOf(placedNode.name, dialHostOf(placedNode)));
  const extraAllowedPeers = allNodes.flatMap((placedNode) =>
    (placedNode.outbound ?? []).map((address) => enodeOf(placedNode.name, address)),
  );
  const peerHostNames = allNodes.flatMap((placedNode) =>
    placedNode.name !== name && isIP(dialHostOf(placedNode)) === 0 ? [dialHostOf(placedNode)] : [],
  );
  const { url } = besuReleaseOf(version);
  const distribution = {
    url,
    checksum: besuChecksums[version] ?? `${url}.sha256`,
    folder: "/opt/besu",
    hasTopLevelFolder: true,
  };
  return {
    name,
    product: "besu",
    container: { image: `hyperledger/besu:${version}`, dataFolder: "/var/lib/besu", user: 1000 },
    installation: {
      user: "besu",
      configFolder: "/etc/besu",
      distribution,
      runtimes: [{ command: "java", minVersion: 25 }],
      versionCommand: "bin/besu --version",
    },
    ports: [
      { name: "peers", number: ports.peers, reachableBy: "members", checksSource: true },
      { name: "rpc", number: ports.rpc, reachableBy: "own" },
      { name: "metrics", number: ports.metrics, reachableBy: "own" },
    ],
    health: { port: ports.rpc, livenessPath: "/liveness", readinessPath: "/readiness?minPeers=1&maxBlocksBehind=10" },
    resources: { cpus: 1, memoryGib: 6, maxMemoryGib: 8, diskGib: 128 },
    keys: [{ name, sourcePath: `keys/${member}/${name}.key`, path: "node.key", isHex: true }],
    configure(layout) {
      const senders = accounts && { accounts, folder: layout.dataFolder };
      const files = generateBesuFiles(
        { host, ports, keyFile: `${layout.configFolder}/node.key`, ...sharedConfig, peers, extraAllowedPeers, senders },
        layout,
      );
      const option = `--config-file=${layout.configFolder}/besu.toml`;
      if (peerHostNames.length === 0 && senders === undefined)
        return { files, command: layout.inContainer ? undefined : "/opt/besu/bin/besu", arguments: [option] };
      const copySenders = `cat ${layout.configFolder}/${sendersFileName} >${layout.dataFolder}/${sendersFileName} || exit`;
      const script = renderShellScript("besu-start.sh", {
        NAMES: peerHostNames.join(" "),
        COPY_SENDERS: senders === undefined ? "" : copySenders,
      });
      return {
        files: { ...files, "start.sh": script },
        command: "/bin/bash",
        arguments: [`${layout.configFolder}/start.sh`, option],
      };
    },
  };
}

/** @throws USAGE */
export function checkBesuVersion(version: string): void {
  if (isVersionAtLeast(version, minBesuVersion)) return;
  throw new AttestryError("USAGE", `Besu ${version} cannot run this chain, which needs ${minBesuVersion} or later.`);
}

/** The public files of a network's folder. */
export function folderFilesOf({ plan, cards, genesis }: ChainDefinition, folder: string): Record<string, string> {
  return {
    [`${folder}/network.yaml`]: formatPlan(plan),
    [`${folder}/genesis.json`]: toJson(genesis),
    // Without indentation, so that the notary's script on Azure stays below 64 KiB with 50 members.
    ...Object.fromEntries(cards.map((card) => [`${folder}/members/${card.name}.json`, `${JSON.stringify(card)}\n`])),
  };
}

function notaryAccessOf(chain: ChainDefinition, member: string, nodes: readonly PlacedNode[]): NotaryAccess {
  const dialedHostOf = ({ name, host }: PlacedNode): string => (isIP(host) === 0 ? `${name}.ledger.internal` : host);
  const plan = withNodes(chain.plan, ({ rpc: _, ...node }) => {
    const reachable = nodes.find(({ name }) => name === node.name);
    return reachable === undefined ? node : { ...node, rpc: `http://${dialedHostOf(reachable)}:${ports.rpc}` };
  });
  const sourcePath = `keys/${member}/account.key`;
  return {
    files: folderFilesOf({ ...chain, plan }, "network"),
    key: { sourcePath, path: `network/${sourcePath}`, isHex: true },
    port: ports.rpc,
    hosts: Object.fromEntries(
      nodes.filter(({ host }) => isIP(host) === 0).map((node) => [dialedHostOf(node), node.host]),
    ),
    ...(findGenesisContract(chain.genesis) === undefined && { contractFile: "network/contract.json" }),
    argumentsOf: (data) => ["--network", `${data}/network`, "--member", member],
  };
}
