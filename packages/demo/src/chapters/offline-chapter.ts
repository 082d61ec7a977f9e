/** The chapter in which the visitor verifies a deed, stops the server, and verifies the deed offline. */
import { type Chapter, trustArgs } from "./chapter.ts";
import { deedFile, listVerifyCommands } from "./deed-chapter.ts";

export const offlineChapter: Chapter = {
  name: "offline",
  async readContent(context) {
    const { attestryCommand, notary, startCommand, stopCommand } = context;
    const isRunning = notary.getRunningServer() !== undefined;
    const steps = {
      follow: isRunning && (await listVerifyCommands(context)),
      stop: [stopCommand, attestryCommand("status"), attestryCommand("verify", deedFile, "--offline", ...trustArgs)],
      start: !isRunning && [startCommand],
    };
    return { steps };
  },
};
