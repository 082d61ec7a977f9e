/** The names, places and dates by which people recognize a pending application in a list. */
import { decodeBase64Url } from "@attestry/core";
import type { RegisterValue } from "@attestry/core/client";
import { type Grants, hashOfValue, type RecordState, type Rules, type Step, valuesIn } from "@attestry/core/register";
import { signersOf } from "../applications/approvals.ts";
import { isBacked } from "../applications/strangers.ts";
import { isOfficial } from "../audience/grants.ts";
import type { Viewer } from "../audience/viewer.ts";
import { isWordedField } from "../fields/words.ts";
import { type Application, isDecided } from "../state/application.ts";
import type { ReadContext } from "../state/context.ts";
import { type Relation, showValues } from "./application.ts";
import { showBirth, showTexts } from "./approver.ts";

const [mostTexts, longestText] = [8, 100];

interface NamedValue {
  readonly name: string;
  readonly value: string;
}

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
    (await isUnsolicited(context, rules, application, relation.viewer))
      ? []
      : showValues(context, rules, application, relation),
  ]);
  const fields = [...(birth?.facts ?? []), ...fieldsSetBy(application.step, supplied)];
  return [...new Set([...stored, ...textsOf(fields)])].slice(0, mostTexts);
}

/** Whether only strangers have signed. Anybody can name a key in a step, and must not get a message into its lists. */
async function isUnsolicited(
  context: ReadContext,
  rules: Rules,
  application: Application,
  viewer: Viewer,
): Promise<boolean> {
  if (viewer.roles.length > 0 || isOfficial(rules, viewer)) return false;
  const hasSigned = signersOf(application.approvals).some((party) => viewer.parties.includes(party));
  return !hasSigned && !(await isBacked(context, application));
}

/** The values that the step puts into fields, without the names of its parties. */
export function fieldsSetBy({ change }: Step, values: readonly RegisterValue[]): NamedValue[] {
  const digests = new Set(valuesIn(change).flatMap(({ of, digest }) => (of === "field" ? digest : [])));
  return values.flatMap(({ salt, field, value }) =>
    digests.has(hashOfValue(decodeBase64Url(salt), field, value)) ? { name: field, value } : [],
  );
}

/** The searchable values, beginning with a child's name and date of birth. */
export function textsOf(fields: readonly NamedValue[]): string[] {
  const rank = ({ name }: NamedValue): number => ["date-of-birth", "name"].indexOf(name);
  const worded = fields.filter(({ name }) => isWordedField(name)).sort((a, b) => rank(b) - rank(a));
  return worded.map(({ value }) => Array.from(value).slice(0, longestText).join(""));
}
