/** What the shell offers at the Tab key, from the commands' own definitions. */
import type { Command } from "commander";

/**
 * @param typedWords the words between the program's name and the one that is being typed
 * @returns no words where a file name or free text is expected; the shell then offers file names
 */
export function suggestWords(program: Command, typedWords: readonly string[], prefix: string): string[] {
  let command = program;
  let choices: readonly string[] | undefined; // set while an option waits for its value
  let argumentCount = 0;
  for (const word of typedWords) {
    if (word === "--") return [];
    if (choices !== undefined) choices = undefined;
    else if (word.startsWith("-")) choices = findValueChoices(command, word);
    else {
      const subcommand = command.commands.find((one) => one.name() === word || one.aliases().includes(word));
      if (subcommand === undefined || argumentCount > 0) argumentCount += 1;
      else command = subcommand;
    }
  }
  const words = choices ?? (prefix.startsWith("-") ? listOptions(command) : listArguments(command, argumentCount));
  return words.filter((word) => word.startsWith(prefix));
}

/** Undefined if the option takes no value. */
function findValueChoices(command: Command, flag: string): readonly string[] | undefined {
  const option = command.options.find(({ long, short }) => long === flag || short === flag);
  return option?.required === true ? (option.argChoices ?? []) : undefined;
}

function listOptions(command: Command): string[] {
  const options = command.createHelp().visibleOptions(command);
  return options.flatMap(({ long }) => long ?? []);
}

function listArguments(command: Command, position: number): string[] {
  const subcommands = position === 0 ? command.createHelp().visibleCommands(command) : [];
  const choices = command.registeredArguments[position]?.argChoices ?? [];
  return [...subcommands.map((subcommand) => subcommand.name()), ...choices];
}
