/** The report of a restore: what was restored, what is missing, and what to do next. */

import { resolve } from "node:path";
import { isRehearsalFolder } from "@attestry/platform/internal/own-notary";
import type { RestoreOptions, RestoreResult } from "@attestry/server/backup";
import { databaseUrl } from "../settings/cli-settings.ts";
import { loadFolderSettings } from "../settings/folder-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { describeSnapshot, formatEntryCount, toSnapshotJson } from "./backup-options.ts";
import { formatOptions } from "./printed-commands.ts";

/** The indexes of the entries that are known to be lost. */
function lostRangeOf(result: RestoreResult): { readonly from: number; readonly to: number } | undefined {
  const { treeSize } = result.survivingDatabase ?? result.snapshot;
  const size = result.missing?.missingHead?.size ?? 0;
  return size > treeSize ? { from: treeSize, to: size - 1 } : undefined;
}

export function toRestoreJson(result: RestoreResult): object {
  const { snapshot, missing, registers = false, ...rest } = result;
  const { sourceResponses: seenBy, lostProofs, hasOldKeys } = missing ?? {};
  return {
    ...toSnapshotJson(snapshot),
    ...rest,
    registers,
    seenBy,
    missing: lostRangeOf(result),
    lostProofs,
    hasOldKeys,
  };
}

export function printRestoreResult(result: RestoreResult, options: RestoreOptions, output: Output): void {
  const lines = [
    `${options.prepare ? "Prepared" : "Restored"} ${describeSnapshot(result.snapshot)}.`,
    ...describeDatabase(result, options.data),
    ...result.problems.map((problem) => `✗ ${problem}`),
    ...(result.warnings ?? []).map((warning) => `! ${warning}`),
    ...(options.prepare ? [] : [...describeMissing(result), ...describeRecords(result), ...describeState(result)]),
    ...describeRehearsal(options.data),
  ];
  for (const line of lines) output.line(sanitize(line));
}

function* describeDatabase({ survivingDatabase }: RestoreResult, data: string): Generator<string> {
  if (survivingDatabase === undefined) return;
  const { treeSize, time, isCurrent } = survivingDatabase;
  yield `✓ The database has survived, with ${formatEntryCount(treeSize)} until ${time}. The copy continues with it, so all work on the copy is real.`;
  yield isCurrent
    ? `  If that database was itself recovered from a backup, first run: attestry restore --copied${formatOptions({ "--data": data })}`
    : "? Nothing shows that the server used this database to the end, so it may be an earlier copy.";
}

function* describeMissing(result: RestoreResult): Generator<string> {
  const { sourceResponses = [], lostProofs = [], missingHead, hasExternalSources, hasOldKeys } = result.missing ?? {};
  // A newer backup or database is the source of missing.checkpoint, and has its own lines.
  const hasNewerCopy = result.newerCopies?.some((copy) => "missingEntries" in copy);
  for (const observation of sourceResponses.filter(({ who }) => !hasNewerCopy || who !== "missing.checkpoint"))
    yield "problem" in observation
      ? `  ? Seen by ${observation.who}: unknown. ${observation.problem}`
      : `  ${observation.isHeld ? "✓" : "✗"} Seen by ${observation.who}: ${formatEntryCount(observation.treeSize)}.`;
  const lost = lostRangeOf(result);
  if (lost !== undefined)
    yield `Missing: at least ${formatEntryCount(lost.to - lost.from + 1)}, from ${lost.from} to ${lost.to}.`;
  else if (missingHead !== undefined)
    yield `Others have seen another history of this log, of ${formatEntryCount(missingHead.size)}.`;
  for (const { index, subject, path } of lostProofs) yield `  entry ${index}: ${path} (${subject})`;
  if (hasOldKeys)
    yield "The log's keys were replaced after this snapshot, which has the old ones. Replace a successor's before you start it (docs/operate/keys.md#the-logs-keys).";
  if (!hasExternalSources && !result.snapshot.isFinal && !result.survivingDatabase)
    yield "Not checked: what was registered after the backup. Once it runs, the server asks its witnesses, partner agencies and ledgers.";
}

function* describeRecords({
  erased,
  erasuresUntil,
  snapshot,
  hasLeftObjectStore,
  recordsPlace,
  survivingDatabase,
}: RestoreResult): Generator<string> {
  if (survivingDatabase !== undefined) return;
  if (hasLeftObjectStore) yield "The copy has its own stored records: its vault.json no longer names the object store.";
  if (recordsPlace === "database" && snapshot.records > 0)
    yield "The stored records are in the database, which suits a few gigabytes. For more, restore with --object-store FILE.";
  if (erased.length > 0) yield "Left out, because they were erased after this snapshot:";
  for (const erasure of erased)
    yield "object" in erasure
      ? `  ${erasure.subject ?? "an upload"}. Record that again: attestry vault erase ${erasure.object} --order ORDER --purpose TEXT`
      : `  values of record ${erasure.record} in the register ${erasure.register}, by order ${erasure.order}. The record is refused until you erase them again: attestry register erase ${erasure.register} ${erasure.record}`;
  if (!snapshot.isFinal) yield `Anything erased or shielded after ${erasuresUntil} is visible again.`;
}

export const closedText =
  "The copy is closed until you reopen it. When you start it, it prints the next step. It has a new admin.token.";

export function* describeRehearsal(data: string): Generator<string> {
  if (isRehearsalFolder(data))
    yield "This copy is a rehearsal, and does not affect the production server. On the same machine, start it with another --port.";
}

function* describeState({ successor, registers, needsConfirmation }: RestoreResult): Generator<string> {
  if (successor !== undefined) {
    yield `The log continues as ${successor.origin}, with the key ${successor.verifierKeys[0]}.`;
    yield `Entry ${successor.index} names its predecessor: ${successor.announcement}`;
  }
  if (!registers) yield "This copy registers nothing under the log's present name, since that log may have continued.";
  if (needsConfirmation) yield closedText;
}

/** The end of a report's last sentence. A database's URL is not printed, since it may have a password. */
export async function describeNextStep(
  data: string,
  {
    database,
    passphraseFile,
  }: { readonly database?: string | undefined; readonly passphraseFile?: string | undefined },
): Promise<string> {
  const settings = await loadFolderSettings(data);
  const isDatabaseKnown =
    database === undefined || database === (databaseUrl(undefined) ?? settings?.readValue("database"));
  const isFileKnown = passphraseFile === undefined || resolve(passphraseFile) === settings?.readValue("passphraseFile");
  const command = `attestry up${formatOptions({ "--data": data, "--passphrase-file": isFileKnown ? undefined : passphraseFile })}`;
  return `${isDatabaseKnown ? "" : "set ATTESTRY_DATABASE to the database's URL, and "}start it: ${command}`;
}
