/** `attestry feed`: follows an office's own system by its nightly export. */

import { addExamplesHelp } from "@attestry/cli/internal/commands";
import type { Command } from "commander";
import { configureDismissal } from "./dismiss-command.ts";
import { configureApproval, configureDecisions, configureSetUp, configureStatus } from "./manage-commands.ts";
import { configureSend } from "./send-command.ts";

export function configure(command: Command): void {
  command.description(
    "A feed reads the nightly export that an agency's own system writes. New rows become records with their images, marked " +
      "corrections become versions, and every other difference raises an alarm (docs/format/feed.md).",
  );
  addExamplesHelp(command, {
    "attestry feed send instruments /srv/exports/tonight": "from the machine that has the export",
    "attestry feed status instruments": "the last export, and the open alarms",
  });
  configureSetUp(command);
  configureApproval(command);
  configureSend(command);
  configureStatus(command);
  configureDecisions(command);
  configureDismissal(command);
}
