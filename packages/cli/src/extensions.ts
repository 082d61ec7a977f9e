/** The command's extensions, in the order of the help. */

import { feedCommands } from "@attestry/feeds/internal/commands";
import { guardCommands } from "@attestry/guard/internal/commands";
import type { CommandExtension } from "./command-extension.ts";

export const extensions: readonly CommandExtension[] = [feedCommands, guardCommands];
