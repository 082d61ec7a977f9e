/** The three ways for an office to begin. Administrators see them until the office has taken one. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { staffedRegisters } from "../../office.ts";
import { Button } from "../../parts/button.tsx";
import { Card } from "../../parts/card.tsx";
import { PreviewLabel } from "../../parts/preview-label.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { type PortalExtension, useExtensions, type WayToBegin } from "../../portal-extension.ts";
import type { Session } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { readStored, writeStored } from "../../storage.ts";
import { useRemote } from "../../use-remote.ts";

/** An office that only stores or certifies files takes none of the ways. */
const hiddenKey = "attestry.ways-hidden";

/** The extensions' ways. Undefined if the office has begun. */
async function loadOtherWays(
  extensions: readonly PortalExtension[],
  session: Session,
): Promise<WayToBegin[] | undefined> {
  if (staffedRegisters.length > 0) return undefined;

  const ways = await Promise.all(extensions.map((extension) => extension.loadWayToBegin()));
  const areTaken = await Promise.all(ways.map((way) => way.isTaken(session)));
  return areTaken.includes(true) ? undefined : ways;
}

export function WaysToBegin({ session }: { readonly session: Session }): VNode | null {
  const { language } = useShell();
  const extensions = useExtensions();
  const [isHidden, setHidden] = useState(() => readStored(hiddenKey) === "true");
  const { value, problem } = useRemote(async () => {
    const otherWays = isHidden ? undefined : await loadOtherWays(extensions, session);
    if (otherWays === undefined) return undefined;
    const { words } = await (language === "es"
      ? import("../../words/es/ways-to-begin.ts")
      : import("../../words/en/ways-to-begin.ts"));
    return { words, otherWays };
  }, language);
  if (problem !== undefined) return <ProblemAlert error={problem} />;
  if (value === undefined || isHidden) return null;
  const { words, otherWays } = value;
  // Previews come last.
  const ways = [
    { ...words.keep, href: "/admin/registers", preview: undefined },
    ...otherWays.map((way) => ({ ...way.words[language], href: way.href, preview: way.preview })),
  ];
  const hide = (): void => {
    writeStored(hiddenKey, "true");
    setHidden(true);
  };
  return (
    <section aria-labelledby="ways">
      <h2 id="ways">{words.heading}</h2>
      <p>{words.intro}</p>
      <ol class="home__cards home__cards--wide">
        {ways.map(({ title, text, action, href, preview }) => (
          <Card key={href}>
            <h3>{title}</h3>
            <p>{text}</p>
            {preview !== undefined && <PreviewLabel feature={preview} />}
            <a href={href}>{action}</a>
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
