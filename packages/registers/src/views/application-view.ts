/** Builds a viewer's view of an application. */

import { encodeBase64Url } from "@attestry/core";
import type { ApplicationState, ApplicationWarning, RegisterValue } from "@attestry/core/client";
import { canHideRecords, findRequiredApprovers } from "@attestry/core/internal/register";
import {
  coversDecisions,
  encodeStep,
  type Grants,
  hashesIn,
  isGranted,
  isNameField,
  isPublicRegister,
  type RecordState,
  type RegisterParty,
  type Rules,
  type Step,
  valuesIn,
} from "@attestry/core/register";
import { allSignersOf } from "../applications/approvals.ts";
import { needsCourt } from "../applications/correction-safeguards.ts";
import { isSignedByKnownParty } from "../applications/stranger-applications.ts";
import { isOutline, isOutlineField } from "../fields/place-fields.ts";
import type { Viewer } from "../model/viewer.ts";
import { hasApplicantText, knownPartiesOf } from "../records/audience/applicant-text.ts";
import { readHiddenValues } from "../records/audience/former-values.ts";
import { readRecordsForRights } from "../records/audience/hide-damage.ts";
import { placeholderParty, toPlaceholderStep } from "../records/audience/placeholder-step.ts";
import { readVisibility } from "../records/audience/read-visibility.ts";
import { readRecordsBeforeStep } from "../records/audience/records-before-step.ts";
import { findSealedAccess, type SealedAccess } from "../records/audience/sealed-original.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import {
  decidesNextStep,
  hasKnownSigner,
  holdsOffice,
  isExaminer,
  isOfficial,
  isPartyToAllRecords,
  isRecordParty,
  namesAnyParty,
  seesAllRecords,
  viewerGrantsOf,
} from "../records/audience/viewer-grants.ts";
import type { RecordVisibility } from "../records/audience/visibility.ts";
import { restrictTo } from "../records/audience/visibility.ts";
import { wasEverFed } from "../records/audience/withdrawals.ts";
import { withoutRemovedOfficials } from "../store/state/agreed-rules.ts";
import type { ReasonCode, RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";

/** How a viewer is related to an application that they may see. */
export interface ViewerRelation {
  readonly rules: Rules;
  readonly application: RegisterApplication;
  readonly viewer: Viewer;
  readonly grants: Grants;
  readonly isParty: boolean;
  /**
   * Whether the viewer may read reasons and objections in people's own words. Parties and officers may, whatever the
   * rule file says.
   */
  readonly readsFreeText: boolean;
  /** Whether the viewer decides the step that must follow this one, and so reads what this one has brought. */
  readonly decidesNextStep?: boolean;
  /** The parties whose keys the viewer may see: officials, and the records' parties. If undefined, all keys. */
  readonly knownParties?: ReadonlySet<RegisterParty>;
  /** Set if only strangers have signed the application, so that the values they chose are hidden from the viewer. */
  readonly isWithheld?: boolean;
  /** Set if a seal covers the application. */
  readonly sealedAccess?: SealedAccess;
}

/**
 * The kind of request that the viewer has just made successfully. `step`: a step or an approval. `answer`: an
 * objection, a refusal or a withdrawal.
 */
export type SentRequestKind = "step" | "answer";

/** Undefined if the viewer may not know that the application exists; never undefined if `sentKind` is given. */
export async function findRelation(
  context: ReadContext,
  rules: Rules,
  viewer: Viewer,
  application: RegisterApplication,
  sentKind?: SentRequestKind,
): Promise<ViewerRelation | undefined> {
  const relation = await findUnsealedRelation(context, rules, viewer, application, sentKind);
  if (relation === undefined || sentKind !== undefined) return relation;
  const pendingAccess = findSealedAccess(context, viewer, application);
  // An error would show somebody who has applied on a hidden record that it exists.
  const sealedAccess = await (seesAllRecords(rules, viewer)
    ? pendingAccess
    : pendingAccess.catch(skipMismatch(undefined)));
  if (sealedAccess === undefined) return relation;
  if (sealedAccess === "hidden") return undefined;
  return { ...relation, sealedAccess, ...(sealedAccess === "opened" && { grants: ["all"], readsFreeText: true }) };
}

async function findUnsealedRelation(
  context: ReadContext,
  rules: Rules,
  viewer: Viewer,
  application: RegisterApplication,
  sentKind: SentRequestKind | undefined,
): Promise<ViewerRelation | undefined> {
  const { step, state } = application;
  const records = viewer.parties.length === 0 ? [] : await readRecordsForRights(context, rules, step);
  const { publicGrants, access } = await readStepVisibility(context, rules, step);
  const ownGrants = viewerGrantsOf(rules, viewer, isPartyToAllRecords(viewer, step, records) ? records : []);
  const grants = [...publicGrants, ...restrictTo(access, ownGrants)];
  const { isParty, hadRight } = await findParticipation(context, rules, viewer, application, records);
  const commonFields = { rules, application, viewer, grants };
  if (!isParty && state === "registered" && decidesNextStep(rules, viewer, step, records))
    return { ...commonFields, isParty: true, readsFreeText: true, decidesNextStep: true };
  const readsFreeText = isParty || hadRight || viewer.roles.includes("officers");
  const isVisible =
    isParty || isGranted([...publicGrants, ...viewerGrantsOf(rules, viewer, records)], "application", step.name);
  if (!isVisible && sentKind === undefined) return undefined;
  if (readsFreeText) return { ...commonFields, isParty, readsFreeText };
  const touchedRecords = await readRecordsForRights(context, rules, step).catch(skipMismatch([]));
  const actingRules = await withoutRemovedOfficials(context, rules);
  const knownParties = knownPartiesOf(actingRules, touchedRecords);
  const relation: ViewerRelation = { ...commonFields, isParty, readsFreeText, knownParties };
  const isSignedOnlyByStrangers =
    state !== "registered" && !hasKnownSigner(actingRules, allSignersOf(application), step, touchedRecords);
  if (!isSignedOnlyByStrangers || sentKind === "step" || isOfficial(rules, viewer)) return relation;
  // A step with text that a stranger chose is hidden entirely, since even its placeholder shows the record's number.
  // This holds even if its application is listed.
  const isAuditor = viewer.roles.length > 0;
  const isHidden = hasApplicantText(rules, step, touchedRecords) || !(isAuditor || isPublicRegister(rules));
  return isHidden && sentKind === undefined ? undefined : { ...relation, isWithheld: isHidden || !isAuditor };
}

/** An application has the names and values of its record, so they are withheld with that. */
async function readStepVisibility(
  context: ReadContext,
  rules: Rules,
  step: Step,
): Promise<Pick<RecordVisibility, "publicGrants" | "access">> {
  const { register, visibility } = rules;
  // If records can be made confidential, no application is public: any one may be a request for confidentiality.
  const usual = { publicGrants: canHideRecords(rules) ? [] : visibility.public, access: "public" } as const;
  const mayWithhold = context.kindOf(register).classifyRecord !== undefined || wasEverFed(context, register);
  if (canHideRecords(rules) || !mayWithhold) return usual;

  const read = async () => {
    const record = await context.reader.readRecord(register, step.record);
    return record ? readVisibility(context, anonymousViewer, record) : usual;
  };
  return isPublicRegister(rules) ? read() : read().catch(skipMismatch({ ...usual, publicGrants: [] }));
}

/**
 * A party to an application is its applicant, somebody whom the change names, or somebody who must approve it by the
 * records as the step found them. A signature alone makes nobody a party, since anybody can sign.
 * @param records the step's records as they are now
 * @returns also whether the viewer had a right in those records
 */
async function findParticipation(
  context: ReadContext,
  rules: Rules,
  viewer: Viewer,
  application: RegisterApplication,
  records: readonly RecordState[],
): Promise<{ readonly isParty: boolean; readonly hadRight: boolean }> {
  const { step } = application;
  if (namesAnyParty(step, viewer.parties) || isExaminer(rules, viewer, step)) return { isParty: true, hadRight: false };
  if (holdsOffice(rules, viewer, "court") && (await needsCourt(context, step)))
    return { isParty: true, hadRight: false };

  const isViewerParty = (party: RegisterParty): boolean => viewer.parties.includes(party);
  // Anybody can make a key, so a key alone does not have a history replayed.
  const mayHaveHadRight =
    isRecordParty(viewer, records) || (records.length > 0 && allSignersOf(application).some(isViewerParty));
  const recordsBeforeStep = mayHaveHadRight ? await readRecordsBeforeStep(context, application, records) : [];
  const hadRight = isRecordParty(viewer, recordsBeforeStep);
  return {
    isParty: hadRight && findRequiredApprovers(rules, step, recordsBeforeStep).values().some(isViewerParty),
    hadRight,
  };
}

/** The texts that are shown in place of free text. */
const genericReasons: Partial<Record<ReasonCode, string>> = {
  REFUSED_BY_OFFICER: "A registrar has refused it.",
  REFUSED_BY_PARTY: "A required approver has refused it.",
  WITHDRAWN: "The applicant has withdrawn it.",
  DATES: "Its dates do not fit together.",
  ORDER_ENDED: "The order has ended.",
  UNKNOWN: "It was refused or withdrawn.",
};

/** Reasons that follow from the rules, the step and its signatures, and so say nothing about a record. */
const stepReasonCodes: ReadonlySet<string> = new Set<ReasonCode>([
  ...(["RULES", "STEP", "INSTRUMENT", "STRANGER", "OWN_REQUEST", "LAPSED", "UNSIGNED", "RULES_CHANGED"] as const),
  ...(["APPROVALS", "NOTICE", "OBJECTION"] as const),
]);

const recordReasonCodes: ReadonlySet<string> = new Set<ReasonCode>(["EARLIER", "RESERVED", "RESTRICTED", "IMPOSSIBLE"]);

/** @param fullState The application's full description. */
export function toVisibleApplication(fullState: ApplicationState, relation: ViewerRelation): ApplicationState {
  const {
    application: number,
    record,
    name,
    state,
    lodgedAt,
    step,
    missing,
    until,
    objections,
    requests,
    answers,
    officesTurn,
    reapproval,
    ledgerWait,
    warnings,
    signedByApplicant,
    set,
  } = fullState;
  const { application, viewer, grants, readsFreeText, knownParties, isWithheld } = relation;
  const visibleParties = [application.step.applicant, ...viewer.parties];
  const revealsNothing = ({ party, entry }: NonNullable<typeof missing>[number]): boolean =>
    entry === undefined && (party === undefined || visibleParties.includes(party));
  const visibleMissing = missing
    ?.filter((approval) => coversDecisions(grants) || revealsNothing(approval))
    .filter(({ party }) => isWithheld !== true || party === undefined || knownParties?.has(party));
  return {
    application: number,
    record,
    name,
    state,
    lodgedAt,
    step,
    ...(isWithheld && { step: encodeBase64Url(encodeStep(toPlaceholderStep(application.step))), withheld: true }),
    ...toVisibleReason(fullState, relation),
    ...(visibleMissing && { missing: visibleMissing }),
    ...(signedByApplicant && { signedByApplicant }),
    ...(set && isWithheld !== true && { set }),
    ...(until && { until }),
    ...(objections && {
      objections: objections.map((objection) =>
        readsFreeText || viewer.parties.includes(objection.party)
          ? objection
          : {
              ...objection,
              party: knownParties?.has(objection.party) ? objection.party : placeholderParty,
              reason: "",
            },
      ),
    }),
    ...(requests && { requests: requests.map((request) => (readsFreeText ? request : { ...request, text: "" })) }),
    ...(answers && readsFreeText && { answers }),
    // It tells no more than `requests` and the offices in `missing`, which every viewer gets.
    ...(officesTurn && { officesTurn }),
    ...(reapproval && isWithheld !== true && { reapproval }),
    ...(ledgerWait && { ledgerWait }),
    // Staff get even an empty list of warnings, which tells them that there is nothing to check.
    ...(warnings &&
      (warnings.length > 0 || viewer.roles.length > 0) && {
        warnings: warnings.map((warning) => toVisibleWarning(warning, grants)),
      }),
  };
}

/** Hides which record is a possible duplicate, since that would reveal that record's values. */
function toVisibleWarning(warning: ApplicationWarning, grants: Grants): ApplicationWarning {
  if (warning.code !== "DUPLICATE" || isGranted(grants, "field")) return warning;
  return { code: "DUPLICATE", message: "It looks like another record. A registrar can see which." };
}

export function toVisibleReason(
  { reason, message }: Pick<ApplicationState, "reason" | "message">,
  { application, grants, readsFreeText, isWithheld }: ViewerRelation,
): Pick<ApplicationState, "reason" | "message"> {
  const genericReason = application.state === "refused" ? genericReasons[application.code] : undefined;
  if (genericReason !== undefined) return { message: readsFreeText ? message : genericReason };
  const code = reason ?? application.code;
  // Messages outside `stepReasonCodes` and `recordReasonCodes` may quote the step's shares, amounts or dates.
  const mayReadMessage = coversDecisions(grants) && (isWithheld !== true || recordReasonCodes.has(code));
  if (mayReadMessage || stepReasonCodes.has(code)) return { message, ...(reason && { reason }) };
  if (application.state === "registered") return { message: "" };
  const summary = application.state === "refused" ? "The rules do not allow it." : "It cannot be registered yet.";
  return { message: `${summary} The registrar can tell you why.` };
}

/** The values behind the step's hashes, as far as the viewer may see them. */
export async function readVisibleValues(
  context: ReadContext,
  { rules, application, grants, isParty, readsFreeText, isWithheld }: ViewerRelation,
): Promise<RegisterValue[]> {
  if (isWithheld === true) return [];
  const { change } = application.step;
  const fieldDigests = new Set(valuesIn(change).flatMap(({ of, digest }) => (of === "field" ? [digest] : [])));
  const hasOutline = valuesIn(change).some(({ name }) => isOutlineField(name));
  if (!isParty && !hasOutline && !isGranted(grants, "field") && !isGranted(grants, "names")) return [];
  // An outline can be drawn to spell words, so the public sees it only once an official or a holder has signed.
  const showsOutline = hasOutline && (readsFreeText || (await isSignedByKnownParty(context, application)));
  const hashes = hashesIn(change);
  const openings = await (await context.loadSecrets()).decryptAll(hashes, application);
  const hidden =
    application.state === "registered" ? await readHiddenValues(context, rules, application.record, grants) : undefined;
  return [...hashes].flatMap((hash) => {
    const opening = openings(hash);
    // The name of a party identified by a key has no hash of its own.
    if (opening === undefined || opening.salt.length === 0) return [];
    const { field, value } = opening;
    const isAllowedBy = (candidateGrants: Grants, item?: string): boolean =>
      fieldDigests.has(hash) && !isNameField(field)
        ? isGranted(candidateGrants, "field", item)
        : isGranted(candidateGrants, "names");
    // Anybody can write into an application, so public fields are hidden until it is registered. The exception is an
    // outline, which contains only numbers.
    const isPublished = isAllowedBy(
      grants,
      showsOutline && isOutlineField(field) && isOutline(value) ? field : undefined,
    );
    // Anybody can put a registered value's hash into a step, so the step's parties see only values that were supplied
    // with the application.
    const isSupplied = isParty && application.supplied.includes(hash);
    const isShown =
      (isPublished && !hidden?.has(hash)) || (isSupplied && isAllowedBy(rules.visibility.applicationParties, field));
    return isShown ? [{ ...opening, salt: encodeBase64Url(opening.salt) }] : [];
  });
}
