/** One feed: what needs attention, its open alarms, each night, and its settings. */

import type { FeedState } from "@attestry/core/client";
import { hasPermissionIn, type PageProps, useReloadable, useShell } from "@attestry/portal/internal/app";
import { ActionForm, Alert, FailureAlert, formatTime } from "@attestry/portal/internal/parts";
import { PublicationLine } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import { isUnanswered } from "../server/model/feed-conditions.ts";
import { Alarms } from "./alarms.tsx";
import { createFeedsClient } from "./feed-client.ts";
import { type FeedContext, FeedFrame, type FeedWords } from "./feed-frame.tsx";
import { setUpHref } from "./feed-hrefs.ts";
import { describeProblems } from "./feed-sentences.ts";
import { Delivery, FeedSummary } from "./feed-summary.tsx";
import { NightProgress } from "./night-progress.tsx";
import { Nights } from "./nights.tsx";
import { Refusals } from "./refusals.tsx";

export function Page({ words, route }: PageProps<FeedWords>): VNode {
  return (
    <FeedFrame words={words} route={route} permission="feed:read" headingOf={words.heading}>
      {(context) => <Feed {...context} />}
    </FeedFrame>
  );
}

function listConditions(words: FeedWords, feed: FeedState, language: string): string[] {
  const { conditions, publication } = words;
  const { settings, proposed } = feed;
  const wait = proposed?.ledgerWait;
  const approval =
    wait === undefined ? conditions.unapproved : conditions.awaitsMembers(wait.needed, wait.members.join(", "));
  return [
    settings === undefined && proposed === undefined && conditions.stopped,
    proposed !== undefined && (proposed.proposal === undefined ? conditions.lapsed : approval),
    ...describeProblems(words, feed, (time) => formatTime(new Date(time), language)),
    settings !== undefined && isUnanswered(proposed?.settings ?? settings) && conditions.unanswered,
    feed.publication?.needsChoice === true && proposed === undefined && publication.needsChoice,
  ].filter((text) => text !== false);
}

function Feed(context: FeedContext): VNode {
  const { words, session, target } = context;
  const { language } = useShell();
  const client = createFeedsClient(session);
  const {
    value: feed,
    problem,
    reload,
  } = useReloadable(
    () => client.get(target.name),
    ({ lastNight, progress }) => (progress || lastNight?.state === "running" ? 3000 : 60_000),
  );
  if (feed === undefined)
    return problem ? <FailureAlert words={words} error={problem} /> : <p role="status">{words.loading}</p>;
  const isAdministrator = hasPermissionIn(session, target.name, "register:appoint");
  const settings = feed.settings ?? feed.proposed?.settings;
  const proposal = feed.proposed?.proposal;
  const version = JSON.stringify(feed.lastNight ?? "");
  return (
    <>
      {problem && <FailureAlert words={words} error={problem} />}
      {listConditions(words, feed, language).map((text) => (
        <Alert key={text} tone="warning" isSlim isStatic text={text} />
      ))}
      {feed.progress && <NightProgress words={words.progress} progress={feed.progress} />}
      {proposal !== undefined && feed.proposed && target.kind === "cases" && (
        <section aria-labelledby="approval">
          <h2 id="approval">{words.approval.heading}</h2>
          <p>{words.approval.byCustodian}</p>
          <FeedSummary words={words} target={target} settings={feed.proposed.settings} />
          {hasPermissionIn(session, undefined, "feed:decide") && (
            <ActionForm
              words={words}
              label={words.approval.approve}
              action={() => client.approve(target.name, proposal)}
              onDone={reload}
            />
          )}
        </section>
      )}
      {proposal !== undefined && target.kind === "register" && (
        <p>
          <a href="/staff/approvals">{words.toApprovals}</a>
        </p>
      )}
      {feed.publication && <PublicationLine words={words.publication} when="now" shows={feed.publication.shows} />}
      <Alarms {...context} count={feed.openAlarms} version={version} onDecided={reload} />
      <Refusals
        {...context}
        settings={settings}
        count={feed.openRefusals ?? 0}
        version={version}
        onDismissed={reload}
      />
      <Nights {...context} settings={settings} version={version} />
      <section aria-labelledby="settings">
        <h2 id="settings">{words.settings}</h2>
        {settings && (
          <>
            <Delivery words={words} name={target.name} settings={settings} />
            <details>
              <summary>{words.howRead}</summary>
              <FeedSummary words={words} target={target} settings={settings} />
            </details>
          </>
        )}
        {isAdministrator && (
          <>
            <p>
              <a href={setUpHref(target.name)}>{words.change}</a>
            </p>
            {feed.settings?.folder !== undefined && (
              <ActionForm
                words={words}
                label={words.takeNow}
                variant="outline"
                action={() => client.takeNow(target.name)}
                onDone={reload}
              >
                <p>{words.takeNowText}</p>
              </ActionForm>
            )}
            {settings && (
              <details>
                <summary>{words.stop}</summary>
                <ActionForm
                  words={words}
                  label={words.stopNow}
                  variant="secondary"
                  action={() => client.stop(target.name)}
                  onDone={reload}
                >
                  <p>{words.stopText}</p>
                </ActionForm>
              </details>
            )}
          </>
        )}
      </section>
    </>
  );
}
