/** What feeds add to the command. */
import type { CommandExtension } from "../command-extension.ts";

export const feedCommands: CommandExtension = {
  commands: [
    {
      name: "feed",
      summary: "notarize the records in a nightly export (preview)",
      load: () => import("./feed.ts"),
    },
  ],
};
