/** Names the restore in which the office may have lost entries. Few offices have one, so its words come with it. */
import type { LogGap } from "@attestry/core/client";
import type { VNode } from "preact";
import { formatTime } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import { words as en } from "../../words/en/gap.ts";
import { words as es } from "../../words/es/gap.ts";

export function GapNote({ gap: { time, missingEntries, isRepeated } }: { readonly gap: LogGap }): VNode {
  const { language } = useShell();
  const words = { en, es }[language];
  return (
    <p>
      {words.restored(formatTime(new Date(time), language))}{" "}
      {missingEntries === undefined ? words.maybeLost : words.lost(missingEntries)}{" "}
      {isRepeated ? words.repeated : words.notRepeated}
    </p>
  );
}
