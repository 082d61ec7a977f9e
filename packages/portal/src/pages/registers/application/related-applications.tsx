/** Lists the applications that identify the same person, or correct the same import, so that all can be approved at once. */

import { recordStateOf } from "@attestry/core/client";
import { cancelsRecord, isCorrectionName, isSameSet } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { canSignAt, readOwnPasskeys } from "../../../passkeys.ts";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import { OfficialNameWarnings } from "../application-warnings.tsx";
import { ChangeList } from "../change-list.tsx";
import type { ApplicationWords } from "../display-context.ts";
import { recordTitleOf } from "../record-title.ts";
import { registers } from "../register-client.ts";
import { applicationHref } from "../register-hrefs.ts";
import { formatRecordState, formatTerm } from "../terms.ts";
import { approveApplications } from "./approve-application.ts";
import { correctionReasonOf } from "./correction-summary.tsx";
import { LedgerEffectNotice } from "./ledger-effect-notice.tsx";
import {
  type ApplicationData,
  listedChangesOf,
  peopleBefore,
  peopleOf,
  toApplicationData,
} from "./load-application.ts";

export interface RelatedApplicationsProps {
  readonly words: ApplicationWords;
  readonly applicationData: ApplicationData;
  onSigned(): Promise<void>;
}

/** Loads one page of the related applications that await this device's passkey, oldest first. */
async function loadRelatedApplications({
  application,
  step,
  rules,
}: ApplicationData): Promise<{ related: ApplicationData[]; hasMore: boolean }> {
  const party = readOwnPasskeys()[0]?.party;
  const page = await registers.readSet(step.register, application.application, { party });
  const recordOf = (number: string) => page.records.find((record) => record.number === number);
  const loaded = await Promise.all(
    page.applications.map((item) => toApplicationData(item, rules, recordOf(item.record))),
  );
  return {
    related: loaded.filter((item) => isSameSet(rules, step, item.step)).reverse(),
    hasMore: page.next !== undefined,
  };
}

export function RelatedApplications({ words, applicationData, onSigned }: RelatedApplicationsProps): VNode | null {
  const { busy, error, run } = useAction();
  const [approvalRounds, setApprovalRounds] = useState(0);
  const { application, step, rules } = applicationData;
  const { value, problem } = useRemote(
    () => loadRelatedApplications(applicationData),
    JSON.stringify([application.missing, approvalRounds]),
  );
  const { related = [], hasMore = false } = value ?? {};
  if (problem) return <FailureAlert words={words} error={problem} />;
  if (!related.some((item) => item.application.application !== application.application) || !canSignAt(rules.page))
    return null;
  const approve = (): Promise<boolean> =>
    run(async () => {
      const namedParties = related
        .flatMap((item) => item.application.missing ?? [])
        .flatMap(({ party }) => party ?? []);
      const involvedParties = new Set([step.applicant, ...Object.values(rules.officials).flat(), ...namedParties]);
      try {
        await approveApplications(step.register, related, involvedParties);
      } finally {
        setApprovalRounds(approvalRounds + 1);
        await onSigned();
      }
    });
  const shownReason = correctionReasonOf(step, peopleOf(applicationData));
  const { relatedApplications } = words;
  const { heading, text } = relatedApplications[isCorrectionName(step.name) ? "corrections" : "identification"];
  return (
    <section class="together" aria-labelledby="together">
      <h2 id="together">{heading}</h2>
      <p>
        {text} {relatedApplications.confirmsEach} {hasMore && relatedApplications.more}
      </p>
      <ul class="found">
        {related.map((item) => (
          <RelatedApplication
            key={item.application.application}
            words={words}
            applicationData={item}
            shownReason={shownReason}
          />
        ))}
      </ul>
      {error && <FailureAlert words={words} error={error} />}
      {related.every((item) => item.ledgerEffect?.status !== "mismatch") && (
        <Button
          variant="big"
          label={relatedApplications.approveAll(related.length)}
          disabled={busy}
          onClick={approve}
        />
      )}
    </section>
  );
}

interface RelatedApplicationProps extends Omit<RelatedApplicationsProps, "onSigned"> {
  /** The reason that the page shows already. A set that was filed in two attempts may have another one too. */
  readonly shownReason: string | undefined;
}

/** What one application of the set changes. */
function RelatedApplication({ words, applicationData, shownReason }: RelatedApplicationProps): VNode {
  const { application, step, rules, record, ledgerEffect } = applicationData;
  const { terms } = words;
  const people = peopleOf(applicationData);
  const isCorrection = isCorrectionName(step.name);
  const title = recordTitleOf(terms.profile, record, useShell().language);
  const newState = rules.steps[step.name]?.to;
  return (
    <li class="found__one">
      <h3>
        <a href={applicationHref(step.register, application.application)}>{words.record(step.record)}</a>
      </h3>
      {title && <p>{title}</p>}
      {record && newState && (
        <p>
          <strong>
            {cancelsRecord(step.name) ? formatTerm(terms.steps, step.name) : formatTerm(terms.states, newState)}
          </strong>
          , {terms.change.insteadOf} {formatRecordState(terms, record)}
        </p>
      )}
      <ChangeList
        terms={terms}
        people={people}
        formerPeople={isCorrection ? peopleBefore(applicationData) : undefined}
        replacesKey={!isCorrection}
        changes={correctionReasonOf(step, people) === shownReason ? listedChangesOf(step) : step.change}
        recordBefore={record && recordStateOf(record)}
      />
      <OfficialNameWarnings terms={terms} names={application.officialNames} />
      <LedgerEffectNotice words={words.ledgerEffect} effect={ledgerEffect} />
    </li>
  );
}
