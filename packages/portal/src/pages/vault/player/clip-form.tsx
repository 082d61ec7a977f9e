/** Exports the range that is chosen on a recording's strip. Its ends can also be typed, or taken from the player. */
import type { RecordingSpan } from "@attestry/core";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button, SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { formatTimecode } from "../../../parts/recording/positions.ts";
import type { RangeEnd, StripRange } from "../../../parts/recording/recording-strip.tsx";
import { useShell } from "../../../shell.ts";
import { ExportCopy, type ExportCopyProps } from "../export-copy.tsx";
import { parseTime } from "./parse-time.ts";

export interface ClipFormProps extends Pick<ExportCopyProps, "context" | "object" | "purpose" | "onAccessed"> {
  /** The proof file of the whole recording. */
  readonly proof: Uint8Array;
  readonly extent: RecordingSpan;
  readonly range: StripRange;
  /** The playback position, in seconds. */
  readonly playbackSeconds: number;
}

export function ClipForm({ proof, extent, range, playbackSeconds, ...copyProps }: ClipFormProps): VNode {
  const words = copyProps.context.words.clip;
  const { language } = useShell();
  /**
   * For each end of the range: the text that was typed, and the position that it set. The field shows that text until
   * the end is moved on the strip.
   */
  const [inputs, setInputs] = useState<Partial<Record<RangeEnd, { readonly text: string; readonly at: number }>>>({});
  const [isSubmitted, setSubmitted] = useState(false);
  const [request, setRequest] = useState<{ readonly range: RecordingSpan; readonly attempt: number }>();
  const textOf = (end: RangeEnd): string =>
    inputs[end]?.at === range[end] ? (inputs[end]?.text ?? "") : formatTimecode(range[end], language);
  const onInput = (end: RangeEnd, text: string): void => {
    const seconds = Math.min(extent.to, parseTime(text) ?? range[end]);
    setInputs((previous) => ({ ...previous, [end]: { text, at: seconds } }));
    range.onMove(end, seconds);
  };
  const problemOf = (end: RangeEnd): string | undefined => {
    if (parseTime(textOf(end)) === undefined) return words.invalidTime;
    return end === "to" && range.to <= range.from ? words.wrongOrder(formatTimecode(extent.to, language)) : undefined;
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    const isInvalid = rangeEnds.some(problemOf);
    setSubmitted(isInvalid);
    if (!isInvalid)
      setRequest((previous) => ({ range: { from: range.from, to: range.to }, attempt: (previous?.attempt ?? 0) + 1 }));
  };
  return (
    <section class="clip" aria-labelledby="clip">
      <h3 id="clip">{words.heading}</h3>
      <p>{words.text}</p>
      <form onSubmit={submit}>
        <div class="clip__ends">
          {rangeEnds.map((end) => (
            <div key={end}>
              <TextField
                id={`clip-${end}`}
                label={words[end]}
                error={isSubmitted ? problemOf(end) : undefined}
                value={textOf(end)}
                onInput={(text) => onInput(end, text)}
              />
              <Button
                variant="unstyled"
                label={words.atCurrentPosition[end]}
                onClick={() => range.onMove(end, playbackSeconds)}
              />
            </div>
          ))}
        </div>
        <div class="use__buttons">
          <SubmitButton label={words.export} />
        </div>
      </form>
      {request && (
        <ExportCopy key={request.attempt} {...copyProps} mode="package" clip={{ proof, range: request.range }} />
      )}
    </section>
  );
}

const rangeEnds = ["from", "to"] as const;
