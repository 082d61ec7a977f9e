/** How far the notary is with a feed's export, and how long the rest may take. */
import type { FeedProgress } from "@attestry/core/client";
import { formatUnit, localeOf } from "@attestry/core/internal/format";
import { useShell } from "@attestry/portal/internal/app";
import { Progress } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import type { progress as progressWords } from "../words/en/feed-progress.ts";

interface NightProgressProps {
  readonly words: typeof progressWords;
  readonly progress: FeedProgress;
}

function formatEstimate(seconds: number, language: string): string {
  const minutes = Math.max(Math.ceil(seconds / 60), 1);
  const [unit, count] = minutes < 120 ? ["minute", minutes] : ["hour", Math.round(minutes / 60)];
  return formatUnit(count, unit, language);
}

export function NightProgress({ words, progress }: NightProgressProps): VNode {
  const { language } = useShell();
  const { phase, done, total, secondsLeft } = progress;
  const formatCount = (count: number): string => count.toLocaleString(localeOf(language));
  const sentences = [
    phase === "reading" && words.read(formatCount(done)),
    total !== undefined && words.taken(formatCount(done), formatCount(total)),
    secondsLeft === undefined ? words.timeUnknown : words.timeLeft(formatEstimate(secondsLeft, language)),
  ];
  return (
    <Progress
      label={words.phases[phase]}
      fraction={total ? done / total : undefined}
      detail={sentences.filter(Boolean).join(" ")}
    />
  );
}
