/** Whose approval an application awaits, and what that means for whoever looks at it. */

import { recordStateOf } from "@attestry/core/client";
import { isCorrectionName } from "@attestry/core/internal/register";
import {
  commitStep,
  type Missing,
  notifiedRecord,
  partiesIn,
  partiesOf,
  preview,
  type RegisterParty,
} from "@attestry/core/register";
import type { ComponentProps } from "preact";
import { readOwnPasskeys } from "../../../passkeys.ts";
import { findApprovers, findBarredOfficials, hasOpenRequest, isSameNeed } from "../approvers.ts";
import type { People } from "../people.ts";
import type { ApproveSection } from "./approve-section.tsx";
import type { ApplicationData } from "./load-application.ts";

export interface ApprovalState {
  readonly isPending: boolean;
  /** What the step would make of the record. */
  readonly stepPreview: ReturnType<typeof preview> | undefined;
  readonly requiredApprovals: readonly Missing[];
  readonly missingApprovals: readonly Missing[];
  /** The application, with the approvals that the notary has not listed. */
  readonly effectiveApplication: ApplicationData["application"];
  readonly involvedParties: ReadonlySet<RegisterParty>;
  readonly isByOffice: boolean;
  /** Whether the visitor's approval is missing. */
  readonly needsViewerApproval: boolean;
  readonly viewerStatus: ComponentProps<typeof ApproveSection>["viewerStatus"];
}

/** @param hasUnsent whether the visitor has documents that the office still lacks */
export function approvalStateOf(applicationData: ApplicationData, people: People, hasUnsent: boolean): ApprovalState {
  const { application, step, rules, record, mergedRecords } = applicationData;
  const rule = rules.steps[step.name];
  const recordBefore = record && recordStateOf(record);
  const context = {
    rules,
    step,
    records: [...(recordBefore ? [recordBefore] : []), ...mergedRecords.map(recordStateOf)],
  };
  const isStillPending = isPending(application);
  const stepPreview = isStillPending ? previewStep(applicationData) : undefined;
  const missingApprovals = isStillPending ? findMissingApprovals(applicationData) : (application.missing ?? []);
  const neededByRule = stepPreview?.decision === "possible" ? stepPreview.missing : [];
  const requiredApprovals = isCorrectionName(step.name)
    ? listCorrectionApprovals(applicationData, neededByRule)
    : neededByRule;
  // While only strangers have signed, the notary does not list the missing approvals.
  const awaitsFirstApproval = application.signedByApplicant && application.reason === "STRANGER";
  const effectiveApplication = awaitsFirstApproval
    ? { ...application, reason: "APPROVALS", missing: missingApprovals }
    : application;
  const holdersOf = ({ as, party, entry }: Missing): RegisterParty[] =>
    (record?.entries ?? []).flatMap((recordEntry) =>
      (party ?? entry) === undefined && recordEntry.kind === as ? (recordEntry.party ?? []) : [],
    );
  const approversOf = (need: Missing): readonly RegisterParty[] => [
    ...findApprovers(need, context),
    ...holdersOf(need),
  ];
  const canViewerApprove = (needs: readonly Missing[]): boolean => needs.flatMap(approversOf).some(people.isYou);
  const involvedParties = new Set([
    ...[...requiredApprovals, ...missingApprovals].flatMap(approversOf),
    step.applicant,
  ]);
  const isBarred = missingApprovals.flatMap((need) => findBarredOfficials(need, context)).some(people.isYou);
  const findViewerStatus = (): "yours" | "barred" | "done" | "others" => {
    // If this browser knows no passkey, the visitor is assumed to be a required approver.
    if (readOwnPasskeys().length === 0 || canViewerApprove(missingApprovals)) return "yours";
    if (isBarred) return "barred";
    return canViewerApprove(requiredApprovals) ? "done" : "others";
  };
  const baseStatus = findViewerStatus();
  const lacksApprovals = missingApprovals.length > 0 && application.reason !== "NOTICE";
  const awaitsIdentityCheck = rule?.replaces && people.isYou(step.applicant) && lacksApprovals;
  const isByOffice = Object.values(rules.officials).flat().includes(step.applicant);
  const respondents = [
    step.applicant,
    ...partiesIn(step.change),
    ...(isByOffice && recordBefore ? partiesOf(recordBefore) : []),
  ];
  const isAskedForMore = hasOpenRequest(application) && respondents.some(people.isYou);
  const statusAfterSending = awaitsIdentityCheck ? "unchecked" : "done";
  const statusAfterAnswering = hasUnsent ? "unsent" : statusAfterSending;
  const statusAfterApproval = isAskedForMore ? "asked" : statusAfterAnswering;
  const viewerStatus =
    baseStatus === "done" || (baseStatus === "others" && isAskedForMore) ? statusAfterApproval : baseStatus;
  return {
    isPending: isStillPending,
    stepPreview,
    requiredApprovals,
    missingApprovals,
    effectiveApplication,
    involvedParties,
    isByOffice,
    needsViewerApproval: canViewerApprove(missingApprovals),
    viewerStatus,
  };
}

/**
 * The applicant of a correction is the notary, which is no person. It may also ask for consents that the rule does not
 * name: of a court, or of owners whose joint ownership begins or ends.
 */
function listCorrectionApprovals(
  { application: { reason, missing = [] }, step }: ApplicationData,
  neededByRule: readonly Missing[],
): Missing[] {
  if (reason === "SECOND_OFFICIAL") return []; // the rule is satisfied, and a list of its offices would deny that

  // During a notice period, a court may approve but need not.
  const consents = missing.filter(({ as, party }) => (as === "order" && reason !== "NOTICE") || party !== undefined);
  const furtherConsents = consents.filter((consent) => !neededByRule.some((need) => isSameNeed(need, consent)));
  return [...neededByRule, ...furtherConsents].filter(({ party }) => party !== step.applicant);
}

/** The approvals that an undecided application lacks. If the notary names none, they are computed here. */
function findMissingApprovals(applicationData: ApplicationData): readonly Missing[] {
  const { missing, state, reason, signedByApplicant } = applicationData.application;
  if (missing !== undefined) return missing;
  if (state === "waiting" && reason === undefined) return []; // it waits only for the ledger
  const stepPreview = previewStep(applicationData, signedByApplicant ? [applicationData.step.applicant] : []);
  return stepPreview.decision === "possible" ? stepPreview.missing : [];
}

/** The resulting record and its required approvers, computed here from the rules in force. */
function previewStep(
  { step, rules, record, mergedRecords }: ApplicationData,
  approvals: readonly RegisterParty[] = [],
): ReturnType<typeof preview> {
  const now = Math.floor(Date.now() / 1000);
  const rule = rules.steps[step.name];
  const assumedRecord = rule !== undefined && step.version > 0 ? notifiedRecord(rules, rule, step.record) : undefined;
  // The step's own rules hash is used, because an application stays valid when only the office holders in the rule file
  // change. The notary decides whether its rules still apply.
  const input = {
    rules: { ...rules, hash: step.rules },
    others: mergedRecords.map(recordStateOf),
    step,
    approvals,
    now,
  };
  if (record !== undefined || assumedRecord === undefined)
    return preview({ ...input, record: record && recordStateOf(record) });
  // The record is hidden from this user, so the step is committed anew to an assumed record. The form has already
  // checked the real commitment, with a hash that the notary sends only once.
  return preview({ ...input, record: assumedRecord, step: commitStep({ ...input, record: assumedRecord }) });
}

function isPending({ state }: { readonly state: string }): boolean {
  return state === "waiting" || state === "received";
}
