/** The names, places and dates by which people recognize a pending application in a list. */
import type { Grants, RecordState, Rules } from "@attestry/core/register";
import { isWordedField } from "../fields/words.ts";
import { type Application, isDecided } from "../state/application.ts";
import type { ReadContext } from "../state/context.ts";
import { type Relation, showValues } from "./application.ts";
import { showBirth, showTexts } from "./approver.ts";

const mostTexts = 8;

/**
 * Returns only texts that the viewer also gets from the record's or the application's own page.
 * @param grantsOn the viewer's grants on a record; undefined if it is hidden from them
 * @throws UNAVAILABLE_MISMATCH
 */
export async function showAbout(
  context: ReadContext,
  rules: Rules,
  application: Application,
  relation: Relation,
  grantsOn: (record: RecordState) => Promise<Grants | undefined>,
): Promise<string[]> {
  if (isDecided(application)) return [];
  const [record] = await context.reader.readIntact(application.register, [application.record]);
  const granted = record && (await grantsOn(record));
  const [stored, birth, supplied] = await Promise.all([
    record && granted ? showTexts(context, record, granted) : [],
    showBirth(context, rules, application, relation),
    showValues(context, rules, application, relation),
  ]);
  const fields = [...(birth?.facts ?? []), ...supplied.map(({ field, value }) => ({ name: field, value }))];
  const values = fields.flatMap(({ name, value }) => (isWordedField(name) ? value : []));
  return [...new Set([...stored, ...values])].slice(0, mostTexts);
}
