/** The scans that a record has had, and whether the public may have one exactly as it is stored. */
import { hasPublicCopies } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";
import { readAccess } from "./audience/restricted-kinds.ts";
import { fieldsSetBy, readValueSetBy } from "./earlier-fields.ts";
import { scanSubjectOf } from "./scan-hashes.ts";

/** The scans' subjects in the vault, oldest first. One is undefined if the value that named it was erased. */
export async function listScanSubjects(context: ReadContext, record: RecordState): Promise<(string | undefined)[]> {
  const subjects: (string | undefined)[] = [];
  for (const step of await context.reader.readSteps(record.register, record.number)) {
    if (!fieldsSetBy([step]).some(({ name }) => name === "counter-scan")) continue;
    const id = await readValueSetBy(context, record, [step], "counter-scan");
    subjects.push(id && scanSubjectOf(record.register, id));
  }
  return subjects;
}

/** Whether nothing of the record's current scan is withheld, blacked out or left out. */
export async function isScanPublic(context: ReadContext, record: RecordState): Promise<boolean> {
  const { register, number, fields } = record;
  return (
    hasPublicCopies(context.ruleBook.current(register).rules) &&
    !fields.some(({ name }) => name === "counter-pages") &&
    (await readAccess(context, record)) === "public" &&
    (await readValueSetBy(context, record, await context.reader.readSteps(register, number), "copy")) === "whole"
  );
}
