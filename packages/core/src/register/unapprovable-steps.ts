/** Finds steps that can never be approved: nobody can act for an office, or an entry must be ended first. */

import { ordinaryStepsOf } from "./correction-steps.ts";
import type { RegisterParty } from "./record-state.ts";
import type { Need, Rules } from "./register-rules.ts";
import { type Missing, matchPartiesToSlots } from "./required-approvals.ts";

/**
 * The approvals of a step that the present officials cannot give: the office is empty, or is held only by the applicant
 * or by somebody who must also approve for another office.
 */
export function findVacancies(
  { officials, apart }: Pick<Rules, "officials" | "apart">,
  needs: readonly Need[],
  applicant?: RegisterParty,
): Need[] {
  const eligibleOfficials = (office: string): readonly RegisterParty[] =>
    (officials[office] ?? []).filter((party) => party !== applicant || !apart.includes(office));
  const contestedNeeds = needs.filter(
    (need) =>
      need.every((role) => role in officials && role !== "keeper") &&
      !need.some((office) => !apart.includes(office) && eligibleOfficials(office).length > 0),
  );
  const filledIndexes = new Set(
    matchPartiesToSlots(contestedNeeds.map((need) => need.flatMap(eligibleOfficials))).values(),
  );
  return contestedNeeds.filter((_, index) => !filledIndexes.has(index));
}

/** A message that names the vacancies and says what to do; empty if there are none. */
export function describeVacancies(vacancies: readonly Need[]): string {
  if (vacancies.length === 0) return "";
  const offices = vacancies.map((need) => need.join(" or ")).join(", ");
  return `Nobody can approve as ${offices}: nobody fills two offices, or one for their own application. An administrator must appoint somebody, or the applicant withdraw and let a party apply.`;
}

/** The names of the steps that can end this blocking entry; undefined if an approval can lift the entry. */
export function stepsToEnd(
  { entries, steps }: Pick<Rules, "entries" | "steps">,
  { as, entry }: Missing,
): string[] | undefined {
  if (entry === undefined || !(as in entries) || entries[as]?.unless !== undefined) return undefined;
  const stepsAllowing = (change: string): string[] =>
    ordinaryStepsOf({ steps }).flatMap(([name, rule]) => (rule.change.includes(change) ? name : []));
  const specificSteps = stepsAllowing(`end ${as}`);
  return specificSteps.length > 0 ? specificSteps : stepsAllowing("end");
}

/** Whether the offices under `amend` are all filled, but by too few people to ever approve another version. */
export function locksItself({ amend, officials }: Pick<Rules, "amend" | "officials">): boolean {
  const seats = amend.map((need) => need.flatMap((office) => officials[office] ?? []));
  return seats.every((people) => people.length > 0) && matchPartiesToSlots(seats).size < seats.length;
}
