/** `attestry register day-book`: what was registered on some days, or how much of each kind. */

import { AttestryError, encodeUtf8 } from "@attestry/core";
import type { DayBookQuery, StepCountsQuery } from "@attestry/core/client";
import { formatCountsTable, formatDayBookTable, readDayBook } from "@attestry/core/internal/day-book";
import { type Command, Option } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { waitForIndex } from "./find-command.ts";
import { printLostNumbers } from "./lost-numbers.ts";
import { addReaderKeyOptions, connectReader, type ReadingOptions } from "./party-session.ts";
import { formatStepChange } from "./print-record.ts";
import { addRegisterOptions } from "./register-client.ts";

interface DayBookOptions extends ReadingOptions, StepCountsQuery {
  readonly out?: string;
}

export function addDayBook(command: Command): void {
  const dayBookCommand = addReaderKeyOptions(addAdministratorOptions(addRegisterOptions(command.command("day-book"))));
  dayBookCommand.description(
    "Lists the changes that were registered on some days of the agency's time zone, or counts them.",
  );
  dayBookCommand.option("--from <day>", "the first day, like 2026-01-31 (default: today)");
  dayBookCommand.option("--to <day>", "the last day (default: today)");
  dayBookCommand.addOption(
    new Option("--per <period>", "count the changes of each type instead").choices(["day", "month", "year"]),
  );
  dayBookCommand.option("--out <file>", "write a table (CSV) for a spreadsheet");
  addExamplesHelp(dayBookCommand, {
    "attestry register day-book land": "what was registered today",
    "attestry register day-book land --from 2026-01-01 --per month --out counts.csv": "the year's statistics",
  });
  setAction<DayBookOptions>(dayBookCommand, ({ output }, options, register) =>
    printDayBook(register as string, options, output),
  );
}

async function printDayBook(register: string, options: DayBookOptions, output: Output): Promise<ExitCode> {
  const { from, to, per, out } = options;
  if (out !== undefined && !/\.csv$/i.test(out))
    throw new AttestryError("USAGE", "--out takes a file that ends in .csv.");
  const client = await connectReader(options, output);
  const days = { from, to } as DayBookQuery;
  const response = await (per === undefined
    ? waitForIndex(() => readDayBook(client, register, days), output)
    : waitForIndex(() => client.counts(register, { ...days, per }), output));
  const lines =
    "lines" in response
      ? response.lines.map(({ day, application, record, kind, changes }) => [
          day,
          application,
          record,
          kind,
          changes.map(formatStepChange).join("; "),
        ])
      : response.counts.map(({ period, kind, count }) => [period, kind, count]);
  if (out !== undefined)
    writeFileAtomic(out, encodeUtf8("lines" in response ? formatDayBookTable(response) : formatCountsTable(response)));
  output.printJson(response);
  if (out !== undefined) output.line(`Wrote ${sanitize(out)}.`);
  else for (const line of lines) output.line(sanitize(line.join("  ").trimEnd()));
  if (lines.length === 0)
    output.line(`Nothing was registered from ${response.from} to ${response.to} (${response.timeZone}).`);
  if ("lines" in response) printLostNumbers(response.lost ?? [], output);
  return 0;
}
