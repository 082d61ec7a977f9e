/** For tests that must say something about every command. */
import { Command } from "commander";
import { commands } from "../src/program.ts";

/** By name, such as "key replace log". A group counts too if it runs by itself, which its options show. */
export async function loadRunnableCommands(): Promise<Map<string, Command>> {
  const program = new Command();
  for (const { name, load } of commands) (await load()).configure(program.command(name));
  const listBelow = (group: Command, prefix: string): (readonly [string, Command])[] =>
    group.commands.flatMap((command) => {
      const name = prefix + command.name();
      const isRunnable = command.commands.length === 0 || command.options.length > 0;
      return [...(isRunnable ? [[name, command] as const] : []), ...listBelow(command, `${name} `)];
    });
  return new Map(listBelow(program, ""));
}

export async function listRunnableCommands(): Promise<string[]> {
  return [...(await loadRunnableCommands()).keys()];
}
