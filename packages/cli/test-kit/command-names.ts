/** For tests that must say something about every command. */
import { Command } from "commander";
import { commands } from "../src/program.ts";

/** Such as "key replace log". A group counts too if it runs by itself, which its options show. */
export async function listRunnableCommands(): Promise<string[]> {
  const program = new Command();
  for (const { name, load } of commands) (await load()).configure(program.command(name));
  const listBelow = (group: Command): string[] =>
    group.commands.flatMap((command) => [
      ...(command.commands.length === 0 || command.options.length > 0 ? [command.name()] : []),
      ...listBelow(command).map((name) => `${command.name()} ${name}`),
    ]);
  return listBelow(program);
}
