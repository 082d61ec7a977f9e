/** The commands of `attestry network` for joining, changing keys and leaving. */
import { join, resolve } from "node:path";
import type { VoteOutcome } from "@attestry/network";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { quotePath, sanitize } from "../terminal/output.ts";
import { describeFilesStep } from "./describe-files-step.ts";
import { memberFlags, parseMemberOptions } from "./member-options.ts";
import { addFolderCommand, loadNetworkModule } from "./network-command.ts";

interface FileOptions {
  readonly out?: string;
}

const joinFlags = {
  ...memberFlags,
  "--out <file>": "where to write the request (default: request.json in the new folder)",
  "--json": "print one JSON object",
};

type JoinOptions = OptionsOf<typeof joinFlags> & FileOptions;

const acceptNotes: readonly string[] = [
  "On geth and Besu, the members who accept must also run over half of the nodes. If the network has only one member " +
    "so far, the newcomer must accept too.",
  'A Besu node forgets open votes when it restarts, and "network status" then asks you to vote again. Deleting ' +
    "votes.json stops that reminder, but withdraws no vote.",
  "On Fabric, any other update of the channel voids the ballot.",
];

export function addMembership(command: Command): void {
  const inviteCommand = addFolderCommand(command, "invite", "Writes an invitation for another organization.").option(
    "--out <file>",
    "where to write it (default: invitation.json in the network's folder)",
  );
  addExamplesHelp(inviteCommand, {
    "attestry network invite consortium --out invitation.json": "give that file to the newcomer",
  });
  setAction(inviteCommand, writeInvitation);
  const joinCommand = command
    .command("join")
    .summary("Joins a network: creates your keys on this machine, and a request for its members.")
    .description(
      "Joins a network by invitation: creates your folder and keys on this machine, and a request for its members. " +
        "Start your nodes, then give the request to the members: each runs attestry network accept.",
    )
    .argument("<invitation>", "the file that a member gave you")
    .argument("<dir>", "a new folder");
  addOptions(joinCommand, joinFlags);
  addExamplesHelp(joinCommand, {
    "attestry network join invitation.json consortium --member health --host ledger.health.example.gov":
      "on the newcomer's machine",
  });
  setAction(joinCommand, joinNetwork);
  const replaceCommand = addFolderCommand(
    command,
    "replace",
    "Replaces a lost or expiring node key, and creates a request for the members.",
  )
    .argument("<node>", "its name")
    .option("--out <file>", "where to write the request (default: request.json in the network's folder)");
  addExamplesHelp(replaceCommand, { "attestry network replace consortium county-1": "after its key was lost" });
  setAction(replaceCommand, replaceNode);
  const renewCommand = addFolderCommand(
    command,
    "renew",
    "Reissues your certificates, and creates a request for the members.",
  )
    .argument("<member>", "your organization")
    .option("--out <file>", "where to write the request (default: request.json in the network's folder)");
  addExamplesHelp(renewCommand, { "attestry network renew consortium county": "before your certificates expire" });
  setAction(renewCommand, renewMember);
  const acceptCommand = addFolderCommand(
    command,
    "accept",
    "Votes for a request: a new member, a new node key, or new certificates.",
  )
    .argument("<request>", "its file, or the ballot of the member who voted before you")
    .option("--fingerprint <digits>", "accept only the request with this fingerprint, as told by its author");
  addExamplesHelp(acceptCommand, {
    "attestry network accept consortium request.json --fingerprint DIGITS":
      "the newcomer tells you the digits by telephone",
  });
  addNotesHelp(acceptCommand, acceptNotes);
  setAction<{ fingerprint?: string }>(acceptCommand, (context, { fingerprint }, dir, file) =>
    acceptMember(context, dir as string, file as string, fingerprint),
  );
  const removeCommand = addFolderCommand(command, "remove", "Votes to remove a member.")
    .argument("<member>", "its name")
    .option("--ballot <file>", "the previous voter's ballot, if there is one");
  addExamplesHelp(removeCommand, {
    "attestry network remove consortium police": "your vote; more than half of the members must give theirs",
  });
  addNotesHelp(removeCommand, [
    'After all founding members have left a Fabric channel, a new peer needs "peer channel joinbysnapshot".',
  ]);
  setAction<{ ballot?: string }>(removeCommand, (context, { ballot }, dir, member) =>
    removeMember(context, dir as string, member as string, ballot),
  );
}

async function writeInvitation({ output }: CommandContext, { out }: FileOptions, dir: string): Promise<ExitCode> {
  const file = resolve(out ?? join(dir, "invitation.json"));
  await (await loadNetworkModule()).writeInvitation(resolve(dir), file);
  output.printJson({ invitation: file });
  output.line(sanitize(file));
  output.note("It contains no secret. The recipient runs: attestry network join FILE DIR --member NAME");
  return 0;
}

async function joinNetwork(
  { output }: CommandContext,
  options: JoinOptions,
  invitation: string,
  dir: string,
): Promise<ExitCode> {
  const requestPath = resolve(options.out ?? join(dir, "request.json"));
  const fingerprint = await (await loadNetworkModule()).joinNetwork({
    invitation: resolve(invitation),
    path: resolve(dir),
    ...parseMemberOptions(options),
    request: requestPath,
  });
  output.printJson({ folder: resolve(dir), request: requestPath, fingerprint });
  output.line(sanitize(requestPath));
  output.note(await describeStartStep(dir, options));
  output.note(
    "Once your nodes run, give the request to the members. It contains no secret. Tell them its fingerprint by telephone.",
  );
  output.note(`Each runs: attestry network accept DIR FILE --fingerprint ${fingerprint}`);
  return 0;
}

async function describeStartStep(dir: string, { host }: JoinOptions): Promise<string> {
  const { isLocalTrial, loadNetworkFolder } = await loadNetworkModule();
  const network = await loadNetworkFolder(resolve(dir));
  if (isLocalTrial(network)) return `Start your nodes: attestry network up ${quotePath(dir)}`;
  return describeFilesStep(dir, host === undefined);
}

async function replaceNode(
  { output }: CommandContext,
  options: FileOptions,
  dir: string,
  node: string,
): Promise<ExitCode> {
  const requestPath = resolve(options.out ?? join(dir, "request.json"));
  const fingerprint = await (await loadNetworkModule()).replaceNode(resolve(dir), node, requestPath);
  output.printJson({ request: requestPath, fingerprint });
  output.line(sanitize(requestPath));
  output.note(`${node} has a new key. Start it with that key, then give this file to the members.`);
  output.note("Each runs: attestry network accept DIR FILE");
  return 0;
}

async function renewMember(
  { output }: CommandContext,
  options: FileOptions,
  dir: string,
  member: string,
): Promise<ExitCode> {
  const requestPath = resolve(options.out ?? join(dir, "request.json"));
  const fingerprint = await (await loadNetworkModule()).renewMember(resolve(dir), member, requestPath);
  output.printJson({ request: requestPath, fingerprint });
  output.line(sanitize(requestPath));
  output.note(
    `${member} has new certificates for the same keys. Each member runs, you first: attestry network accept DIR FILE`,
  );
  output.note("When that is decided, restart your nodes with them, one at a time.");
  return 0;
}

async function acceptMember(
  { output }: CommandContext,
  dir: string,
  file: string,
  fingerprint?: string,
): Promise<ExitCode> {
  const vote = await (await loadNetworkModule()).acceptMember(resolve(dir), resolve(file), fingerprint);
  output.printJson(vote);
  if (vote.decided) output.line(sanitize(vote.next ?? `${vote.member} is a member.`));
  else printVotes(output, `Voted for ${vote.member}.`, vote, "accept DIR FILE");
  return 0;
}

async function removeMember(
  { output }: CommandContext,
  dir: string,
  member: string,
  ballot?: string,
): Promise<ExitCode> {
  const vote = await (await loadNetworkModule()).removeMember(resolve(dir), member, ballot && resolve(ballot));
  output.printJson(vote);
  if (vote.decided) output.line(sanitize(vote.next ?? `${vote.member} is no longer a member.`));
  else printVotes(output, `Voted for ${vote.member} to leave.`, vote, `remove DIR ${member} --ballot FILE`);
  return 0;
}

/** @param command the command with which the next member votes on a ballot */
function printVotes(
  output: CommandContext["output"],
  votedText: string,
  { votes = [], next: nextStep, ballot }: VoteOutcome,
  command: string,
): void {
  output.line(
    sanitize(nextStep ?? `${votedText} More than half of the members have to vote: the others run this command too.`),
  );
  for (const { on: subject, given: voteCount, needed: requiredCount } of votes)
    output.line(sanitize(`${subject}: ${voteCount} of ${requiredCount} votes`));
  if (ballot === undefined) return;
  output.line(
    sanitize(`The signatures so far are in ${ballot}. The next member uses it with: attestry network ${command}`),
  );
}
