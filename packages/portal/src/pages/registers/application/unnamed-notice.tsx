/** Explains to an approver why some parties' names are not shown. */
import { isCorrectionName } from "@attestry/core/internal/register";
import { partiesIn, type RegisterParty } from "@attestry/core/register";
import type { VNode } from "preact";
import type { ApplicationWords } from "../display-context.ts";
import type { People } from "../people.ts";
import { type ApplicationData, documentsOf } from "./load-application.ts";

export interface UnnamedNoticeProps {
  readonly words: ApplicationWords["unnamed"];
  readonly applicationData: ApplicationData;
  readonly people: People;
}

/** A new passkey takes its holder's name, and is shown by its code. */
const isUnnamed = (party: RegisterParty, people: People): boolean =>
  !people.isYou(party) && people.roleOf(party)?.kind !== "newKey" && people.nameOf(party) === undefined;

/**
 * What must happen before this reader can see what the step decides: they show their `pass`, or another `official`
 * approves first. Undefined if the page has all that it can get. The applicant knows what they have asked for.
 */
export function findVisibilityBlocker(
  { application, step, record }: ApplicationData,
  people: People,
  isStranger: boolean,
): "pass" | "official" | undefined {
  if (people.isYou(step.applicant)) return undefined;
  const unnamedParties = partiesIn(step.change).filter((party) => isUnnamed(party, people));
  const lacksValue = step.change.some(
    (change) => "digest" in change && change.digest && people.valueOf(change.digest) === undefined,
  );
  if (isStranger) return unnamedParties.length > 0 || lacksValue || documentsOf(step).length > 0 ? "pass" : undefined;
  // Somebody whom the step brings into the record may have no name at all.
  const lacksName = [...(record?.holders ?? []), ...(record?.entries ?? [])].some(({ party = "" }) =>
    unnamedParties.includes(party),
  );
  // Once it is listed, an official gets the names that there are.
  const isEarly = application.state === "received" && application.nameAccess === "after-official";
  return lacksName && isEarly ? "official" : undefined;
}

export function UnnamedNotice({ words, applicationData, people }: UnnamedNoticeProps): VNode | null {
  const { application, step, record, mergedRecords } = applicationData;
  const rights = [...(record === undefined ? [] : [record]), ...mergedRecords].flatMap(({ holders, entries }) => [
    ...holders,
    ...entries,
  ]);
  const parties: RegisterParty[] = [...rights.flatMap(({ party }) => party ?? []), ...partiesIn(step.change)];
  const lacksName = parties.some((party) => isUnnamed(party, people));
  const { nameAccess } = application;
  // The rules may hide a birth's values from somebody who gets them all from its declaration.
  const lacksValue =
    record === undefined || record.fields.length === 0 || record.fields.some(({ value }) => value === undefined);
  // A correction has no applicant whom the approver could ask.
  if (nameAccess === "all" && isCorrectionName(step.name)) return null;
  if (nameAccess === "none" ? !lacksValue : !lacksName) return null;
  return <p class="unnamed">{words[nameAccess ?? "stranger"]}</p>;
}
