/**
 * The files that every node of a QBFT network needs, on any target: Besu's genesis block, settings, peers and allow
 * list.
 */
import { isIP } from "node:net";
import type { ProgramLayout } from "../deploy/deployment.ts";
import { toJson } from "../deploy/machines.ts";
import { placeholderOperatorKey, publicMethods } from "./operator-auth.ts";

/**
 * Earlier versions of Besu reject this genesis block, or leave transactions from unfunded accounts out of their blocks.
 */
export const minBesuVersion = "26.7.1";

export type BesuPorts = Readonly<Record<"peers" | "rpc" | "metrics", number>>;

export const defaultPorts: BesuPorts = { peers: 30303, rpc: 8545, metrics: 9545 };

export function formatEnode(id: string, host: string, port: number): string {
  return `enode://${id}@${isIP(host) === 6 ? `[${host}]` : host}:${port}`;
}

export interface BesuNode {
  /** The host at which the other nodes reach this node. */
  readonly host: string;
  readonly ports: BesuPorts;
  /** The file with the node's private key. */
  readonly keyFile: string;
  readonly genesis: object;
  /** The key of its operator's tokens, if that is known here: PEM. */
  readonly operatorPublicKey: string | undefined;
  /** All nodes, including this one, as `formatEnode` URLs. */
  readonly peers: readonly string[];
  /** Further `formatEnode` URLs to allow: the nodes of `peers` at the other addresses that their connections come from. */
  readonly extraAllowedPeers?: readonly string[];
  /** Undefined if anyone may send transactions. */
  readonly senders?: AllowedSenders | undefined;
}

export interface AllowedSenders {
  readonly accounts: readonly string[];
  /**
   * Where Besu finds `sendersFileName`. Besu rewrites that file whenever it reads it, and does not start if it cannot
   * (AccountLocalConfigPermissioningController). So the folder must be writable.
   */
  readonly folder: string;
}

export const sendersFileName = "allowed-accounts.toml";

/**
 * The files in the node's folder `configFolder`. The ports for administrators and notaries are for its own machine or cluster
 * only.
 */
export function generateBesuFiles(
  node: BesuNode,
  { configFolder, dataFolder, listenAddress, inContainer }: ProgramLayout,
): Record<string, string> {
  const { host, ports, peers, extraAllowedPeers = [], senders } = node;
  const isTrial = host === "127.0.0.1";
  const hasHostNames = peers.some((peer) => !/@(\[.*\]|[\d.]+):\d+$/.test(peer));
  const settings = {
    // Besu ignores a `profile` in this file, so each setting is spelled out.
    "data-path": dataFolder,
    "data-storage-format": "BONSAI",
    "sync-mode": "FULL",
    "genesis-file": `${configFolder}/genesis.json`,
    "node-private-key-file": node.keyFile,
    "static-nodes-file": `${configFolder}/static-nodes.json`,
    "permissions-nodes-config-file-enabled": !isTrial,
    "permissions-nodes-config-file": `${configFolder}/allowed-nodes.toml`,
    ...(senders && {
      "permissions-accounts-config-file-enabled": true,
      "permissions-accounts-config-file": `${senders.folder}/${sendersFileName}`,
    }),
    // All peers are static, so a node need not advertise itself. Besu refuses to start with a name as `p2p-host`.
    ...(isIP(host) !== 0 && { "p2p-host": host }),
    "p2p-port": ports.peers,
    ...(isTrial && { "p2p-interface": host }),
    "nat-method": "NONE",
    "discovery-enabled": false,
    "remote-connections-limit-enabled": false,
    ...(hasHostNames && { "Xdns-enabled": true, "Xdns-update-enabled": true }),
    "min-gas-price": 0,
    "rpc-http-enabled": true,
    "rpc-http-host": listenAddress,
    "rpc-http-port": ports.rpc,
    "rpc-http-api": ["ETH", "NET", "WEB3", "QBFT", "ADMIN", "PERM"],
    "rpc-http-authentication-enabled": true,
    "rpc-http-authentication-jwt-public-key-file": `${configFolder}/operator.pem`,
    "rpc-http-authentication-jwt-algorithm": "ES256",
    "rpc-http-api-methods-no-auth": publicMethods,
    "rpc-http-max-active-connections": 300,
    "rpc-max-logs-range": 0, // no limit: the default of 5,000 blocks covers only 83 minutes
    "host-allowlist": inContainer ? ["*"] : ["localhost", "127.0.0.1"],
    "metrics-enabled": true,
    "metrics-host": listenAddress,
    "metrics-port": ports.metrics,
  };
  return {
    "besu.toml": Object.entries(settings)
      .map(([name, value]) => `${name}=${JSON.stringify(value)}\n`)
      .join(""),
    "genesis.json": toJson(node.genesis),
    "operator.pem": node.operatorPublicKey ?? placeholderOperatorKey,
    "static-nodes.json": toJson(peers),
    "allowed-nodes.toml": `nodes-allowlist=${JSON.stringify([...peers, ...extraAllowedPeers])}\n`,
    ...(senders && { [sendersFileName]: `accounts-allowlist=${JSON.stringify(senders.accounts)}\n` }),
  };
}
