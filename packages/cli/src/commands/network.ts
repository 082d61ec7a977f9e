/** `attestry network`: a ledger network of several organizations. */
import { join, resolve } from "node:path";
import { formatSize } from "@attestry/core/internal/units";
import type { ChainDescription, NodeStatus, PlanUse } from "@attestry/network";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { describeForTools } from "../ledger/chain-for-tools.ts";
import { addApprove } from "../ledger/network-approve.ts";
import { addFounding } from "../network/founding-commands.ts";
import { withInstallPrompt } from "../network/install-program.ts";
import { addMembership } from "../network/membership-commands.ts";
import { addFolderCommand, loadNetworkModule } from "../network/network-command.ts";
import { addNew } from "../network/new-command.ts";
import { addOptions, type OptionsOf, required } from "../option-table.ts";
import { quotePath, sanitize } from "../terminal/output.ts";

const filesFlags = {
  "--for <target>": required("azure, compose, kubernetes or systemd"),
  "--with-notary": "for azure: also deploy the server, portal, database, storage and sign-in beside the nodes",
  "--files-url <url>": "for azure: where you will put your member's folder, so that the Azure portal shows a form",
  "--out <folder>": required("output folder; after a change to the plan, only changed files are written"),
  "--dry-run": "show what would change, without writing",
};

type FilesOptions = OptionsOf<typeof filesFlags>;

const statusNotes: readonly string[] = [
  "On Fabric, only the member that runs an orderer sees that it is down.",
  "On Besu, an anchor waits ten seconds if the node that should propose the next block is down.",
  "On Corda, a successful test anchor clears the alert CordaAnchorsFail.",
];

const filesNotes: readonly string[] = [
  "With systemd, Besu needs Java 25, and Corda a JDK 11. Fabric's chaincode needs Node 24 and npm's registry. For a " +
    "Fabric other than 3.1.5, set $SHA256 to the checksum of its download.",
  "For a trial with geth, it writes a new Besu chain with new keys. From then on, use that chain's folder, " +
    "OUT/MEMBER/network.",
  'To pull images from your own copy of Docker Hub, set your member\'s "registry" in the plan. The files do not log ' +
    "in there.",
  'After a change, restart containers with Compose\'s --force-recreate, or with "kubectl rollout restart".',
  "With fewer than seven nodes, one stopped node prevents the others' backups. An alert comes after 26 hours without " +
    "a backup.",
  'In a cluster, each node gets a load balancer. The pods meet the Pod Security level "restricted".',
  "Besu's host names need an IPv4 address. Its limits are fixed: 60 million gas a block, and ten seconds a round, or " +
    "two block periods if that is longer.",
  'On Azure, a node that has a "host" gets no machine. Private addresses are in 10.RANGE.0.0/16, with the member\'s ' +
    '"range" in the plan. A backup disk is four times the size of the data disk. Each machine\'s Prometheus, at ' +
    "127.0.0.1:9090, posts alerts to the parameter alertWebhook, in Alertmanager's format.",
];

export function configure(command: Command): void {
  command.description(
    "Runs a ledger network for servers to anchor on. Each member has its own nodes and keys. More in docs/trust/networks.md.",
  );
  addNew(command);
  addFounding(command);
  const upCommand = addFolderCommand(command, "up", "Starts the stopped nodes and waits until they produce blocks.");
  addExamplesHelp(upCommand, {
    "attestry network up consortium": "starts a trial's nodes; they run until you stop them",
  });
  addNotesHelp(upCommand, [
    "At a terminal, it offers to download the program that a trial lacks. In a script, run attestry install first.",
  ]);
  setAction(upCommand, startNodes);
  const statusCommand = addFolderCommand(
    command,
    "status",
    "Shows each node: height, connections, disk, and problems. Sends a test anchor, and waits until it is final.",
  ).option("--no-anchor", "send no test anchor: quicker, and nothing is added to the ledger");
  addExamplesHelp(statusCommand, { "attestry network status consortium": "each node's health, with a test anchor" });
  addNotesHelp(statusCommand, statusNotes);
  setAction(statusCommand, showStatus);
  const downCommand = addFolderCommand(command, "down", "Stops the nodes. Data is kept.");
  addExamplesHelp(downCommand, { "attestry network down consortium": "stops them, and keeps their blocks" });
  setAction(downCommand, stopNodes);

  addMembership(command);
  addApprove(command);
  const upgradeCommand = addFolderCommand(
    command,
    "upgrade",
    "Upgrades your nodes one at a time, while all others are healthy.",
  ).option(
    "--to <version>",
    "for real machines: set this version for the next node in the plan (default: restart this machine's nodes)",
  );
  addExamplesHelp(upgradeCommand, { "attestry network upgrade consortium --to 26.11.1": "one node in each run" });
  addNotesHelp(upgradeCommand, ["With --to it only changes the plan, and does not check which version the node runs."]);
  setAction(upgradeCommand, upgradeNodes);
  const filesCommand = addFolderCommand(command, "files", "Writes the deployment files for real machines.");
  addOptions(filesCommand, filesFlags);
  addExamplesHelp(filesCommand, {
    "attestry network files consortium --for systemd --out machines": "a folder for each machine",
  });
  addNotesHelp(filesCommand, filesNotes);
  setAction(filesCommand, writeFiles);
}

const placementWarning =
  "This is only a trial: all nodes run on this machine. The plan's regions and hosts apply to attestry network files.";

/** Prints the plan's warnings, since the plan may have changed after the network was created. */
async function warnOfPlan(output: CommandContext["output"], dir: string, use: PlanUse): Promise<void> {
  const { areTrialNodes, assessPlan, findBesuUpgradeAdvice, isLocalTrial, loadNetworkFolder, nodesOf } =
    await loadNetworkModule();
  const network = await loadNetworkFolder(resolve(dir));
  const runsHere = use === "trial" && isLocalTrial(network);
  if (runsHere && !areTrialNodes(nodesOf(network.plan))) output.note(placementWarning);

  // A trial runs the installed program, whatever version the plan has.
  const advice = runsHere ? undefined : findBesuUpgradeAdvice(network);
  for (const warning of [assessPlan(network.plan, use).warning, advice])
    if (warning !== undefined) output.note(warning);
}

async function startNodes(context: CommandContext, _options: object, dir: string): Promise<ExitCode> {
  const { output } = context;
  const { readChainDescription, startNetwork } = await loadNetworkModule();
  await warnOfPlan(output, dir, "trial");
  const {
    contract,
    nodes,
    next: nextStep,
    warning,
  } = await withInstallPrompt(context, () => startNetwork(resolve(dir)));
  const chain = await readChainDescription(resolve(dir));
  output.printJson({ contract, nodes, chain, next: nextStep, warning });
  for (const { name, url } of nodes) output.line(`${name}  ${url}`);
  noteForTools(output, chain, nodes[0]?.url, dir);
  if (warning !== undefined) output.note(warning);
  output.note(
    nextStep ?? `The network is running. Stop this machine's nodes with attestry network down ${quotePath(dir)}.`,
  );
  output.note(`Anchor on it: attestry up --network ${quotePath(dir)}`);
  return 0;
}

async function showStatus(
  { output }: CommandContext,
  { anchor }: { readonly anchor?: boolean },
  dir: string,
): Promise<ExitCode> {
  const { readChainDescription, readStatus } = await loadNetworkModule();
  const nodes = await readStatus(resolve(dir), { sendsAnchors: anchor !== false });
  const chain = await readChainDescription(resolve(dir));
  output.printJson({ nodes, chain });
  for (const node of nodes) output.line(describeNode(node));
  noteForTools(output, chain, nodes.find(({ healthy, url }) => healthy && url !== null)?.url ?? undefined, dir);
  return nodes.every(({ healthy }) => healthy) ? 0 : 1;
}

/** It is a note, so that standard output keeps one line for each node. */
function noteForTools(
  output: CommandContext["output"],
  chain: ChainDescription | undefined,
  url: string | undefined,
  dir: string,
): void {
  if (chain === undefined || url === undefined) return;
  output.note(sanitize(`For your tools: ${describeForTools({ url, ...chain })}.`));
  output.note(`Give your own program an account: attestry ledger connect FOLDER --network ${quotePath(dir)}`);
}

function describeNode({ name, height, behind, peers, disk, problem }: NodeStatus): string {
  const figures = [
    height !== null && `block ${height}, ${behind} behind`,
    peers !== null && `${peers} ${peers === 1 ? "connection" : "connections"}`,
    disk > 0 && formatSize(disk),
  ].filter(Boolean);
  return sanitize(`${name}  ${figures.length === 0 ? "" : `${figures.join(", ")}: `}${problem ?? "well"}`);
}

async function stopNodes({ output }: CommandContext, _options: object, dir: string): Promise<ExitCode> {
  const { stopNetwork } = await loadNetworkModule();
  const stopped = await stopNetwork(resolve(dir));
  output.printJson({ stopped });
  output.line(stopped.length === 0 ? "No node was running." : `Stopped: ${stopped.join(", ")}.`);
  return 0;
}

async function upgradeNodes(
  { output }: CommandContext,
  { to }: { readonly to?: string },
  dir: string,
): Promise<ExitCode> {
  const { restartNodes, upgradeNext } = await loadNetworkModule();
  const path = resolve(dir);
  await warnOfPlan(output, path, to === undefined ? "trial" : "deployment");
  if (to === undefined) {
    output.printJson({
      restarted: await restartNodes(path, (node) => output.line(`${node} is restarted and healthy.`)),
    });
    return 0;
  }
  const upgrade = await upgradeNext(path, to);
  const { node, downgradedFrom } = upgrade;
  output.printJson(upgrade);
  if (downgradedFrom !== undefined)
    output.note(
      sanitize(
        `This is a downgrade: ${node} had ${downgradedFrom}, and ${to} may lack security fixes. To undo it, run this with --to ${downgradedFrom}.`,
      ),
    );
  output.line(
    sanitize(
      node === null ? `All your nodes have ${to} in the plan, and are healthy.` : `${node} has ${to} in the plan.`,
    ),
  );
  if (node !== null)
    output.note("Write its files again (attestry network files), and restart it with them. Only then run this again.");
  return 0;
}

const nextSteps: Readonly<Record<string, string>> = {
  azure: "each member deploys from its own folder: bash deploy.sh FOLDER-OF-THE-NETWORK.",
  compose:
    "on one machine at a time: sh hosts.sh if there is one, docker compose up --detach, and as root sh schedule.sh for daily backups. Start each project on one machine only.",
  kubernetes:
    "in each member's cluster: kubectl apply -f ledger.yaml. For a trial, apply every member's file in one namespace of one cluster.",
  systemd: "on one machine at a time, as root: sh install.sh.",
};

async function writeFiles({ output }: CommandContext, options: FilesOptions, dir: string): Promise<ExitCode> {
  const { withNotary = false, dryRun = false } = options;
  const printFiles = (label: string, names: readonly string[]): void => {
    for (const name of names) output.line(sanitize(`${label.padEnd(8)}${join(options.out, name)}`));
  };
  await warnOfPlan(output, dir, "deployment");
  const result = await (await loadNetworkModule()).writeDeploymentFiles(
    resolve(dir),
    options.for,
    resolve(options.out),
    {
      withNotary,
      filesUrl: options.filesUrl,
      dryRun,
      announce({ added, changed, left: unusedFiles, keep: keysToKeep }) {
        printFiles("new", added);
        printFiles("changed", changed);
        printFiles("unused", unusedFiles);
        printFiles("keep", keysToKeep);
        if (keysToKeep.length > 0) {
          output.note(
            `The keys marked "keep" are not in ${sanitize(join(dir, "keys"))}, and may be the only copies. If they are yours, put them back there and run this again.`,
          );
        }
        if (added.length + changed.length === 0) output.line("Nothing changes.");
      },
    },
  );
  output.printJson({ folder: resolve(options.out), ...result });
  if (result.note !== undefined) output.note(result.note);
  if (dryRun) return 0;
  for (const { node, key } of result.secrets) {
    output.note(`Once: kubectl create secret generic ${node}-key --from-file=node.key=${quotePath(key)}`);
  }
  if (result.written.length > 0)
    output.note(
      `Next, ${nextSteps[options.for]} More in docs/trust/networks.md#${options.for === "azure" ? "on-azure" : "run-a-ledger-network-on-real-machines"}.`,
    );
  return 0;
}
