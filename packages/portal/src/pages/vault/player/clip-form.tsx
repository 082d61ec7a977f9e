/** Exports the range that is chosen on a recording's strip. Its ends can also be typed, or taken from the player. */
import type { Track } from "@attestry/core/internal/track";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { Button, SubmitButton } from "../../../parts/button.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { TextField } from "../../../parts/field.tsx";
import { formatTimecode } from "../../../parts/recording/positions.ts";
import type { RangeEnd, StripRange } from "../../../parts/recording/recording-strip.tsx";
import { useShell } from "../../../shell.ts";
import type { RecordingReport } from "../../../verify/describe-recording.ts";
import type { ClipRequest } from "../export-clip.ts";
import { ExportCopy, type ExportCopyProps } from "../export-copy.tsx";
import { planPositions, tracksInClip } from "../route/plan-positions.ts";
import { PlanNotice, VehicleNotice } from "../route/position-notices.tsx";
import type { Route } from "../route/use-route.ts";
import type { VaultWords } from "../vault-context.ts";
import { parseTime } from "./parse-time.ts";

/** A video's route, or the tracks in telemetry with the vehicle that was chosen. */
export type ClipPositions =
  | { readonly route: Route }
  | {
      readonly tracks: readonly Track[];
      readonly vehicle: string | undefined;
      /** False if the tracks are only those of the recording's beginning. */
      readonly isComplete: boolean;
    };

export interface ClipFormProps extends Pick<ExportCopyProps, "context" | "object" | "purpose" | "onAccessed"> {
  /** The proof file of the whole recording. */
  readonly proof: Uint8Array;
  readonly recording: RecordingReport;
  readonly positions: ClipPositions;
  readonly range: StripRange;
  /** The playback position, in seconds. */
  readonly playbackSeconds: number;
}

export function ClipForm({ proof, recording, range, positions, playbackSeconds, ...copyProps }: ClipFormProps): VNode {
  const { extent } = recording;
  const words = copyProps.context.words.clip;
  const { language } = useShell();
  /**
   * For each end of the range: the text that was typed, and the position that it set. The field shows that text until
   * the end is moved on the strip.
   */
  const [inputs, setInputs] = useState<Partial<Record<RangeEnd, { readonly text: string; readonly at: number }>>>({});
  const [isSubmitted, setSubmitted] = useState(false);
  const [request, setRequest] = useState<ClipRequest & { readonly attempt: number }>();
  const [includesRoute, setIncludesRoute] = useState(false);
  const [keepsDataTracks, setKeepsDataTracks] = useState(false);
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
    if (isInvalid) return;
    const additions =
      "route" in positions
        ? { routeFile: includesRoute ? positions.route.file : undefined, keepsDataTracks }
        : { vehicle: positions.vehicle };
    const clipRange = { from: range.from, to: range.to };
    setRequest((previous) => ({ proof, range: clipRange, ...additions, attempt: (previous?.attempt ?? 0) + 1 }));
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
        {"route" in positions && positions.route.embeddedTracks.length > 0 && (
          <Checkbox
            label={copyProps.context.words.route.keepEmbedded}
            isChecked={keepsDataTracks}
            onChange={setKeepsDataTracks}
          />
        )}
        {"route" in positions ? (
          <RouteChoice
            words={copyProps.context.words.route}
            route={positions.route}
            range={range}
            isChecked={includesRoute}
            onChange={setIncludesRoute}
          />
        ) : (
          <FeedNotice words={copyProps.context.words.route} {...positions} recording={recording} range={range} />
        )}
        <div class="use__buttons">
          <SubmitButton label={words.export} />
        </div>
      </form>
      {request && <ExportCopy key={request.attempt} {...copyProps} mode="package" clip={request} />}
    </section>
  );
}

const rangeEnds = ["from", "to"] as const;

interface NoticeProps extends Pick<ClipFormProps, "range"> {
  readonly words: VaultWords["route"];
}

interface RouteChoiceProps extends NoticeProps {
  readonly route: Route;
  readonly isChecked: boolean;
  onChange(isChecked: boolean): void;
}

function RouteChoice({ words, route: { file }, range, isChecked, onChange }: RouteChoiceProps): VNode {
  const plan = useMemo(() => file && planPositions(file, range), [file, range.from, range.to]);
  const hasPositions = file !== undefined && file.tracks.length > 0;
  return (
    <>
      {hasPositions && <Checkbox label={words.include} isChecked={isChecked} onChange={onChange} />}
      <div role="status">{hasPositions && isChecked && <PlanNotice words={words} plan={plan} />}</div>
    </>
  );
}

type FeedNoticeProps = NoticeProps & Pick<ClipFormProps, "recording"> & Exclude<ClipPositions, { route: Route }>;

function FeedNotice({ words, tracks, vehicle, isComplete, recording, range }: FeedNoticeProps): VNode | null {
  const clipTracks = useMemo(() => tracksInClip(tracks, recording, range), [tracks, range.from, range.to]);
  // What a longer recording holds is known only once it is cut.
  if (tracks.length === 0 || (!isComplete && vehicle !== undefined)) return null;
  return (
    <div role="status">
      <VehicleNotice words={words} tracks={clipTracks} vehicle={vehicle} />
    </div>
  );
}
