/**
 * The notes at the end of a command's help: its limits and rare cases, which the manual's how-to pages leave out. They
 * are listed by the command's words, and each note begins with "* ".
 */
import type { Command } from "commander";
import { filesNotes } from "./files.ts";
import { ledgersNotes } from "./ledgers.ts";
import { notaryNotes } from "./notary.ts";
import { recordingsNotes } from "./recordings.ts";
import { recordsNotes } from "./records.ts";

export const notes: Readonly<Record<string, string>> = {
  ...notaryNotes,
  ...filesNotes,
  ...recordingsNotes,
  ...recordsNotes,
  ...ledgersNotes,
};

/** @param words the command's, after `attestry` */
export function addNotes(command: Command, words: string): void {
  const text = notes[words];
  if (text !== undefined) command.addHelpText("after", () => listed(text, command));
  for (const one of command.commands) addNotes(one, `${words} ${one.name()}`);
}

/** The notes as a list, wrapped like the rest of the help. */
function listed(text: string, command: Command): string {
  const help = command.createHelp();
  const width = (help.helpWidth ?? command.configureOutput().getOutHelpWidth?.() ?? 80) - 4;
  const items = text
    .split(/^ *\* /m)
    .slice(1)
    .map((note) => `  * ${help.boxWrap(note.replace(/\s+/g, " ").trim(), width).replaceAll("\n", "\n    ")}`);
  return `\nNotes:\n${items.join("\n")}\n`;
}
