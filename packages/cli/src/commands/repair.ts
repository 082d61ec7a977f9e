/** `attestry repair`: rebuilds a stopped notary's data from its log, and takes the rest from a backup. */
import { AttestryError, isAttestryError, parseVerifierKey } from "@attestry/core";
import type { RepairResult } from "@attestry/server/repair";
import type { Command } from "commander";
import { parseBackupLocation } from "../backup/backup-options.ts";
import { loadBucketSettings } from "../backup/bucket-settings.ts";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { privateUmask, readFolderPassphrase, withPassphrase } from "../serve/serving-options.ts";
import { databaseUrl, dataFolder, parseWholeNumber } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";

const flags = {
  "--data <dir>": "the server's data folder (default: $ATTESTRY_DATA or ~/.attestry)",
  "--database <url>": "the server's database, with its owner as the user (or set ATTESTRY_DATABASE)",
  "--from <location>": "a backup: a folder, or its URL on S3 or in Blob Storage",
  "--snapshot <n>": "restore from this snapshot (default: the newest without known damage)",
  "--keys <location>": "the location of the backup's keys, if stored separately",
  "--original <file...>": "restore stored files that no backup has, from copies with the same hash",
  "--write-off <name...>": "give up lost applications that an earlier repair named, such as land/48",
  "--reason <text>": "why they are written off; the record of actions keeps it",
  "--witness <vkey...>": "check the cosignatures of this witness key; repeat it for each key",
  "--passphrase-file <file>": "the passphrase of the keys and the backup (or set ATTESTRY_PASSPHRASE)",
  "--json": "print one JSON object with ok, mended, needsBackup, canWriteOff, findings, alarms, evidence and report",
};

type Options = OptionsOf<typeof flags>;

const notes: readonly string[] = [
  "Sessions, invitations and unfinished uploads that were tampered with must be created again.",
  "--write-off abandons the whole application, even if only its objections or names were lost. The number of a " +
    "record that it would have created stays blocked. A record also stays blocked if a ledger had already accepted its change.",
  "Writing off land/subscriptions abandons lost subscriptions to alerts. Tell owners to subscribe again.",
  "While a record is blocked, its freeze stays in force, its stored files are kept, and its extracts still verify.",
  "If the registers' data is missing altogether, registers stay off until you restore it. Empty registers would issue " +
    "the same numbers again.",
];

export function configure(command: Command): void {
  command.description(
    "Fixes the data of a stopped server. First it audits the data as it is, and keeps the findings as evidence. Then it " +
      "rebuilds everything that can be derived from the log, keeps each edited row as evidence, and " +
      "names what only a backup can bring back. With --from, it takes only those items from the backup, so nothing newer is lost. " +
      "It ends with an audit (docs/operate/audit.md#repair-a-server).",
  );
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry repair --data /var/lib/attestry": "rebuilds what the log allows",
    "attestry repair --data /var/lib/attestry --from /mnt/backup": "also brings back what is lost",
  });
  addExitCodesHelp(command, "0 nothing is left to fix · 1 something is");
  addNotesHelp(command, notes);
  setAction<Options>(command, repair);
}

async function repair({ output }: CommandContext, options: Options): Promise<ExitCode> {
  process.umask(privateUmask);
  if (options.from === undefined && (options.snapshot ?? options.keys) !== undefined)
    throw new AttestryError("USAGE", "--snapshot and --keys describe a backup. Name it with --from.");
  const { writeOff: writeOffNames, reason = "" } = options;
  if ((writeOffNames === undefined) !== (reason.trim() === ""))
    throw new AttestryError(
      "USAGE",
      '--write-off and --reason go together: --write-off land/48 --reason "in no backup".',
    );
  for (const vkey of options.witness ?? []) checkWitnessKey(vkey);
  const location = options.from === undefined ? undefined : parseBackupLocation(options.from, options.keys);
  const snapshot =
    options.snapshot === undefined ? undefined : parseWholeNumber(options.snapshot, "--snapshot", 1, 99_999_999);
  const dataLocation = { data: dataFolder(options.data), database: databaseUrl(options.database) };
  const bucket = location && (await loadBucketSettings(dataLocation.data, location));
  const server = await import("@attestry/server/repair");
  const folderPassphrase = await readFolderPassphrase(options);
  const result = await withPassphrase(
    folderPassphrase === undefined ? {} : { passphrase: folderPassphrase },
    ({ passphrase }) => {
      const backupSource = location && { ...location, bucket, snapshot, passphrase };
      return server.repair({
        ...dataLocation,
        passphrase,
        from: backupSource,
        originals: options.original,
        savesFindings: true,
        witnessKeys: options.witness,
        writeOff: writeOffNames && { names: writeOffNames, reason },
      });
    },
  );
  output.printJson(result);
  printResult(result, output);
  return result.ok ? 0 : 1;
}

/** Checks the key's form before the repair starts. Otherwise a mistyped key would be reported as a damaged log. */
function checkWitnessKey(vkey: string): void {
  try {
    parseVerifierKey(vkey);
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    const message = `--witness takes a witness's verifier key, as NAME+ID+KEY, not "${vkey}". ${cause.message}`;
    throw new AttestryError("USAGE", message, { cause });
  }
}

function printResult(result: RepairResult, output: Output): void {
  const { ok, mended, needsBackup, findings, alarms, evidence, snapshot, passedOver, writtenOff, canWriteOff } = result;
  const cross = output.style("red", "✗");
  if (result.report !== undefined)
    output.line(`The findings from before the repair are kept in ${sanitize(result.report)}.`);
  for (const item of mended) output.line(`Fixed: ${sanitize(item)}`);
  for (const name of writtenOff) output.line(`Written off: ${sanitize(name)}. Its parties must apply again.`);
  if (evidence !== undefined) output.line(`What was replaced is kept in ${sanitize(evidence)}.`);
  for (const item of needsBackup) output.line(`${cross} Only a backup can bring back ${sanitize(item)}.`);
  for (const message of [...findings.map((finding) => finding.message), ...alarms])
    output.line(`${cross} ${sanitize(message)}`);
  if (ok) {
    const verdict = mended.length + writtenOff.length === 0 ? "✓ Nothing needed repair" : "✓ Repaired";
    output.line(`${output.style(["green", "bold"], verdict)}: the audit finds no inconsistencies. Start the server.`);
    return;
  }
  const advice =
    snapshot === undefined
      ? "Run it again with --from BACKUP."
      : `Snapshot ${snapshot} does not have it. Try another: --snapshot ${passedOver[0] ?? "N"}.`;
  const isLost = needsBackup.length + findings.length > 0;
  output.line(
    `${output.style(["red", "bold"], "✗ Not everything was fixed.")} ${isLost ? advice : "See docs/reference/operations.md#what-a-repair-cannot-fix."}`,
  );
  if (canWriteOff.length === 0) return;
  output.line("If no backup has them, these can be written off, all of a register at once. They lose their priority:");
  output.line(`  attestry repair --write-off ${sanitize(canWriteOff.join(" "))} --reason "…"`);
}
