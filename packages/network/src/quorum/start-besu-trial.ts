/** Runs a trial's Besu nodes as processes of this machine, on loopback. */

import { join, resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { looseObject, recordSchemaOf, v } from "@attestry/core/internal/schema";
import { type EvmNetwork, evmPathsOf, listLocalNodes, readKnownPeers } from "../evm/evm-network.ts";
import { findPorts } from "../free-ports.ts";
import { createInstallHintOptions, findEarlierBesu, findInstalledBesu } from "../install/install-program.ts";
import { findJson, isLocalTrial, networkPathsOf, writeFileAtomic, writeJson } from "../network-folder.ts";
import { awaitAllStarts, findRunningProcess, startProcess } from "../node-process.ts";
import { checkPorts, checkProgram } from "../preflight-checks.ts";
import { listAllowedSenders } from "./allowed-senders.ts";
import { type BesuPorts, formatEnode, generateBesuFiles, minBesuVersion } from "./besu-config.ts";
import { readOperatorKeys } from "./operator-auth.ts";

const loopbackHost = "127.0.0.1";

const portsFileOf = (folder: string): string => join(folder, "ports.json");

async function readPorts(folder: string): Promise<Record<string, BesuPorts>> {
  const portsSchema = looseObject({ peers: v.number(), rpc: v.number(), metrics: v.number() });
  return (await findJson(portsFileOf(folder), recordSchemaOf(portsSchema))) ?? {};
}

/**
 * The `formatEnode` URLs of the trial's nodes that this folder knows. Empty on real machines, where the plan has the hosts.
 */
export async function listTrialPeers(network: EvmNetwork): Promise<string[]> {
  if (!isLocalTrial(network)) return [];
  const ports = await readPorts(network.path);
  const localPeers = listLocalNodes(network).flatMap(({ node: { name, id } }) =>
    ports[name] ? [formatEnode(id, loopbackHost, ports[name].peers)] : [],
  );
  return [...localPeers, ...(await readKnownPeers(network))];
}

interface TrialBesu {
  readonly home: string;
  readonly javaEnvironment: Readonly<Record<string, string>>;
  readonly warning?: string;
}

/**
 * The distribution that $ATTESTRY_BESU_HOME names, or else the one in the cache, with its own Java.
 * @param hasRun Such a trial goes on with the Besu that it has run on, until the pinned one is installed.
 * @throws UNAVAILABLE_LEDGER if the trial has run, and its Besu is gone
 */
function findBesu(hasRun: boolean): TrialBesu | undefined {
  const envHome = process.env["ATTESTRY_BESU_HOME"];
  if (envHome) return { home: envHome, javaEnvironment: {} };
  const pinned = findInstalledBesu();
  if (pinned !== undefined) return { home: pinned.home, javaEnvironment: { JAVA_HOME: pinned.javaHome } };
  if (!hasRun) return undefined;
  const earlier = findEarlierBesu();
  if (earlier === undefined) {
    const message = "This trial needs Besu. Name its folder in $ATTESTRY_BESU_HOME, or run attestry install besu.";
    throw new AttestryError("UNAVAILABLE_LEDGER", message, createInstallHintOptions("besu"));
  }
  const warning =
    "This trial's Besu lacks security fixes. Run attestry install besu, and then attestry network upgrade DIR.";
  return { home: earlier.home, javaEnvironment: { JAVA_HOME: earlier.javaHome }, warning };
}

/**
 * Starts the nodes that do not run, if this machine has Besu.
 * @returns a warning about that Besu, if there is one
 * @throws UNAVAILABLE_LEDGER
 */
export async function startTrial(network: EvmNetwork): Promise<string | undefined> {
  const { path, genesis } = network;
  if (!isLocalTrial(network)) return undefined;
  const savedPorts = await readPorts(path);
  const besu = findBesu(Object.keys(savedPorts).length > 0);
  if (besu === undefined) return undefined;
  const program = resolve(besu.home, "bin/besu");
  const hint =
    "Unpack Besu's distribution, install Java 25, and name its folder in $ATTESTRY_BESU_HOME. Or unset that, and run attestry install besu.";
  await checkProgram(program, "--version", minBesuVersion, hint, besu.javaEnvironment);
  const localNodes = listLocalNodes(network);
  const freePorts = await findPorts(["peers", "rpc", "metrics"], localNodes.length);
  const nodes = localNodes.map(({ member, node: { name } }, index) => ({
    name,
    member,
    ports: savedPorts[name] ?? freePorts[index]!,
  }));
  await writeJson(portsFileOf(path), Object.fromEntries(nodes.map(({ name, ports }) => [name, ports])));
  const processes = await Promise.all(
    nodes.map(({ name }) => findRunningProcess(networkPathsOf(path).nodeFolder(name))),
  );
  const stoppedNodes = nodes.filter((_, index) => processes[index] === undefined);
  for (const { name, ports } of stoppedNodes) await checkPorts(name, Object.values(ports));
  const peers = await listTrialPeers(network);
  const accounts = listAllowedSenders(network);
  await awaitAllStarts(
    stoppedNodes.map(async ({ name, member, ports }) => {
      const folder = networkPathsOf(path).nodeFolder(name);
      const layout = {
        configFolder: folder,
        dataFolder: join(folder, "data"),
        listenAddress: loopbackHost,
        inContainer: false,
      };
      const files = generateBesuFiles(
        {
          host: loopbackHost,
          ports,
          keyFile: evmPathsOf(path).nodeKeyFile(member, name),
          genesis,
          peers,
          senders: accounts && { accounts, folder },
          operatorPublicKey: readOperatorKeys(network).get(name),
        },
        layout,
      );
      for (const [file, text] of Object.entries(files)) await writeFileAtomic(join(folder, file), text);
      const environment = { ...besu.javaEnvironment, BESU_OPTS: process.env["BESU_OPTS"] ?? "-Xmx1g" };
      await startProcess({
        folder,
        program,
        arguments: [`--config-file=${join(folder, "besu.toml")}`],
        environment,
        readySignal: [ports.rpc],
        timeoutMs: 300_000,
      });
    }),
  );
  return besu.warning;
}
