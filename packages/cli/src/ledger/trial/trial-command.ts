/** `attestry ledger trial`: a contract project with its own ledger and notary, on this machine. */
import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { writeAtomically } from "@attestry/files";
import { lockFile, sqliteFaultOf } from "@attestry/files/internal/sqlite";
import { connectProgram, stopNetwork } from "@attestry/network";
import { checkDisk, stopProcess } from "@attestry/network/internal/trial";
import type { ExitCode } from "../../command.ts";
import { mainFile } from "../../settings/program-paths.ts";
import { type Output, quotePath, sanitize } from "../../terminal/output.ts";
import { connectToBuiltInChain } from "../connect.ts";
import { checkProject, createProject, installProject } from "./trial-project.ts";
import { startTrialNetwork, startTrialNotary, trialPathsOf } from "./trial-servers.ts";

const builtInChainNote =
  "This trial uses the built-in chain, because it was created without geth. For a network of three nodes, run " +
  "attestry install geth, and start a trial in a new folder.";

/** Each step skips what an earlier run has finished, so this also continues a stopped or interrupted trial. */
export async function startTrial(output: Output, dir: string): Promise<ExitCode> {
  const project = resolve(dir);
  const paths = trialPathsOf(project);
  if (!existsSync(paths.root)) await checkProject(project);
  await mkdir(paths.root, { recursive: true });
  await checkDisk({ path: project });
  using _lock = lockTrial(paths.root);
  await writeAtomically(join(paths.root, ".gitignore"), "*\n");

  await createProject(project);
  await installProject(project, output);

  const stopCommand = `attestry ledger trial ${quotePath(dir)} --stop`;
  output.note(`Starting the ledger and the notary. They run until you stop them: ${stopCommand}`);
  const network = await startTrialNetwork(paths);
  const folder = join(project, "ledger");
  // The notary sends from the account that funds the project, so the project is connected first.
  if (network !== undefined) await connectProgram(paths.network, { folder });
  const server = await startTrialNotary(paths);
  if (network === undefined) await connectToBuiltInChain(server, folder);
  await writeAtomically(join(paths.root, "trial.json"), JSON.stringify({ server, program: mainFile }));

  output.printJson({ project, server, data: paths.notary, nodes: network?.nodes ?? [] });
  for (const { name, url } of network?.nodes ?? []) output.line(`${name}  ${url}`);
  output.line(`notary  ${server}`);
  const warning = network === undefined ? builtInChainNote : network.warning;
  if (warning !== undefined) output.note(warning);
  const changeFolder = project === process.cwd() ? "" : `  cd ${quotePath(dir)}\n`;
  output.line(`The trial is running. Next:\n${changeFolder}  npm run deploy\n  npm run try`);
  return 0;
}

export async function stopTrial(output: Output, dir: string): Promise<ExitCode> {
  const paths = trialPathsOf(resolve(dir));
  if (!existsSync(paths.root))
    throw new AttestryError("NOT_FOUND", `${resolve(dir)} has no trial. Name the folder that you started it in.`);

  using _lock = lockTrial(paths.root);
  const stopped = (await stopProcess(paths.notaryProcess)) ? ["notary"] : [];
  if (existsSync(paths.network)) stopped.push(...(await stopNetwork(paths.network)));

  output.printJson({ stopped });
  output.line(stopped.length === 0 ? "Nothing was running." : sanitize(`Stopped: ${stopped.join(", ")}.`));
  return 0;
}

function lockTrial(root: string): Disposable {
  try {
    return lockFile(join(root, "lock"));
  } catch (error) {
    if (sqliteFaultOf(error) !== "busy") throw error;
    throw new AttestryError("CONFLICT_LOCKED", "Another command is starting or stopping this trial. Wait for it.");
  }
}
