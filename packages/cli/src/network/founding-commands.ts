/** The commands of `attestry network` with which several organizations found a network together. */
import { resolve } from "node:path";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addOptions } from "../option-table.ts";
import { quotePath, sanitize } from "../terminal/output.ts";
import { describeFilesStep } from "./describe-files-step.ts";
import { describeMembers, type MemberOptions, memberFlags, parseMemberOptions } from "./member-options.ts";
import { addFolderCommand, loadNetworkModule } from "./network-command.ts";

export function addFounding(network: Command): void {
  const prepareCommand = network
    .command("prepare")
    .description("Creates your keys for a Besu network that you found with others, and a file for those founders.")
    .argument("<dir>", "a new folder");
  addOptions(prepareCommand, { ...memberFlags, "--json": "print one JSON object" });
  addExamplesHelp(prepareCommand, {
    "attestry network prepare consortium --member county --region usgovvirginia,usgovtexas,usgovarizona":
      "one node in each region",
  });
  setAction(prepareCommand, prepareFounder);

  const assembleCommand = addFolderCommand(
    network,
    "assemble",
    "Creates the network's plan and first block from the founders' files.",
  ).argument("<files...>", "the file of each other founder");
  addExamplesHelp(assembleCommand, {
    "attestry network assemble consortium founder-court.json founder-state.json": "each founder runs this",
  });
  setAction(assembleCommand, assembleNetwork);
}

async function prepareFounder({ output }: CommandContext, options: MemberOptions, dir: string): Promise<ExitCode> {
  const file = await (await loadNetworkModule()).prepareFounder({ path: resolve(dir), ...parseMemberOptions(options) });

  output.printJson({ folder: resolve(dir), file });
  output.line(sanitize(file));
  output.note("Send this file to the other founders. The file contains no secret.");
  output.note(`When you have their files, run: attestry network assemble ${quotePath(dir)} FILE…`);
  return 0;
}

async function assembleNetwork(
  { output }: CommandContext,
  _options: object,
  dir: string,
  files: readonly string[],
): Promise<ExitCode> {
  const network = await loadNetworkModule();
  const { plan, fingerprint } = await network.assembleNetwork(resolve(dir), files);
  const { warning } = network.assessPlan(plan);

  output.printJson({ folder: resolve(dir), plan: network.planFields(plan), fingerprint, warning });
  for (const line of describeMembers(plan)) output.line(line);
  output.line(`Fingerprint: ${fingerprint}`);
  if (warning !== undefined) output.note(warning);
  output.note(
    "Compare the fingerprint with each other founder by telephone. If it differs, do not deploy: check that all " +
      "founders have the same files and the same version of Attestry.",
  );
  const lacksHosts = network.nodesOf(plan).some(({ host }) => host === undefined);
  output.note(describeFilesStep(dir, lacksHosts));
  return 0;
}
