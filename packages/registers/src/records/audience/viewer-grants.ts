/** Finds the audiences of a rule file that a viewer belongs to, and their grants. */

import {
  isOwnRequestKind,
  isSealed,
  isSubmitterOnly,
  legalForceOf,
  listAnswerSteps,
  neededRolesOf,
  ordinaryStepsOf,
  seesSealed,
} from "@attestry/core/internal/register";
import {
  coversDecisions,
  type Grants,
  isGranted,
  isPublicRegister,
  isRepresented,
  partiesIn,
  partiesOf,
  type RecordState,
  type RegisterParty,
  type Rules,
  type Step,
} from "@attestry/core/register";
import type { Viewer } from "../../model/viewer.ts";
import { listActingHolders } from "../../store/state/agreed-rules.ts";

/**
 * The grants of the viewer's roles, offices and rights in these records, without the public's grants. If one of
 * the records is sealed, only the audiences count that see sealed records.
 */
export function viewerGrantsOf(rules: Rules, viewer: Viewer, records: readonly RecordState[] = []): Grants {
  const { visibility } = rules;
  const audiences = [
    ...viewer.roles.map((role) => visibility[role]),
    ...Object.entries(visibility.offices).flatMap(([office, grants]) =>
      holdsOffice(rules, viewer, office) ? [grants] : [],
    ),
    ...(isRecordParty(viewer, records) ? [visibility.recordParties] : []),
  ];
  return (records.some((record) => isSealed(rules, record)) ? audiences.filter(seesSealed) : audiences).flat();
}

/** Whether the viewer may know of every record of the register. */
export function seesAllRecords(rules: Rules, viewer: Viewer): boolean {
  return isPublicRegister(rules) || isGranted(viewerGrantsOf(rules, viewer), "record");
}

export function holdsOffice(rules: Rules, { parties, removals }: Omit<Viewer, "roles">, office: string): boolean {
  return parties.some((party) => listActingHolders(rules, office, removals).includes(party));
}

export function isRecordParty({ parties }: Pick<Viewer, "parties">, records: readonly RecordState[]): boolean {
  return records.some((record) => parties.some((party) => partiesOf(record).has(party)));
}

/**
 * Whether these parties have a right in the step's own record, and in every other record that the step closes. A right
 * in just one of them proves nothing, since anybody can name their own record in a step on somebody else's.
 */
export function isPartyToAllRecords(
  viewer: Pick<Viewer, "parties">,
  step: Step,
  records: readonly RecordState[],
): boolean {
  const closedRecords = step.change.flatMap((operation) => (operation.verb === "close" && operation.record) || []);
  return [step.record, ...closedRecords].every((recordNumber) =>
    isRecordParty(
      viewer,
      records.filter(({ number }) => number === recordNumber),
    ),
  );
}

export function isOfficial(rules: Rules, viewer: Omit<Viewer, "roles">): boolean {
  return Object.keys(rules.officials).some((office) => holdsOffice(rules, viewer, office));
}

/** Whether the signers include an official, or holders of all of the step's records. Otherwise it is a stranger's step. */
export function hasKnownSigner(
  rules: Rules,
  parties: readonly RegisterParty[],
  step: Step,
  records: readonly RecordState[],
): boolean {
  return isOfficial(rules, { parties }) || isPartyToAllRecords({ parties }, step, records);
}

/** Whether one of these parties is the step's applicant, or is named in its change. */
export function namesAnyParty({ applicant, change }: Step, parties: readonly RegisterParty[]): boolean {
  const namedParties = [applicant, ...partiesIn(change)];
  return parties.some((party) => namedParties.includes(party));
}

/**
 * Whether the step may need the approval of an office that the viewer holds, or of a right that they have in its records.
 */
function mayBeRequiredApprover(rules: Rules, viewer: Viewer, step: Step, records: readonly RecordState[]): boolean {
  const belongsToViewer = ({ party }: { readonly party?: RegisterParty | undefined }): boolean =>
    viewer.parties.includes(party ?? "");
  const rule = rules.steps[step.name];
  if (rule !== undefined && isRepresented(rule) && rules.held.length > 0 && isRecordParty(viewer, records)) return true;
  return (rule?.needs.flat() ?? []).some((role) => {
    if (role === "losers" || role === "holder") return isRecordParty(viewer, records);
    if (role === "owner") return records.some(({ holders }) => holders.some(belongsToViewer));
    if (role in rules.entries)
      return records.some(({ entries }) => entries.some((entry) => entry.kind === role && belongsToViewer(entry)));
    return holdsOffice(rules, viewer, role === "order" ? "court" : role);
  });
}

/** Whether the viewer holds an office that decides the step, whoever has lodged it. */
export function isExaminer(rules: Rules, viewer: Pick<Viewer, "parties">, step: Step): boolean {
  return neededRolesOf(rules, step.name).some(
    (office) => holdsOffice(rules, viewer, office) && !isSubmitterOnly(rules, office, step.name),
  );
}

/**
 * Whether a registered step has prepared a record that now waits for the viewer's office, as an order waits for its seal,
 * or has made a request that the office must answer. The office may then read what that step submitted. Once the record
 * is in force, or the request is answered, it reads no more than before.
 */
export function decidesNextStep(rules: Rules, viewer: Viewer, step: Step, records: readonly RecordState[]): boolean {
  const record = records.find(({ number }) => number === step.record);
  if (record === undefined) return false;

  const { state, entries } = record;
  const addedEntries = entries.filter(({ id }) => id.startsWith(`${step.at.number}.`));
  const answerSteps = addedEntries.flatMap(({ kind }) =>
    isOwnRequestKind(rules, kind) ? listAnswerSteps(rules, kind) : [],
  );
  if (answerSteps.some((name) => isExaminer(rules, viewer, { ...step, name }))) return true;

  const earlyStates = statesBeforeForce(rules);
  if (!earlyStates.has(state) || !earlyStates.has(rules.steps[step.name]?.to ?? "")) return false;
  return ordinaryStepsOf(rules).some(
    ([name, { from, to }]) =>
      from.includes(state) &&
      legalForceOf(rules, to ?? state) === "full" &&
      isExaminer(rules, viewer, { ...step, name }),
  );
}

/** The states that a record can have only if it has never been in force. */
export function statesBeforeForce(rules: Rules): Set<string> {
  const laterStates = new Set(rules.states.filter((state) => legalForceOf(rules, state) === "full"));
  for (const state of laterStates)
    for (const [, { from, to }] of ordinaryStepsOf(rules))
      if (to !== undefined && from.includes(state)) laterStates.add(to);
  return new Set(rules.states).difference(laterStates);
}

/**
 * Whether the step may be checked against its records on this viewer's behalf. The outcome reveals the records' state.
 * So in a register that is not public, the viewer must be allowed to see that state, or be a required approver.
 */
export function mayCheckAgainstRecords(
  rules: Rules,
  viewer: Viewer,
  step: Step,
  records: readonly RecordState[],
): boolean {
  if (isPublicRegister(rules) || holdsOffice(rules, viewer, "keeper")) return true;
  const heldRecords = isPartyToAllRecords(viewer, step, records) ? records : [];
  return (
    coversDecisions(viewerGrantsOf(rules, viewer, heldRecords)) ||
    mayBeRequiredApprover(rules, viewer, step, heldRecords)
  );
}

/**
 * Whether an examiner's request for more is addressed to the viewer: the step names them, or an official has applied on
 * their record, as a clerk does to register a birth.
 */
export function mayAnswerRequests(
  rules: Rules,
  viewer: Pick<Viewer, "parties">,
  step: Step,
  records: readonly RecordState[],
): boolean {
  return (
    namesAnyParty(step, viewer.parties) ||
    (isOfficial(rules, { parties: [step.applicant] }) && isRecordParty(viewer, records))
  );
}

export function grantsWholeRecord(grants: Grants): boolean {
  const parts = ["record", "state", "step", "holders", "entries", "parcels", "links"] as const;
  return parts.every((part) => isGranted(grants, part));
}

/** Whether the grants show every part that the bytes of a step can have. */
export function grantsWholeStep(grants: Grants): boolean {
  const parts = ["record", "holders", "entries", "parcels", "links", "field names"] as const;
  return parts.every((part) => isGranted(grants, part) || (part === "field names" && isGranted(grants, "field")));
}
