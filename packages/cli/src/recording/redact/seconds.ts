/**
 * Redacts some seconds of a video whose frames were signed. Only those seconds are encoded again, by ffmpeg; all other
 * frames are copied from the recording.
 */
import { mkdtemp, open, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { AttestryError, type Content, type Span } from "@attestry/core";
import { type Change, containerOf, type Redacting, type SignedTrack } from "@attestry/core/frames";
import { fileError } from "../../errors.ts";
import { contentOf } from "../../files/content.ts";
import { outputOf, type Probed, probeTracks, startFfmpeg, timingOption } from "./ffmpeg.ts";
import { checkEdit } from "./likeness.ts";
import { hashTracks } from "./tracks.ts";

export interface SecondsToRedact {
  /** The recording, or a clip of it. */
  readonly path: string;
  readonly tracks: readonly SignedTrack[];
  /** The editor's video; without it, the whole picture is blurred. */
  readonly edited: string | undefined;
  readonly blur: readonly Span[];
  readonly mute: readonly Span[];
  /** Seconds that nobody asked for. They are blurred and muted in all channels, whatever the editor's video shows. */
  readonly surplus: readonly Span[];
  /** The channels to change; default: all pictures for `blur`, all sound for `mute`. */
  readonly changed: readonly number[] | undefined;
  /** The output's path. Temporary files with the re-encoded seconds stay beside it until the result is disposed of. */
  readonly out: string;
  note(text: string): void;
}

const letters = { picture: "v", sound: "a", data: "d" } as const;
const streamTypes = { picture: "video", sound: "audio", data: "data" } as const;

/** @throws USAGE, USAGE_FILE */
export async function redactSeconds(given: SecondsToRedact, content: Content): Promise<Redacting & AsyncDisposable> {
  const { path, tracks, edited, blur, mute, surplus, out } = given;
  const named = await spansOf(given);
  const isNamed = (channel: number): boolean => named.some((span) => span.channel === channel);
  const probed = await probeTracks(path);
  const sources = edited === undefined ? probed : await probeTracks(edited);
  const format = containerOf(await content.read(0, Math.min(1024, content.size))) === "transport" ? "mpegts" : "mov";
  if (edited !== undefined && blur.length + mute.length > 0 && blur.length * mute.length === 0) {
    const [kind, option] = blur.length === 0 ? ["picture", "--blur"] : ["sound", "--mute"];
    if (tracks.some((track) => track.kind === kind))
      given.note(
        `The ${kind} is the recording's throughout. If you changed it too, name those seconds with ${option}.`,
      );
  }
  const checkedOnce = new Set<number>();
  const stack = new AsyncDisposableStack();
  const folder = await mkdtemp(join(dirname(out), ".redacting-")).catch((error: unknown) => {
    throw fileError(error, out, "written");
  });
  stack.defer(() => rm(folder, { recursive: true, force: true }));

  async function replacement(change: Change): Promise<Content> {
    const { channel, from, to, at } = change;
    const { kind } = tracks.find((one) => one.channel === channel) as SignedTrack;
    const ofKind = (streams: readonly Probed[]) => streams.filter(({ codec_type }) => codec_type === streamTypes[kind]);
    const peers = tracks.filter((one) => one.kind === kind).map((one) => one.channel);
    const own = peers.indexOf(channel);
    // An editor may have saved only the tracks that were changed.
    const changed = peers.filter(isNamed);
    const taken = ofKind(sources).length === changed.length && edited !== undefined ? changed.indexOf(channel) : own;
    const original = ofKind(probed)[own];
    if (original === undefined)
      throw new AttestryError("USAGE_FILE", `ffmpeg cannot read channel ${channel} of ${path}.`);
    const isEdited = edited !== undefined && isNamed(channel) && (kind === "picture" || mute.length === 0);
    if (isEdited && taken >= ofKind(sources).length)
      throw new AttestryError(
        "USAGE_FILE",
        `${edited} has no track for channel ${channel}. Leave it out with --channels.`,
      );
    if (isEdited && kind === "picture" && blur.length > 0 && !checkedOnce.has(channel)) {
      checkedOnce.add(channel);
      await checkEdit({ path, track: own }, { path: edited, track: taken }, { blur, shift: from - at }, given.note);
    }
    const asked = isEdited || !isNamed(channel) ? [] : { picture: blur, sound: mute, data: [] }[kind];
    // The sound that is encoded runs a little past `to`, and its last frame may be kept.
    const hidden = [...asked, ...surplus].filter((span) => kind === "sound" || span.from < to - rounding);
    const begins = startOf(isEdited ? sources : probed) + at;
    const filters =
      kind === "picture"
        ? [
            `trim=start=${begins - 0.002}:duration=${to - from + 1},setpts=PTS-STARTPTS`,
            ...pictureFilters(
              original,
              during(
                hidden.map((span) => onScreen(span, change.times)),
                from,
              ),
            ),
          ]
        : [
            `atrim=start=${begins},asetpts=PTS-STARTPTS`,
            ...soundFilters(original, during(hidden, from)),
            `atrim=duration=${to - from + 1}`,
          ];
    const file = join(folder, `${channel}-${from}`);
    const options = [
      ...["-map", `0:${letters[kind]}:${isEdited ? taken : own}`, "-filter", filters.join(",")],
      ...(kind === "picture"
        ? pictureEncoder(original, await timingOption(path))
        : ["-c:a", original.codec_name ?? "aac"]),
      ...["-map_metadata", "-1", "-map_chapters", "-1", "-f", format, `file:${file}`],
    ];
    // Seek to 30 seconds earlier: a transport stream has no index, so ffmpeg could otherwise miss the key frame before
    // the position.
    const seek = at > 30 ? ["-ss", `${at - 30}`] : [];
    await outputOf(startFfmpeg(isEdited ? edited : path, options, ["-copyts", ...seek]));
    const handle = stack.use(await open(file, "r"));
    return contentOf(handle, (await handle.stat()).size);
  }
  const covered = tracks.flatMap(({ kind, channel }) =>
    kind === "data" ? [] : surplus.map((span) => ({ ...span, channel })),
  );
  return { spans: [...named, ...covered], replacement, [Symbol.asyncDispose]: () => stack.disposeAsync() };
}

/** Signed times are rounded to milliseconds. */
export const rounding = 0.002;

/** Extends a span back to the beginning of the picture that is on screen when it begins. */
function onScreen(span: Span, times: readonly number[]): Span {
  const latest = times.reduce((most, time) => (time <= span.from ? Math.max(most, time) : most), 0);
  return { ...span, from: latest };
}

/** ffmpeg's condition for these spans, in a replacement that begins at `start`. Undefined if there are none. */
function during(spans: readonly Span[], start: number): string | undefined {
  const each = spans.map(({ from, to }) => `between(t,${from - start - rounding},${to - start - rounding})`);
  return each.length === 0 ? undefined : each.join("+");
}

/** The timestamp in the file, in seconds, that corresponds to the recording's second 0. */
function startOf(streams: readonly Probed[]): number {
  const first =
    streams.find(({ codec_type }) => codec_type === "video") ??
    streams.find(({ codec_type }) => codec_type === "audio");
  return Math.max(0, Number(first?.start_time) || 0);
}

/** Without named seconds, the tracks that the editor changed are replaced as a whole. */
async function spansOf({ path, tracks, edited, blur, mute, changed }: SecondsToRedact): Promise<Span[]> {
  const usage = (message: string): AttestryError => new AttestryError("USAGE", message);
  const strange = changed?.find((channel) => !tracks.some((one) => one.channel === channel && one.kind !== "data"));
  if (strange !== undefined) throw usage(`The recording has no channel ${strange} with picture or sound.`);
  const named = (kind: SignedTrack["kind"], spans: readonly Span[]): Span[] => {
    const own = tracks.filter((one) => one.kind === kind && (changed?.includes(one.channel) ?? true));
    if (own.length === 0 && spans.length > 0)
      throw usage(`There is no ${kind} to change in these channels of the recording.`);
    return own.flatMap(({ channel }) => spans.map((span) => ({ ...span, channel })));
  };
  if (blur.length + mute.length > 0 || edited === undefined)
    return [...named("picture", blur), ...named("sound", mute)];
  const whole = (channel: number): Span => ({ from: 0, to: Number.POSITIVE_INFINITY, channel });
  if (changed !== undefined) return changed.map(whole);
  const differing: number[] = [];
  for (const kind of ["picture", "sound"] as const) {
    const own = tracks.filter((one) => one.kind === kind);
    if (own.length === 0) continue;
    const [before, after] = [await hashTracks(path, letters[kind]), await hashTracks(edited, letters[kind])];
    differing.push(...own.flatMap(({ channel }, at) => (before[at] === after[at] ? [] : [channel])));
  }
  if (differing.length === 0) throw usage(`${edited} has the same tracks as the recording: nothing was changed in it.`);
  return differing.map(whole);
}

/** Filters that undo the rotation which ffmpeg applies on reading, since the output's container specifies it again. */
const unrotateFilters: Readonly<Record<number, string>> = {
  270: "transpose=cclock",
  90: "transpose=clock",
  180: "hflip,vflip",
};

function pictureFilters(
  { width = 2, height = 2, side_data_list: sides }: Probed,
  blurred: string | undefined,
): string[] {
  const rotation = sides?.find((side) => side.rotation !== undefined)?.rotation ?? 0;
  const unrotate = unrotateFilters[(Math.round(rotation) + 360) % 360];
  const radius = "'min(w,h)/8':luma_power=3:chroma_radius='min(cw,ch)/8'";
  return [
    ...(unrotate === undefined ? [] : [unrotate]),
    `scale=${width}:${height}`,
    ...(blurred === undefined ? [] : [`boxblur=luma_radius=${radius}:enable='${blurred}'`]),
  ];
}

function pictureEncoder({ codec_name: codec = "h264", pix_fmt: format = "yuv420p" }: Probed, option: string): string[] {
  const quality = codec === "h264" || codec === "hevc" ? ["-crf", "18", "-preset", "veryfast"] : ["-q:v", "2"];
  const own = codec === "hevc" ? ["-x265-params", "log-level=error:bframes=0:open-gop=0"] : [];
  const timing = [option, "passthrough", "-enc_time_base", "1:60000"];
  return ["-c:v", codec, "-pix_fmt", format, "-bf", "0", ...quality, ...own, ...timing];
}

function soundFilters({ sample_rate: rate = "48000", channels = 1 }: Probed, muted: string | undefined): string[] {
  const format = `aformat=sample_rates=${rate}:channel_layouts=${channels}c`;
  // The volume filter mutes whole audio frames, so they are first cut into 8 samples each to keep the times exact.
  return [format, "apad", ...(muted === undefined ? [] : ["asetnsamples=8", `volume=0:enable='${muted}'`])];
}
