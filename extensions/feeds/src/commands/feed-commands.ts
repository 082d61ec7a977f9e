/** What feeds add to the command. */
import type { CommandExtension } from "@attestry/cli/internal/extension";

export const feedCommands: CommandExtension = {
  commands: [
    {
      name: "feed",
      summary: "notarize the records in a nightly export (preview)",
      load: () => import("./feed.ts"),
    },
  ],
};
