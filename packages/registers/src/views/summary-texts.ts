/** The names, places and dates by which people recognize a pending application in a list. */

import { decodeBase64Url } from "@attestry/core";
import type { ApplicationNeed, ApplicationSummary, RegisterValue } from "@attestry/core/client";
import {
  type Grants,
  hashOfValue,
  isGranted,
  nameFieldOf,
  type RecordState,
  type RegisterParty,
  type Step,
  valuesIn,
} from "@attestry/core/register";
import { allSignersOf } from "../applications/approvals.ts";
import { isSignedByKnownParty } from "../applications/stranger-applications.ts";
import { isSearchableField } from "../fields/search-words.ts";
import { isExaminer, isOfficial } from "../records/audience/viewer-grants.ts";
import { decryptRecordTexts, type RecordTexts } from "../records/record-texts.ts";
import { isDecided } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { readVisibleValues, type ViewerRelation } from "./application-view.ts";
import { readCertificateFacts, readVisibleNames } from "./approver-view.ts";

const maxTexts = 8;
const maxTextLength = 100;

interface NamedValue {
  readonly name: string;
  readonly value: string;
}

/**
 * Adds `about`, and the names of those who must still approve. The viewer also gets each of these texts from a record's
 * or the application's own page.
 * @param grantsOn the viewer's grants on a record; undefined if it is hidden from them
 * @throws UNAVAILABLE_MISMATCH
 */
export async function addSummaryTexts(
  context: ReadContext,
  relation: ViewerRelation,
  summary: ApplicationSummary,
  grantsOn: (record: RecordState) => Promise<Grants | undefined>,
): Promise<ApplicationSummary> {
  const { application } = relation;
  if (isDecided(application)) return summary;
  const { register, step } = application;
  const readTexts = async (number: string): Promise<RecordTexts | undefined> => {
    const [record] = await context.reader.readIntactRecords(register, [number]);
    const grants = record && (await grantsOn(record));
    return record && grants && (await decryptRecordTexts(context, [record], grants))(record);
  };
  const [storedTexts, certificateFacts, suppliedValues] = await Promise.all([
    readTexts(step.record),
    readCertificateFacts(context, relation),
    (await isUnsolicited(context, relation)) ? [] : readVisibleValues(context, relation),
  ]);
  const fields = [...(certificateFacts?.facts ?? []), ...fieldsSetBy(step, suppliedValues)];
  const texts = [
    ...(storedTexts?.fieldValues ?? []),
    ...(storedTexts?.names.values() ?? []),
    ...summaryTextsOf(fields),
  ];
  const about = [...new Set(texts)].slice(0, maxTexts);

  // More is decrypted only if the step's own record does not name everybody.
  const { missing } = summary;
  const lacksName = missing?.some(({ as, party }) => party && as !== "taker" && !storedTexts?.names.has(party));
  const otherNames = lacksName ? await findOtherNames(context, relation, readTexts) : [];
  const names = new Map([...otherNames, ...(storedTexts?.names ?? [])]);
  const addName = (approval: ApplicationNeed): ApplicationNeed => {
    if (approval.party === undefined) return approval;
    // An applicant can write any name for any key, so the step's own values name only those who gain by it.
    const field = approval.as === "taker" ? nameFieldOf(approval.party) : undefined;
    const name = names.get(approval.party) ?? fields.find((candidate) => candidate.name === field)?.value;
    return name === undefined ? approval : { ...approval, name: shorten(name) };
  };
  return { ...summary, ...(about.length > 0 && { about }), ...(missing && { missing: missing.map(addName) }) };
}

/** The names in the records that the step merges, or those that the application's page shows to an examiner. */
async function findOtherNames(
  context: ReadContext,
  relation: ViewerRelation,
  readTexts: (record: string) => Promise<RecordTexts | undefined>,
): Promise<(readonly [RegisterParty, string])[]> {
  const { step } = relation.application;
  if (isGranted(relation.grants, "names")) {
    const mergedRecords = step.change.flatMap((operation) => (operation.verb === "close" && operation.record) || []);
    return (await Promise.all(mergedRecords.map(readTexts))).flatMap((texts) => [...(texts?.names ?? [])]);
  }
  if (!isExaminer(relation.rules, relation.viewer, step)) return [];
  const { names = [] } = await readVisibleNames(context, relation);
  return names.map(({ party, name }) => [party, name]);
}

/** Whether only strangers have signed. Anybody can name a key in a step, and must not get a message into its lists. */
async function isUnsolicited(context: ReadContext, { rules, application, viewer }: ViewerRelation): Promise<boolean> {
  if (viewer.roles.length > 0 || isOfficial(rules, viewer)) return false;
  const hasSigned = allSignersOf(application).some((party) => viewer.parties.includes(party));
  return !hasSigned && !(await isSignedByKnownParty(context, application));
}

/** The values that the step puts into fields, without the names of its parties. */
export function fieldsSetBy({ change }: Step, values: readonly RegisterValue[]): NamedValue[] {
  const digests = new Set(valuesIn(change).flatMap(({ of, digest }) => (of === "field" ? digest : [])));
  return values.flatMap(({ salt, field, value }) =>
    digests.has(hashOfValue(decodeBase64Url(salt), field, value)) ? { name: field, value } : [],
  );
}

/** The searchable values, beginning with a child's name and date of birth. */
export function summaryTextsOf(fields: readonly NamedValue[]): string[] {
  const rank = ({ name }: NamedValue): number => ["date-of-birth", "name"].indexOf(name);
  const searchableFields = fields.filter(({ name }) => isSearchableField(name)).sort((a, b) => rank(b) - rank(a));
  return searchableFields.map(({ value }) => shorten(value));
}

function shorten(text: string): string {
  return Array.from(text).slice(0, maxTextLength).join("");
}
