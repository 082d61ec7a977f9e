/** Runs a node of geth, for trials on one machine. Only 1.13 and earlier make blocks without a beacon node. */

import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { AttestryError } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { looseObject } from "@attestry/core/internal/schema";
import { callRpc } from "@attestry/ledger/internal/answers";
import { type EvmNetwork, type EvmNodeCard, evmPathsOf, evmSettingsOf, listLocalNodes } from "../evm/evm-network.ts";
import { peerIdsSchema } from "../evm/validator-voter.ts";
import { stringFields } from "../field-schemas.ts";
import { findPorts } from "../free-ports.ts";
import { clonePathOf } from "../install/clone-programs.ts";
import { createInstallHintOptions, findInstalledGeth } from "../install/install-program.ts";
import { type NetworkFolder, networkPathsOf, writeFileAtomic } from "../network-folder.ts";
import {
  awaitAllStarts,
  findRunningProcess,
  logFileOf,
  type ProcessRecord,
  readLastProcess,
  startProcess,
} from "../node-process.ts";
import { callIpc, createIpcCaller } from "./ipc.ts";
import { formatKeystore, keystorePassword } from "./keystore.ts";
import { startWithAllBlocks } from "./restore-blocks.ts";

const execFileAsync = promisify(execFile);

export interface Geth {
  readonly program: string;
  readonly version: string;
  /** Whether it is an old version, which signs blocks itself. */
  readonly canSignBlocks: boolean;
}

/**
 * Finds geth: $ATTESTRY_GETH if it is set; otherwise a clone's own, or the one that `attestry install` got.
 * @param hasBeacon whether a beacon node makes the blocks. Then any version will do, and a current one comes first.
 * @throws UNAVAILABLE_LEDGER saying how to install geth
 */
export async function findGeth(hasBeacon = false): Promise<Geth> {
  const envPath = process.env["ATTESTRY_GETH"];
  const ownPaths = [hasBeacon ? clonePathOf("current-geth/geth") : undefined, clonePathOf("geth"), findInstalledGeth()];
  const program = (envPath ? [envPath] : ownPaths).find((path) => path !== undefined && existsSync(path));
  const installHint = `${hasBeacon ? "in a clone, scripts/get-geth.sh current" : "attestry install geth"} gets it, or name yours in $ATTESTRY_GETH`;
  const requiredVersion = hasBeacon ? "1.17.10" : "1.13.15";
  const errorOptions = envPath || hasBeacon ? {} : createInstallHintOptions("geth");
  if (program === undefined) {
    const problem = envPath
      ? `There is no ${envPath}, which $ATTESTRY_GETH names.`
      : "Attestry has no geth of its own here.";
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      `${problem} A trial network runs version ${requiredVersion}: ${installHint}.`,
      errorOptions,
    );
  }
  const { stdout } = await execFileAsync(program, ["version"]).catch((cause: unknown) => {
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      `${program} does not run. Use geth ${requiredVersion}: ${installHint}.`,
      { cause },
    );
  });
  const version = /^Version: (\S+)/m.exec(stdout)?.[1] ?? "of unknown version";
  const canSignBlocks = /^1\.1[0-3]\./.test(version);
  if (canSignBlocks || hasBeacon) return { program, version, canSignBlocks };
  const reason = "From 1.14 on, geth needs a second program to make blocks, as with --consensus stake.";
  throw new AttestryError(
    "UNAVAILABLE_LEDGER",
    `${program} is geth ${version}. ${reason} Use 1.13.15: ${installHint}.`,
    errorOptions,
  );
}

export function gethWarningOf({ version, canSignBlocks }: Geth): string | undefined {
  return canSignBlocks
    ? `geth ${version} has published vulnerabilities. Use this network only for trials, on this machine.`
    : undefined;
}

export function hasGeth(): Promise<boolean> {
  return findGeth().then(Boolean, fallbackIf(hasCode("UNAVAILABLE_LEDGER"), false));
}

/** Starts this machine's stopped nodes, and connects them to one another and to `remotePeers`. */
export async function startGethNodes(
  geth: Geth,
  network: EvmNetwork,
  remotePeers: readonly string[] = [],
): Promise<ProcessRecord[]> {
  const processes = await awaitAllStarts(
    listLocalNodes(network).map(async ({ member, node }) => {
      const folder = networkPathsOf(network.path).nodeFolder(node.name);
      const start = (): Promise<ProcessRecord> => startNode(geth, { network, member, node });
      const runningRecord = await findRunningProcess(folder);
      return runningRecord ?? (geth.canSignBlocks ? startWithAllBlocks(geth.program, folder, start) : start());
    }),
  );
  await connectNodes(processes, remotePeers);
  return processes;
}

const listeningPattern = /HTTP server started\s.*endpoint=(?:http:\/\/)?([0-9.:]+)/;

interface NodeRef {
  readonly network: EvmNetwork;
  readonly member: string;
  readonly node: EvmNodeCard;
}

async function startNode(
  { program: geth, canSignBlocks }: Geth,
  { network, member, node }: NodeRef,
): Promise<ProcessRecord> {
  const paths = evmPathsOf(network.path);
  const folder = networkPathsOf(network.path).nodeFolder(node.name);
  const keyPath = paths.nodeKeyFile(member, node.name);
  const keystore = `${keyPath}store`;
  const folderArguments = ["--datadir", folder, "--keystore", keystore];
  const passwordPath = join(keystore, "password");
  // Without a log, init may have been interrupted. geth would then start on the public chain.
  if (!existsSync(join(folder, "geth", "chaindata")) || !existsSync(logFileOf(folder))) {
    await mkdir(folder, { recursive: true });
    await execFileAsync(geth, ["init", "--datadir", folder, paths.genesisFile]);
  }
  if (canSignBlocks && !existsSync(passwordPath)) {
    await rm(keystore, { recursive: true, force: true }); // left over from an interrupted start
    const text = formatKeystore((await readFile(keyPath, "utf8")).trim(), node.validator);
    await writeFileAtomic(join(keystore, "key.json"), text, 0o600);
    await writeFileAtomic(passwordPath, `${keystorePassword}\n`, 0o600);
  }
  const configPath = join(folder, "geth.toml");
  const { chainId } = evmSettingsOf(network.plan);
  const ipc = join(await mkdtemp(join(tmpdir(), "attestry-")), "ipc"); // a socket's path may have no more than 107 bytes
  const options = {
    folder,
    program: geth,
    ipc,
    // Also waits for the account to be unlocked. geth listens before it can sign; if it is asked to make a block in
    // between, it fails and then waits for the other nodes forever.
    readySignal: new RegExp(`${listeningPattern.source}${canSignBlocks ? "[^]*Unlocked account" : ""}`),
  };
  const start = async (httpPort: string, peerPort: string): Promise<ProcessRecord> => {
    await writeFileAtomic(configPath, formatGethConfig(chainId, peerPort));
    const baseArguments = argumentsOf({ configPath, ipc, keyPath, httpPort });
    const signingArguments = ["--miner.etherbase", node.validator, "--miner.gasprice", "0", "--unlock", node.validator];
    // By default, geth keeps recent state only in memory, and a power cut takes the chain back to the last clean stop.
    const extraArguments = canSignBlocks
      ? [...signingArguments, "--password", passwordPath, "--allow-insecure-unlock", "--gcmode", "archive"]
      : [];
    const record = await startProcess({
      ...options,
      arguments: [...folderArguments, ...baseArguments, ...extraArguments],
    });
    await writeFileAtomic(configPath, formatGethConfig(chainId, new URL((await readPeers(ipc)).ownAddress).port));
    return record;
  };
  const lastRecord = await readLastProcess(folder);
  // Notaries know the RPC port and other members' nodes the peer port, so both are reused if they are free.
  const peerPort = await readPeerPort(configPath);
  const isPortInUse = (error: unknown) =>
    error instanceof AttestryError && /address already in use/.test(error.message);
  const retryWithPorts = (httpPort: string, peers: string) => (error: unknown) => {
    if (isPortInUse(error)) return start(httpPort, peers);
    throw error;
  };
  const httpPort = lastRecord === undefined ? "0" : new URL(lastRecord.url).port;
  return start(httpPort, peerPort).catch(retryWithPorts("0", peerPort)).catch(retryWithPorts("0", "0"));
}

/** Returns "0" if the node has no peer port yet. */
async function readPeerPort(configPath: string): Promise<string> {
  const text = existsSync(configPath) ? await readFile(configPath, "utf8") : "";
  return /^ListenAddr = "127\.0\.0\.1:(\d+)"$/m.exec(text)?.[1] ?? "0";
}

/** Determines the addresses at which other nodes will reach these nodes. A node that never ran gets a free port. */
export async function planAddresses({ path, plan }: NetworkFolder, nodes: readonly EvmNodeCard[]): Promise<string[]> {
  const freePorts = await findPorts(["peers"], nodes.length);
  return Promise.all(
    nodes.map(async ({ name, id }, index) => {
      const config = join(networkPathsOf(path).nodeFolder(name), "geth.toml");
      if (!existsSync(config))
        await writeFileAtomic(config, formatGethConfig(evmSettingsOf(plan).chainId, String(freePorts[index]?.peers)));
      return `enode://${id}@127.0.0.1:${await readPeerPort(config)}`;
    }),
  );
}

/** geth's configuration file, which is the only way to bind the peer port to a single address. */
function formatGethConfig(chainId: number, peerPort: string): string {
  return `[Eth]
NetworkId = ${chainId}

[Node.P2P]
ListenAddr = "127.0.0.1:${peerPort}"
NoDiscovery = true
MaxPeers = 60
`;
}

interface GethArguments {
  readonly configPath: string;
  readonly ipc: string;
  readonly keyPath: string;
  readonly httpPort: string;
}

function argumentsOf({ configPath, ipc, keyPath, httpPort }: GethArguments): string[] {
  return [
    ...["--config", configPath, "--nodekey", keyPath, "--nat", "none", "--syncmode", "full", "--cache", "64"],
    // The HTTP port serves no admin calls; they go through the IPC socket.
    ...["--http", "--http.addr", "127.0.0.1", "--http.port", httpPort, "--http.api", "eth,net,web3", "--ipcpath", ipc],
    ...["--authrpc.addr", "127.0.0.1", "--authrpc.port", "0"],
  ];
}

/** Connects all nodes to one another and to other members' nodes; existing connections are kept. */
async function connectNodes(processes: readonly ProcessRecord[], remotePeers: readonly string[]): Promise<void> {
  const localAddresses = await Promise.all(processes.map(async ({ ipc }) => (await readPeers(ipc)).ownAddress));
  const dial = (shouldDial: (from: number, to: number) => boolean): Promise<unknown> =>
    Promise.all(
      processes.flatMap(({ ipc }, from) =>
        localAddresses
          .filter((_, to) => shouldDial(from, to))
          .map((address) => callIpc(ipc, "admin_addPeer", [address])),
      ),
    );
  await Promise.all(
    processes.flatMap(({ ipc }) => remotePeers.map((address) => callIpc(ipc, "admin_addPeer", [address]))),
  );
  // Two nodes that dial each other at once refuse each other and retry after half a minute, so only one node of each
  // pair dials at first. On a busy machine connecting takes a while.
  await dial((from, to) => from < to);
  if (await waitUntilConnected(processes, 10_000)) return;
  await dial((from, to) => from > to);
  await waitUntilConnected(processes, 60_000);
}

function waitUntilConnected(processes: readonly ProcessRecord[], timeoutMs: number): Promise<boolean> {
  const hasAllPeers = async ({ ipc }: ProcessRecord) => (await readPeers(ipc)).peerIds.length >= processes.length - 1;
  return waitFor(async () => (await Promise.all(processes.map(hasAllPeers))).every(Boolean), timeoutMs, 50);
}

/** The node's own address, and the ids of the nodes that it is connected to. */
export async function readPeers(
  ipc: string,
): Promise<{ readonly ownAddress: string; readonly peerIds: readonly string[] }> {
  const { enode } = await callRpc(createIpcCaller(ipc), looseObject(stringFields("enode")), "admin_nodeInfo");
  return { ownAddress: enode, peerIds: await callRpc(createIpcCaller(ipc), peerIdsSchema, "admin_peers") };
}

/**
 * Call this after the nodes are connected: nodes that made blocks in isolation could each wait for the others forever.
 */
export async function startSigning({ ipc }: ProcessRecord): Promise<void> {
  await callIpc(ipc, "miner_start");
}
