/** `attestry restore`: creates a data folder from a backup, reports missing entries, and audits the result. */

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { settingGroups } from "@attestry/platform/internal/settings-schema";
import type { AuditDataOptions, AuditFinding } from "@attestry/server";
import type { BackupLocation, NewerCopy, RestoreOptions, RestoreResult } from "@attestry/server/backup";
import { Command, Option } from "commander";
import { askWriter, parseWriter } from "../backup/ask-writer.ts";
import {
  describeSnapshot,
  findBackupPlan,
  formatEntryCount,
  loadBackupPlan,
  parseBackupLocation,
  toSnapshotJson,
} from "../backup/backup-options.ts";
import { loadBucketSettings } from "../backup/bucket-settings.ts";
import { findProofs, readProofs } from "../backup/client-proofs.ts";
import { describeNewerCopy } from "../backup/describe-newer-copy.ts";
import { replaceDeadKey } from "../backup/replace-dead-key.ts";
import {
  closedText,
  describeNextStep,
  describeRehearsal,
  printRestoreResult,
  toRestoreJson,
} from "../backup/restore-report.ts";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { type AnchoringOptions, configureLedgers } from "../serve/configure-ledgers.ts";
import { privateUmask, withPassphrase } from "../serve/serving-options.ts";
import { databaseUrl, dataFolder, parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { addSettings, applyFolderDefaults, loadFolderSettings } from "../settings/folder-settings.ts";
import { unlockWithPassphrase } from "../settings/passphrase.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { createProgress, formatNumber } from "../terminal/progress.ts";

const commonFlags = {
  "--from <location>": "the backup: a folder, or its URL on S3 or in Blob Storage",
  "--data <dir>": "the new data folder (default: $ATTESTRY_DATA or ~/.attestry)",
  "--passphrase-file <file>": "the backup's passphrase (or set ATTESTRY_PASSPHRASE)",
  "--database <url>": "the server's database if it has survived, or an empty one (or set ATTESTRY_DATABASE)",
  "--list": "only list the snapshots",
  "--snapshot <n>": "restore this snapshot, without later changes (default: the newest state)",
  "--rehearsal": "for practice: the copy never affects the production server, even while that server is off",
};

const rareFlags = {
  "--keys <location>": "the location of the backup's keys, if stored separately",
  "--endpoint <url>": "for S3: the server, if it is not Amazon's",
  "--region <name>": "for S3: the bucket's region",
  "--credentials-file <file>": "for S3: file with the access key, in Amazon's format",
  "--allow-unprotected": "accept a backup without a passphrase, although one was given",
  "--writer <n>": "if two copies have written to the backup: which one is the production server",
};

interface Options extends OptionsOf<typeof commonFlags>, OptionsOf<typeof rareFlags>, AnchoringOptions {
  readonly witness?: readonly string[];
  readonly proofs?: readonly string[];
  readonly successor?: string;
  readonly keepObjectStore?: boolean;
  readonly objectStore?: string;
  readonly prepare?: boolean;
  readonly trial?: boolean;
  readonly copied?: boolean;
}

/** The options of `attestry up` that locate a ledger. */
const ledgerOptions = ["ledger", "contract", "fabric", "corda", "network", "member"];

/** The options that choose a snapshot, or say what becomes of it. */
const copyOptions = [
  "list",
  "snapshot",
  "writer",
  "successor",
  "witness",
  "proofs",
  "keepObjectStore",
  "objectStore",
  "prepare",
];

const notes: readonly string[] = [
  'If entries are known to be missing, verdicts on earlier documents say "revocation not checked" until attestry reopen --confirm all.',
  "They also say so while a verifier's trust file lacks the log's new name, and after a theft of keys.",
  'To fetch proofs under the log\'s old name, restore the backup once more, and run "attestry up --serve-only" on it.',
  "If the log's keys were replaced after the backup, Fabric and Corda cannot show what was anchored under the new " +
    "keys.",
  "To tell a running server of a loss, post a saved checkpoint to /log/checkpoint, as text/plain. Its answers then " +
    "have the header x-attestry-behind.",
];

function addCommonOptions(command: Command): void {
  addOptions(command, commonFlags)
    .addOption(
      new Option(
        "--trial",
        "test the backup of the server in --data: restore it to a scratch folder, audit it, and remove the copy",
      ).conflicts([...copyOptions, ...ledgerOptions]),
    )
    .option("--json", "print one JSON object; with --list, one for each snapshot");
}

function addRareOptions(command: Command): void {
  command.optionsGroup("Only if the recovery sheet, a guide or an error names them:");
  addOptions(command, rareFlags)
    .addOption(
      new Option("--copied", "another tool has restored --data: only close it, as after any restore").conflicts([
        "from",
        "trial",
        ...copyOptions,
        ...ledgerOptions,
      ]),
    )
    .option("--successor <origin>", "continue the log under this new name at once, as a rollback needs")
    .option("--keep-object-store", "keep using the object store in vault.json, once the old server is gone")
    .addOption(
      new Option(
        "--object-store <file>",
        "copy the stored records into the S3 or Azure store that this JSON file describes, or none (docs/operate/move.md#to-postgresql-and-s3)",
      ).conflicts("keepObjectStore"),
    )
    .addOption(
      new Option("--prepare", "before a move: only copy the stored records in advance").conflicts("successor"),
    );
}

/** Programs find a command's options in its help, so these stay listed, without explanations. */
function addSupersededOptions(command: Command): void {
  command
    .optionsGroup("Optional, since reopening makes the same checks:")
    .option("--witness <url...>")
    .option("--proofs <path...>");
  for (const option of addSettings(new Command(), [settingGroups.anchoring]).options)
    if (ledgerOptions.includes(option.name())) command.option(option.flags);
}

export function configure(command: Command): void {
  command.description(
    "Creates a data folder from a backup, and audits it. The restored server registers nothing until you reopen it " +
      "with attestry reopen. A planned move skips that step. If the old server is still running, the restore is only a " +
      "practice run (docs/reference/recovery.md#taking-over).",
  );
  addCommonOptions(command);
  addRareOptions(command);
  addSupersededOptions(command);
  addExamplesHelp(command, {
    "attestry restore --from /mnt/backup --data /var/lib/attestry-new --passphrase-file passphrase":
      "restores the newest state",
    "attestry restore --trial --data /var/lib/attestry": "shows that the backup can be restored, and changes nothing",
  });
  addExitCodesHelp(
    command,
    "0 restored, and no inconsistencies · 1 damaged data · 3 the audit is incomplete, or a witness or ledger gave no answer",
  );
  addNotesHelp(command, notes);
  async function dispatch({ output }: CommandContext): Promise<ExitCode> {
    const { trial, copied } = command.opts<Options>();
    if (trial || copied) await applyFolderDefaults(command);
    const options = command.opts<Options>();
    let action: typeof restore = restore;
    if (options.trial) action = runTrialRestore;
    else if (options.copied) action = closeCopy;
    else if (options.list) action = listSnapshots;
    const run = (secrets: { readonly passphrase?: string }): Promise<ExitCode> =>
      action(output, options, secrets.passphrase);
    return unlockWithPassphrase(options.passphraseFile, (passphrase) =>
      withPassphrase(passphrase ? { passphrase } : {}, run),
    );
  }
  setAction<Options>(command, dispatch, false);
}

const bucketOf = ({ endpoint, region, credentialsFile }: Options): RestoreOptions["bucket"] => ({
  ...(endpoint && { endpoint }),
  ...(region && { region }),
  ...(credentialsFile && { credentialsFile }),
});

function locationOf(options: Options): ReturnType<typeof parseBackupLocation> {
  const { from, keys } = options;
  if (from === undefined) throw new AttestryError("USAGE", "Name the backup: --from FOLDER.");
  return { ...parseBackupLocation(from, keys), bucket: bucketOf(options) };
}

async function runTrialRestore(output: Output, options: Options, passphrase: string | undefined): Promise<ExitCode> {
  process.umask(privateUmask);
  const data = dataFolder(options.data);
  const location = options.from === undefined ? await loadBackupPlan(data, "--from") : locationOf(options);
  const { tryRestore } = await import("@attestry/server/backup");
  const { allowUnprotected } = options;
  const database = databaseUrl(options.database);
  const bucket = { ...(await loadBucketSettings(data, location)), ...bucketOf(options) };
  const result = await tryRestore({ ...location, bucket, data, database, passphrase, allowUnprotected });
  output.printJson({ ok: result.problem === undefined, ...result });
  const successText = `✓ Snapshot ${result.snapshot} in ${location.location} was restored, and passed an audit. The copy is removed.`;
  output.line(sanitize(result.problem === undefined ? successText : `✗ The trial failed. ${result.problem}`));
  return result.problem === undefined ? 0 : 1;
}

async function closeCopy(output: Output, options: Options, passphrase: string | undefined): Promise<ExitCode> {
  const data = dataFolder(options.data);
  const { findNewerBackup, markAsCopied } = await import("@attestry/server/backup");
  const database = databaseUrl(options.database);
  const backupTime = await markAsCopied({ data, database, passphrase }, options.rehearsal);
  const backup = options.rehearsal ? undefined : await findOwnBackup(data, passphrase);
  const newerCopy = backup && (await findNewerBackup({ data, database }, backup));

  output.printJson({ ok: true, backupTime, needsConfirmation: true, newerCopies: newerCopy ? [newerCopy] : [] });
  for (const line of [`The copy includes all changes until ${backupTime}.`, closedText, ...describeRehearsal(data)])
    output.line(sanitize(line));
  await printNextSteps(newerCopy ? [newerCopy] : [], data, { ...options, database }, output);
  return 0;
}

async function findOwnBackup(data: string, passphrase: string | undefined): Promise<BackupLocation | undefined> {
  const plan = await findBackupPlan(data).catch(fallbackIf(isAttestryError, undefined)); // `attestry up` reports that
  return plan && { ...plan, passphrase };
}

async function printNextSteps(
  newerCopies: readonly NewerCopy[],
  data: string,
  options: {
    readonly database: string | undefined;
    readonly passphraseFile?: string | undefined;
    readonly hasProblems?: boolean;
  },
  output: Output,
): Promise<void> {
  output.line("");
  for (const copy of newerCopies)
    for (const line of await describeNewerCopy(copy, data, options.passphraseFile)) output.line(sanitize(line));
  const lead = newerCopies.length > 0 ? "To go on with this copy" : "Next";
  const condition = options.hasProblems ? " once you have dealt with each ✗ above," : "";
  output.line(sanitize(`${lead},${condition} ${await describeNextStep(data, options)}`));
}

async function listSnapshots(output: Output, options: Options, passphrase: string | undefined): Promise<ExitCode> {
  const { readSnapshots } = await import("@attestry/server/backup");
  let exitCode: ExitCode = 0;
  for await (const snapshot of readSnapshots({ ...locationOf(options), passphrase })) {
    if (typeof snapshot === "number") {
      exitCode = 1;
      output.printJson({ snapshot, damaged: true });
      output.line(`snapshot ${snapshot} is damaged`);
    } else {
      const { changesUntil } = snapshot;
      output.printJson({ ...toSnapshotJson(snapshot), changesUntil });
      output.line(sanitize(describeSnapshot(snapshot) + (snapshot.problems.length > 0 ? "; of damaged data" : "")));
      if (changesUntil !== undefined)
        output.line(sanitize(`  and changes until ${changesUntil.time}: ${formatEntryCount(changesUntil.treeSize)}`));
    }
  }
  return exitCode;
}

async function restore(output: Output, options: Options, passphrase: string | undefined): Promise<ExitCode> {
  process.umask(privateUmask);
  const data = dataFolder(options.data);
  const database = databaseUrl(options.database);
  const unreadProofs: string[] = [];
  const settings: RestoreOptions = {
    ...locationOf(options),
    passphrase,
    data,
    database,
    snapshot:
      options.snapshot === undefined ? undefined : parseWholeNumber(options.snapshot, "--snapshot", 1, 99_999_999),
    writer: options.writer === undefined ? undefined : parseWriter(options.writer),
    isRehearsal: options.rehearsal,
    successor: options.successor,
    keepObjectStore: options.keepObjectStore,
    objectStore: options.objectStore,
    prepare: options.prepare,
    allowUnprotected: options.allowUnprotected,
    witnesses: [...new Set(options.witness?.map(parseWitnessUrl))],
    ledgers: () => configureLedgers(options, data),
    findOwnBackup: () => findOwnBackup(data, passphrase),
    proofs: options.proofs && readProofs(findProofs(options.proofs), (path) => unreadProofs.push(path)),
  };
  const { restore: restoreBackup } = await import("@attestry/server/backup");
  // The progress line ends with each attempt, since it would erase the question between them.
  function restoreWriter(writer: number | undefined): Promise<RestoreResult> {
    const progress = createProgress("Restoring", !output.json, "records");
    return restoreBackup({ ...settings, writer, onObject: () => progress.addFiles(1) }).finally(progress.finish);
  }
  const result = await restoreWriter(settings.writer).catch(async (error: unknown) =>
    restoreWriter(await askWriter(error, output)),
  );
  printRestoreResult(result, settings, output);
  if (!options.prepare) {
    await replaceDeadKey(settings, output);
    await updateRestoredSettings(data, options, output);
  }
  if (result.hasLeftObjectStore && result.recordsPlace === "database" && options.objectStore === undefined)
    output.note(
      "Warning: this server kept its stored files in an object store, and the copy keeps them in its database, which suits only a few gigabytes. For more, restore with --object-store FILE or --keep-object-store.",
    );
  for (const path of unreadProofs) output.note(sanitize(`${path} cannot be read as a proof, and was not compared.`));
  const { findingCount, gaps } = options.prepare
    ? { findingCount: 0, gaps: [] }
    : await auditCopy({ data, passphrase, ...(database && { database }) }, result, output);
  const hasProblems = findingCount > 0 || result.problems.length > 0;
  const ok = !hasProblems && gaps.length === 0;
  output.printJson({ ok, ...toRestoreJson(result), unreadProofs, findings: findingCount, gaps });
  if (options.prepare) output.line("\nNext, after the final backup: run this again without --prepare.");
  else await printNextSteps(result.newerCopies ?? [], data, { ...options, database, hasProblems }, output);
  if (hasProblems) return 1;
  const isUnanswered = result.missing?.sourceResponses.some((response) => "problem" in response);
  return gaps.length > 0 || isUnanswered ? 3 : 0;
}

/** The restored settings may name files of a machine that is gone. */
async function updateRestoredSettings(
  data: string,
  { passphraseFile, successor }: Options,
  output: Output,
): Promise<void> {
  const file = await loadFolderSettings(data);
  if (file === undefined) return;
  const names = file.listNames();
  if (names.includes("passphraseFile") && passphraseFile !== undefined)
    await file.applyChanges([["passphraseFile"], resolve(passphraseFile)]);
  if (successor !== undefined) await file.applyChanges([["origin"], undefined]);
  for (const name of ["passphraseFile", "backupCredentialsFile", "tlsCert", "tlsKey", "tlsPfx", "pdfCertificate"]) {
    const path = file.readValue(name);
    if (typeof path === "string" && !existsSync(path))
      output.note(sanitize(`${path} is not on this machine. Put it there, or change ${file.locate(name)}.`));
  }
}

function parseWitnessUrl(text: string): string {
  const url = /(?:^|=)(https?:\/\/.+)$/.exec(text)?.[1];
  if (url === undefined) throw new AttestryError("USAGE", `--witness takes URL or VKEY=URL, not "${text}".`);
  return serverUrl(url);
}

/**
 * Audits the restored copy. Objects and values that the restore left out because they were erased or had not arrived
 * are not counted as inconsistencies.
 */
async function auditCopy(
  options: AuditDataOptions,
  { erased, notArrived, problems }: RestoreResult,
  output: Output,
): Promise<{ readonly findingCount: number; readonly gaps: readonly string[] }> {
  const { runDataAudit } = await import("@attestry/server");
  const isExpected = ({ problem, at: location }: AuditFinding): boolean =>
    problem === "missing" &&
    erased.some((erasure) =>
      "object" in erasure
        ? erasure.object === location.object
        : erasure.register === location["register"] && erasure.record === location["record"],
    );
  output.line("\nAuditing the copy. The server can be started meanwhile.");
  let findingCount = 0;
  const { gaps } = await runDataAudit(options, (finding) => {
    if (isExpected(finding) || notArrived.some(({ object }) => object === finding.at.object)) return;
    findingCount += 1;
    output.line(`✗ ${sanitize(finding.message)}`);
  });

  for (const gap of gaps) output.line(`? ${sanitize(gap)}`);
  if (findingCount > 0) output.line(`✗ Inconsistencies: ${formatNumber(findingCount)}.`);
  else if (gaps.length > 0) output.line("? The audit is incomplete. To repeat it, run attestry audit.");
  else output.line(problems.length === 0 ? "✓ No inconsistencies." : "The audit found nothing beyond the ✗ above.");
  return { findingCount, gaps };
}
