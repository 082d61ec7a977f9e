/** Finds the officials who may be parties to a change themselves, so that its approvers are warned. */

import type { ApplicationState } from "@attestry/core/client";
import { partiesIn } from "@attestry/core/register";
import { compareNames, parseName } from "../fields/names/compare-names.ts";
import { holdsName } from "../fields/search-words.ts";
import { decryptRecordTexts } from "../records/record-texts.ts";
import { isDecided } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { ViewerRelation } from "./application-view.ts";

/**
 * Only names that the viewer may read are compared, so the warning reveals no hidden name. Officials' names are public.
 * @param shown what the viewer is shown of the application
 */
export async function findOfficialNames(
  context: ReadContext,
  relation: ViewerRelation,
  { names = [], values = [] }: Pick<ApplicationState, "names" | "values">,
): Promise<Pick<ApplicationState, "officialNames">> {
  const { rules, application, isWithheld } = relation;
  if (isDecided(application) || isWithheld === true || Object.keys(rules.names).length === 0) return {};

  const partyNames = [
    ...names.map(({ name }) => name),
    ...values.flatMap(({ field, value }) => (holdsName(field) ? value : [])),
    ...partiesIn(application.step.change).flatMap((party) => rules.names[party] ?? []),
    ...(await readTitleNames(context, relation).catch(skipMismatch([]))),
  ].map(parseName);

  const officialNames = [...new Set(Object.values(rules.names))].filter((text) => {
    const officialName = parseName(text);
    const matches = partyNames.map((partyName) => compareNames(officialName, partyName));
    return matches.some((match) => match !== undefined && match !== "beginning");
  });
  return officialNames.length === 0 ? {} : { officialNames };
}

/** An owner gains if a mortgage is struck, although the change does not name the owner. */
async function readTitleNames(context: ReadContext, { rules, application, grants }: ViewerRelation): Promise<string[]> {
  const record = rules.held.length > 0 && (await context.reader.readRecord(rules.register, application.record));
  return record ? [...(await decryptRecordTexts(context, [record], grants))(record).names.values()] : [];
}
