/** `attestry guard`: guards a database that an agency already has. */

import { addExamplesHelp } from "@attestry/cli/internal/commands";
import type { Command } from "commander";
import { configureAccept } from "./accept-command.ts";
import { configureAdd } from "./add-command.ts";
import { configureErase } from "./erase-command.ts";
import { configureMoveRule } from "./move-rule-command.ts";
import { configureLists, configureProve } from "./read-commands.ts";
import { configureScan } from "./scan-commands.ts";
import { configureStatus } from "./status-commands.ts";
import { configureSuggest } from "./suggest-command.ts";

export function configure(command: Command): void {
  command.description(
    "A guard reads an existing database with SELECT alone, registers its state in the log, and names each row that " +
      "changed. The application needs no changes, and no value leaves this machine (docs/set-up/guard.md).",
  );
  addExamplesHelp(command, {
    "attestry guard add county --source sqlite:county.db --all": "once",
    "attestry guard scan county": "names what changed; exits with 1 if a rule was broken",
    "attestry guard prove county deeds 42 --columns owner --out row.json": "for attestry verify row.json --genuine",
  });
  configureAdd(command);
  configureScan(command);
  configureSuggest(command);
  configureAccept(command);
  configureMoveRule(command);
  configureProve(command);
  configureLists(command);
  configureStatus(command);
  configureErase(command);
}
