/** A command's help. It is defined in full, as `--help --all` prints it, and `shortenHelp` reduces it for `--help`. */
import type { Command } from "commander";
import { commonOptions, commonSubcommands } from "./common-options.ts";
import { shortenPreviewLabels } from "./preview-help.ts";

/** The options that a command's help leaves out. A command is listed only if its help was shortened. */
const omittedOptions = new WeakMap<Command, readonly string[]>();
const commandsWithNotes = new WeakSet<Command>();

/**
 * Leaves out the notes, the uncommon subcommands, and the uncommon options with their examples. Says how to see the
 * rest.
 */
export function shortenHelp(command: Command): void {
  const name = formatCommandName(command);
  const common = commonOptions[name]?.split(" ");
  const subcommands = commonSubcommands[name]?.split(" ");
  if (common === undefined && subcommands === undefined && !commandsWithNotes.has(command)) return;

  if (subcommands !== undefined) showOnlySubcommands(command, subcommands);
  if (common !== undefined) shortenPreviewLabels(command);

  const uncommon = command.options.filter(({ long = "" }) => common !== undefined && !common.includes(long));
  for (const option of uncommon) option.hideHelp();
  omittedOptions.set(
    command,
    uncommon.flatMap(({ long }) => long ?? []),
  );

  const rest = [
    subcommands !== undefined && `all ${command.commands.length} commands`,
    uncommon.length > 0 && "all options",
    commandsWithNotes.has(command) && "notes",
  ].filter(Boolean);
  command.addHelpText("afterAll", `Run "attestry ${name} --help --all" for ${rest.join(" and ")}.`);
}

function showOnlySubcommands(command: Command, names: readonly string[]): void {
  command.configureHelp({
    ...command.configureHelp(),
    visibleCommands: ({ commands }) => commands.filter((subcommand) => names.includes(subcommand.name())),
  });
}

/** The words after `attestry`, such as "vault list". */
function formatCommandName(command: Command): string {
  return command.parent?.parent ? `${formatCommandName(command.parent)} ${command.name()}` : command.name();
}

/** Lists each subcommand by the first sentence of its description, unless it has a summary. Its own help has the rest. */
export function summarizeSubcommands(command: Command): void {
  for (const subcommand of command.commands) {
    if (subcommand.summary() === "") subcommand.summary(subcommand.description().replace(/(?<=\.)\s.*/s, ""));
    summarizeSubcommands(subcommand);
  }
}

/** Adds examples to a command's help: what each command line does. */
export function addExamplesHelp(command: Command, meanings: Readonly<Record<string, string>>): void {
  // Double quotes work in every shell; cmd does not know single ones.
  const toPortableQuotes = (line: string): string => line.replace(/(?<= )'([^']*)'(?= |$)/g, '"$1"');

  command.addHelpText("after", () => {
    const omitted = omittedOptions.get(command) ?? [];
    const examples = Object.entries(meanings)
      .filter(([line]) => !line.split(" ").some((word) => omitted.includes(word)))
      .map(([line, meaning]) => `  ${toPortableQuotes(line)}\n      ${meaning}`);
    return `\nExamples:\n${examples.join("\n")}\n`;
  });
}

/** Adds what the exit codes mean, below the examples. */
export function addExitCodesHelp(command: Command, meanings: string): void {
  command.addHelpText("after", `Exit codes: ${meanings}\n`);
}

/** Adds notes to a command's full help, wrapped like the rest of it. Call it after examples and exit codes. */
export function addNotesHelp(command: Command, notes: readonly string[]): void {
  commandsWithNotes.add(command);
  command.addHelpText("after", () => {
    if (omittedOptions.has(command)) return "";

    const help = command.createHelp();
    const width = (help.helpWidth ?? command.configureOutput().getOutHelpWidth?.() ?? 80) - 4;
    const items = notes.map((note) => `  * ${help.boxWrap(note, width).replaceAll("\n", "\n    ")}`);
    return `\nNotes:\n${items.join("\n")}\n`;
  });
}
