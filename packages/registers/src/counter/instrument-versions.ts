/** The scans and bills that an instrument has had. A later one replaces an earlier one, and the history keeps both. */

import type { InstrumentVersion, KeptPage } from "@attestry/core/client";
import { parseBill } from "@attestry/core/internal/register";
import { v } from "@attestry/core/internal/schema";
import type { RecordState } from "@attestry/core/register";
import { parseStoredJson, toIsoTime } from "@attestry/platform/internal/system";
import { correctHistory } from "../model/corrected-history.ts";
import { fieldsSetBy, readFieldValues } from "../records/field-values.ts";
import type { ReadContext } from "../store/state/register-context.ts";

const keptPagesSchema = v.array(v.object({ page: v.number(), turns: v.number() }));

/** Reads the value of `counter-pages`. */
export const parseKeptPages = (json: string, number: string): KeptPage[] =>
  parseStoredJson(json, keptPagesSchema, `The pages of ${number}`);

export const allPagesOf = (pageCount: number): KeptPage[] =>
  Array.from({ length: pageCount }, (_, index) => ({ page: index + 1, turns: 0 }));

/**
 * The oldest first. A canceled scan is left out, but every bill is listed, since money has changed hands for it.
 * They are for those who may see whole records.
 */
export async function readInstrumentVersions(context: ReadContext, record: RecordState): Promise<InstrumentVersion[]> {
  const history = await context.reader.readSteps(record.register, record.number);
  const standingSteps = new Map(correctHistory(history).map((step) => [step.number, step]));
  const versions: InstrumentVersion[] = [];
  for (const step of history) {
    const standing = standingSteps.get(step.number);
    const fields = standing
      ? fieldsSetBy([standing])
      : fieldsSetBy([step]).filter(({ name }) => name === "counter-bill");
    if (!fields.some(({ name }) => name === "counter-scan" || name === "counter-bill")) continue;
    const values = await readFieldValues(context, record, fields);
    const { clerk, note, "counter-scan": scan, "counter-pages": keptPages, "counter-bill": bill } = values;
    const pages = keptPages ? parseKeptPages(keptPages, record.number) : allPagesOf(Number(values["pages"] ?? 0));
    versions.push({
      version: step.parsedStep.version + 1,
      name: step.parsedStep.name,
      registeredAt: toIsoTime(step.registeredStep.entered),
      ...(clerk !== undefined && { clerk }),
      ...(note !== undefined && { note }),
      ...(scan !== undefined && { scan, pages }),
      ...(bill !== undefined && { bill: parseBill(bill) as NonNullable<InstrumentVersion["bill"]> }),
    });
  }
  return versions;
}
