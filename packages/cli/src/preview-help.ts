/** Labels the commands and options of previews in the help. */
import { formatPreviewLabel, listPreviews } from "@attestry/core/internal/features";
import type { Command } from "commander";

/**
 * Appends the labels to the descriptions of a command, its options and its subcommands.
 * @param path the words after `attestry` that name the command
 */
export function addPreviewHelp(command: Command, path: string = command.name()): void {
  const commandLabels = findLabels((place) => `${path} `.startsWith(`${place} `));
  if (commandLabels.length > 0) command.description(`${command.description()}\n\n${commandLabels.join("\n")}`);

  for (const option of command.options)
    option.description = [option.description, ...findLabels((place) => place === `${path} ${option.long}`)].join("\n");

  for (const subcommand of command.commands) addPreviewHelp(subcommand, `${path} ${subcommand.name()}`);
}

/** Replaces the labels of each option with one short mark. A command's own label stays whole. */
export function shortenPreviewLabels(command: Command): void {
  for (const option of command.options)
    option.description = option.description.replace(/\nPreview: .*/s, " (includes previews)");
}

function findLabels(isHere: (place: string) => boolean): string[] {
  return listPreviews()
    .filter(({ help }) => help.some(isHere))
    .map(formatPreviewLabel);
}
