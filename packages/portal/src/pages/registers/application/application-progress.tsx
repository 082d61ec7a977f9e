/** An application's status for the visitor, above all whether it awaits their approval. */
import type { ApplicationState } from "@attestry/core/client";
import type { ComponentChildren, VNode } from "preact";
import { Time } from "../../../parts/time.tsx";
import type { ApplicationWords } from "../display-context.ts";
import { Notice } from "../notice.tsx";
import { describeRefusal } from "../terms.ts";

export interface ApplicationProgressProps {
  readonly words: ApplicationWords;
  readonly application: ApplicationState;
  /** Whether an approval is missing that the person at this device can give. */
  readonly needsViewerApproval: boolean;
  readonly headingRef: { current: HTMLHeadingElement | null };
  /** Who must do what next. */
  readonly children: ComponentChildren;
}

export function ApplicationProgress({
  words,
  application,
  needsViewerApproval,
  headingRef,
  children,
}: ApplicationProgressProps): VNode {
  const { progress, terms } = words;
  const { state, reason = "", until } = application;
  if (state === "registered")
    return (
      <Notice tone="good" heading={progress.registered} headingRef={headingRef}>
        <p>{progress.registeredText}</p>
      </Notice>
    );
  if (state === "refused")
    return (
      <Notice tone="bad" heading={progress.refused} headingRef={headingRef}>
        <p>{describeRefusal(terms, application)}</p>
        <p>{progress.refusedText}</p>
      </Notice>
    );
  if (reason === "IMPOSSIBLE")
    return (
      <Notice tone="caution" heading={progress.impossible} headingRef={headingRef}>
        {children}
        {until !== undefined && (
          <p>
            {progress.lapsesAfter} <Time at={until} isDateOnly />.
          </p>
        )}
      </Notice>
    );
  const isReceived = state === "received";
  const receivedText = application.signedByApplicant ? progress.receivedSigned : progress.received;
  return (
    <Notice
      tone="open"
      heading={needsViewerApproval ? progress.approvalNeeded : progress.waiting}
      headingRef={headingRef}
    >
      {isReceived && <p>{needsViewerApproval ? progress.receivedYours : receivedText}</p>}
      {(!isReceived || (application.missing ?? []).length > 0) && children}
      {until !== undefined && (
        <p>
          {reason === "NOTICE" ? progress.noticePeriodEnds : progress.approvalDeadline} <Time at={until} isDateOnly />.
        </p>
      )}
    </Notice>
  );
}
