/** The command with which a dry run ends. */
import { quoteCommandLine } from "@attestry/files/internal/quote";
import type { Command } from "commander";

/**
 * The subcommand with these words, and then the options that the user typed, except `--dry-run`.
 * @param omitted further options to leave out, by their attribute names
 */
export function repeatCommand(command: Command, words: readonly string[], omitted: readonly string[] = []): string {
  const options = command.options.flatMap((option) => {
    const name = option.attributeName();
    if (name === "dryRun" || omitted.includes(name) || command.getOptionValueSource(name) !== "cli") return [];
    const value: unknown = command.getOptionValue(name);
    return typeof value === "boolean" ? [`--${option.name()}`] : [`--${option.name()}`, String(value)];
  });
  return quoteCommandLine(["attestry", command.parent?.name() ?? "", command.name(), ...words, ...options]);
}
