/** `attestry feed send`: sends an export from the machine that has it. The notary reads it, by the approved mapping. */
import { realpathSync } from "node:fs";
import { addNotesHelp, sanitize, setAction, withFileErrors } from "@attestry/cli/internal/commands";
import type { Command } from "commander";
import { addFeedOptions, type FeedOptions, httpOptionsOf } from "./feed-options.ts";
import { formatProgress } from "./feed-progress.ts";
import { formatNight } from "./format-feed.ts";
import { formatUnread } from "./format-refusals.ts";

const role = "creator";

export function configureSend(feed: Command): void {
  const command = feed
    .command("send")
    .summary("send an export to the server")
    .description(
      "Sends the tables, and those files that the server lacks. Exits with 1 while a refused row is open, also from an earlier night, if an archive is ignored, or if a difference of this export waits for a person.",
    )
    .argument("<name>", "the feed")
    .argument("<folder>", "one complete export, or the dated tables of a feed of changes");
  addFeedOptions(command, role, {
    "attestry feed send instruments /srv/exports/tonight --token-file feed.token":
      "as the last step of the nightly job",
  });
  addNotesHelp(command, [
    'The token must be the feed\'s approved "sender". It can read no record, so the command prints only counts.',
    "After an error, run it again: nothing is imported twice.",
  ]);
  setAction<FeedOptions>(command, async ({ output }, options, name, folder) => {
    const httpOptions = httpOptionsOf(options, role);
    const path = withFileErrors(String(folder), "read", () => realpathSync.native(String(folder)));
    const { sendExport } = await import("./send-export.ts");
    const { nights, openRefusals, unread } = await sendExport(httpOptions, String(name), path, (progress) =>
      output.note(formatProgress(progress)),
    );
    for (const night of nights) {
      output.printJson(night === nights.at(-1) ? { ...night, openRefusals, unread } : night);
      output.line(sanitize(formatNight(night)));
    }
    for (const item of unread) output.note(sanitize(formatUnread(item)));
    if (openRefusals > 0) output.note(`Not imported, and still open: ${openRefusals}. The feed's page lists them.`);
    const hasFault = nights.some(({ state, counts }) => state === "unreadable" || counts.alarming > 0);
    return hasFault || openRefusals > 0 || unread.length > 0 ? 1 : 0;
  });
}
