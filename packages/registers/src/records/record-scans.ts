/** The scans that a record has had. */

import { namesFile } from "@attestry/core/internal/register";
import type { Hash, RecordState } from "@attestry/core/register";
import type { RecordName } from "@attestry/vault/internal/papers";
import type { ObjectFacts } from "@attestry/vault/internal/tables";
import { correctHistory } from "../model/corrected-history.ts";
import type { HistoryStep } from "../model/history-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { readValueSetBy, setsField } from "./field-values.ts";
import { findReplacement } from "./find-replacement.ts";
import { scanSubjectOf } from "./scan-hashes.ts";
import { findRecordCancellation } from "./withdrawn-documents.ts";

/** Whether the file is the record's scan today: no other scan has replaced it, and its step is not canceled. */
export function isCurrentScan(history: readonly HistoryStep[], saltedHash: Hash): boolean {
  const scanSteps = findRecordCancellation(history) ? [] : correctHistory(history).filter(({ setsScan }) => setsScan);
  return scanSteps.some((step) => namesFile(step, saltedHash)) && findReplacement(scanSteps, saltedHash) === undefined;
}

/** The scans' subjects in the vault, oldest first. One is undefined if the value that named it was erased. */
export async function listScanSubjects(context: ReadContext, record: RecordState): Promise<(string | undefined)[]> {
  const subjects: (string | undefined)[] = [];
  for (const step of await context.reader.readSteps(record.register, record.number)) {
    if (!setsField(step, "counter-scan")) continue;
    const id = await readValueSetBy(context, record, [step], "counter-scan");
    subjects.push(id && scanSubjectOf(record.register, id));
  }
  return subjects;
}

/** The log entry of the last step that gave the record this scan; 0 if none names it. */
async function readScanStepIndex(
  context: ReadContext,
  { register, number }: RecordName,
  subject: string,
): Promise<number> {
  const record = await context.reader.readRecord(register, number);
  for (const step of (await context.reader.readSteps(register, number)).toReversed()) {
    const id = record && (await readValueSetBy(context, record, [step], "counter-scan"));
    if (id !== undefined && scanSubjectOf(register, id) === subject) return step.entry;
  }
  return 0;
}

/** The stored file that the record took. A scan that was erased and then merely dropped again is not the record's. */
export async function findRecordedScan(
  context: ReadContext,
  record: RecordName,
  subject: string,
): Promise<ObjectFacts | undefined> {
  return context.vaultPapers?.find(subject, () => readScanStepIndex(context, record, subject));
}
