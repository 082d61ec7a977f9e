/** Starts a trial's network and notary, which keep running in the background. */
import { existsSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { createNetwork, createPlan, type StartedNetwork, startNetwork } from "@attestry/network";
import { hasGeth } from "@attestry/network/internal/geth";
import {
  findPort,
  findRunningProcess,
  isPortFree,
  readLastProcess,
  startProcess,
} from "@attestry/network/internal/trial";
import { mainFile, nodeOptions } from "../../settings/program-paths.ts";
import { readExampleRegister } from "./trial-project.ts";

type TrialPaths = Readonly<Record<"root" | "network" | "notary" | "notaryProcess", string>>;

export function trialPathsOf(project: string): TrialPaths {
  const root = join(project, ".attestry-trial");
  return { root, network: join(root, "network"), notary: join(root, "notary"), notaryProcess: join(root, "process") };
}

/** Undefined for a trial on the built-in chain. A trial keeps its ledger once the notary has data. */
export async function startTrialNetwork({ network, notary }: TrialPaths): Promise<StartedNetwork | undefined> {
  if (!existsSync(network)) {
    if (existsSync(notary) || !(await hasGeth())) return undefined;
    const draft = `${network}.new`;
    await rm(draft, { recursive: true, force: true });
    await createNetwork(draft, createPlan({ kind: "ethereum", members: ["county", "court", "state"] }));
    await rename(draft, network);
  }
  return startNetwork(network);
}

/** @returns the notary's URL */
export async function startTrialNotary({ network, notary, notaryProcess }: TrialPaths): Promise<string> {
  const running = await findRunningProcess(notaryProcess);
  if (running !== undefined) return running.url;

  const { url } = await startProcess({
    folder: notaryProcess,
    program: process.execPath,
    arguments: [
      ...nodeOptions({ role: "notary" }),
      ...[mainFile, "up", "--data", notary, "--port", String(await choosePort(notaryProcess))],
      ...["--ledger-registers", await readExampleRegister(), "--anchor-every", "2"],
      ...(existsSync(network) ? ["--network", network] : []),
    ],
    // The user may have set these for a real notary.
    environment: { ATTESTRY_DATABASE: "", ATTESTRY_JOIN: "", ATTESTRY_PASSPHRASE: "" },
    readySignal: /URL +http:\/\/(\S+) /,
  });
  return url;
}

/** Prefers the last port, since a register's rules name the notary's URL. */
async function choosePort(folder: string): Promise<number> {
  const last = await readLastProcess(folder);
  const lastPort = last && Number(new URL(last.url).port);
  return lastPort !== undefined && (await isPortFree(lastPort)) ? lastPort : findPort();
}
