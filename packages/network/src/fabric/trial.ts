/** Runs a trial's Fabric programs as processes of this machine, on loopback. */
import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { delimiter, dirname, join, resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { checkPorts, checkProgram } from "../checks.ts";
import type { Program } from "../deploy/deployment.ts";
import { pathsOf, writeWhole } from "../folder.ts";
import { curedBy, installedFabric } from "../install/install.ts";
import { findPorts } from "../ports.ts";
import { runningProcess, startAll, startProcess } from "../process.ts";
import { portNames } from "./addresses.ts";
import type { Chaincode } from "./chaincode.ts";
import { makeFirstBlock } from "./first-block.ts";
import { blockFile, type FabricNetwork, openFabric, ownNodes, writeBlock } from "./folder.ts";
import { type FabricCard, saveCard } from "./members.ts";
import { programsOf } from "./programs.ts";

const homeVariable = "ATTESTRY_FABRIC_HOME";

/** The folder of Fabric's distribution, if this machine has one. */
export const fabricHome = (): string | undefined => process.env[homeVariable] || installedFabric();

/** @throws UNAVAILABLE_LEDGER */
async function findHome(): Promise<string> {
  const named = fabricHome();
  const cure = `Run attestry install fabric-nodes, or unpack Fabric's distribution and name its folder in $${homeVariable}.`;
  if (named === undefined)
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      `This trial runs Fabric's own programs. ${cure}`,
      curedBy("fabric-nodes"),
    );
  const parts = ["bin/orderer", "bin/peer", "config/orderer.yaml", "config/core.yaml", "builders/ccaas"];
  const missing = parts.find((part) => !existsSync(join(named, part)));
  if (missing !== undefined) throw new AttestryError("UNAVAILABLE_LEDGER", `${named} has no ${missing}. ${cure}`);
  for (const program of ["orderer", "peer"])
    await checkProgram(resolve(named, "bin", program), "version", "3.1.4", cure);
  return resolve(named);
}

/** Gives each node free ports. They never change, since the channel names them. */
export async function withPorts(cards: readonly FabricCard[]): Promise<FabricCard[]> {
  const free = await findPorts(portNames, cards.flatMap(({ nodes }) => nodes).length);
  return cards.map((card) => ({ ...card, nodes: card.nodes.map((node) => ({ ...node, ports: free.shift()! })) }));
}

/** Starts the programs that do not run. @throws UNAVAILABLE_LEDGER */
export async function startTrial(given: FabricNetwork, chaincode: Chaincode): Promise<FabricNetwork> {
  const { path } = given;
  const home = await findHome();
  if (!given.isTrial) {
    const members = await withPorts(given.members);
    for (const card of members) await saveCard(path, card);
    await writeBlock(blockFile(path, "trial"), makeFirstBlock(given.channel, members));
    await rm(blockFile(path, "trial-latest"), { force: true });
  }
  const network = await openFabric(given);
  const programs = ownNodes(network).flatMap((node) => programsOf(node, { members: network.members, chaincode, home }));
  const running = await Promise.all(programs.map(({ name }) => runningProcess(pathsOf(path).node(name))));
  const stopped = programs.filter((_, at) => running[at] === undefined);
  for (const { name, ports } of stopped)
    await checkPorts(
      name,
      ports.map(({ number }) => number),
    );
  await startAll(stopped.map((program) => startProgram(path, program)));
  return network;
}

async function startProgram(path: string, { name, keys, ports, configure }: Program): Promise<void> {
  const folder = pathsOf(path).node(name);
  const [config, data] = [join(folder, "config"), join(folder, "data")];
  const made = configure({ config, data, listen: "127.0.0.1", inContainer: false });
  for (const [file, content] of Object.entries(made.files)) await writeWhole(join(config, file), content);
  for (const key of keys) await writeWhole(join(config, key.path), await readFile(join(path, key.from)), 0o600);
  const PATH = [dirname(process.execPath), process.env["PATH"]].join(delimiter); // the chaincode runs on this Node
  await startProcess({
    folder,
    program: made.command ?? "",
    arguments: made.arguments,
    environment: { ...made.environment, PATH },
    listening: ports.map(({ number }) => number),
    timeoutMs: 300_000,
  });
}
