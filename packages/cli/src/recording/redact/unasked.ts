/** Finds what a redacted file would have although nobody asked for it: data tracks, and the seconds that widening adds. */
import type { Content, ProofFile, Span } from "@attestry/core";
import { type ClipChoice, clipRecording, type SignedTrack } from "@attestry/core/frames";
import { spanText } from "@attestry/core/internal/report";
import { rounding } from "./seconds.ts";

type Note = (text: string) => void;

/** Data tracks cannot be redacted, and subtitles may have the muted words. So they stay only if they were chosen. */
export function chooseChannels(choice: ClipChoice, tracks: readonly SignedTrack[], note: Note): ClipChoice {
  const data = tracks.filter(({ kind }) => kind === "data");
  for (const { channel } of data) {
    if (choice.channels === undefined)
      note(`Channel ${channel} is left out: it may have subtitles or positions. To keep it, name it in --channels.`);
    else if (choice.channels.includes(channel))
      note(`Channel ${channel} is not redacted: it may have subtitles or positions. Check it before you release it.`);
  }
  if (choice.channels !== undefined || data.length === 0) return choice;
  return { ...choice, channels: tracks.flatMap(({ kind, channel }) => (kind === "data" ? [] : [channel])) };
}

interface Asked {
  readonly proof: ProofFile;
  readonly content: Content;
  readonly choice: ClipChoice;
  readonly blur: readonly Span[];
  readonly mute: readonly Span[];
}

/** The seconds before and after the chosen ones that a clip has. None if whole tracks are replaced. */
export async function findSurplus({ proof, content, choice, blur, mute }: Asked, note: Note): Promise<Span[]> {
  if (blur.length + mute.length === 0 || (choice.from ?? choice.to) === undefined) return [];
  const { parts } = await clipRecording(proof, content, choice);
  const [first, last] = [Math.min(...parts.map(({ from }) => from)), Math.max(...parts.map(({ to }) => to))];
  const surplus = [
    { from: first, to: choice.from ?? first },
    { from: choice.to ?? last, to: last },
  ].filter(({ from, to }) => to - from > rounding);
  const where = surplus.map((span) => spanText(span, { unit: "seconds" })).join(", ");
  if (surplus.length > 0) note(`Blurred and muted, since you did not ask for it: ${where}.`);
  return surplus;
}
