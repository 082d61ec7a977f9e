/**
 * Compares an editor's video with the recording, by thumbnails, outside the seconds that were named as changed. It
 * catches a wrong file, and a forgotten range if the change is large. It is an aid, not a proof.
 */
import { AttestryError, type Span } from "@attestry/core";
import { spanText } from "@attestry/core/internal/report";
import { outputOf, startFfmpeg } from "./ffmpeg.ts";

interface Picture {
  readonly path: string;
  /** The index among the file's video tracks, from 0. */
  readonly track: number;
}

const [side, perSecond] = [16, 2];
/** The videos are compared up to this many seconds before the first changed range and after the last. */
const around = 60;
/** The mean difference of brightness, from 0 to 255, above which two thumbnails show different things. */
const different = 12;

/**
 * `blur` lists the changed ranges, in the recording's time. Subtracting `shift` gives the time in the two files.
 * @throws USAGE_FILE if most of the editor's video shows something else
 */
export async function checkEdit(
  original: Picture,
  edited: Picture,
  { blur, shift }: { readonly blur: readonly Span[]; readonly shift: number },
  note: (text: string) => void,
): Promise<void> {
  const from = Math.max(0, Math.min(...blur.map((span) => span.from)) - shift - around);
  const to = Math.max(...blur.map((span) => span.to)) - shift + around;
  const [before, after] = [await thumbnails(original, from, to), await thumbnails(edited, from, to)];
  const others = before
    .map((thumbnail, at) => ({ time: from + shift + at / perSecond, thumbnail, other: after[at] }))
    .slice(0, -1)
    .filter(({ time }) => !blur.some((span) => time > span.from - 1 && time < span.to + 1));
  const changed = others.filter(
    ({ thumbnail, other }) => other === undefined || distance(thumbnail, other) > different,
  );
  const [first] = changed;
  if (first === undefined) return;
  if (changed.length > others.length / 2) {
    const why = `${edited.path} does not show this recording outside the seconds that you named.`;
    throw new AttestryError(
      "USAGE_FILE",
      `${why} Name the right file; it must begin where the recording does, and have no cuts.`,
    );
  }
  const where = spanText({ from: first.time, to: first.time }, { unit: "seconds" });
  note(
    `${edited.path} also differs at ${where}, where the release has the original. If you changed that, name it with --blur.`,
  );
}

async function thumbnails({ path, track }: Picture, from: number, to: number): Promise<Uint8Array[]> {
  const filter = `fps=${perSecond},scale=${side}:${side}:flags=area,format=gray`;
  const options = ["-map", `0:v:${track}`, "-t", `${to - from}`, "-filter", filter, "-f", "rawvideo", "pipe:1"];
  const bytes = await outputOf(startFfmpeg(path, options, from > 0 ? ["-ss", `${from}`] : []));
  return Array.from({ length: bytes.length / side ** 2 }, (_, at) =>
    bytes.subarray(at * side ** 2, (at + 1) * side ** 2),
  );
}

function distance(a: Uint8Array, b: Uint8Array): number {
  return a.reduce((sum, value, at) => sum + Math.abs(value - (b[at] as number)), 0) / a.length;
}
