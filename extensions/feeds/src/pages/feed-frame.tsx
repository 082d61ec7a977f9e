/** The frame of a feed's pages. It asks who is looking, and what the feed fills. */

import {
  fetchSession,
  hasPermissionIn,
  type Route,
  type Session,
  useRemote,
  useShell,
} from "@attestry/portal/internal/app";
import { Breadcrumb, FailureAlert, ForbiddenNotice, SignIn } from "@attestry/portal/internal/parts";
import { type MappingTarget, readRoute } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import type { words as en } from "../words/en/register-feeds.ts";
import { feedsHref } from "./feed-hrefs.ts";
import { loadTarget } from "./feed-target.ts";
import "@attestry/portal/internal/registers.scss";
import "@attestry/portal/internal/mapping.scss";
import "../style/feeds.scss";

export type FeedWords = typeof en;

export interface FeedContext {
  readonly words: FeedWords;
  readonly session: Session;
  readonly target: MappingTarget;
}

export interface SectionProps extends FeedContext {
  /** A value that changes whenever the feed's last night changes. */
  readonly version: string;
}

interface FeedFrameProps {
  readonly words: FeedWords;
  readonly route: Route;
  readonly permission: string;
  headingOf(title: string): string;
  children(context: FeedContext): VNode;
}

export function Refusal({ words, session }: Omit<FeedContext, "target">): VNode {
  return session.signedIn ? (
    <ForbiddenNotice words={words.forbidden} />
  ) : (
    <SignIn text={words.signIn} session={session} />
  );
}

export function FeedFrame({ words, route, permission, headingOf, children }: FeedFrameProps): VNode {
  const { register: name } = readRoute(route);
  const { value, problem } = useRemote(async () => {
    const [session, target] = await Promise.all([fetchSession(), loadTarget(words.mapping, name)]);
    return { words, session, target };
  }, `${route.path} ${useShell().language}`);
  return (
    <div class="registers feeds">
      <Breadcrumb parents={[{ href: feedsHref, label: words.title }]} />
      <h1>{headingOf(value?.target.title ?? name)}</h1>
      {problem && <FailureAlert words={words} error={problem} />}
      {!value && !problem && <p role="status">{words.loading}</p>}
      {value && (hasPermissionIn(value.session, name, permission) ? children(value) : <Refusal {...value} />)}
    </div>
  );
}
