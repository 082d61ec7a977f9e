/** After a restore: how the log goes on, who would be let in again, what must be repeated, and the confirmations. */

import type { RestoredGrant, RestoreReview } from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { createRestoreClient, type RestoreClient } from "@attestry/core/internal/restore-client";
import type { VNode } from "preact";
import { Alert } from "../../parts/alert.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { formatTime, Time } from "../../parts/time.tsx";
import { fetchAs } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { useRegisterTitles } from "../../use-profiles.ts";
import { useReloadable } from "../../use-remote.ts";
import { ConfirmButton, IsolatedName, SuccessNotice } from "./admin-components.tsx";
import type { AdminContext } from "./admin-context.ts";
import { LastNumbers } from "./last-numbers.tsx";
import { DecisionStep, WhatToPublish } from "./restore-decision.tsx";
import { RoleTags } from "./tokens.tsx";

const grantKinds = ["person", "token", "issuer", "link"] as const;
const clientOptionsOf = ({ session }: AdminContext) => ({ url: location.origin, fetch: fetchAs(session) });

export function RestoreSection({ context }: { readonly context: AdminContext }): VNode {
  const client = createRestoreClient(clientOptionsOf(context));
  const { value: review, problem, reloads, reload } = useReloadable(client.review);
  if (review === undefined)
    return problem ? <FailureAlert words={context.words} error={problem} /> : <p>{context.words.loading}</p>;
  const words = context.words.restore.takeover;
  const takeOverButton = (
    <ConfirmButton
      words={context.words}
      id="take-over"
      label={words.label}
      title={words.title}
      text={words.confirmText}
      onConfirm={client.takeOver}
      onDone={() => location.reload()} // the header's notice changes too
    />
  );
  return (
    <>
      {review.newerBackup && (
        <Alert
          tone="warning"
          text={context.words.restore.newerBackup(review.newerBackup.missingEntries, review.newerBackup.location)}
        />
      )}
      {review.takeover !== undefined && (
        <>
          <h3>{words.heading}</h3>
          <p>{words[review.takeover]}</p>
          {review.takeover === "rehearsal" ? (
            <details>
              <summary>{words.emergency}</summary>
              {takeOverButton}
            </details>
          ) : (
            takeOverButton
          )}
        </>
      )}
      {problem && <FailureAlert words={context.words} error={problem} />}
      <ReopeningSteps context={context} client={client} review={review} reloads={reloads} reload={reload} />
    </>
  );
}

interface ReopeningStepsProps {
  readonly context: AdminContext;
  readonly client: RestoreClient;
  readonly review: RestoreReview;
  readonly reloads: number;
  reload(): void;
}

function ReopeningSteps({ context, client, review, reloads, reload }: ReopeningStepsProps): VNode {
  const words = context.words.restore;
  const { language } = useShell();
  const { closed, backupTime, grants, decision, gap } = review;
  const intro = backupTime !== undefined && <p>{words.intro(formatTime(new Date(backupTime), language))}</p>;
  // The log takes no entry before the decision, so no other step could be carried out.
  if (decision !== undefined)
    return (
      <>
        {intro}
        <h3>{words.decision.heading}</h3>
        <DecisionStep context={context} client={client} decision={decision} isOpen={closed === undefined} />
      </>
    );
  if (closed === "behind")
    return (
      <p>
        {words.behind} <a href="/manual/restore#when-lost-entries-turn-up">{words.behindLink}</a>
      </p>
    );
  if (closed === undefined && gap?.isRepeated !== false)
    return (
      <>
        {(review.takeover ?? "waiting") === "waiting" && <p role="status">{words.open}</p>}
        <WhatToPublish context={context} review={review} />
      </>
    );
  const renderConfirmButton = (scope: "access" | "all", texts: typeof words.repeated): VNode => (
    <ConfirmButton
      words={context.words}
      id={`confirm-${scope}`}
      label={texts.label}
      title={texts.title}
      text={texts.confirmText}
      onConfirm={() => client.confirm(scope)}
      onDone={() => location.reload()} // the header's notice changes too
    />
  );
  return (
    <>
      {intro}
      {gap?.isRepeated === false && <p>{words.decision.done}</p>}
      <SuccessNotice context={context} successCount={reloads} />
      <LastNumbers context={context} />
      <h3>{words.access.heading}</h3>
      {closed === "restored" ? (
        <>
          <p>
            {words.access.text} <a href="/admin/people">{words.access.people}</a>
          </p>
          {grantKinds.map((kind) => (
            <GrantList key={kind} context={context} kind={kind} grants={grants} onChange={reload} />
          ))}
          {renderConfirmButton("access", words.access)}
        </>
      ) : (
        <p>{words.access.done}</p>
      )}
      <ActsToRepeat context={context} review={review} />
      {closed === "acts-to-repeat" && renderConfirmButton("all", words.acts)}
      {closed === undefined && renderConfirmButton("all", words.repeated)}
      <WhatToPublish context={context} review={review} />
    </>
  );
}

interface GrantListProps {
  readonly context: AdminContext;
  readonly kind: RestoredGrant["kind"];
  readonly grants: readonly RestoredGrant[];
  onChange(): void;
}

/** A person leaves under People, whose dialog asks which of their tokens go on working. */
function GrantList({ context, kind, grants, onChange }: GrantListProps): VNode {
  const { restore: words, issuers: issuerWords } = context.words;
  const listed = grants.filter((grant) => grant.kind === kind);
  const endByKind = {
    token: (id: string) => context.access.revokeToken(id),
    issuer: (id: string, reason: string) => context.notary.revokeIssuer(id, reason),
    link: (id: string) => createDisclosureSenderClient(clientOptionsOf(context)).withdraw(id),
  };
  return (
    <>
      <h4>{words.grants[kind].heading}</h4>
      {listed.length === 0 && <p>{words.access.none}</p>}
      <ul class="listed">
        {listed.map(({ id, name, roles, since }) => (
          <li key={id} class="listed__one">
            <div class="listed__words">
              <p>
                <strong>
                  <IsolatedName text={name} />
                </strong>
              </p>
              <p>
                <RoleTags words={context.words} roles={roles} /> {words.access.since} <Time at={since} />
              </p>
            </div>
            {kind !== "person" && (
              <ConfirmButton
                words={context.words}
                id={`end-${id}`}
                targetName={name}
                {...words.grants[kind]}
                {...(kind === "issuer" && { prompt: { label: issuerWords.reason, hint: issuerWords.reasonHint } })}
                onConfirm={(reason) => endByKind[kind](id, reason)}
                onDone={onChange}
              />
            )}
          </li>
        ))}
      </ul>
    </>
  );
}

function ActsToRepeat({ context, review }: { readonly context: AdminContext; readonly review: RestoreReview }): VNode {
  const words = context.words.restore.acts;
  const titleOf = useRegisterTitles(review.erasedValues.map(({ register }) => register));
  const knownActs = new Set([
    ...review.erasedFiles.map(({ id, subject }) => words.file(subject ?? id)),
    ...review.erasedValues.map(({ register, record }) => words.record(titleOf(register), record)),
  ]);
  const renderList = (items: readonly string[]): VNode => (
    <ul class="usa-list">
      {items.map((item) => (
        <li key={item}>{item}</li>
      ))}
    </ul>
  );
  return (
    <>
      <h3>{words.heading}</h3>
      <p>{review.closed === undefined ? words.textWhileOpen : words.text}</p>
      {renderList(words.kinds)}
      {knownActs.size > 0 && (
        <>
          <p>{words.known}</p>
          {renderList([...knownActs])}
        </>
      )}
    </>
  );
}
