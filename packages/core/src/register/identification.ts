/**
 * Identification: a person who was known only by name gets a key, and one step for each record moves their rights to
 * that key.
 *
 * Signing once for many records would be a new kind of approval, which neither the format nor the ledger's contract
 * has. The price of ordinary steps is one touch of a passkey for each record.
 */
import { totalShareOf } from "./holders.ts";
import { isByName, type RecordState, type RegisterParty } from "./record-state.ts";
import type { Rules } from "./register-rules.ts";
import type { Change, Step } from "./register-step.ts";
import { toShare } from "./share.ts";

/**
 * The name of the rules' identification step; undefined if the rules have none.
 * @param isLost if true, returns the name of the step that replaces a lost key
 */
export function identifyingStep({ steps }: Rules, isLost = false): string | undefined {
  return Object.entries(steps).find(
    ([, { replaces, checks }]) => replaces && checks.includes("by name") !== isLost,
  )?.[0];
}

/**
 * Drafts the identification step for one record, or the replacement of a lost key if the parties have keys.
 * @param parties the parties that represent the person in the record; an import creates one for each share and entry. A
 *   ledger replaces one party per step, so for a register on a ledger the draft has only the first.
 */
export function draftIdentification(
  rules: Rules,
  { number, version, holders }: RecordState,
  parties: readonly RegisterParty[],
  { applicant, instruments }: Pick<Step, "applicant" | "instruments">,
): Step {
  const change = parties.slice(0, rules.ledger === undefined ? undefined : 1).map((party): Change => {
    const wholeShare = totalShareOf(holders, party);
    return {
      verb: "move",
      from: { party },
      to: { party: applicant },
      share: wholeShare[0] > 0n ? toShare(wholeShare) : [1, 1],
    };
  });
  const target = { register: rules.register, rules: rules.hash, record: number, version };
  return {
    ...target,
    name: identifyingStep(rules, !parties.some(isByName)) ?? "",
    change,
    instruments,
    applicant,
    at: { number: 0, time: 0 },
  };
}

/**
 * Whether two steps belong to the same identification: they move rights to the same key, and cite the same documents.
 */
export function isSameIdentification({ steps }: Rules, a: Step, b: Step): boolean {
  const caseKeyOf = ({ name, applicant, instruments }: Step): string => [name, applicant, ...instruments].join();
  return steps[a.name]?.replaces === true && caseKeyOf(a) === caseKeyOf(b);
}
