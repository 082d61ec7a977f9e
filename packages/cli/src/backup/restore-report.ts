/** The report of a restore: what was restored, what is missing, and what to do next. */
import type { RestoreOptions, RestoreResult } from "@attestry/server/backup";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";
import { describeSnapshot, formatEntryCount, toSnapshotJson } from "./backup-options.ts";

/** What a backup may lack, and nobody but those who did it can know. */
export const actsToRepeat: { readonly access: string; readonly records: readonly string[] } = {
  access: "departures, lost passkeys and changes of roles; revoked tokens and keys; withdrawn disclosures",
  records: [
    "lost instruments, from their stamped copies (docs/lost-numbers.md)",
    "shielded names and blacked-out areas; sealed records; erased names and files",
    "revocations, holds, court orders, register steps, and changes of rules and officers",
    "changes of fees, and of which kinds of document are withheld; subscriptions to alerts",
    "replacements of the notary's keys, and changes of its settings",
  ],
};

/** The indexes of the entries that are known to be lost. */
function lostRangeOf({ snapshot, missing }: RestoreResult): { readonly from: number; readonly to: number } | undefined {
  const size = missing?.missingHead?.size ?? 0;
  return size > snapshot.treeSize ? { from: snapshot.treeSize, to: size - 1 } : undefined;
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
    ...result.problems.map((problem) => `✗ ${problem}`),
    ...(options.prepare
      ? ["Run the restore again after the final backup, without --prepare."]
      : [...describeMissing(result), ...describeRecords(result), "", ...describeNextSteps(result, options)]),
  ];
  for (const line of lines) output.line(sanitize(line));
}

function* describeMissing(result: RestoreResult): Generator<string> {
  const { sourceResponses = [], lostProofs = [], missingHead, hasExternalSources, hasOldKeys } = result.missing ?? {};
  for (const observation of sourceResponses)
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
    yield "The log's keys were replaced after this snapshot, which has the old ones. Replace a successor's before you start it (docs/keys.md).";
  if (!hasExternalSources && !result.snapshot.isFinal)
    yield "Not checked: what was registered after the backup. Once it runs, the notary asks its witnesses, partner offices and ledgers.";
}

function* describeRecords({
  erased,
  erasuresUntil,
  snapshot,
  hasLeftObjectStore,
  recordsPlace,
}: RestoreResult): Generator<string> {
  if (hasLeftObjectStore) yield "The copy has its own stored records: its vault.json no longer names the object store.";
  if (recordsPlace === "database" && snapshot.records > 0)
    yield "The stored records are in the database, which suits a few gigabytes. For more, restore with --object-store FILE.";
  if (erased.length > 0) yield "Left out, because they were erased after this snapshot:";
  for (const erasure of erased)
    yield "object" in erasure
      ? `  ${erasure.subject ?? "an upload"}. Record that again: attestry vault erase ${erasure.object} --order ORDER --purpose TEXT`
      : `  values of record ${erasure.record} in the register ${erasure.register}, by order ${erasure.order}. The record is refused until you erase them again: attestry register erase ${erasure.register} ${erasure.record}`;
  if (!snapshot.isFinal) yield `Anything erased or shielded after ${erasuresUntil} is back.`;
}

function* describeReopening(data: string): Generator<string> {
  yield "The copy serves only proofs and verdicts until you reopen it. It has a new admin.token.";
  yield `Once it runs, open its portal, and choose "Review and reopen": attestry token link --data ${quotePath(data)}`;
  yield `For the same in a terminal: attestry reopen --data ${quotePath(data)} --decide`;
}

export function* describeConfirmation(data: string, backupTime: string): Generator<string> {
  yield* describeReopening(data);
  yield "If entries may be missing, the log then goes on under a new name. Partner offices must pair again.";
  yield `Repeat what was done after ${backupTime}:`;
  for (const acts of [actsToRepeat.access, ...actsToRepeat.records]) yield `  - ${acts}`;
}

function* describeNextSteps(result: RestoreResult, { data, database }: RestoreOptions): Generator<string> {
  const { successor, registers, missing } = result;
  const startCommand = `attestry up --data ${quotePath(data)}${database === undefined ? "" : " --database URL"}`;
  if (successor !== undefined) {
    yield `The successor ${successor.origin} names its predecessor in entry ${successor.index}.`;
    yield `  1. Start it: ${startCommand}`;
    yield `  2. Enroll it with witnesses and ledgers: ${successor.verifierKeys[0]}`;
    yield `  3. Publish ${successor.announcement} and its proof.`;
    yield "  4. Reopen it, and then ask clients to run: attestry resubmit FOLDER";
    yield "  5. Pair again with each partner office.";
  } else if (registers) {
    yield `Start it: ${startCommand}`;
    yield "Do so only if no other copy runs.";
  } else {
    const advice =
      missing?.missingHead === undefined
        ? "Restore the backup of the notary that registered last, once all witnesses and ledgers are reachable"
        : "Restore a newer backup";
    yield "This copy serves proofs, and registers nothing: that could fork the log.";
    yield `${advice}, or continue as a new log: restore with --successor ORIGIN.`;
    if (database === undefined) yield `A successor can also begin in this folder. Start the copy: ${startCommand}`;
  }
  if ((registers || database === undefined) && result.needsConfirmation)
    yield* describeConfirmation(data, result.snapshot.time);
}
