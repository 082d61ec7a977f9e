/** Sections of an application's page: what came of it, what it changes, and how to decide on it. */

import { recordStateOf } from "@attestry/core/client";
import { isOwnRequestKind, opensOriginal } from "@attestry/core/internal/register";
import { isForOthers } from "@attestry/core/register";
import type { VNode } from "preact";
import type { Session } from "../../../session.ts";
import { Approvals } from "../approvals.tsx";
import { CertificateButtons } from "../certificate-buttons.tsx";
import { ChangeList } from "../change-list.tsx";
import { DeclaredRecords } from "../declared-records.tsx";
import type { ApplicationWords } from "../display-context.ts";
import { FrozenRecords } from "../frozen-records.tsx";
import type { People } from "../people.ts";
import { RecordComparison, resultingRecordsOf } from "../record-comparison.tsx";
import { localizeText, nextStepOf } from "../terms.ts";
import type { ApprovalState } from "./approval-state.ts";
import { ApproveSection } from "./approve-section.tsx";
import { DeclineForm } from "./decline-form.tsx";
import { RequestForm } from "./information-requests.tsx";
import { type ApplicationData, listedChangesOf, peopleBefore } from "./load-application.ts";
import { AffectedApplications } from "./overlap-notices.tsx";
import { OriginalFacts, RecordFacts } from "./record-facts.tsx";
import { RelatedApplications } from "./related-applications.tsx";
import { WordingNote } from "./signed-data.tsx";
import type { findVisibilityBlocker } from "./unnamed-notice.tsx";

interface SectionProps {
  readonly words: ApplicationWords;
  readonly applicationData: ApplicationData;
  readonly people: People;
  readonly approvalState: ApprovalState;
}

export function RegisteredOutcome({ words, applicationData, people, approvalState }: SectionProps): VNode {
  const { application, step, rules, record } = applicationData;
  const { isByOffice } = approvalState;
  const { terms } = words;
  const isRequest = record?.entries.some(
    ({ id, kind }) => id.startsWith(`${application.application}.`) && isOwnRequestKind(rules, kind),
  );

  return (
    <>
      {record && (
        <>
          {people.isYou(step.applicant) && !isByOffice && (
            <p>{isRequest ? words.myRecords.requestOpen : localizeText(terms.profile?.states[record.state]?.hint)}</p>
          )}
          <CertificateButtons terms={terms} record={record} />
          {(isRequest || nextStepOf(step.register, record.state)) && (
            <DeclaredRecords terms={terms} register={step.register} onlyNumber={record.number} />
          )}
        </>
      )}
      {isForOthers(step) && <FrozenRecords terms={terms} links={record?.links} />}
    </>
  );
}

export function Changes({ words, applicationData, people, approvalState }: SectionProps): VNode {
  const { application, step, rules, record, mergedRecords } = applicationData;
  const { isPending, stepPreview } = approvalState;
  const rule = rules.steps[step.name];
  const displayContext = { terms: words.terms, people };
  const recordBefore = record && recordStateOf(record);
  const changes = listedChangesOf(step);
  const formerPeople = isPending ? peopleBefore(applicationData) : undefined;

  return (
    <>
      {isPending && <RecordFacts words={words} applicationData={applicationData} />}
      {application.state === "registered" && opensOriginal(rule) && (
        <OriginalFacts words={words} applicationData={applicationData} />
      )}
      <h2>{words.changes}</h2>
      <ChangeList
        {...displayContext}
        changes={changes}
        formerPeople={formerPeople}
        recordBefore={recordBefore}
        replacesKey={rule?.replaces}
        history={record?.steps.find((recordStep) => recordStep.application === application.application)?.changes}
      />
      {changes.length === 0 && <p>{rule?.to === undefined ? words.noChange : words.onlyState}</p>}
      {isPending && <WordingNote words={words} step={step} people={people} />}
      {stepPreview?.decision === "possible" && (
        <RecordComparison
          {...displayContext}
          before={recordBefore === undefined ? [] : [recordBefore, ...mergedRecords.map(recordStateOf)]}
          formerPeople={formerPeople}
          after={resultingRecordsOf(stepPreview)}
        />
      )}
    </>
  );
}

interface DecisionProps extends SectionProps {
  readonly session: Session | undefined;
  readonly blocker: ReturnType<typeof findVisibilityBlocker>;
  /** Whether it is pending, fits its record, and agrees with the ledger. */
  readonly isApprovable: boolean;
  onChanged(): Promise<void>;
}

export function Decision(props: DecisionProps): VNode {
  const { words, applicationData, people, approvalState, session, blocker, isApprovable, onChanged } = props;
  const { application, step, rules } = applicationData;
  const { isPending, requiredApprovals, missingApprovals, involvedParties, needsViewerApproval, viewerStatus } =
    approvalState;
  const rule = rules.steps[step.name];

  return (
    <>
      {(rule?.replaces || application.set !== undefined) && !blocker && (
        <RelatedApplications words={words} applicationData={applicationData} onSigned={onChanged} />
      )}
      <AffectedApplications words={words} applicationData={applicationData} />
      {isApprovable && !(blocker === "official" && viewerStatus === "yours") && (
        <ApproveSection
          words={words}
          applicationData={applicationData}
          involvedParties={involvedParties}
          viewerStatus={viewerStatus}
          needsPass={blocker === "pass"}
          onSigned={onChanged}
        />
      )}
      {isPending && (
        <DeclineForm
          words={words}
          applicationData={applicationData}
          session={session}
          involvedParties={involvedParties}
          needsViewerApproval={needsViewerApproval}
          onDone={onChanged}
        />
      )}
      <RequestForm words={words.requests} applicationData={applicationData} session={session} onDone={onChanged} />
      {requiredApprovals.length > 0 && (
        <>
          <h2>{words.approvals}</h2>
          <Approvals
            terms={words.terms}
            people={people}
            requiredApprovals={requiredApprovals}
            missingApprovals={missingApprovals}
            approvalRules={rule?.needs ?? []}
          />
        </>
      )}
    </>
  );
}
