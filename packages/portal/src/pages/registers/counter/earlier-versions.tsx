/** For staff: the scans and bills that an instrument had before it was scanned again, or its fee was corrected. */
import { profileLabelOf } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { ScanViewer } from "../../../parts/scan-viewer.tsx";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { BillTable } from "./charge-fields.tsx";
import type { CounterContext, CounterWords } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";
import { pageUrlOf } from "./page-arrangement.ts";

interface EarlierVersionsProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly number: string;
}

export function EarlierVersions({ words, context, number }: EarlierVersionsProps): VNode {
  const { language } = useShell();
  const { value, problem } = useRemote(() => context.client.versions(number), number);
  const versions = value?.versions ?? [];
  return (
    <>
      <p>{words.versions.earlierHint}</p>
      <CounterError words={words} error={problem} />
      {versions.map(({ version, name, registeredAt, clerk, note, scan, pages = [], bill }, index) => {
        const later = versions.slice(index + 1);
        return (
          <section key={version}>
            <h2>{profileLabelOf(context.profile, "steps", name, language)}</h2>
            <p>
              <Time at={registeredAt} />
              {[clerk, note].map((text) => text && ` · ${text}`)}
            </p>
            {bill && <BillTable words={words.charge} bill={bill} />}
            {scan && later.some((other) => other.scan !== undefined) && (
              <ScanViewer
                urlOf={(page) => pageUrlOf(context.register, scan, pages[page - 1] ?? { page, turns: 0 })}
                pageCount={pages.length || undefined}
              />
            )}
          </section>
        );
      })}
    </>
  );
}
