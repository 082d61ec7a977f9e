/** `attestry network new`: a plan from options, or from a few questions. */
import { join, resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { features, formatPreviewLabel } from "@attestry/core/internal/features";
import type { PlanOptions } from "@attestry/network";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { parseWholeNumber } from "../settings/cli-settings.ts";
import { quotePath, sanitize } from "../terminal/output.ts";
import { canPrompt, withPrompts } from "../terminal/prompts.ts";
import { describeFilesStep } from "./describe-files-step.ts";
import { describeMembers } from "./member-options.ts";
import { loadNetworkModule } from "./network-command.ts";

const flags = {
  "--kind <kind>": "ethereum (a trial with geth), quorum (Besu), fabric, or corda (a trial)",
  "--consensus <how>": "for ethereum: authority (default), or stake with a Lodestar beacon chain",
  "--members <names>":
    "members whose keys are created here: your organization, or several for a trial, comma-separated",
  "--nodes <n>": "nodes per member (default: 1; with three or more regions, enough to survive the loss of one)",
  "--regions <names>": "comma-separated regions; nodes are spread evenly (default: on this machine)",
  "--domain <name>": "for real machines: each node is reached at NODE.DOMAIN",
  "--outbound <addresses>": "in a cluster or behind NAT: the IPv4 addresses that the nodes' connections come from",
  "--may-join <names>": "who may be voted in later: anyone (default), nobody, or comma-separated names",
  "--json": "print one JSON object",
};

type Options = OptionsOf<typeof flags>;

const notes: readonly string[] = [
  "The plan's chainId, blockPeriod, consensus and channel cannot change once the network is created.",
  'For --consensus stake, first run "scripts/get-geth.sh current" and scripts/get-lodestar.sh in a clone. That ' +
    "Lodestar has known vulnerabilities, and its validators' keys are public. Such a network cannot change its " +
    'members, and needs over two thirds of its nodes. After "network down" it begins a new beacon chain, and all ' +
    "earlier blocks count as final.",
  "A Corda network without members' cards keeps R3's public test keys and a non-validating notary. Its members " +
    "cannot change, and it cannot move to real machines.",
];

export function addNew(network: Command): void {
  const command = network
    .command("new")
    .summary("Creates a network's plan, and keys for its members.")
    .description(
      "Creates a network's folder: the plan in network.yaml, which you may edit, and keys for its members. Prompts if --kind or --members is missing.",
    )
    .argument("<dir>", "a new folder");
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry network new consortium": "asks a few questions",
    "attestry network new consortium --kind ethereum --members county,court,police,state":
      "a trial, with all keys here",
    "attestry network new consortium --kind quorum --members county": "for real use: then invite the others",
  });
  addNotesHelp(command, notes);
  setAction(command, newNetwork);
}

const splitNames = (text: string): string[] => text.split(",").filter((name) => name.trim() !== "");

function toPlanOptions({
  kind = "",
  consensus,
  members = "",
  nodes,
  regions,
  mayJoin,
  domain,
  outbound,
}: Options): PlanOptions {
  return {
    kind,
    members: splitNames(members),
    nodes: nodes === undefined ? undefined : parseWholeNumber(nodes, "--nodes", 1, 50),
    regions: regions === undefined ? undefined : splitNames(regions),
    mayJoin,
    domain,
    outbound: outbound?.split(","),
    settings: consensus === undefined ? undefined : { consensus },
  };
}

const questions = [
  ["kind", "Which kind: ethereum (a trial), quorum (Besu), fabric, or corda (a trial)?", "ethereum"],
  ["members", "Which organization is yours? For a trial, name several with commas.", ""],
  ["regions", "In which regions (comma-separated)?", "local"],
  ["nodes", "How many nodes per member?", undefined],
  ["mayJoin", "Who may be voted in later: anyone, nobody, or comma-separated names?", "anyone"],
] as const;

/** @throws USAGE without a terminal */
async function promptForMissing(cliOptions: Options, dir: string): Promise<Options> {
  if (!canPrompt()) throw new AttestryError("USAGE", "Give --kind and --members. Prompts require a terminal.");
  const { checkEmpty, createPlan } = await loadNetworkModule();
  const check = (options: Options) => createPlan(toPlanOptions({ kind: "ethereum", members: "first", ...options }));
  check(cliOptions);
  await checkEmpty(resolve(dir));
  return withPrompts(async (prompt) => {
    const options = { ...cliOptions };
    for (const [name, question, fixedDefault] of questions) {
      const defaultValue = fixedDefault ?? String(check(options).members[0]?.nodes.length);
      options[name] ??= await prompt(question, defaultValue, (answer) => check({ ...options, [name]: answer }));
    }
    return options;
  });
}

async function newNetwork({ output }: CommandContext, cliOptions: Options, dir: string): Promise<ExitCode> {
  const options =
    cliOptions.kind === undefined || cliOptions.members === undefined
      ? await promptForMissing(cliOptions, dir)
      : cliOptions;
  const { areTrialNodes, assessPlan, createNetwork, createPlan, listPinWarnings, nodesOf, planFields } =
    await loadNetworkModule();
  const plan = createPlan(toPlanOptions(options));
  await createNetwork(resolve(dir), plan);
  const { judgedFor, spareNodes, survivesRegion, warning } = assessPlan(plan);
  // A trial with stake runs the clone's own geth, and not the pinned one.
  const isPinned = judgedFor !== "geth" || plan.settings["consensus"] !== "stake";
  const programWarnings = isPinned ? listPinWarnings(judgedFor, new Date()) : [];
  output.printJson({
    folder: resolve(dir),
    plan: planFields(plan),
    judgedFor,
    spareNodes,
    survivesRegion,
    warning,
    programWarnings,
  });
  for (const line of describeMembers(plan)) output.line(line);
  const regions = new Set(nodesOf(plan).map(({ region }) => region));
  if (regions.size < new Set(splitNames(options.regions ?? "")).size) {
    output.note(
      `There are fewer nodes than regions: the plan has only ${[...regions].join(", ")}. Use --nodes for more.`,
    );
  }
  if (warning !== undefined) output.note(warning);
  for (const programWarning of programWarnings) output.note(programWarning);
  const isForTrials = plan.kind === "ethereum" || plan.kind === "corda";
  if (isForTrials) output.note("This kind is for trials. For a real consortium use --kind quorum (Besu).");
  if (plan.kind === "quorum" || plan.kind === "fabric") {
    output.note(
      `${formatPreviewLabel(plan.kind === "quorum" ? features.besu : features.fabric)} To try it, see docs/reference/tested.md#try-a-preview-on-the-real-programs.`,
    );
  }
  if (plan.members.length > 1) {
    output.note(
      "This is a trial: the keys of all these members are in this folder, so its holder can sign for them all. " +
        "For real use, each founder runs attestry network prepare. Or name only your own organization in --members, " +
        "and add each other one with attestry network invite.",
    );
  } else if (!isForTrials)
    output.note(`Once it runs, add the other members: attestry network invite ${quotePath(dir)}`);
  const isTrial = areTrialNodes(nodesOf(plan));
  const nextStep =
    isTrial && isForTrials
      ? `Start the network: attestry network up ${quotePath(dir)}`
      : describeFilesStep(dir, !isTrial && options.domain === undefined);
  output.note(`The plan is in ${sanitize(join(dir, "network.yaml"))}. ${nextStep}`);
  return 0;
}
