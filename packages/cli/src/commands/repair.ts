/** `attestry repair`: rebuilds a stopped notary's data from its log, and takes the rest from a backup. */
import { AttestryError, isAttestryError, parseVerifierKey } from "@attestry/core";
import type { RepairResult } from "@attestry/server/repair";
import type { Command } from "commander";
import { backupLocation } from "../backup/location.ts";
import { action, type Context, type ExitCode } from "../command.ts";
import { examples } from "../help.ts";
import { ownFilesOnly, passphraseOfFolder, withPassphrase } from "../serve/serving.ts";
import { databaseUrl, dataFolder, wholeNumber } from "../settings/settings.ts";
import { type Output, plain } from "../terminal/output.ts";

interface Options {
  readonly data?: string;
  readonly database?: string;
  readonly from?: string;
  readonly snapshot?: string;
  readonly keys?: string;
  readonly witness?: readonly string[];
  readonly passphraseFile?: string;
}

export function configure(command: Command): void {
  command
    .description(
      "Mends the data of a stopped notary. Rebuilds all that follows from the log, keeps each edited row as evidence, and " +
        "names what only a backup can bring back. With --from it takes just that from the backup; nothing newer is lost. " +
        "It ends with an audit (docs/repair.md).",
    )
    .option("--data <dir>", "the notary's data folder (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--database <url>", "the notary's database, with its owner as the user (or set ATTESTRY_DATABASE)")
    .option("--from <location>", "a backup: a folder, or its address in Blob Storage")
    .option("--snapshot <n>", "take from this snapshot (default: the newest)")
    .option("--keys <location>", "the location of the backup's keys, if stored separately")
    .option("--witness <vkey...>", "check the cosignatures of this witness key; repeat it for each key")
    .option("--passphrase-file <file>", "the passphrase of the keys and the backup (or set ATTESTRY_PASSPHRASE)")
    .option("--json", "print one JSON object with ok, mended, needsBackup, findings, alarms and evidence")
    .addHelpText(
      "after",
      `${examples(
        ["attestry repair --data /srv/notary", "rebuilds what the log allows"],
        ["attestry repair --data /srv/notary --from /mnt/backup", "also brings back what is lost"],
      )}\nExit codes: 0 nothing is left to mend · 1 something is\n`,
    );
  action<Options>(command, repair);
}

async function repair({ output }: Context, options: Options): Promise<ExitCode> {
  process.umask(ownFilesOnly);
  if (options.from === undefined && (options.snapshot ?? options.keys) !== undefined)
    throw new AttestryError("USAGE", "--snapshot and --keys describe a backup. Name it with --from.");
  for (const vkey of options.witness ?? []) checkWitnessKey(vkey);
  const location = options.from === undefined ? undefined : backupLocation(options.from, options.keys);
  const snapshot =
    options.snapshot === undefined ? undefined : wholeNumber(options.snapshot, "--snapshot", 1, 99_999_999);
  const where = { data: dataFolder(options.data), database: databaseUrl(options.database) };
  const server = await import("@attestry/server/repair");
  const given = await passphraseOfFolder(options);
  const result = await withPassphrase(given === undefined ? {} : { passphrase: given }, ({ passphrase }) => {
    const from = location && { ...location, snapshot, passphrase };
    return server.repair({ ...where, passphrase, from, witnessKeys: options.witness });
  });
  output.value(result);
  print(result, output);
  return result.ok ? 0 : 1;
}

/** Before anything is mended, or a mistyped key would be reported as a damaged log. */
function checkWitnessKey(vkey: string): void {
  try {
    parseVerifierKey(vkey);
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    const message = `--witness takes a witness's verifier key, as NAME+ID+KEY, not "${vkey}". ${cause.message}`;
    throw new AttestryError("USAGE", message, { cause });
  }
}

function print({ ok, mended, needsBackup, findings, alarms, evidence, snapshot }: RepairResult, output: Output): void {
  const cross = output.style("red", "✗");
  for (const what of mended) output.line(`Mended: ${plain(what)}`);
  if (evidence !== undefined) output.line(`What was replaced is kept in ${plain(evidence)}.`);
  for (const what of needsBackup) output.line(`${cross} Only a backup can bring back ${plain(what)}.`);
  for (const message of [...findings.map((one) => one.message), ...alarms]) output.line(`${cross} ${plain(message)}`);
  if (ok) {
    const verdict = mended.length === 0 ? "✓ Nothing needed repair" : "✓ Repaired";
    output.line(`${output.style(["green", "bold"], verdict)}: the audit finds no inconsistencies. Start the notary.`);
    return;
  }
  const next =
    snapshot === undefined
      ? "Run it again with --from BACKUP."
      : `Snapshot ${snapshot} does not have it. Try another: --snapshot N.`;
  const isLost = needsBackup.length + findings.length > 0;
  output.line(`${output.style(["red", "bold"], "✗ Not all is mended.")} ${isLost ? next : "See docs/repair.md."}`);
}
