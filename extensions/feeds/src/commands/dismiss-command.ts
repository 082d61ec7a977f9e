/** `attestry feed dismiss`: ends a refusal that will not be mended. */

import { checkText, setAction } from "@attestry/cli/internal/commands";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { addFeedOptions, connect, type FeedOptions } from "./feed-options.ts";
import { printFeed } from "./format-feed.ts";

const role = "registrar or custodian";

export function configureDismissal(feed: Command): void {
  const command = feed
    .command("dismiss")
    .summary("dismiss refused rows")
    .description(
      "The row, export, folder or archive no longer counts as open, although it was not imported. If it is refused again, it stays dismissed until it changes.",
    )
    .argument("<name>", "the feed")
    .argument("[refusal]", "its id, from attestry feed status NAME")
    .option("--all", "dismiss all that are open")
    .requiredOption("--reason <text>", "staff can read it; the public log has only a hash");
  addFeedOptions(command, role, {
    'attestry feed dismiss instruments ID --reason "a test row"': "one refusal",
    'attestry feed dismiss instruments --all --reason "the vendor\'s trial run"': "all of them",
  });
  setAction<FeedOptions & { readonly reason: string; readonly all?: boolean }>(
    command,
    async ({ output }, options, name, id) => {
      checkText("--reason", options.reason);
      if ((typeof id === "string") === (options.all === true))
        throw new AttestryError("USAGE", "Name one refusal by its id, or give --all.");
      const client = connect(options, role);
      const which = typeof id === "string" ? { id } : { version: (await client.listRefusals(String(name))).version };
      return printFeed(output, await client.dismiss(String(name), which, options.reason));
    },
  );
}
