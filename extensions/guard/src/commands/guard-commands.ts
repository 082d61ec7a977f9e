/** What the guard adds to the command. */
import type { CommandExtension } from "@attestry/cli/internal/extension";

export const guardCommands: CommandExtension = {
  commands: [
    {
      name: "guard",
      summary: "detect changes in an existing database (preview)",
      load: () => import("./guard.ts"),
    },
  ],
  readStatus: async (context) => (await import("./read-status-part.ts")).readStatusPart(context),
};
