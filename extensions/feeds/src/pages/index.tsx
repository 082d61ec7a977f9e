/** The list of feeds. An administrator also finds here what has no feed yet. */

import type { FeedState } from "@attestry/core/client";
import {
  fetchSession,
  officeRegisters,
  type PageProps,
  useRegisterTitles,
  useRemote,
} from "@attestry/portal/internal/app";
import { PreviewLabel, ProblemAlert, Table, Time } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import { DeedsOffer } from "./deeds-offer.tsx";
import { casesFeed, listOwnFeeds } from "./feed-client.ts";
import { type FeedWords, Refusal } from "./feed-frame.tsx";
import { feedPageHref, setUpHref } from "./feed-hrefs.ts";
import { casesTitleOf } from "./feed-target.ts";

function describeState({ states, refusal }: FeedWords, feed: FeedState): string {
  const { settings, proposed, openAlarms, openRefusals, unread, waiting, awaitedRecords, overdueSince, lastNight } =
    feed;
  if (openAlarms > 0) return states.alarms(openAlarms);
  if (awaitedRecords !== undefined) return states.awaited(awaitedRecords);
  if (settings === undefined) return proposed === undefined ? states.stopped : states.unapproved;
  if (lastNight?.state === "unreadable") return states.unreadable;
  if (waiting?.code === "failed") return refusal.failedState;
  if (overdueSince !== undefined) return states.overdue;
  if (openRefusals !== undefined) return refusal.state(openRefusals);
  if (unread !== undefined) return refusal.unreadState;
  if (lastNight === undefined) return states.awaitingFirst;
  if (feed.rejectedRecords) return states.differs;
  if (waiting !== undefined) return refusal.waitingState;
  return lastNight.state === "running" ? states.running : states.working;
}

export function Page({ words }: PageProps<FeedWords>): VNode {
  const { value, problem } = useRemote(async () => {
    const session = await fetchSession();
    return { session, feeds: await listOwnFeeds(session, "feed:read") };
  }, "feeds");
  const registerTitleOf = useRegisterTitles(officeRegisters);
  const titleOf = (name: string): string =>
    officeRegisters.includes(name) ? registerTitleOf(name) : casesTitleOf(words.mapping, name);
  const { session, feeds = [] } = value ?? {};
  const mayRead =
    session && [session, ...(session.registers ?? [])].some(({ permissions }) => permissions.includes("feed:read"));
  const unfed = [...new Set([...officeRegisters, casesFeed])].filter(
    (name) => !feeds.some((feed) => feed.name === name),
  );
  return (
    <div class="registers feeds">
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      <PreviewLabel feature="feeds" />
      {problem && <ProblemAlert error={problem} />}
      {session && !mayRead && <Refusal words={words} session={session} />}
      <p role="status">
        {!value && !problem && words.loading}
        {mayRead && feeds.length === 0 && words.none}
      </p>
      {feeds.length > 0 && (
        <Table columns={[words.columns.target, words.columns.state, words.columns.lastNight]} isStacked>
          {feeds.map((feed) => (
            <tr key={feed.name}>
              <th scope="row">
                <a href={feedPageHref(feed.name)}>{titleOf(feed.name)}</a>
              </th>
              <td data-label={words.columns.state}>{describeState(words, feed)}</td>
              <td data-label={words.columns.lastNight}>
                {feed.lastNight ? <Time at={feed.lastNight.exportedAt} /> : "–"}
              </td>
            </tr>
          ))}
        </Table>
      )}
      {session?.permissions.includes("register:appoint") && unfed.length > 0 && (
        <>
          <h2>{words.setUpFor}</h2>
          <ul>
            <DeedsOffer label={words.newRegisterOfDeeds} />
            {unfed.map((name) => (
              <li key={name}>
                <a href={setUpHref(name)}>{titleOf(name)}</a>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
