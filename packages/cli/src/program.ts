/**
 * Runs commands: finds the requested one, loads only its module, and maps its result to an exit code: 0 done or
 * verified, 1 a negative verdict, 2 usage, 3 unknown.
 */

import { AttestryError } from "@attestry/core/errors";
import { Command, CommanderError, Help } from "commander";
import type { CommandEntry } from "./command.ts";
import { extensions } from "./extensions.ts";
import { asAttestryError } from "./file-errors.ts";
import { shortenHelp, summarizeSubcommands } from "./help.ts";
import { interrupt } from "./interrupt.ts";
import { formatFullMainHelp, formatShortMainHelp } from "./main-help.ts";
import { addPreviewHelp } from "./preview-help.ts";
import { createOutput, printError, sanitize, writeStdout } from "./terminal/output.ts";
import { program as running } from "./terminal/program-output.ts";
import { checkNoSingleQuotes } from "./terminal/single-quotes.ts";

export const commands: readonly CommandEntry[] = [
  {
    name: "demo",
    summary: "try Attestry in your browser, with sample data",
    load: async () => (await import("./commands/demo.ts")).createDemoCommand(commands),
  },
  {
    name: "init",
    summary: "set up a server for your agency",
    load: () => import("./commands/init.ts"),
  },
  { name: "up", summary: "start the server", load: () => import("./commands/up.ts") },
  {
    name: "service",
    summary: "run the server under systemd or as a Windows service",
    load: () => import("./commands/service.ts"),
  },
  {
    name: "notarize",
    alias: "notarise",
    summary: "sign files, and write a proof for each",
    load: () => import("./commands/notarize.ts"),
  },
  { name: "seal", summary: "notarize PDFs, and embed the proof in each", load: () => import("./commands/seal.ts") },
  {
    name: "container",
    summary: "pack files and their proofs into a signed ASiC-E container",
    load: () => import("./commands/container.ts"),
  },
  { name: "verify", summary: "check files against their proofs", load: () => import("./commands/verify.ts") },
  { name: "inspect", summary: "show what a proof file says", load: () => import("./commands/inspect.ts") },
  { name: "find", summary: "search the entries in the log", load: () => import("./commands/find.ts") },
  { name: "revoke", summary: "revoke a notarized file, with a reason", load: () => import("./commands/revoke.ts") },
  { name: "watch", summary: "notarize new files in a folder", load: () => import("./commands/watch.ts") },
  {
    name: "record",
    summary: "sign a camera or sensor stream as it records",
    load: () => import("./commands/record.ts"),
  },
  {
    name: "devices",
    summary: "enroll cameras and other devices, and show their status",
    load: () => import("./commands/devices.ts"),
  },
  { name: "clip", summary: "cut a part out of a recording, with its proof", load: () => import("./commands/clip.ts") },
  { name: "key", summary: "create, import, list and replace keys", load: () => import("./commands/key.ts") },
  { name: "issuer", summary: "manage who may notarize on a server", load: () => import("./commands/issuer.ts") },
  { name: "staff", summary: "invite staff, and assign roles and positions", load: () => import("./commands/staff.ts") },
  {
    name: "token",
    summary: "create and revoke tokens, and open the portal",
    load: () => import("./commands/token.ts"),
  },
  { name: "proof", summary: "add new confirmations to proof files", load: () => import("./commands/proof.ts") },
  {
    name: "trust",
    summary: "create the trust file that an agency publishes",
    load: () => import("./commands/trust.ts"),
  },
  { name: "renew", summary: "renew proofs before their algorithms weaken", load: () => import("./commands/renew.ts") },
  {
    name: "status",
    summary: "show the server's status",
    load: async () => (await import("./commands/status.ts")).createStatusCommand(extensions),
  },
  { name: "doctor", summary: "diagnose problems, and suggest fixes", load: () => import("./commands/doctor.ts") },
  { name: "notices", summary: "test the notices to the staff on duty", load: () => import("./commands/notices.ts") },
  { name: "anchors", summary: "show where the log was anchored", load: () => import("./commands/anchors.ts") },
  {
    name: "ledger",
    summary: "manage the ledger contract, and connect your own",
    load: () => import("./commands/ledger.ts"),
  },
  {
    name: "network",
    summary: "create and run a shared blockchain",
    load: () => import("./commands/network.ts"),
  },
  { name: "witness", summary: "run a witness that cosigns checkpoints", load: () => import("./commands/witness.ts") },
  { name: "vault", summary: "list, get, hold and erase stored files", load: () => import("./commands/vault.ts") },
  {
    name: "register",
    summary: "manage land, birth and court registers",
    load: () => import("./commands/register.ts"),
  },
  ...extensions.flatMap((extension) => extension.commands),
  { name: "custody", summary: "show who did what to a record", load: () => import("./commands/custody.ts") },
  {
    name: "export",
    summary: "export all data to a folder, in open formats",
    load: () => import("./commands/export.ts"),
  },
  { name: "backup", summary: "back up a running server", load: () => import("./commands/backup.ts") },
  { name: "restore", summary: "restore or move a server from a backup", load: () => import("./commands/restore.ts") },
  { name: "reopen", summary: "confirm who may use a restored server", load: () => import("./commands/reopen.ts") },
  { name: "join", summary: "add a server to a shared database", load: () => import("./commands/join.ts") },
  { name: "grant", summary: "grant privileges to the database roles", load: () => import("./commands/grant.ts") },
  { name: "resubmit", summary: "register lost entries again", load: () => import("./commands/resubmit.ts") },
  { name: "audit", summary: "check everything that a server stores", load: () => import("./commands/audit.ts") },
  { name: "repair", summary: "fix stored data from the log and a backup", load: () => import("./commands/repair.ts") },
  { name: "monitor", summary: "check a server's log from outside", load: () => import("./commands/monitor.ts") },
  {
    name: "mirror",
    summary: "copy the log to static files that any web server can serve",
    load: () => import("./commands/mirror.ts"),
  },
  {
    name: "install",
    summary: "add drivers (Azure, PostgreSQL, HSMs) or ledger nodes",
    load: () => import("./commands/install.ts"),
  },
  {
    name: "completion",
    summary: "let your shell complete commands at the Tab key",
    load: async () => (await import("./commands/completion.ts")).createCompletionCommand(loadProgram),
  },
];

/** Runs the command line and ends the process. */
export async function main(args: readonly string[]): Promise<never> {
  handleProcessEvents();
  process.exit(await runCommandLine(args));
}

/** Handles signals and uncaught errors; called once in a process. */
export function handleProcessEvents(): void {
  process.stderr.on("error", () => {}); // the work continues even if the pipe's reader has exited
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => interrupt(signal));
  process.on("uncaughtException", (error) => process.exit(reportError(error)));
}

/** Runs the command line and returns its exit code. */
export function runCommandLine(args: readonly string[]): Promise<number> {
  running.output = createOutput(args.includes("--json"));
  return run(args);
}

async function run(args: readonly string[]): Promise<number> {
  try {
    if (args.length === 0) return await run(["--help"]);
    if (args[0] === "help") return await run([...args.slice(1), "--help"]);
    checkNoPrivateKey(args);
    checkNoSingleQuotes(args);
    const program = await loadProgram(args);
    const { command, isUnknown } = findCommand(program, args);
    if (args.some(isHelp) && !args.includes("--all")) useShortHelp(command);
    const normalizedArgs = isUnknown
      ? args.filter((arg) => !isHelp(arg))
      : moveIdsLast(command, joinListedIds(command, args));
    const hasOption = (flag: string): boolean => command.options.some(({ long }) => long === flag);
    if (hasOption("--server"))
      program.hook("preAction", async (_, actionCommand) => {
        const { listOwnHosts } = await import("./settings/choose-server.ts");
        const { useProxyFromEnvironment } = await import("./settings/proxy.ts");
        // Over plain HTTP, the proxy would read admin.token.
        const warning = useProxyFromEnvironment(args, () => listOwnHosts(actionCommand.opts()));
        if (warning !== undefined) process.stderr.write(`attestry: ${warning}\n`);
      });
    if (process.getuid?.() === 0 || process.env["ATTESTRY_SERVICE"] === "systemd")
      program.hook("preAction", async (_, actionCommand) =>
        (await import("./settings/folder-account.ts")).switchToFolderOwner(actionCommand, args),
      );
    // The commands of `service` save the terminal's variables, and those of `witness` and `network` are clients.
    if (
      hasOption("--data") &&
      !hasOption("--server") &&
      !["service", "witness", "network"].includes(command.parent?.name() ?? "")
    )
      program.hook("preAction", async (_, actionCommand) =>
        (await import("./settings/folder-proxy.ts")).useFolderProxy(actionCommand),
      );
    await program.parseAsync(normalizedArgs, { from: "user" });
    return Number(process.exitCode ?? 0);
  } catch (thrown) {
    return reportError(thrown);
  }
}

/** A later error would repeat the key as a path. Without quotes, the shell splits it into several arguments. @throws USAGE */
function checkNoPrivateKey(args: readonly string[]): void {
  if (args.join(" ").includes("PRIVATE KEY-----"))
    throw new AttestryError("USAGE", "An argument is the text of a private key. Give a key as the path of its file.");
}

/** The program with the names of all commands, and the whole definition of the one that `args` name. */
async function loadProgram(args: readonly string[]): Promise<Command> {
  const name = args.find((arg) => !arg.startsWith("-"));
  const entry = commands.find((command) => command.name === name || (name !== undefined && command.alias === name));
  const program = createProgram();
  await addVersion(program, args);
  for (const command of commands) if (command !== entry) program.command(command.name).summary(command.summary);
  if (entry !== undefined) await addCommand(program, entry);
  return program;
}

/**
 * Finds the command that `args` name. If a name matches no command, returns its parent with `isUnknown` set. It is not
 * set if the parent runs by itself, since the word may then be the value of one of its options.
 */
function findCommand(program: Command, args: readonly string[]): { command: Command; isUnknown: boolean } {
  let command = program;
  for (const name of args.filter((arg) => !arg.startsWith("-"))) {
    if (command.commands.length === 0) break;
    const next = command.commands.find(
      (subcommand) => subcommand.name() === name || subcommand.aliases().includes(name),
    );
    if (next === undefined) return { command, isUnknown: command === program || command.options.length === 0 };
    command = next;
  }
  return { command, isUnknown: false };
}

/** The ids of tokens and issuers are base64url, so one in 64 starts with a dash. */
const dashedIdPattern = /^-(?:[\w-]{15}|[\w-]{42})$/;

/** Writes `--keep A B` as `--keep=A --keep=B`, so that no id is parsed as an option. */
function joinListedIds(command: Command, args: readonly string[]): readonly string[] {
  const flag = command.options.find(({ flags }) => flags.endsWith("<id...>"))?.long;
  if (flag === undefined || !args.includes(flag)) return args;
  const start = args.indexOf(flag);
  const rest = args.slice(start + 1);
  const end = rest.findIndex((arg) => arg.startsWith("-") && !dashedIdPattern.test(arg));
  const ids = end === -1 ? rest : rest.slice(0, end);
  if (ids.length === 0) return args;
  return [
    ...args.slice(0, start),
    ...ids.map((id) => `${flag}=${id}`),
    ...joinListedIds(command, rest.slice(ids.length)),
  ];
}

/** Moves ids that start with a dash behind `--`, so that they are not parsed as options. */
function moveIdsLast(command: Command, args: readonly string[]): readonly string[] {
  if (args.includes("--") || !command.registeredArguments.some((argument) => argument.name() === "id")) return args;
  const ids = args.filter((arg, index) => {
    const isValue = command.options.some(({ required, long }) => required && long === args[index - 1]);
    return !isValue && dashedIdPattern.test(arg);
  });
  return ids.length === 0 ? args : [...args.filter((arg) => !ids.includes(arg)), "--", ...ids];
}

function isHelp(arg: string): boolean {
  return arg === "--help" || arg === "-h";
}

function useShortHelp(command: Command): void {
  if (command.parent === null) command.helpInformation = () => formatShortMainHelp(command);
  else shortenHelp(command);
}

/** Finds the version only if `args` ask for it, since a clone runs git for that. */
async function addVersion(program: Command, args: readonly string[]): Promise<void> {
  const isRequested = args.some((arg) => arg === "--version" || arg.startsWith("-V"));
  const version = isRequested ? (await import("./version.ts")).readProgramVersion() : "";
  program.version(version, "-V, --version", "show the version");
}

function createProgram(): Command {
  const program = new Command("attestry");
  program
    .helpOption("-h, --help", "show this help")
    .helpCommand(false)
    .configureHelp({
      minWidthToWrap: 20, // descriptions beside long usages are wrapped too
      subcommandTerm: (command) => Help.prototype.subcommandTerm(command).replace(" [options]", ""),
    })
    .exitOverride()
    .configureOutput({
      writeOut: writeStdout,
      writeErr: (text) => void (running.output.json || process.stderr.write(text)),
      outputError: (text, write) => write(text.replace(/^error: /, "attestry: ")),
    })
    .showSuggestionAfterError(true);
  program.helpInformation = () => formatFullMainHelp(program);
  return program;
}

/** Adds a command with its whole help. */
export async function addCommand(program: Command, entry: CommandEntry): Promise<void> {
  const command = program.command(entry.name).summary(entry.summary).helpCommand(false);
  if (entry.alias !== undefined) command.alias(entry.alias);
  command.showHelpAfterError(`(attestry ${entry.name} --help shows how it is used)`);
  (await entry.load()).configure(command);
  for (const subcommand of command.commands)
    subcommand.showHelpAfterError(`(attestry ${entry.name} ${subcommand.name()} --help shows how it is used)`);
  summarizeSubcommands(command);
  addPreviewHelp(command);
}

function reportError(thrown: unknown): number {
  if (thrown instanceof CommanderError) {
    if (thrown.exitCode === 0) return 0;
    const message = thrown.message.replace(/^error: /, "");
    // commander has already printed the message
    if (running.output.json) printError(new AttestryError("USAGE", message), running.output);
    return 2;
  }
  const error = asAttestryError(thrown);
  try {
    printError(error, running.output);
  } catch {
    printError(error, createOutput(false)); // harmless: tried again; standard output itself cannot be written
  }
  if (process.env["ATTESTRY_DEBUG"])
    process.stderr.write(`${sanitize(String(error.stack)).replaceAll("\ufffd", "\n")}\n`);
  return error.facts.exit;
}
