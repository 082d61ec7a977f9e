/** The interface between the program and its commands. */
import type { Command } from "commander";
import { untilInterrupted } from "./interrupt.ts";
import { applyFolderDefaults, applyServerCertificate } from "./settings/folder-settings.ts";
import type { Output } from "./terminal/output.ts";
import { program } from "./terminal/program-output.ts";

/** The context that a command receives besides its own arguments. */
export interface CommandContext {
  readonly output: Output;
  /** Set if the command runs inside another command. It must then not prompt on the terminal. */
  readonly isCaptured?: boolean;
  /** Resolves at the first Ctrl-C or SIGTERM, which then does not end the process; a second one does. */
  untilInterrupted(): Promise<void>;
}

/** A signal that aborts when `untilInterrupted` resolves. */
export function createInterruptSignal(context: CommandContext): AbortSignal {
  const stop = new AbortController();
  void context.untilInterrupted().then(() => stop.abort());
  return stop.signal;
}

export type ExitCode = 0 | 1 | 2 | 3;

/** A command's file exports `configure`, which adds its arguments, options and help, and sets its action. */
export interface CommandModule {
  configure(command: Command): void;
}

export interface CommandEntry {
  readonly name: string;
  readonly alias?: string;
  readonly summary: string;
  load(): Promise<CommandModule>;
}

type Positional = string | readonly string[] | undefined;

const contextOverrides = new WeakMap<Command, { readonly context: CommandContext; onExit(code: ExitCode): void }>();

/** Gives a command and its subcommands their own context and exit code handler, instead of the process's. */
export function bindContext(command: Command, context: CommandContext, onExit: (code: ExitCode) => void): void {
  contextOverrides.set(command, { context, onExit });
  for (const subcommand of command.commands) bindContext(subcommand, context, onExit);
}

/**
 * Sets the command's action: `body` receives the positional arguments and options, and returns the exit code.
 * @param takesSettings false for a command that must not take the settings of the folder in `--data`, or reads them itself
 */
export function setAction<Options extends object, Args extends Positional[] = Positional[]>(
  command: Command,
  body: (context: CommandContext, options: Options, ...positional: Args) => Promise<ExitCode>,
  takesSettings = true,
): void {
  command.action(async (...actionArgs: unknown[]) => {
    const positional = actionArgs.slice(0, -2) as Args;
    const { context = { output: program.output, untilInterrupted }, onExit } = contextOverrides.get(command) ?? {};
    if (takesSettings) await applyFolderDefaults(command);
    await applyServerCertificate(command);
    const code = await body(context, command.opts<Options>(), ...positional);
    if (onExit === undefined) process.exitCode = code;
    else onExit(code);
  });
}
