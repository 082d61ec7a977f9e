/** Which offices decide a step, and which of their officials must stand aside. */

import { partiesIn } from "./change-verbs.ts";
import type { RecordState, RegisterParty } from "./record-state.ts";
import type { Rules } from "./register-rules.ts";
import type { Step } from "./register-step.ts";
import { isRepresented } from "./representation.ts";
import { isGranted } from "./visibility.ts";

/** The words in a step's `needs`. A court order is given by the office `court`. */
export function neededRolesOf({ steps }: Rules, stepName: string): string[] {
  return steps[stepName]?.needs.flat().map((role) => (role === "order" ? "court" : role)) ?? [];
}

/**
 * Whether the office only brings such steps to the register, as a hospital or a conveyancer does. Its members are
 * strangers to each other's cases. Either it acts for the parties before offices that decide, or the step needs nobody's
 * approval but that of offices and the rule file does not show it the applications.
 */
export function isSubmitterOnly(rules: Rules, office: string, stepName: string): boolean {
  const { apart, amend, officials, steps, visibility } = rules;
  const rule = steps[stepName];
  const needs = neededRolesOf(rules, stepName);
  if (apart.includes(office)) return false;
  if (rule !== undefined && isRepresented(rule) && needs.some((role) => apart.includes(role))) return true;
  if (office === "court" || amend.flat().includes(office) || !needs.every((role) => role in officials)) return false;
  return !isGranted([...visibility.public, ...(visibility.offices[office] ?? [])], "application", stepName);
}

/**
 * The members of an office who have a right in the step's records, or get one by the step. Their signatures count as
 * those of parties, and not as the office's approval.
 *
 * Somebody who only brings a paper to the deciding offices may be a party to it, like a bank that files its own mortgage.
 */
export function findInterestedOfficials(
  rules: Rules,
  { name, change }: Pick<Step, "name" | "change">,
  records: readonly Pick<RecordState, "holders" | "entries">[],
  office: string,
): RegisterParty[] {
  const rule = rules.steps[name];
  const isFiling = rule !== undefined && isRepresented(rule) && isSubmitterOnly(rules, office, name);
  if (office === "keeper" || isFiling) return [];

  // A suspicion names whoever added it, and a freeze may name the court. Neither gives that person a right.
  const isRight = ({ kind }: { readonly kind: string }): boolean =>
    rules.entries[kind]?.own !== true && rules.entries[kind]?.unless !== "order";
  const interested = [
    ...records.flatMap(({ holders, entries }) => [...holders, ...entries.filter(isRight)]).map(({ party }) => party),
    ...partiesIn(change.filter((item) => item.verb !== "add" || isRight(item))),
  ];
  return rules.officials[office]?.filter((party) => interested.includes(party)) ?? [];
}

/** The rules without the officials who have an interest in the step. Steps are replayed without this restriction. */
export function withoutInterestedOfficials(rules: Rules, step: Step, records: readonly RecordState[]): Rules {
  const offices = Object.entries(rules.officials).map(([office, parties]) => {
    const interested = findInterestedOfficials(rules, step, records, office);
    return [office, parties.filter((party) => !interested.includes(party))];
  });
  return { ...rules, officials: Object.fromEntries(offices) };
}
