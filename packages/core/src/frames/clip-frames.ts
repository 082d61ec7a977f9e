/**
 * Makes a clip of a video from its signed frames, without decoding them. A redacted file is made in the same way, with
 * some frames replaced.
 */
import { concatBytes, equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import type { Frame, Interval, Track } from "../media/media.ts";
import type { Mp4 } from "../media/mp4.ts";
import { afterCut } from "../media/nal.ts";
import { openVideo, readerOf } from "../media/open.ts";
import type { Transport } from "../media/transport.ts";
import { createMp4Writer } from "../media/write-mp4.ts";
import { createTransportWriter } from "../media/write-transport.ts";
import type { Content } from "../recording/content.ts";
import type { FrameTree, Layout } from "../recording/frame-tree.ts";
import { selectLeaves } from "../recording/tree.ts";
import { type Clip, type ClipChoice, changedThere, isWidened, nothingThere } from "./choice.ts";
import { chooseRuns, intervalOf, layOut } from "./choose.ts";
import { lastFrameBounds } from "./ending.ts";
import { hashFrames } from "./hashes.ts";
import { checkForward, checkOutside, cutAt, jumpsOf } from "./jumps.ts";
import { endOf, parseFrames, type SignedFrames, type SignedRun } from "./marks.ts";
import { joined, partsOf, toSpans } from "./part.ts";
import { type PlacedRun, placeRuns, rounding, shiftOf } from "./place.ts";
import {
  chooseReplaced,
  extentOf,
  findEmbedded,
  type Redacting,
  type Replacing,
  replacementFrames,
} from "./replace.ts";

type Source = Mp4 | Transport;

/** The clip, with the marks that its proof needs. @throws USAGE, VERIFY_DIGEST, MALFORMED_PROOF_FILE */
export async function clipFrames(
  tree: FrameTree,
  content: Content,
  choice: ClipChoice,
  redacting: Redacting | undefined,
): Promise<Omit<Clip, "proof"> & { readonly frames: FrameTree }> {
  const video = await openVideo(readerOf(content));
  if (video === undefined || video.container === "matroska") throw changedThere();
  const marks = parseFrames(tree);
  const jumps = video.container === "transport" ? jumpsOf(marks) : [];
  const edges = [choice, ...(choice.without ?? []), ...(redacting?.spans ?? [])].flatMap(({ from, to }) => [from, to]);
  checkOutside(jumps, [...edges, ...(redacting?.moments ?? [])]);
  const signed = cutAt(jumps, marks);
  const unknown = choice.channels?.find((channel) => !signed.layout.channels.includes(channel));
  if (unknown !== undefined)
    throw new AttestryError(
      "USAGE",
      `The recording has no channel ${unknown}. It has ${signed.layout.channels.join(", ")}.`,
    );
  const chosen = chooseRuns(signed, choice);
  const [whole = { from: 0, to: 0 }] = toSpans([extentOfAll(signed.runs.flat(), signed)]);
  const hasPictures = (runs: readonly SignedRun[], at: number): boolean =>
    runs.length > 0 && signed.tracks[at]?.kind === "picture";
  const wantsPicture = signed.runs.some(
    (runs, at) => hasPictures(runs, at) && choice.channels?.includes(at + 1) !== false,
  );
  if (chosen.every(({ length }) => length === 0) || (wantsPicture && !chosen.some(hasPictures)))
    throw nothingThere(whole, "seconds");
  const { within, placed } = await locate(video, signed, chosen);

  const pcm = video.container === "mp4" ? video.tracks.findIndex((track, at) => track.pcm && placed[at]?.length) : -1;
  const layout = layOut(chosen, signed, signed.layout.channels[pcm]);
  const embedded = redacting?.withoutEmbedded ? await findEmbedded(video, within, placed) : new Set<SignedRun>();
  // Hidden pictures are replaced together with the first one that is shown.
  const carrying = [...embedded].map((run) => ({
    channel: run.channel,
    from: Math.max(0, run.from) / 1000,
    to: Math.max(10, intervalOf(run).to) / 1000,
  }));
  const groups = chooseReplaced(chosen, [...(redacting?.spans ?? []), ...carrying], signed);
  const replacements = new Map<SignedRun, Replacement>();
  for (const group of groups) {
    const [{ channel }, { from, to }] = [group[0] as SignedRun, extentOf(group)];
    const at = from - shiftOf(signed.layout, from) - (signed.layout.pieces[0]?.file ?? 0);
    const given = await (redacting as Redacting).replacement({
      channel,
      from: from / 1000,
      to: to / 1000,
      at: at / 1000,
      times: group.flatMap((run) => Array.from(run.times, (time) => time / 1000)),
      ...(group.some((run) => embedded.has(run)) && { hasEmbedded: true }),
    });
    const shown = { from: from - shiftOf(layout, from), to: to - shiftOf(layout, from) };
    const replacement = { content: given, shown };
    for (const run of group) replacements.set(run, replacement);
  }

  const frames = (): AsyncGenerator<Frame> => clippedFrames(video, { within, placed, layout, signed, replacements });
  const createWriter = async () => {
    const writer = video.container === "mp4" ? createMp4Writer(video, groups.length > 0) : createTransportWriter(video);
    for await (const frame of frames()) writer.plan(frame);
    return writer;
  };
  let planned: Awaited<ReturnType<typeof createWriter>> | undefined = await createWriter();
  const { start } = planned;
  const kept = chosen.flat().flatMap((run) => (replacements.has(run) ? [] : [run.index]));
  const pieces = layout.pieces.map(({ file, source }) => ({ file: start + file, source }));
  const parts = partsOf(
    signed,
    chosen.map((runs, at) => ({ channel: at + 1, original: shownOf(runs) })),
  );
  return {
    frames: { ...selectLeaves(tree, new Set([0, ...kept])), layout: { ...layout, pieces } },
    ...{ parts, unit: "seconds", isWidened: isWidened(choice, parts, whole, 0.05), extension: extensionOf(video) },
    ...(jumps.length > 0 && { jumps: toSpans(jumps) }),
    async *bytes() {
      const writer = planned ?? (await createWriter());
      planned = undefined;
      let [held, length] = [[concatBytes(...writer.begin())], 0];
      for await (const frame of frames()) {
        const bytes = concatBytes(...writer.write(frame));
        held.push(bytes);
        length += bytes.length;
        if (length < 2 ** 20 && held.length < 4096) continue;
        yield concatBytes(...held);
        [held, length] = [[], 0];
      }
      yield concatBytes(...held);
    },
  };
}

function extensionOf(video: Source): Clip["extension"] {
  if (video.container === "transport") return ".ts";
  return video.brands === undefined || String.fromCharCode(...video.brands.subarray(0, 2)) === "qt" ? ".mov" : ".mp4";
}

/** The intervals in which a channel's runs are shown. After a cut, an interval begins at the key frame's time. */
function shownOf(runs: readonly SignedRun[]): Interval[] {
  const isCut = (run: SignedRun, at: number): boolean =>
    run.entry === "open" && runs[at - 1]?.number !== run.number - 1;
  return joined(
    runs.map((run, at) => ({ from: isCut(run, at) ? (run.times[0] as number) : run.from, to: endOf(run) })),
  );
}

function extentOfAll(runs: readonly SignedRun[], { duration }: SignedFrames): Interval {
  const to = runs.reduce((most, run) => Math.max(most, intervalOf(run).to), 0);
  return { from: runs.reduce((least, { from }) => Math.min(least, from), to), to: Math.min(to, duration) };
}

interface Located {
  readonly within: Interval | undefined;
  /** The chosen runs with their positions, for each of the file's tracks. */
  readonly placed: readonly (readonly PlacedRun[])[];
}

/** Finds the chosen runs in the file, and checks their hashes. @throws VERIFY_DIGEST */
async function locate(
  video: Source,
  signed: SignedFrames,
  chosen: readonly (readonly SignedRun[])[],
): Promise<Located> {
  const { layout } = signed;
  const { from, to } = extentOfAll(chosen.flat(), { ...signed, duration: Number.POSITIVE_INFINITY });
  // Frames may need settings that only earlier frames carry, so the whole file is read if the runs are not found in the
  // chosen range alone.
  for (const within of [{ from: from - shiftOf(layout, from) - 50, to: to - shiftOf(layout, to) + 50 }, undefined]) {
    const placed = (await hashFrames(video, within)).map((track, at) => {
      const channel = (layout.channels[at] ?? 0) - 1;
      const view = signed.tracks[channel]?.view;
      if (view === undefined || !equalBytes(view, sha256(track.track.view))) return [];
      // The runs that were not chosen are located too, or their frames could be mistaken for identical frames of a
      // chosen run.
      const wanted = new Set(chosen[channel]);
      return placeRuns(track, signed.runs[channel] ?? [], layout).filter(({ run }) => wanted.has(run));
    });
    checkForward(video.flaws);
    if (placed.flat().length === chosen.flat().length) return { within, placed };
  }
  throw changedThere();
}

interface Replacement {
  readonly content: Replacing;
  /** When the replacement is shown, in milliseconds of the clip. */
  readonly shown: Interval;
}

interface Plan extends Located {
  readonly signed: SignedFrames;
  readonly layout: Layout;
  readonly replacements: ReadonlyMap<SignedRun, Replacement>;
}

/** The clip's frames at their new times, in the order of the source. A frame is valid until the next is read. */
async function* clippedFrames(
  video: Source,
  { within, placed, signed, layout, replacements }: Plan,
): AsyncGenerator<Frame> {
  const states = placed.map(() => ({ position: 0, next: 0, pending: undefined as Pending | undefined }));
  const { to: end } = extentOfAll(
    placed.flat().map(({ run }) => run),
    signed,
  );
  const longest = placed.map((own, at) => {
    const runs = own.map(({ run }) => run);
    return runs.length === 0 ? 0 : lastFrameBounds(runs, (video.tracks[at] as Track).kind, signed.duration).most;
  });
  for await (const batch of video.frames(within)) {
    for (const frame of batch) {
      const [state, runs, track] = [states[frame.track], placed[frame.track] ?? [], video.tracks[frame.track] as Track];
      if (state === undefined) continue;
      const { run, position = Number.POSITIVE_INFINITY } = runs[state.next] ?? {};
      const [at, before] = [state.position++ - position, runs[state.next - 1]?.run];
      if (run === undefined || at < 0) continue;
      if (at === run.times.length - 1) state.next += 1;
      const ticks = track.timescale / 1000;
      const moved = frame.time + (shiftOf(signed.layout, run.from) - shiftOf(layout, run.from)) * ticks;
      // Signed times are rounded. A frame that fell just before time 0 for that reason would be hidden.
      const time = (run.times[at] as number) >= 0 ? Math.max(0, moved) : moved;
      const replacement = replacements.get(run);
      if (state.pending?.of !== replacement) {
        if (state.pending !== undefined) yield* state.pending.until(Number.POSITIVE_INFINITY);
        state.pending = replacement && pendingOf(replacement, frame, track);
      }
      if (state.pending !== undefined) {
        yield* state.pending.until(time);
        continue;
      }
      const isCut =
        at === 0 && frame.entry === "open" && before && (before.number !== run.number - 1 || replacements.has(before));
      // A data frame, such as a time code, can last as long as the whole recording, so it is shortened to end with the
      // clip.
      const own =
        track.kind === "data" ? Math.min(frame.duration, (end - (run.times[at] as number)) * ticks) : frame.duration;
      const most = longest[frame.track] as number;
      const duration = state.next === runs.length && own > (most + rounding - 1) * ticks ? most * ticks : own;
      yield { ...frame, time, duration, ...(isCut && { units: afterCut(frame.units), entry: "clean" }) };
    }
  }
  for (const { pending } of states) if (pending !== undefined) yield* pending.until(Number.POSITIVE_INFINITY);
}

interface Pending {
  readonly of: Replacement;
  /** Yields the replacement's next frames up to `time`, which is in ticks. */
  until(time: number): AsyncGenerator<Frame>;
}

function pendingOf(of: Replacement, replaced: Frame, track: Track): Pending {
  const frames = replacementFrames(
    of.content,
    { position: replaced.track, track, settings: replaced.settings },
    of.shown,
  );
  let next = frames.next();
  return {
    of,
    async *until(time) {
      for (let { value } = await next; value !== undefined && value.time <= time; { value } = await next) {
        yield value;
        next = frames.next();
      }
    },
  };
}
