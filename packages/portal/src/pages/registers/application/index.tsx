/**
 * The page of one application, designed for phones. It shows what would change and who must agree, and lets the user
 * approve with a passkey. The data to sign is computed here, from the same step that the page shows.
 */

import { runEvery } from "@attestry/core/internal/every";
import { expungementKind } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { PageProps } from "../../../page-props.ts";
import { Alert } from "../../../parts/alert.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { RecordHeading } from "../../../parts/record-layout.tsx";
import { Time } from "../../../parts/time.tsx";
import { fetchSession, hasPermissionIn } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { ApplicationWarnings, OfficialNameWarnings } from "../application-warnings.tsx";
import type { ApplicationWords } from "../display-context.ts";
import { NextAction } from "../next-action.tsx";
import { shortCode } from "../party-name.tsx";
import { PassPrompt } from "../pass-prompt.tsx";
import { isRecognized } from "../recognition.ts";
import { recordTitleOf } from "../record-title.ts";
import { readRoute, recordHref, searchHref } from "../register-hrefs.ts";
import { SharePanel } from "../share-panel.tsx";
import { formatTerm, registerTitleOf } from "../terms.ts";
import { Answers } from "./answers.tsx";
import { ApplicationDocuments } from "./application-documents.tsx";
import { ApplicationProgress } from "./application-progress.tsx";
import { Changes, Decision, RegisteredOutcome } from "./application-sections.tsx";
import { approvalStateOf } from "./approval-state.ts";
import { CorrectionSummary } from "./correction-summary.tsx";
import { DeclineForm } from "./decline-form.tsx";
import { DocumentPreview } from "./document-preview.tsx";
import { InformationRequests } from "./information-requests.tsx";
import { LedgerEffectNotice } from "./ledger-effect-notice.tsx";
import { sharedHrefOf, useEncryptedFragment, useLinkValues } from "./link-values.ts";
import { type ApplicationData, loadApplication, peopleOf } from "./load-application.ts";
import { Objections } from "./objections.tsx";
import { ChangedSinceNotice } from "./overlap-notices.tsx";
import { SignedData } from "./signed-data.tsx";
import { findVisibilityBlocker, UnnamedNotice } from "./unnamed-notice.tsx";
import "../../../style/registers.scss";

export function Page({ words, route }: PageProps<ApplicationWords>): VNode {
  return <ApplicationPage key={route.path} words={words} route={route} />;
}

function ApplicationPage({ words, route }: PageProps<ApplicationWords>): VNode {
  const { register, number } = readRoute(route);
  useEncryptedFragment();
  const { value, problem } = useRemote(() => loadApplication(register, Number(number)), route.path);
  const [reloadedData, setReloadedData] = useState<ApplicationData>();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (reloadedData !== undefined) heading.current?.focus(); // screen readers announce the change first
  }, [JSON.stringify(reloadedData?.application)]);
  const applicationData = reloadedData ?? value;
  const Body = applicationData?.application.withheld === true ? WithheldView : FullView;
  const reload = async (): Promise<void> => setReloadedData(await loadApplication(register, Number(number)));
  const awaitsLedger = applicationData !== undefined && isAwaitingLedger(applicationData.application);
  useEffect(() => {
    // harmless: tried again
    if (awaitsLedger) return runEvery("reloading the application", 2000, () => reload().catch(() => {})).stop;
    return undefined;
  }, [awaitsLedger]);
  return (
    <div class="registers">
      {problem && (
        <>
          <h1>{words.title}</h1>
          <FailureAlert words={{ errors: words.missing }} error={problem} />
        </>
      )}
      {!applicationData && !problem && (
        <>
          <h1>{words.title}</h1>
          <p role="status">{words.loading}</p>
        </>
      )}
      {applicationData && (
        <>
          <ApplicationHeading words={words} applicationData={applicationData} />
          <Body words={words} applicationData={applicationData} headingRef={heading} onChanged={reload} />
        </>
      )}
      {problem && !applicationData && <PassPrompt terms={words.terms} register={register} showsIfPublic />}
    </div>
  );
}

/** "Transfer: 303 River Street" */
function ApplicationHeading({
  words,
  applicationData,
}: Pick<ApplicationViewProps, "words" | "applicationData">): VNode {
  const { application, step, rules, record } = applicationData;
  const { register } = step;
  const recordName = words.record(step.record);
  const recordTitle = recordTitleOf(words.terms.profile, record, useShell().language) ?? recordName;
  return (
    <RecordHeading
      parents={[
        { href: searchHref(register), label: registerTitleOf({ name: register, title: rules.title }) },
        { href: recordHref(register, step.record), label: recordName },
      ]}
      title={`${formatTerm(words.terms.steps, step.name)}: ${recordTitle}`}
      tabTitle={`${formatTerm(words.terms.steps, step.name)}: ${recordName}`}
    >
      {words.application(application.application)}, {words.lodged} <Time at={application.lodgedAt} />
    </RecordHeading>
  );
}

function isAwaitingLedger({ state, reason }: ApplicationData["application"]): boolean {
  return state === "waiting" && reason === undefined;
}

function hasFreeText({ state, objections }: ApplicationData["application"]): boolean {
  return state === "refused" || objections !== undefined;
}

interface ApplicationViewProps {
  readonly words: ApplicationWords;
  readonly applicationData: ApplicationData;
  readonly headingRef: { current: HTMLHeadingElement | null };
  /** Reloads from the notary. */
  onChanged(): Promise<void>;
}

/**
 * The reduced view of an application that no official or holder has signed yet. Visitors get it until they show with
 * their passkey that they are a party.
 */
function WithheldView({ words, applicationData, headingRef, onChanged }: ApplicationViewProps): VNode {
  const { application, step } = applicationData;
  const { terms } = words;
  const people = peopleOf(applicationData);
  const commonProps = { words, session: undefined, onDone: onChanged };
  return (
    <>
      <ApplicationProgress words={words} application={application} needsViewerApproval={false} headingRef={headingRef}>
        <NextAction terms={terms} application={application} rules={applicationData.rules} />
      </ApplicationProgress>
      <p>{words.withheld}</p>
      <PassPrompt terms={terms} register={step.register} showsIfPublic />
      <Objections {...commonProps} terms={terms} people={people} register={step.register} application={application} />
      {application.state === "waiting" && (
        <DeclineForm
          {...commonProps}
          applicationData={applicationData}
          involvedParties={new Set()}
          needsViewerApproval={false}
        />
      )}
    </>
  );
}

function FullView({ words, applicationData, headingRef, onChanged }: ApplicationViewProps): VNode {
  const { application, step, rules } = applicationData;
  const { value: session } = useRemote(fetchSession, "session");
  const { terms } = words;
  const rule = rules.steps[step.name];
  const [previewFile, setPreviewFile] = useState<File>();
  const [unsentFiles, setUnsentFiles] = useState<readonly File[]>([]);
  const linkValues = useLinkValues(session);
  const people = peopleOf(applicationData, linkValues);
  const displayContext = { terms, people };
  const approvalState = approvalStateOf(applicationData, people, unsentFiles.length > 0);
  const { isPending, effectiveApplication, needsViewerApproval, viewerStatus } = approvalState;
  const partProps = { words, applicationData, people, approvalState };

  // The page can show the parties' names and documents only to somebody whom the notary knows.
  const isStranger =
    !isRecognized(rules, session) && !(session && hasPermissionIn(session, step.register, "register:read"));
  const blocker = isPending ? findVisibilityBlocker(applicationData, people, isStranger) : undefined;

  const isImpossible = application.reason === "IMPOSSIBLE";
  // While the ledger takes a step, its record may already be the resulting one.
  const effect =
    isPending && !isImpossible && !isAwaitingLedger(application) ? applicationData.ledgerEffect : undefined;
  const isMismatch = effect?.status === "mismatch";
  // The page has said already if the record has changed, and only an approver needs to know what cannot be checked.
  const needsEffectNotice = isMismatch
    ? application.reason !== "VERSION"
    : effect?.status === "confirmed" || viewerStatus !== "done";

  const offersPass = isPending && isStranger && session !== undefined;
  const identifyPrompt = (
    <PassPrompt
      terms={terms}
      register={step.register}
      showsIfPublic={offersPass || hasFreeText(application)}
      hidesIfUnavailable={isPending}
    />
  );

  const main = (
    <div>
      {isPending && rule?.change.includes(`add ${expungementKind}`) && (
        <Alert tone="warning" isStatic text={formatTerm(terms.stepDescriptions, step.name)} />
      )}
      <ApplicationProgress
        words={words}
        application={effectiveApplication}
        needsViewerApproval={needsViewerApproval}
        headingRef={headingRef}
      >
        <NextAction {...displayContext} application={effectiveApplication} rules={rules} applicant={step.applicant} />
      </ApplicationProgress>
      <CorrectionSummary words={words} applicationData={applicationData} people={people} />
      <ChangedSinceNotice words={words} applicationData={applicationData} />
      {application.state === "registered" && <RegisteredOutcome {...partProps} />}
      <OfficialNameWarnings terms={terms} names={application.officialNames} />
      <ApplicationWarnings
        terms={terms}
        register={step.register}
        warnings={application.warnings ?? []}
        deadline={application.until}
        applicantCode={shortCode(step.applicant)}
      />
      <Answers words={words.question} answers={application.answers} names={rules.names} />
      <InformationRequests words={words.requests} requests={application.requests ?? []} />
      <Objections
        {...displayContext}
        words={words}
        register={step.register}
        application={application}
        session={session}
        onDone={onChanged}
      />
      <Changes {...partProps} />
      {needsEffectNotice && <LedgerEffectNotice words={words.ledgerEffect} effect={effect} />}
      {isPending && !isMismatch && (
        <UnnamedNotice words={words.unnamed} applicationData={applicationData} people={people} />
      )}
      {offersPass && !blocker && identifyPrompt}
      <ApplicationDocuments
        words={words.documents}
        applicationData={applicationData}
        session={session}
        awaitsOwnApproval={people.isYou(step.applicant) && needsViewerApproval}
        unsentFiles={unsentFiles}
        onUnsent={setUnsentFiles}
        onRead={setPreviewFile}
        onAdded={onChanged}
      />
      <Decision
        {...partProps}
        session={session}
        blocker={blocker}
        isApprovable={isPending && !isImpossible && !isMismatch}
        onChanged={onChanged}
      />
      {isPending && !isImpossible && (
        <SharePanel
          words={terms.handOver}
          heading={words.otherApprovers.heading}
          text={words.otherApprovers.text}
          href={sharedHrefOf(applicationData, linkValues)}
        />
      )}
      <SignedData words={words} step={step} people={people} effect={effect} />
      {!offersPass && identifyPrompt}
    </div>
  );
  return (
    <div class={previewFile && "case"}>
      {main}
      {previewFile && (
        <DocumentPreview words={words.documents} file={previewFile} onClose={() => setPreviewFile(undefined)} />
      )}
    </div>
  );
}
