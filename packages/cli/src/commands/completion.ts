/** `attestry completion`: lets a shell complete commands and options at the Tab key. */
import { text } from "node:stream/consumers";
import { Argument, type Command, Option } from "commander";
import { type CommandModule, setAction } from "../command.ts";
import { shellScripts } from "../completion/shell-scripts.ts";
import { suggestWords } from "../completion/suggest-words.ts";
import { addExamplesHelp } from "../help.ts";

/** @param loadProgram gives the program with the whole definition of the command that these arguments name */
export function createCompletionCommand(loadProgram: (args: readonly string[]) => Promise<Command>): CommandModule {
  return {
    configure(command: Command): void {
      command
        .description(
          "Prints a script with which your shell completes commands and options at the Tab key. " +
            "The script asks Attestry each time, so it stays current after an upgrade.",
        )
        .addArgument(new Argument("<shell>", "your shell").choices(Object.keys(shellScripts)))
        .addOption(new Option("--suggest", "for the script; exits with 1 if there is nothing to suggest").hideHelp());
      addExamplesHelp(command, {
        "attestry completion bash >> ~/.bashrc": "for each new bash; likewise zsh and ~/.zshrc",
        "attestry completion fish > ~/.config/fish/completions/attestry.fish": "for fish",
        "attestry completion powershell | Add-Content $PROFILE": "for PowerShell",
      });
      setAction<{ readonly suggest?: true }, [string]>(
        command,
        async ({ output }, { suggest }, shell) => {
          if (!suggest) {
            output.line(shellScripts[shell]);
            return 0;
          }
          const [, ...words] = (await text(process.stdin)).replace(/\r?\n$/, "").split(/\r?\n/);
          const typedWords = words.slice(0, -1);
          const suggestions = suggestWords(await loadProgram(typedWords), typedWords, words.at(-1) ?? "");
          for (const word of suggestions) output.line(word);
          return suggestions.length > 0 ? 0 : 1;
        },
        false,
      );
    },
  };
}
