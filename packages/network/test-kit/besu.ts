/**
 * Models how Besu 26.8.0 reads a node's generated files: its start-up checks, default limits and allowlist. Each rule
 * names the class in github.com/besu-eth/besu that implements it.
 */
import { isIP } from "node:net";

export interface BesuLimits {
  /** The widest range of blocks in `eth_getLogs`; 0 for any. */
  readonly logRange: number;
  /** Open connections to JSON-RPC. */
  readonly connections: number;
}

/** The defaults from Besu's ApiConfigurationOptions and JsonRpcConfiguration. */
export const defaultLimits: BesuLimits = { logRange: 5000, connections: 80 };

export interface StartedBesu {
  readonly limits: BesuLimits;
  /** Seconds between its blocks while there is no transaction (BlockTimer). */
  readonly idlePeriod: number;
  /** The hosts that it dials. */
  readonly dials: readonly string[];
  /** The hosts that it accepts connections from. It compares address and port, not keys (EnodeURLImpl.sameListeningEndpoint). */
  readonly admits: readonly string[];
  /** The accounts whose transactions it takes; undefined for any. */
  readonly senders: readonly string[] | undefined;
}

const hostOf = (enode: string): string => /@\[?(.*?)\]?:\d+$/.exec(enode)?.[1] ?? "";

function parseToml(text: string): Record<string, unknown> {
  const lines = text.split("\n").filter((line) => line !== "");
  return Object.fromEntries(lines.map((line) => [line.split("=")[0], JSON.parse(line.slice(line.indexOf("=") + 1))]));
}

/**
 * @param read Reads a file in the node's folder, given its name.
 * @throws an error with Besu's own message, if Besu would not start
 */
export function startBesu(read: (name: string) => string): StartedBesu {
  const settings = parseToml(read("besu.toml"));
  // P2PDiscoveryOptions.validateHost; Xdns-enabled does not change it.
  const host = String(settings["p2p-host"] ?? "127.0.0.1");
  if (isIP(host) === 0) throw new Error(`The provided --p2p-host is invalid: ${host}`);
  // EnodeURLImpl.Builder.ipAddress
  const dials = (JSON.parse(read("static-nodes.json")) as string[]).map(hostOf);
  const admits = (parseToml(read("allowed-nodes.toml"))["nodes-allowlist"] as string[]).map(hostOf);
  if (settings["Xdns-enabled"] !== true && [...dials, ...admits].some((one) => isIP(one) === 0))
    throw new Error("Invalid ip address.");
  // BesuCommand.ensureAllNodesAreInAllowlist
  if (settings["permissions-nodes-config-file-enabled"] === true && dials.some((one) => !admits.includes(one)))
    throw new Error("Specified node(s) not in nodes-allowlist");
  // `profile` sets no limit here: AbstractConfigurationFinder takes it from the command line or the environment alone.
  const limits = {
    logRange: Number(settings["rpc-max-logs-range"] ?? defaultLimits.logRange),
    connections: Number(settings["rpc-http-max-active-connections"] ?? defaultLimits.connections),
  };
  const { qbft } = JSON.parse(read("genesis.json")).config;
  const idlePeriod = Math.max(qbft.blockperiodseconds, qbft.emptyblockperiodseconds ?? 0);
  return { limits, idlePeriod, dials, admits, senders: readSenders(settings, read) };
}

/** AccountLocalConfigPermissioningController writes the list back as it reads it. Only the data folder is writable. */
function readSenders(settings: Record<string, unknown>, read: (name: string) => string): string[] | undefined {
  if (settings["permissions-accounts-config-file-enabled"] !== true) return undefined;
  const file = String(settings["permissions-accounts-config-file"]);
  if (!file.startsWith(`${settings["data-path"]}/`)) throw new Error("ERROR_ALLOWLIST_PERSIST_FAIL");
  if (!read("start.sh").includes(`>${file}`)) throw new Error(`Configuration file does not exist: ${file}`);
  const senders = parseToml(read("allowed-accounts.toml"))["accounts-allowlist"] as string[];
  if (new Set(senders.map((sender) => sender.toLowerCase())).size < senders.length)
    throw new Error("ERROR_DUPLICATED_ENTRY");
  return senders;
}
