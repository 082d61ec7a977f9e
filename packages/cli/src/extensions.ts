/** The command's extensions, in the order of the help. */
import type { CommandExtension } from "./command-extension.ts";
import { feedCommands } from "./commands/feed-commands.ts";
import { guardCommands } from "./commands/guard-commands.ts";

export const extensions: readonly CommandExtension[] = [feedCommands, guardCommands];
