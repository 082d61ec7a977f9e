/** `attestry guard move-rule`: lets a column's rules follow a migration that replaced the column. */
import { userInfo } from "node:os";
import {
  addExamplesHelp,
  addNotesHelp,
  addOptions,
  checkText,
  type ExitCode,
  type OptionsOf,
  repeated,
  setAction,
} from "@attestry/cli/internal/commands";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { moveRule, readLoggedScan } from "../scanner/index.ts";
import { addScanOptions, connectNotary, loadIssuer, type ScanOptions, withGuard } from "./guard-options.ts";
import { scanOnce } from "./scan-commands.ts";

const flags = {
  "--to <column>": repeated("the column that took its place; for a closed rule also COLUMN=VALUE. May be repeated"),
  "--remove": "remove the column's rules instead",
  "--by <person>": "who decides this (default: your user name on this machine)",
};

type Options = OptionsOf<typeof flags> & ScanOptions;

export function configureMoveRule(guard: Command): void {
  const command = guard
    .command("move-rule")
    .summary("move a column's rules to another column, or remove them")
    .description(
      "Moves the rules that name a column, and scans at once. That scan logs who moved them, as an alarm for a registrar " +
        "to confirm. The guard's other settings stay.",
    )
    .argument("<name>", "the guard's name")
    .argument("<table>", "the table")
    .argument("<column>", "the column, as the alarm names it");
  addOptions(command, flags);
  addScanOptions(command, "print the scan's JSON object");
  addExamplesHelp(command, {
    "attestry guard move-rule county deeds price --to price_cents": "after price was replaced",
    "attestry guard move-rule county deeds owner --to first_name --to last_name": "after a split",
  });
  addNotesHelp(command, [
    "A moved rule applies to changes since the last scan. To see earlier changes of the new column, use guard changes.",
    "The files that the column names (--file) move with it.",
  ]);
  setAction<Options>(command, ({ output }, options, name, table, column) =>
    withGuard<ExitCode>(options, name, async (openedGuard) => {
      const { to: targets = [], by = userInfo().username } = options;
      if (targets.length > 0 === (options.remove === true))
        throw new AttestryError("USAGE", "Give either --to or --remove.");
      checkText("--by", by);
      await readLoggedScan(openedGuard.state, await connectNotary(options), undefined);
      const issuer = await loadIssuer(options, output);
      await moveRule(openedGuard.state, { table: String(table), column: String(column), targets, by });
      const exitCode = await scanOnce(openedGuard, issuer, output, { ownReasons: ["settings-changed", "rule-moved"] });
      if (exitCode === 0) output.line("These alarms only record your change, so the exit code is 0.");
      return exitCode;
    }),
  );
}
