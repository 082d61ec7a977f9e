/** Tells a searcher which numbers a restore has lost, and which instrument was recorded again. */
import type { LostNumbers, RegisterRecord } from "@attestry/core/client";
import { findLostRange } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import { formatTime } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as englishWords } from "../../../words/en/lost-numbers.ts";
import { registers } from "../register-client.ts";

export type LostWords = typeof englishWords;

export interface LostNoticeProps {
  readonly words: LostWords;
  readonly lost: readonly LostNumbers[];
  /** A number that was looked up in vain. */
  readonly number?: string | undefined;
}

export function LostNotice({ words: { notice: words }, lost, number = "" }: LostNoticeProps): VNode {
  const { language } = useShell();
  const range = findLostRange(lost, number);
  const format = (time: string): string => formatTime(new Date(time), language);
  const describe = ({ first, last, isExact }: LostNumbers): string =>
    (isExact ? words.exact : words.estimated)(first === last ? first : words.range(first, last));
  const periods = Map.groupBy(range ? [range] : lost, ({ since, until }) => words.period(format(since), format(until)));
  return (
    <Alert tone="warning" isStatic heading={range ? words.numberHeading(number) : words.heading}>
      {[...periods].map(([period, ranges]) => (
        <p key={period}>{[period, ...ranges.map(describe)].join(" ")}</p>
      ))}
      <p>{range ? words.numberAdvice : words.advice}</p>
    </Alert>
  );
}

/** Undefined until they are known. The page's own requests show any problem. */
export function useLostNumbers(register: string): readonly LostNumbers[] | undefined {
  return useRemote(() => registers.lostNumbers(register), register).value;
}

/**
 * Says that an instrument was recorded again. The counter never gives out a lost number by itself, so a recording under
 * a lost number must be a second recording.
 */
export function RecordedAgainNotice({
  words: { recordedAgain: words },
  record: { register, number, steps, fields },
}: {
  readonly words: LostWords;
  readonly record: RegisterRecord;
}): VNode | null {
  const { language } = useShell();
  const lost = useLostNumbers(register) ?? [];
  const [step] = steps;
  const recorded = fields.find(({ name }) => name === "recorded")?.value;
  if (step?.name !== "record" || recorded === undefined || findLostRange(lost, number) === undefined) return null;
  const text = words.text(formatTime(new Date(recorded), language), formatTime(new Date(step.registeredAt), language));
  return <Alert tone="info" isStatic heading={words.heading} text={text} />;
}
