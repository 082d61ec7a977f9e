/** How an application and the other changes to its record affect each other. */

import type { VNode } from "preact";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { describeStepChanges } from "../describe-change.ts";
import type { ApplicationWords } from "../display-context.ts";
import { Notice } from "../notice.tsx";
import { applicationHref } from "../register-hrefs.ts";
import { formatTerm } from "../terms.ts";
import type { ApplicationData } from "./load-application.ts";

interface OverlapNoticeProps {
  readonly words: ApplicationWords;
  readonly applicationData: ApplicationData;
}

/** What has changed since the application was first approved. */
export function ChangedSinceNotice({ words, applicationData }: OverlapNoticeProps): VNode | null {
  const { language } = useShell();
  const { application, record } = applicationData;
  const { reapproval, reason } = application;
  if (reapproval === undefined) return null;

  const { overtaken: labels, terms } = words;
  const laterSteps = record?.steps.filter(({ version }) => version > reapproval.signedVersion) ?? [];
  return (
    <Notice tone="caution" heading={labels.heading}>
      {reapproval.hasNewRules && <p>{labels.newRules}</p>}
      {laterSteps.length > 0 && (
        <ul>
          {laterSteps.map((step) => (
            <li key={step.version}>
              <strong>{formatTerm(terms.steps, step.name)}</strong>, <Time at={step.registeredAt} isDateOnly />
              {record &&
                describeStepChanges(words, record, step, language).map((line, index) => <div key={index}>{line}</div>)}
            </li>
          ))}
        </ul>
      )}
      {reason !== "IMPOSSIBLE" && <p>{labels.text}</p>}
    </Notice>
  );
}

/** The other applications that will need their approvals again. */
export function AffectedApplications({ words, applicationData }: OverlapNoticeProps): VNode | null {
  const { application, step } = applicationData;
  if (application.affects === undefined) return null;

  return (
    <Notice tone="caution" heading={words.affects.heading}>
      <p>{words.affects.text}</p>
      <ul>
        {application.affects.map(({ application: number, name }) => (
          <li key={number}>
            <a href={applicationHref(step.register, number)}>
              {formatTerm(words.terms.steps, name)} ({words.application(number)})
            </a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
