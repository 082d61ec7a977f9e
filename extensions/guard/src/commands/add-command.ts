/** `attestry guard add`, and `release`. */

import {
  type CommandContext,
  dataFolder,
  type ExitCode,
  formatCount,
  type OptionsOf,
  parseWholeNumber,
  repeated,
  required,
  sanitize,
  setAction,
} from "@attestry/cli/internal/commands";
import { describeReason } from "@attestry/core/row";
import type { Command } from "commander";
import { ruleForms, usageError } from "../scanner/guard-settings.ts";
import { addGuard, type PlannedTable, releaseGuard } from "../scanner/index.ts";
import { sourceForms } from "../scanner/sources/open-snapshot.ts";
import { formatOption, noRulesWarning } from "./format-scan.ts";
import { addGuardCommand, type GuardOptions, loadIssuer, setGuardAction } from "./guard-options.ts";
import { drivers } from "./source-drivers.ts";

const flags = {
  "--source <address>": required(sourceForms),
  "--all": "every table, also those without a key and those that are created later",
  "--table <name>": repeated("a table or view, or SCHEMA.TABLE; may be repeated"),
  "--ignore <pattern>": repeated("TABLE.COLUMN is not guarded; * stands for any text; may be repeated"),
  "--file <column>": repeated(
    "TABLE:COLUMN=FOLDER: guard the file in that folder which the column names; may be repeated",
  ),
  "--rule <rule>": repeated(`TABLE: followed by ${ruleForms} (without a value: not null); may be repeated`),
  "--allow <change>": repeated(
    "TABLE:delete or TABLE:replace-files raises no alarm; * stands for every table; may be repeated",
  ),
  "--row-key <column>": repeated("TABLE:COLUMN identifies a row, in place of the primary key; may be repeated"),
  "--password-file <file>": "file with the database's password (or set PGPASSWORD, MYSQL_PWD or SQLCMDPASSWORD)",
  "--encoding <name>": "of a CSV file that is not Unicode, such as windows-1252",
  "--stream <publication>": "PostgreSQL: follow this publication's changes between scans",
  "--vouch": "raise an alarm for each change that the application did not vouch for; prints its token",
  "--keep": "keep the rows' values, so that earlier ones can be proved",
  "--rate <rows>": "read at most this many rows a second",
  "--replace": "give an existing guard these settings; its next scan raises an alarm",
  "--restart": "start over, if the guard's state is lost or damaged; its next scan raises an alarm",
};

type Options = OptionsOf<typeof flags> & GuardOptions;

const addNotes: readonly string[] = [
  "The name is reserved for the guard's signer, until that signer's key is revoked.",
  "--all includes no views: add each with --table.",
  "In a table without a key, a changed row shows as removed and added, and so raises an alarm. Name a key with " +
    "--row-key, which fixed rules and vouchers need too.",
  '--ignore "audit.*" matches a whole table or schema. Key columns are never ignored, and renaming a column to match ' +
    "a pattern does not hide it.",
  "With --file, a column's rules apply to its files too.",
  "With --stream, a table without a primary key is refused. With --all as well, such a table is only scanned.",
  "For a new voucher token, run the command with --replace twice: without --vouch, then with it.",
];

export function configureAdd(parent: Command): void {
  const addCommand = addGuardCommand(parent, "add", {
    summary: "name a database and its tables",
    description:
      "Checks that the tables can be guarded, and stores the settings. It changes nothing in the source. A deleted row " +
      "or a replaced file raises an alarm. For a changed value to raise one, add a rule.",
    args: { "<name>": "the guard's name; it is public in the log" },
    flags,
    role: "signer",
    json: "one JSON object with guard, tables and token",
    examples: {
      'attestry guard add county --source postgres://reader@db/county --all --ignore "*.updated_at"':
        "a whole database",
      "attestry guard add county --source sqlite:county.db --table deeds --rule deeds:append-only": "a SQLite file",
      "attestry guard add land --source postgres://reader@db/land --table parcels --stream guard": "with the stream",
      "attestry guard add taxes --source csv:taxes.csv --table taxes --row-key taxes:account": "a nightly export",
    },
    notes: addNotes,
  });

  setAction<Options>(addCommand, (context, options, name) => runAdd(context, options, String(name)));

  const releaseCommand = addGuardCommand(parent, "release", {
    summary: "drop a guard's replication slot",
    description: "Drops the guard's slot in PostgreSQL. Rows can still be proved; another scan registers a gap.",
    json: "one JSON object with guard and released",
    examples: { "attestry guard release land": "when the guard is no longer needed" },
  });

  setGuardAction(releaseCommand, async ({ guard, name, output }) => {
    const isReleased = await releaseGuard(guard);
    output.printJson({ guard: name, released: isReleased });
    output.line(isReleased ? `The guard ${name} has no slot any more.` : `The guard ${name} follows no stream.`);
    return 0;
  });
}

async function runAdd({ output }: CommandContext, options: Options, name: string): Promise<ExitCode> {
  const { replace, restart } = options;
  if (replace && restart) throw usageError("--replace and --restart exclude each other.");
  const { tables, dropped, links, token } = await addGuard(
    {
      ...options,
      name,
      data: dataFolder(options.data),
      tables: options.table ?? [],
      files: options.file,
      keys: options.rowKey,
      rules: options.rule,
      publication: options.stream,
      rate: options.rate === undefined ? undefined : parseWholeNumber(options.rate, "--rate", 1, 100_000_000),
      existing: (["replace", "restart"] as const).find((flag) => options[flag]),
    },
    drivers,
    await loadIssuer(options, output),
  );
  output.printJson({ guard: name, tables, dropped, links, token });
  for (const line of tables.flatMap(formatTableLines)) output.line(sanitize(line));
  for (const link of links) output.line(sanitize(`! ${link}: ${describeReason("table-linked")}`));
  if (options.ignore !== undefined && tables.every(({ ignored }) => ignored.length === 0))
    output.line("! --ignore matches no column of these tables.");
  for (const option of dropped.options) output.line(sanitize(`! No longer applies: ${formatOption(option)}`));
  if (dropped.unguarded.length > 0) output.line(sanitize(`! No longer guarded: ${dropped.unguarded.join(", ")}`));
  if (dropped.options.length + dropped.unguarded.length > 0)
    output.line("  To keep any of that, repeat this command with it before the next scan.");
  if (!options.vouch && tables.every(({ rules }) => rules.length === 0)) output.line(noRulesWarning);
  if (token !== undefined) output.line(`The application's token, which is shown only now: ${token}`);
  output.line(`The guard ${name} is ready. Next: attestry guard scan ${name}`);
  return 0;
}

function formatTableLines({
  name,
  path,
  key,
  columns,
  ignored,
  withheld,
  unsupported = [],
  rules,
  isFollowed,
  fault,
}: PlannedTable): string[] {
  if (fault !== undefined) return [`! ${fault}`];
  const denied = withheld.filter((column) => !unsupported.includes(column));
  const isUpdateAnAlarm = key.length === 0 && rules.some(({ rule }) => rule === "no-delete");
  const keylessRemedy = `repeat this command with --replace, and --row-key ${name}:COLUMN or --allow ${name}:delete`;
  const keyText =
    key.length > 0
      ? `with the key ${key.join(", ")}`
      : "without a key, so a change shows as one row removed and one added";
  return [
    `${name}${path === name || path === `public.${name}` ? "" : ` (${path})`}: ${formatCount(columns.length, "column")}, ${keyText}`,
    ...rules.map(({ rule, rows }) => `  ${rows === 0 ? "! " : ""}${rule} covers ${formatCount(rows, "row")} now`),
    ...(isUpdateAnAlarm ? [`  ! every update raises an alarm too. If rows are updated, ${keylessRemedy}`] : []),
    ...(ignored.length > 0 ? [`  ignored: ${ignored.join(", ")}`] : []),
    ...(denied.length > 0 ? [`  ! not guarded, since the login may not read them: ${denied.join(", ")}`] : []),
    ...(unsupported.length > 0
      ? [`  ! not guarded, since the guard cannot read attachments or lists of values: ${unsupported.join(", ")}`]
      : []),
    ...(isFollowed === false ? ["  ! the stream cannot follow it, so only scans guard it"] : []),
  ];
}
