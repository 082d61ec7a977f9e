/** The three ways for an office to begin. Administrators see them until the office has taken one. */

import { createGuardClient } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { staffedRegisters } from "../../office.ts";
import { Button } from "../../parts/button.tsx";
import { Card } from "../../parts/card.tsx";
import { PreviewLabel } from "../../parts/preview-label.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import type { Session } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { readStored, writeStored } from "../../storage.ts";
import { useRemote } from "../../use-remote.ts";
import { feedsHref, listOwnFeeds } from "../registers/feeds/feed-client.ts";

/** Previews come last. */
const ways = [
  { name: "keep", href: "/admin/registers", preview: undefined },
  { name: "follow", href: feedsHref, preview: "feeds" },
  { name: "guard", href: "/manual/guard", preview: "guard" },
] as const;

/** An office that only stores or certifies files takes none of the ways. */
const hiddenKey = "attestry.ways-hidden";

async function hasBegun(session: Session): Promise<boolean> {
  if (staffedRegisters.length > 0) return true;
  const [feeds, guards] = await Promise.all([
    listOwnFeeds(session, "feed:read"),
    createGuardClient({ url: location.origin }).list(),
  ]);
  return feeds.length + guards.length > 0;
}

export function WaysToBegin({ session }: { readonly session: Session }): VNode | null {
  const { language } = useShell();
  const [isHidden, setHidden] = useState(() => readStored(hiddenKey) === "true");
  const { value, problem } = useRemote(async () => {
    if (isHidden || (await hasBegun(session))) return undefined;
    return language === "es" ? import("../../words/es/ways-to-begin.ts") : import("../../words/en/ways-to-begin.ts");
  }, language);
  if (problem !== undefined) return <ProblemAlert error={problem} />;
  if (value === undefined || isHidden) return null;
  const { words } = value;
  const hide = (): void => {
    writeStored(hiddenKey, "true");
    setHidden(true);
  };
  return (
    <section aria-labelledby="ways">
      <h2 id="ways">{words.heading}</h2>
      <p>{words.intro}</p>
      <ol class="home__cards home__cards--wide">
        {ways.map(({ name, href, preview }) => (
          <Card key={name}>
            <h3>{words[name].title}</h3>
            <p>{words[name].text}</p>
            {preview !== undefined && <PreviewLabel feature={preview} />}
            <a href={href}>{words[name].action}</a>
          </Card>
        ))}
      </ol>
      <p class="home__links">
        <a href="/admin/checklist">{words.checklist}</a>
        <Button variant="unstyled" label={words.hide} onClick={hide} />
      </p>
    </section>
  );
}
