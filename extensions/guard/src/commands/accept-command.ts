/** `attestry guard accept`: makes the rows that a scan could not check the baseline. */
import { userInfo } from "node:os";
import {
  addExamplesHelp,
  addNotesHelp,
  addOptions,
  checkText,
  type ExitCode,
  formatCount,
  type OptionsOf,
  repeated,
  sanitize,
  setAction,
} from "@attestry/cli/internal/commands";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { listWaitingRows, readLoggedScan } from "../scanner/index.ts";
import {
  addScanOptions,
  connectNotary,
  loadIssuer,
  parseScanNumber,
  type ScanOptions,
  withGuard,
} from "./guard-options.ts";
import { scanOnce } from "./scan-commands.ts";

const flags = {
  "--table <name>": repeated("accept this table's rows. May be repeated"),
  "--all": "accept those of every table",
  "--through <scan>": "the last scan that you looked at (default: the first with such rows)",
  "--by <person>": "who accepts (default: your user name on this machine)",
};

type Options = OptionsOf<typeof flags> & ScanOptions;

export function configureAccept(guard: Command): void {
  const command = guard
    .command("accept")
    .summary("accept rows that a scan could not check because of a migration")
    .description(
      "Lists the tables with rows that were not checked. With --table or --all it makes their values the baseline, and " +
        "scans at once. That scan logs who accepted them, as an alarm for a registrar to confirm.",
    )
    .argument("<name>", "the guard's name");
  addOptions(command, flags);
  addScanOptions(command, "print one JSON object with waiting, or the scan's");
  addExamplesHelp(command, {
    "attestry guard accept county": "only lists the waiting rows",
    "attestry guard accept county --table payments": "after comparing those rows with a backup",
  });
  addNotesHelp(command, ["It acknowledges no alarm, and accepts no row that broke a rule."]);
  setAction<Options>(command, ({ output }, options, name) =>
    withGuard<ExitCode>(options, name, async (openedGuard) => {
      if (options.all && options.table) throw new AttestryError("USAGE", "--all and --table exclude each other.");
      const throughScan = parseScanNumber(options.through, "--through");
      // The list is read only from a state that the log confirms.
      await readLoggedScan(openedGuard.state, await connectNotary(options), undefined);
      const waiting = listWaitingRows(openedGuard.state);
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
      const by = options.by ?? userInfo().username;
      checkText("--by", by);
      const accept = { tables, by, throughScan } as const;
      return scanOnce(openedGuard, await loadIssuer(options, output), output, {
        accept,
        ownReasons: ["rows-accepted"],
      });
    }),
  );
}
