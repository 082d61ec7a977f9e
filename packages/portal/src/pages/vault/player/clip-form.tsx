/** Exports the range that is chosen on a recording's strip. Its ends can also be typed, or taken from the player. */
import type { Span } from "@attestry/core";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button, Submit } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { timeText } from "../../../parts/recording/positions.ts";
import type { RangeEnd, StripRange } from "../../../parts/recording/strip.tsx";
import { useShell } from "../../../shell.ts";
import { Copy, type CopyProps } from "../copy.tsx";
import { parseTime } from "./parse-time.ts";

export interface ClipFormProps extends Pick<CopyProps, "context" | "object" | "purpose" | "onUsed"> {
  /** The proof file of the whole recording. */
  readonly proof: Uint8Array;
  readonly extent: Span;
  readonly range: StripRange;
  /** The playback position, in seconds. */
  readonly at: number;
}

export function ClipForm({ proof, extent, range, at, ...copying }: ClipFormProps): VNode {
  const words = copying.context.words.clip;
  const { language } = useShell();
  /**
   * For each end of the range: the text that was typed, and the position that it set. The field shows that text until
   * the end is moved on the strip.
   */
  const [typed, setTyped] = useState<Partial<Record<RangeEnd, { readonly text: string; readonly at: number }>>>({});
  const [isTried, setTried] = useState(false);
  const [wish, setWish] = useState<{ readonly range: Span; readonly attempt: number }>();
  const textOf = (end: RangeEnd): string =>
    typed[end]?.at === range[end] ? (typed[end]?.text ?? "") : timeText(range[end], language);
  const type = (end: RangeEnd, text: string): void => {
    const seconds = Math.min(extent.to, parseTime(text) ?? range[end]);
    setTyped((last) => ({ ...last, [end]: { text, at: seconds } }));
    range.onMove(end, seconds);
  };
  const problemOf = (end: RangeEnd): string | undefined => {
    if (parseTime(textOf(end)) === undefined) return words.wrongTime;
    return end === "to" && range.to <= range.from ? words.wrongOrder(timeText(extent.to, language)) : undefined;
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    const wrong = ends.find(problemOf);
    setTried(wrong !== undefined);
    if (wrong !== undefined) document.querySelector<HTMLElement>(`#clip-${wrong}`)?.focus();
    else setWish((last) => ({ range: { from: range.from, to: range.to }, attempt: (last?.attempt ?? 0) + 1 }));
  };
  return (
    <section class="clip" aria-labelledby="clip">
      <h3 id="clip">{words.heading}</h3>
      <p>{words.text}</p>
      <form onSubmit={submit}>
        <div class="clip__ends">
          {ends.map((end) => (
            <div key={end}>
              <TextField
                id={`clip-${end}`}
                label={words[end]}
                error={isTried ? problemOf(end) : undefined}
                value={textOf(end)}
                onInput={(text) => type(end, text)}
              />
              <Button look="unstyled" label={words.here[end]} onClick={() => range.onMove(end, at)} />
            </div>
          ))}
        </div>
        <div class="use__buttons">
          <Submit label={words.export} />
        </div>
      </form>
      {wish && <Copy key={wish.attempt} {...copying} way="package" clip={{ proof, range: wish.range }} />}
    </section>
  );
}

const ends = ["from", "to"] as const;
