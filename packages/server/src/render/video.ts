/**
 * Redacts a video. Only the seconds that must change are encoded again; all other frames are copied from the recording,
 * and so can be proven to be original.
 */
import { AttestryError, type Recipe, type RecipeBox, type Span } from "@attestry/core";
import { type Change, containerOf, type Redacting } from "@attestry/core/frames";
import { clipFrames, type FrameTree, parseFrames } from "@attestry/core/internal/rendering";
import { damaged, type Probed, probeTracks } from "./ffmpeg.ts";
import { type Job, type Rendering, unfit, withheld } from "./job.ts";
import { type Canvas, paint } from "./paint.ts";
import { canvasFor, type Decoding, decodePictures, encodePictures, encoderOf, type Picture } from "./pictures.ts";
import { decodeSound, editSound, encodeSound, samplesFor } from "./sound.ts";

type Signed = ReturnType<typeof parseFrames>;
type Source = Decoding & { readonly begins: number };

/** Signed times are rounded to milliseconds. */
const rounding = 0.002;
/** Compressed sound has some of the following frame in each frame, which lasts up to this many seconds. */
const soundOverlap = 0.15;
const types = { ".mp4": "video/mp4", ".mov": "video/quicktime", ".ts": "video/mp2t" } as const;

/** @throws USAGE, USAGE_FILE, VERIFY_DIGEST, UNAVAILABLE_STORAGE */
export async function renderVideo(job: Job, frames: FrameTree): Promise<Rendering> {
  const { content, scratch, signal, edit } = job;
  const signed = parseFrames(frames);
  const kindOf = (channel: number) => signed.tracks[channel - 1]?.kind;
  // Data tracks cannot be redacted, and subtitles may have the muted words. So they stay only if they were chosen.
  const offered = signed.layout.channels.filter((channel) => kindOf(channel) !== "data");
  const played = offered.filter((one) => one === offered.find((other) => kindOf(other) === kindOf(one)));
  const channels = job.recipe.channels ?? (job.isAsPlayed ? played : offered);
  const recipe = { ...job.recipe, channels };
  checkFit(recipe, signed);
  const isTransport = containerOf(await content.read(0, Math.min(1024, content.size))) === "transport";
  const format = isTransport ? "mpegts" : "mov";
  const fragments = ["-movflags", "empty_moov+delay_moov+default_base_moof", "-frag_duration", "2000000"];
  const container = [...(isTransport ? [] : fragments), "-f", format];

  // A video begins and ends where its frames allow. What it then has beyond the chosen seconds is hidden.
  const surplus = withheld(recipe);
  const whole = [{ at: 0, x: 0, y: 0, width: 1, height: 1 }];
  const blurred = surplus.map(({ from, to }): RecipeBox => ({ reason: "", fill: "blur", from, to, moments: whole }));
  const isChanged = (channel: number): boolean => recipe.changed?.includes(channel) ?? true;
  const boxesOf = (channel: number): RecipeBox[] => [...(isChanged(channel) ? recipe.boxes : []), ...blurred];
  const mutesOf = (channel: number): Span[] => [...(isChanged(channel) ? recipe.mutes : []), ...surplus];
  const spans = channels.flatMap((channel): Span[] => {
    if (kindOf(channel) === "picture")
      return boxesOf(channel).map(({ from = 0, to = Number.POSITIVE_INFINITY }) => ({ from, to, channel }));
    const muted = kindOf(channel) === "sound" ? mutesOf(channel) : [];
    return muted.map(({ from, to }) => ({ from: Math.max(0, from - soundOverlap), to, channel }));
  });

  /** The change's own channel alone, as a clip: so ffmpeg gets only frames that were checked, in a container of ours. */
  async function originalOf({ channel, from, to }: Change): Promise<Source> {
    const lead = kindOf(channel) === "sound" ? soundOverlap : 0;
    const range = { from: Math.max(0, from - lead), to: to + lead, channels: [channel] };
    const part = await clipFrames(frames, content, range, undefined);
    const pieces = part.frames.layout?.pieces ?? [];
    const { file = 0, source = 0 } =
      pieces.findLast((piece) => piece.source <= 1000 * (from + rounding)) ?? pieces[0] ?? {};
    return { input: { format, bytes: part.bytes }, before: ["-noautorotate"], begins: from + (file - source) / 1000 };
  }

  const slowest = channels.filter((channel) => kindOf(channel) === "picture");
  const [first, last] = [recipe.from ?? 0, Math.min(recipe.to ?? Number.POSITIVE_INFINITY, signed.duration / 1000)];
  const probed = new Map<number, Probed | undefined>();
  let hadEmbedded = false;

  const replacement: Redacting["replacement"] = async (change) => {
    const { channel, from, to } = change;
    hadEmbedded ||= change.hasEmbedded === true;
    const original = await originalOf(change);
    if (!probed.has(channel)) probed.set(channel, (await probeTracks(original.input, signal))[0]);
    const [track, source] = [probed.get(channel), { ...((await edit?.sourceOf(change)) ?? original), signal }];
    const onTime = (time: number): void => {
      const share = Math.min(1, Math.max(0, (time - first) / (last - first)));
      if (slowest.length === 0) job.onProgress(share);
      else if (slowest.includes(channel)) job.onProgress((slowest.indexOf(channel) + share) / slowest.length);
    };
    if (kindOf(channel) === "sound") {
      const samples = samplesFor(track);
      const { begins } = source;
      const filters = [
        `atrim=start=${begins},asetpts=PTS-(${begins})/TB,aresample=async=1:min_hard_comp=0.01:first_pts=0`,
        `apad,atrim=duration=${to - from + 1}`,
      ];
      const decoded = decodeSound({ ...source, before: ["-copyts", ...(source.before ?? [])], filters }, samples);
      const muted = editSound(decoded, samples, { start: from, muted: mutesOf(channel) }, onTime);
      const codec = track?.codec_name ?? "aac";
      // Uncompressed sound is signed in frames of 10 milliseconds.
      const framing = codec.startsWith("pcm_") ? ["-filter", `asetnsamples=${Math.ceil(samples.rate / 100)}`] : [];
      return scratch.keep(encodeSound(muted, samples, { after: [...framing, "-c:a", codec, ...container], signal }));
    }
    const canvas = canvasFor(track, "yuv420p", signed.tracks[channel - 1]?.playback.rotation);
    const times: number[] = [];
    const painted = paintChange(source, canvas, change, boxesOf(channel), (time) => {
      times.push(times.length === 0 ? 0 : time - from);
      onTime(time);
    });
    const rate = Math.max(1, Math.round(change.times.length / (to - from)));
    const after = [...encoderOf(track as Probed), "-g", `${10 * rate}`, ...container];
    const encoded = await scratch.keep(encodePictures(painted, canvas, { rate, after, signal }));
    return { ...encoded, times: [...times, to - from] };
  };

  const redacting = { spans: [...spans, ...(edit?.spans ?? [])], replacement, withoutEmbedded: !recipe.keepsEmbedded };
  const moments = recipe.boxes.flatMap((box) => box.moments.map(({ at }) => at));
  const { bytes, ...clip } = await clipFrames(frames, content, recipe, { ...redacting, moments });
  const { extension = ".mp4" } = clip;
  const contentType = slowest.length === 0 && !isTransport ? "audio/mp4" : types[extension];
  return { recipe, clip, hadEmbedded, extension, contentType, bytes };
}

/** Yields the change's pictures. Each is painted once the next is known, since it stays on screen until then. */
async function* paintChange(
  source: Source,
  canvas: Canvas,
  { from, to }: Change,
  boxes: readonly RecipeBox[],
  onPicture: (time: number) => void,
): AsyncGenerator<Uint8Array> {
  let held: Picture | undefined;
  const finish = ({ pixels, time }: Picture, until: number): Uint8Array => {
    paint(pixels, canvas, boxes, time, Math.max(until, time + 3 * rounding));
    onPicture(time);
    return pixels;
  };
  for await (const picture of decodePictures(source, canvas)) {
    const time = picture.time - source.begins + from;
    if (time >= to - rounding && held !== undefined) break;
    if (time < from - rounding || time <= (held?.time ?? -1)) continue;
    if (held !== undefined) yield finish(held, time);
    held = { ...picture, time };
  }
  if (held === undefined) throw damaged(`it has no picture at second ${from}.`);
  yield finish(held, to);
}

/** @throws USAGE, USAGE_FILE */
function checkFit({ boxes, mutes, channels = [], changed }: Recipe, { tracks, layout }: Signed): void {
  const strange = changed?.find((one) => !layout.channels.includes(one) || tracks[one - 1]?.kind === "data");
  if (strange !== undefined) throw unfit(`The recording has no channel ${strange} with picture or sound.`);
  const own = tracks.filter((_, at) => channels.includes(at + 1) && (changed?.includes(at + 1) ?? true));
  for (const [kind, items] of [
    ["picture", boxes],
    ["sound", mutes],
  ] as const)
    if (items.length > 0 && !own.some((track) => track.kind === kind))
      throw unfit(`There is no ${kind} to change in these channels of the recording.`);
  const isPartial = boxes.some(({ moments }) => moments.some(({ width, height }) => width * height < 1));
  if (isPartial && own.some(({ playback }) => playback.rotation % 90 !== 0 || playback.shape.area < 990)) {
    const message =
      "Its container crops or tilts the picture, which players do differently. So a box could miss its place.";
    throw new AttestryError("USAGE_FILE", message, { data: { problem: "format" } });
  }
}
