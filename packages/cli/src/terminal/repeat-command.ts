/** The command with which a dry run ends. */
import { quoteCommandLine } from "@attestry/files/internal/quote";
import type { Command } from "commander";

interface CommandChanges {
  /** In place of the typed arguments. */
  readonly args?: readonly string[];
  /** Options to leave out, by their attribute names. */
  readonly omitted?: readonly string[];
  /** Options to add at the end. */
  readonly added?: readonly string[];
}

/** The subcommand as it was typed, without `--dry-run`. */
export function repeatCommand(
  command: Command,
  { args = command.args, omitted = [], added = [] }: CommandChanges,
): string {
  const options = command.options.flatMap((option) => {
    const name = option.attributeName();
    if (name === "dryRun" || omitted.includes(name) || command.getOptionValueSource(name) !== "cli") return [];
    const flag = `--${option.name()}`;
    const value: unknown = command.getOptionValue(name);
    return typeof value === "boolean" ? [flag] : [value].flat().flatMap((item) => [flag, String(item)]);
  });
  const words =
    args === command.args && args.some((word) => word.startsWith("-"))
      ? [...options, ...added, "--", ...args]
      : [...args, ...options, ...added];
  return quoteCommandLine(["attestry", command.parent?.name() ?? "", command.name(), ...words]);
}
