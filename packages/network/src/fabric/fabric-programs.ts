/** The three programs of a node, wherever it runs: orderer, peer, and the chaincode beside the peer. */
import type { NodeProgram } from "../deploy/deployment.ts";
import { renderShellScript } from "../deploy/shell-script.ts";
import { programPins } from "../install/program-pins.ts";
import { fabricChecksums, fabricUrlOf } from "../install/releases.ts";
import { nodeImage } from "../node-image.ts";
import type { ChaincodePackage } from "./chaincode.ts";
import { defaultPorts, type FabricRole, hostNameOf } from "./fabric-addresses.ts";
import { mspFilesOf, ordererEnvironmentOf, peerEnvironmentOf } from "./fabric-environment.ts";
import { type FabricCard, keyPathOf } from "./fabric-members.ts";
import type { FabricNode } from "./fabric-network.ts";

export interface FabricProgramContext {
  readonly members: readonly FabricCard[];
  readonly chaincode: ChaincodePackage;
  /** Where Fabric's distribution is unpacked. */
  readonly home: string;
}

export function programsOf(node: FabricNode, context: FabricProgramContext): NodeProgram[] {
  return [
    describeFabricProgram("orderer", node, context),
    describeFabricProgram("peer", node, context),
    describeChaincodeProgram(node, context),
  ];
}

function describeFabricProgram(
  role: FabricRole,
  node: FabricNode,
  { members, home }: FabricProgramContext,
): NodeProgram {
  const { member, ports = defaultPorts, version = programPins.fabric.version } = node;
  const url = fabricUrlOf("linux-x64", version);
  const knownChecksum = version === programPins.fabric.version && { checksum: fabricChecksums["linux-x64"] };
  const keyFileOf = (name: string, path: string) => ({ name, sourcePath: keyPathOf(member.name, name), path });
  const isPeer = role === "peer";
  return {
    name: hostNameOf(role, node.name),
    product: `fabric-${role}`,
    container: { image: `hyperledger/fabric-${role}:${version}`, dataFolder: "/var/hyperledger/production" },
    installation: {
      user: "fabric",
      configFolder: `/etc/fabric/${role}`,
      distribution: { url, ...knownChecksum, folder: home },
      versionCommand: `bin/${role} version`,
    },
    ports: [
      { name: "members", number: ports[role], reachableBy: "members" },
      isPeer
        ? { name: "callback", number: ports.callback, reachableBy: "node" }
        : { name: "admin", number: ports.admin, reachableBy: "own" },
      { name: "metrics", number: ports[`${role}Health`], reachableBy: "own" },
    ],
    health: { port: ports[`${role}Health`], livenessPath: "/healthz" },
    resources: { cpus: 0.5, memoryGib: 1, maxMemoryGib: 4, diskGib: 64 },
    keys: [
      keyFileOf(`${node.name}-${role}`, "msp/keystore/key.pem"),
      keyFileOf(`${node.name}-${role}-tls`, "tls/server.key"),
    ],
    configure(layout) {
      const files = {
        ...mspFilesOf(member, node[role]),
        "tls/server.crt": node[`${role}Tls`],
        ...(!isPeer && { "tls/members.crt": members.map(({ tlsAuthority }) => tlsAuthority).join("") }),
      };
      const environment = isPeer ? peerEnvironmentOf(node, layout, home) : ordererEnvironmentOf(node, layout);
      if (layout.inContainer) return { files, environment, arguments: [] };
      return {
        files,
        environment: { FABRIC_CFG_PATH: `${home}/config`, ...environment },
        command: `${home}/bin/${role}`,
        arguments: isPeer ? ["node", "start"] : [],
      };
    },
  };
}

function describeChaincodeProgram(
  { name, ports = defaultPorts }: FabricNode,
  { chaincode }: FabricProgramContext,
): NodeProgram {
  return {
    name: hostNameOf("chaincode", name),
    product: "fabric-chaincode",
    container: { image: nodeImage, dataFolder: "/data", user: 1000 },
    installation: {
      user: "chaincode",
      configFolder: "/etc/fabric/chaincode",
      runtimes: [
        { command: "node", minVersion: 24 },
        { command: "npm", minVersion: 7 },
      ],
    },
    ports: [{ name: "chaincode", number: ports.chaincode, reachableBy: "node" }],
    health: { port: ports.chaincode },
    resources: { cpus: 0.1, memoryGib: 0.25, maxMemoryGib: 1, diskGib: 1 },
    keys: [],
    configure: ({ configFolder, dataFolder, listenAddress }) => ({
      files: { ...chaincode.files, "start.sh": renderShellScript("fabric-chaincode.sh") },
      command: "/bin/sh",
      arguments: [`${configFolder}/start.sh`, dataFolder, `${listenAddress}:${ports.chaincode}`, chaincode.id],
    }),
  };
}
