/** Lists the other applications that identify the same person, so that all can be approved at once. */

import { recordStateOf } from "@attestry/core/client";
import { isSameIdentification } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { canSignAt, readOwnPasskeys } from "../../../passkeys.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import { ChangeList } from "../change-list.tsx";
import type { ApplicationWords } from "../display-context.ts";
import { registers } from "../register-client.ts";
import { applicationHref } from "../register-hrefs.ts";
import { approveApplication } from "./approve-application.ts";
import { LedgerEffectNotice } from "./ledger-effect-notice.tsx";
import { type ApplicationData, loadApplication, peopleOf } from "./load-application.ts";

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
  const page = await registers.applications(step.register, { with: application.application, ...(party && { party }) });
  const loaded = await Promise.all(page.applications.map((item) => loadApplication(step.register, item.application)));
  return {
    related: loaded.filter((item) => isSameIdentification(rules, step, item.step)).reverse(),
    hasMore: page.next !== undefined,
  };
}

export function RelatedApplications({ words, applicationData, onSigned }: RelatedApplicationsProps): VNode | null {
  const { busy, error, run } = useAction();
  const [approvalRounds, setApprovalRounds] = useState(0);
  const { application, step, rules } = applicationData;
  const { value } = useRemote(
    () => loadRelatedApplications(applicationData),
    JSON.stringify([application.missing, approvalRounds]),
  );
  const { related = [], hasMore = false } = value ?? {};
  if (!related.some((item) => item.application.application !== application.application) || !canSignAt(rules.page))
    return null;
  const approve = (): Promise<boolean> =>
    run(async () => {
      const involvedParties = new Set([step.applicant, ...Object.values(rules.officials).flat()]);
      try {
        for (const item of related) await approveApplication(item, involvedParties);
      } finally {
        setApprovalRounds(approvalRounds + 1);
        await onSigned();
      }
    });
  const { relatedApplications, terms } = words;
  return (
    <section class="together" aria-labelledby="together">
      <h2 id="together">{relatedApplications.heading}</h2>
      <p>
        {relatedApplications.text} {hasMore && relatedApplications.more}
      </p>
      <ul class="found">
        {related.map((item) => (
          <li key={item.application.application} class="found__one">
            <h3>
              <a href={applicationHref(step.register, item.application.application)}>
                {words.record(item.step.record)}
              </a>
            </h3>
            <ChangeList
              terms={terms}
              people={peopleOf(item)}
              replacesKey
              changes={item.step.change}
              recordBefore={item.record && recordStateOf(item.record)}
            />
            <LedgerEffectNotice words={words.ledgerEffect} effect={item.ledgerEffect} />
          </li>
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
