/** After a restore: whether anything is missing, the act that begins a successor log, and what to publish then. */
import type { RestoreDecision, RestoreReview } from "@attestry/core/client";
import type { RestoreClient } from "@attestry/core/internal/restore-client";
import type { VNode } from "preact";
import { Alert } from "../../parts/alert.tsx";
import { formatTime } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import { ConfirmButton, IsolatedName } from "./admin-components.tsx";
import type { AdminContext } from "./admin-context.ts";

interface DecisionStepProps {
  readonly context: AdminContext;
  readonly client: RestoreClient;
  readonly decision: RestoreDecision;
  /** Whether the office works meanwhile, as when a lost paper has turned up. */
  readonly isOpen: boolean;
}

export function DecisionStep({ context, client, decision, isOpen }: DecisionStepProps): VNode {
  const words = context.words.restore.decision;
  const { finding, missingEntries, sightings, treeSize, obstacle, problem } = decision;
  return (
    <>
      <p>
        <strong>{finding === "unknown" ? words.unknown : words.missing(missingEntries)}</strong>{" "}
        {words.copyHas(treeSize)}
      </p>
      {sightings.length > 0 && (
        <ul class="usa-list">
          {sightings.map(({ kind, name, treeSize: seenSize }) => (
            <li key={kind + name}>
              {words.kinds[kind]} <IsolatedName text={name} />:{" "}
              {seenSize === undefined ? words.noAnswer : words.seen(seenSize)}
            </li>
          ))}
        </ul>
      )}
      <p>{isOpen ? words.whileOpen : words.whileClosed}</p>
      <p>{words.text}</p>
      {problem !== undefined && <Alert tone="error" text={`${words.failed} ${problem}`} />}
      {obstacle === undefined ? (
        <ConfirmButton
          words={context.words}
          id="begin-successor"
          label={words.label}
          title={words.title}
          text={words.confirmText}
          onConfirm={client.decide}
          onDone={() => location.reload()} // the log's name is in every part of the page
        />
      ) : (
        <Alert tone="warning" text={words.obstacles[obstacle]} />
      )}
    </>
  );
}

export function WhatToPublish({ context, review }: { context: AdminContext; review: RestoreReview }): VNode | null {
  const words = context.words.restore.publish;
  const { language } = useShell();
  const { gap, partners = [], closed, decision } = review;
  const backupTime = review.backupTime ?? review.confirmedBackupTime;
  const hasNewName = gap !== undefined && decision === undefined;
  if (review.takeover === "rehearsal") return null;
  if (!hasNewName && (closed === undefined || partners.length === 0)) return null;
  return (
    <>
      <h3>{words.heading}</h3>
      <ul class="usa-list">
        {hasNewName && (
          <>
            <li>
              {words.trustFile} <a href="/admin/checklist">{words.trustFileLink}</a>
            </li>
            <li>
              {words.notice} <q>{words.noticeText(formatTime(new Date(backupTime ?? gap.time), language))}</q>
            </li>
            <li>{words.witnesses}</li>
            <li>{words.links}</li>
          </>
        )}
        {partners.length > 0 && (
          <li>
            {words.partners} <IsolatedName text={partners.join(", ")} />.{" "}
            <a href="/admin/partners">{words.partnersLink}</a>
          </li>
        )}
      </ul>
    </>
  );
}
