/** `attestry guard move-rule`: lets a column's rules follow a migration that replaced the column. */
import { type OptionsOf, repeated } from "@attestry/cli/internal/commands";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { moveRule, readLoggedScan } from "../scanner/index.ts";
import {
  addGuardCommand,
  connectNotary,
  deciderOf,
  loadIssuer,
  nameArgument,
  setGuardAction,
} from "./guard-options.ts";
import { scanOnce } from "./scan-commands.ts";

const flags = {
  "--to <column>": repeated("the column that took its place; for a closed rule also COLUMN=VALUE. May be repeated"),
  "--remove": "remove the column's rules instead",
  "--by <person>": "who decides this (default: your user name on this machine)",
};

export function configureMoveRule(parent: Command): void {
  const command = addGuardCommand(parent, "move-rule", {
    summary: "move a column's rules to another column, or remove them",
    description:
      "Moves the rules that name a column, and scans at once. That scan logs who moved them, as an alarm for a registrar " +
      "to confirm. The guard's other settings stay.",
    args: { ...nameArgument, "<table>": "the table", "<column>": "the column, as the alarm names it" },
    flags,
    role: "signer",
    json: "the scan's JSON object",
    examples: {
      "attestry guard move-rule county deeds price --to price_cents": "after price was replaced",
      "attestry guard move-rule county deeds owner --to first_name --to last_name": "after a split",
    },
    notes: [
      "A moved rule applies to changes since the last scan. To see earlier changes of the new column, use guard changes.",
      "The files that the column names (--file) move with it.",
    ],
  });

  setGuardAction<OptionsOf<typeof flags>>(command, async ({ guard, options, output }, table, column) => {
    const { to: targets = [] } = options;
    if (targets.length > 0 === (options.remove === true))
      throw new AttestryError("USAGE", "Give either --to or --remove.");
    const by = deciderOf(options);
    await readLoggedScan(guard.state, await connectNotary(options));
    const issuer = await loadIssuer(options, output);
    await moveRule(guard.state, { table, column, targets, by });
    const exitCode = await scanOnce(guard, issuer, output, { ownReasons: ["settings-changed", "rule-moved"] });
    if (exitCode === 0) output.line("These alarms only record your change, so the exit code is 0.");
    return exitCode;
  });
}
