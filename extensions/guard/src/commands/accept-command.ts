/** `attestry guard accept`: makes the rows that a scan could not check the baseline. */
import { formatCount, type OptionsOf, repeated, sanitize } from "@attestry/cli/internal/commands";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { listWaitingRows, readLoggedScan } from "../scanner/index.ts";
import {
  addGuardCommand,
  connectNotary,
  deciderOf,
  loadIssuer,
  parseScanNumber,
  setGuardAction,
} from "./guard-options.ts";
import { scanOnce } from "./scan-commands.ts";

const flags = {
  "--table <name>": repeated("accept this table's rows. May be repeated"),
  "--all": "accept those of every table",
  "--through <scan>": "the last scan that you looked at (default: the first with such rows)",
  "--by <person>": "who accepts (default: your user name on this machine)",
};

export function configureAccept(parent: Command): void {
  const command = addGuardCommand(parent, "accept", {
    summary: "accept rows that a scan could not check because of a migration",
    description:
      "Lists the tables with rows that were not checked. With --table or --all it makes their values the baseline, and " +
      "scans at once. That scan logs who accepted them, as an alarm for a registrar to confirm.",
    flags,
    role: "signer",
    json: "one JSON object with waiting, or the scan's",
    examples: {
      "attestry guard accept county": "only lists the waiting rows",
      "attestry guard accept county --table payments": "after comparing those rows with a backup",
    },
    notes: ["It acknowledges no alarm, and accepts no row that broke a rule."],
  });

  setGuardAction<OptionsOf<typeof flags>>(command, async ({ guard, name, options, output }) => {
    if (options.all && options.table) throw new AttestryError("USAGE", "--all and --table exclude each other.");
    const throughScan = parseScanNumber(options.through, "--through");
    // The list is read only from a state that the log confirms.
    await readLoggedScan(guard.state, await connectNotary(options));
    const waiting = listWaitingRows(guard.state);
    const tables = options.all ? "all" : options.table;
    if (tables === undefined) {
      output.printJson({ guard: name, waiting });
      for (const { table, rows, scans } of waiting) {
        const listCommand = `attestry guard changes ${name} --from ${scans[0]} --to ${scans.at(-1)} --alarms`;
        output.line(sanitize(`${table}: ${formatCount(rows, "row")} not checked. List them: ${listCommand}`));
      }
      const lastScan = Math.max(...waiting.flatMap(({ scans }) => scans));
      const hint = `Compare them with a backup, and then: attestry guard accept ${name} --through ${lastScan} --table TABLE (or --all)`;
      output.line(waiting.length === 0 ? "No rows are waiting to be accepted." : hint);
      return 0;
    }
    const accept = { tables, by: deciderOf(options), throughScan } as const;
    return scanOnce(guard, await loadIssuer(options, output), output, {
      accept,
      ownReasons: ["rows-accepted"],
    });
  });
}
