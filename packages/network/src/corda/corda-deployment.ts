/**
 * Corda on real machines. One service runs a node and its bridge. On the first member's first machine it also runs
 * Corda's notary.
 */
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { AttestryError } from "@attestry/core";
import { readCordapp } from "@attestry/ledger/corda";
import type { MetricsSpec, NetworkDeployment, NodeProgram, PlacedNode } from "../deploy/deployment.ts";
import { shellQuote } from "../deploy/machines.ts";
import { programPins } from "../install/program-pins.ts";
import { cordaChecksum } from "../install/releases.ts";
import type { NetworkFolder } from "../network-folder.ts";
import { type MemberNode, nodesOf } from "../network-plan.ts";
import { addOpensOptions, loggingConfiguration, uninstrumentedPackages } from "./corda-programs.ts";
import { type CordaNodeCard, findNotaryNode, formatNetworkMap, readCards } from "./member-cards.ts";
import { keyFileOf, secretFileOf } from "./member-keys.ts";
import {
  formatNodeConfiguration,
  formatProperties,
  machinePorts,
  nodeAddressOf,
  notaryNodeName,
  portOffsets,
} from "./node-config.ts";

/** Corda 4.10 needs Java 11, and the CorDapp is compiled where it runs. */
const javaImage = "eclipse-temurin:11.0.25_9-jdk-jammy";

const bridgePort = machinePorts.node + portOffsets.bridge;
const metricsPort = machinePorts.node + portOffsets.metrics;

const metrics: MetricsSpec = {
  alerts: [
    {
      name: "CordaNodeSilent",
      condition: "corda_members == 0",
      duration: "10m",
      severity: "critical",
      summary: "The node does not answer its bridge. Read its log.",
    },
    {
      name: "CordaAnchorsFail",
      condition: "corda_failing_logs > 0",
      duration: "15m",
      severity: "critical",
      summary: "Anchors fail. attestry status says why.",
    },
  ],
};

export async function describeDeployment(network: NetworkFolder): Promise<NetworkDeployment> {
  const cards = await readCards(network);
  const sources = Object.entries(await readCordapp()).filter(([path]) => path.endsWith(".java"));
  const sharedFiles = {
    "network.json": formatNetworkMap(cards, "machines"),
    "run.sh": await readFile(new URL("./run-corda.sh", import.meta.url), "utf8"),
    "cordapp.txt": sources.map(([path, text]) => `//// ${path.split("/").at(-1)}\n${text}`).join(""),
    "log4j.xml": loggingConfiguration,
  };
  const founder = cards.find((card) => findNotaryNode([card]) !== undefined);
  const nodeCards = cards.flatMap(({ nodes }) => nodes);
  return {
    id: createHash("sha256").update(String(founder?.authority)).digest("hex").slice(0, 10),
    nodes: nodesOf(network.plan),
    connectsByName: true,
    metrics,
    programsOf: (node) => [
      programOf(
        node,
        nodeCards.filter(({ name, beside = name }) => beside === node.name),
        sharedFiles,
      ),
    ],
    notaryAccessOf: (member, nearbyNodes) => ({
      files: {},
      key: { sourcePath: secretFileOf("", member, "access"), path: "keys/bridge.access" },
      port: bridgePort,
      hosts: Object.fromEntries(nearbyNodes.map(({ name, host }) => [name, host])),
      argumentsOf: (data) => ["--corda", `https://${nearbyNodes[0]?.name}:${bridgePort}=${data}/keys/bridge.access`],
    }),
  };
}

/** The name that run.sh uses for a node's files and folder. */
const roleOf = ({ name }: CordaNodeCard): string => (name === notaryNodeName ? "notary" : "node");

/** @param hostedNodes The machine's node, and Corda's notary if it runs on the same machine. */
function programOf(
  node: PlacedNode,
  hostedNodes: readonly CordaNodeCard[],
  sharedFiles: Readonly<Record<string, string>>,
): NodeProgram {
  const portOf = (card: CordaNodeCard): number => nodeAddressOf(card, "machines").port;
  return {
    name: node.name,
    product: "corda",
    container: { image: javaImage, dataFolder: "/data", user: 1000 },
    installation: {
      user: "corda",
      configFolder: "/etc/corda",
      runtimes: [{ command: "javac", minVersion: 11, isExact: true }],
    },
    ports: [
      ...hostedNodes.map((card) => ({ name: roleOf(card), number: portOf(card), reachableBy: "members" }) as const),
      { name: "bridge", number: bridgePort, reachableBy: "own" },
      { name: "metrics", number: metricsPort, reachableBy: "own" },
    ],
    health: { port: machinePorts.node },
    resources: { cpus: 1, memoryGib: 1 + hostedNodes.length, maxMemoryGib: 1 + 2 * hostedNodes.length, diskGib: 64 },
    keys: hostedNodes.map((card) => ({
      name: card.name,
      sourcePath: keyFileOf("", node.member, card.name),
      path: `${roleOf(card)}.key`,
    })),
    configure({ configFolder, dataFolder, listenAddress }) {
      const bridge = {
        listen: `${listenAddress}:${bridgePort}`,
        metrics: `${listenAddress}:${metricsPort}`,
        keystore: "certificates/bridge.p12",
      };
      const nodeFiles = hostedNodes.flatMap((card) => [
        [`${roleOf(card)}.conf`, formatNodeConfiguration(card, "machines")],
        [
          `${roleOf(card)}.properties`,
          formatProperties({
            node: `127.0.0.1:${portOf(card) + portOffsets.rpc}`,
            ...(card.name !== notaryNodeName && bridge),
          }),
        ],
      ]);
      const files = { ...sharedFiles, ...Object.fromEntries(nodeFiles), "settings.sh": formatSettings(node) };
      return { files, command: "/bin/bash", arguments: [`${configFolder}/run.sh`, dataFolder] };
    },
  };
}

/** @throws USAGE */
export function checkCordaVersion(version: string): void {
  if (/^4\.10(\.\d+)?$/.test(version)) return;
  const message = `These nodes cannot run Corda ${version}, only 4.10 and its patches: from 4.11 on, Corda cannot open their database.`;
  throw new AttestryError("USAGE", message);
}

function formatSettings({ version = programPins.corda.version }: MemberNode): string {
  checkCordaVersion(version);
  const checksum = version === programPins.corda.version ? cordaChecksum : "";
  return formatProperties({
    version,
    checksum,
    opened: `(${addOpensOptions.join(" ")})`,
    plain_code: shellQuote(uninstrumentedPackages),
  });
}
