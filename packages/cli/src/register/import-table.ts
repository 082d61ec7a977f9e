/** `attestry register import`: an office's table becomes records of a register. */
import { setFlagsFromString } from "node:v8";
import { AttestryError, encodeHex, sha256 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import {
  acceptedRecordsOf,
  chooseMapping,
  type DecimalMark,
  fetchPlanOptions,
  formatReason,
  hasOpenChoices,
  type ImportOutcome,
  type ImportWarning,
  parseMapping,
  planImport,
  readFiles,
  sendRecords,
  type Table,
} from "@attestry/intake";
import type { ExitCode } from "../command.ts";
import { requiredTokenOptions } from "../settings/administrator-token.ts";
import { checkText, readBytes, readText, serverUrl } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { createProgress, formatCount, formatNumber } from "../terminal/progress.ts";
import { printSet } from "./cancel-import.ts";
import { openDatabase } from "./geopackage-database.ts";
import { printHeader, printRecords, printTable } from "./import-preview.ts";
import {
  describeOpenChoices,
  printMapping,
  printOpenChoices,
  printQuestions,
  toPreviewJson,
} from "./import-questions.ts";
import type { RegisterOptions } from "./register-client.ts";

const largeFileBytes = 2 ** 20;

export interface ImportOptions extends RegisterOptions {
  readonly dryRun?: boolean;
  readonly correct?: string;
  readonly mapping?: string;
  readonly encoding?: string;
  readonly separator?: string;
  readonly decimal?: string;
  readonly sheet?: string;
  readonly headerRows?: string;
  readonly layer?: string;
  readonly crs?: string;
  readonly parcels?: string;
  readonly on?: string;
}

export async function importTable(
  register: string,
  path: string,
  options: ImportOptions,
  output: Output,
): Promise<ExitCode> {
  const { correct: correctionReason } = options;
  if (correctionReason !== undefined) checkText("--correct", correctionReason);

  const { tables, explicitMapping, sourceFileHash } = await readInputFiles(path, options);
  const { table } = tables;
  const tokenOptions = requiredTokenOptions(options, "a token with the role registrar");
  const client = createRegisterClient({
    url: serverUrl(options.server),
    checkVersion: true,
    ...tokenOptions,
    timeout: 120_000,
  });
  const registerOptions = await fetchPlanOptions(client, register);
  const dryRun = options.dryRun === true;
  const choice = chooseMapping(table, explicitMapping, registerOptions);
  const { mapping, open, isGuessed } = choice;
  if (hasOpenChoices(open) || (isGuessed && !dryRun)) {
    printOpenChoices(table, choice, registerOptions.standing, output);
    if (!dryRun) throw new AttestryError("USAGE", describeOpenChoices(choice));
    output.printJson({ imported: 0, refused: [], dryRun, open, ...toPreviewJson(table, choice) });
    return 1;
  }

  const crs = options.crs !== undefined && /\.prj$/i.test(options.crs) ? readText(options.crs).trim() : options.crs;
  const planning = await planImport(tables, mapping, {
    ...registerOptions,
    decimal: parseDecimalMark(options.decimal),
    crs,
  });
  const progress = createProgress(dryRun ? "Looking" : "Importing", !output.json, "records");
  let reportedCount = 0;
  const onSent = (sentCount: number, total: number): void => {
    progress.setTotal(total, 0);
    progress.addFiles(sentCount - reportedCount);
    reportedCount = sentCount;
  };
  const sending = sendRecords(client, register, planning, { source: sourceFileHash, dryRun, correctionReason, onSent });
  const { plan, outcome } = await sending.finally(progress.finish);
  const { leftOut, warnings } = plan;
  const notes = plan.notes.map((note) => formatReason(note));
  const acceptedRecords = dryRun ? acceptedRecordsOf(plan, outcome) : [];
  const dryRunDetails = dryRun && { dryRun, ...toPreviewJson(table, choice), records: acceptedRecords };
  const skippedRows = table.header?.skipped ?? [];
  const remarks = Object.entries({ skipped: skippedRows, leftOut, warnings, notes }).filter(
    ([, { length }]) => length > 0,
  );
  const refused = outcome.refused.map((refusal) => ({ ...refusal, why: formatReason(refusal.why) }));
  output.printJson({ ...outcome, refused, ...Object.fromEntries(remarks), ...dryRunDetails });
  // The mapping is not shown for a table with the usual columns, unless an answer must be added to it.
  const needsMapping = explicitMapping === undefined && outcome.refused.some(({ question }) => question !== undefined);
  if (dryRun || skippedRows.length > 0 || table.header?.mayBeData) printHeader(table, output);
  if (dryRun) printTable(table, output);
  if (dryRun && (isGuessed || needsMapping)) printMapping(choice, output);
  printRecords(acceptedRecords, output);
  printWarnings(warnings, output);
  printOutcome(outcome, table, dryRun, output);
  if (outcome.corrections) printSet(register, "correction", outcome.corrections, dryRun, output);
  if (needsMapping && !dryRun) output.note("With --dry-run, the command prints a mapping to begin with.");
  for (const note of notes) output.note(sanitize(note));
  if (leftOut.length > 0) output.note(sanitize(`The mapping ignores these columns: ${leftOut.join(", ")}.`));
  return outcome.refused.length === 0 ? 0 : 1;
}

/** Returns the file's hash instead of its bytes, so that they take no memory during the import. */
async function readInputFiles(path: string, options: ImportOptions) {
  const bytes = readBytes(path);
  // By default the heap grows to several times its live data, which for a county's parcels is hundreds of megabytes.
  if (bytes.length > largeFileBytes) setFlagsFromString("--heap-growing-percent=15 --semi-space-growth-factor=1");
  const explicitMapping =
    options.mapping === undefined ? undefined : parseMapping(readText(options.mapping), options.mapping);
  if (options.on !== undefined && options.parcels === undefined)
    throw new AttestryError("USAGE", "--on joins two files. Name the second one with --parcels.");
  const tables = await readFiles(bytes, {
    ...options,
    mapping: explicitMapping,
    separator: options.separator === "tab" ? "\t" : options.separator,
    parcels: options.parcels === undefined ? undefined : readBytes(options.parcels),
    openDatabase,
  });
  return { tables, explicitMapping, sourceFileHash: encodeHex(sha256(bytes)) };
}

function parseDecimalMark(text: string | undefined): DecimalMark | undefined {
  if (text === undefined || text === "." || text === ",") return text;
  throw new AttestryError("USAGE", `--decimal takes "." or ",", not "${text}".`);
}

const warningTexts: Readonly<Record<ImportWarning["code"], string>> = {
  crossed: "its outline crosses itself",
  deceased: "a holder seems to have died, and is imported as written:",
  "doubtful-name": "its names may not be one holder each, and are taken as the mapping says",
  duplicate: "it has the same name and date of birth as",
  expired: "it is not in force, whatever its status says, because its last day was",
  overlap: "its outline overlaps that of",
  "no-outline": "it has no outline of an area, so it is on no map",
  "no-value": "it has no value for",
  unowned: "no row of the table names this row of the parcels, so it is left out",
};

function printWarnings(warnings: readonly ImportWarning[], output: Output): void {
  for (const [code, group] of Map.groupBy(warnings, (warning) => warning.code)) {
    for (const { row, number, other = "" } of group.slice(0, 10))
      output.line(
        `${output.style("yellow", "!")} ${sanitize(`row ${row}, ${number}: ${warningTexts[code]} ${other}`.trim())}`,
      );
    if (group.length > 10) output.line(`  … and ${formatNumber(group.length - 10)} more like these; --json lists all.`);
  }
}

/** The most refused rows that the text output lists; `--json` lists them all. */
const maxRowsShown = 50;

function printOutcome(
  { imported, inForce, unchanged, refused }: ImportOutcome,
  table: Table,
  isDryRun: boolean,
  output: Output,
): void {
  // Show at most ten rows for each cause, so that a frequent cause does not hide the others.
  const causes = Map.groupBy(refused, ({ why }) => {
    const [code, , notaryReason] = why;
    return code === "notary" ? notaryReason : code;
  });
  const shownRows = [...causes.values()].flatMap((rows) => rows.slice(0, 10)).slice(0, maxRowsShown);
  for (const { row, number, why } of shownRows.sort((a, b) => a.row - b.row))
    output.line(
      `${output.style("red", "✗")} row ${row}${number === undefined ? "" : sanitize(`, ${number}`)}: ${sanitize(formatReason(why))}`,
    );
  if (refused.length > shownRows.length)
    output.line(`  … and ${formatNumber(refused.length - shownRows.length)} more rows; --json lists all.`);
  printQuestions(shownRows, table, output);
  const parts = [
    `${formatCount(imported, "record")} ${isDryRun ? "could be imported" : "imported"}`,
    ...(inForce === undefined ? [] : [`${formatNumber(inForce)} of them in force`]),
    ...(unchanged > 0 ? [`${formatCount(unchanged, "record")} already there`] : []),
    ...(refused.length > 0 ? [`${formatCount(refused.length, "row")} refused`] : []),
  ];
  output.line(`${parts.join(", ")}.${isDryRun ? " Nothing was changed." : ""}`);
}
