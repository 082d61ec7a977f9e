/** The command's extensions, in the order of the help. */
import type { CommandExtension } from "./command-extension.ts";
import { guardCommands } from "./commands/guard-commands.ts";

export const extensions: readonly CommandExtension[] = [guardCommands];
