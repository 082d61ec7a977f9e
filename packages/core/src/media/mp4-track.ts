/** Reads a track's description from the header of an MP4 (ISO 14496-12 §8) or a QuickTime file. */
import { concatBytes, encodeUtf8 } from "../bytes.ts";
import { type Box, boxAt, boxesIn } from "../recording/boxes.ts";
import { aacSettings } from "./aac.ts";
import { numberAt, numbers, type Playback, rotationOf, type SoundFormat, type Track, Unreadable } from "./media.ts";
import { type Blocks, blocksOf, groupingOf } from "./mp4-sound.ts";
import { parseConfiguration } from "./nal.ts";

export interface Mp4Track extends Track {
  readonly id: number;
  /** The decoder's settings in the header. */
  readonly settings: readonly Uint8Array[];
  /** For H.264 and H.265: bytes of each unit's length. */
  readonly lengthSize: number;
  /** Set for ADPCM whose tables count single samples. */
  readonly blocks?: Blocks | undefined;
  /** From the edit list, in ticks: what is added to each sample's time, and which times are then shown. */
  readonly edit: { readonly shift: number; readonly from: number; readonly to: number };
  /** The body of `stbl`. */
  readonly tables: Uint8Array;
  /** The header fields that are copied when the track is written to another file. */
  readonly header: {
    /** The flags of `tkhd`, and its fields from the layer on. */
    readonly flags: number;
    readonly layout: Uint8Array;
    readonly language: number;
    readonly handler: Uint8Array;
    /** `vmhd`, `smhd` or the like. */
    readonly mediaHeader: readonly Box[];
    readonly description: Uint8Array;
  };
}

/**
 * The body of the only box of that type. Two such boxes are refused, since players differ in which one they use.
 * @throws Unreadable
 */
export function onlyBox(body: Uint8Array, type: string): Uint8Array {
  return optionalBox(body, type) ?? unreadable();
}

export function optionalBox(body: Uint8Array, type: string): Uint8Array | undefined {
  const [first, second] = boxesIn(body).filter((box) => box.type === type);
  return second === undefined ? first?.body : unreadable();
}

function unreadable(): never {
  throw new Unreadable();
}

/** The field after the two dates of `mvhd`, `tkhd` and `mdhd`. */
function afterDates(body: Uint8Array): number {
  return numberAt(body, body[0] === 1 ? 20 : 12, 4);
}

/** The matrix of `mvhd`, which moves and turns all tracks. */
export function matrixOf(movieHeader: Uint8Array): Uint8Array {
  return movieHeader.subarray(movieHeader[0] === 1 ? 48 : 36).subarray(0, 36);
}

/** The rate and the volume of `mvhd`, at which all tracks are played. @throws Unreadable */
export function controlsOf(movieHeader: Uint8Array): { readonly rate: number; readonly volume: number } {
  const at = movieHeader[0] === 1 ? 32 : 20;
  return { rate: numberAt(movieHeader, at, 4), volume: numberAt(movieHeader, at + 4, 2) };
}

/** @throws Unreadable */
export function parseTrack(body: Uint8Array, movieHeader: Uint8Array, isFragmented: boolean): Mp4Track {
  const [own, media] = [onlyBox(body, "tkhd"), onlyBox(body, "mdia")];
  const [times, handler, information] = [onlyBox(media, "mdhd"), onlyBox(media, "hdlr"), onlyBox(media, "minf")];
  const tables = onlyBox(information, "stbl");
  const description = onlyBox(tables, "stsd");
  const [entry, ...others] = boxesIn(description.subarray(8));
  const timescale = afterDates(times);
  // §8.7.2: without this flag, the samples are in another file.
  const references = boxesIn((boxAt(information, "dinf/dref") ?? new Uint8Array()).subarray(8));
  const isOwn = references.every((reference) => numberAt(reference.body, 0, 4) & 1);
  if (entry === undefined || others.length > 0 || timescale === 0 || !isOwn) unreadable();
  const type = String.fromCharCode(...handler.subarray(8, 12));
  const kind = type === "vide" ? "picture" : type === "soun" ? "sound" : "data";
  const [flags, layout] = [numberAt(own, 1, 3), own.subarray(own[0] === 1 ? 44 : 32)];
  const mediaHeader = boxesIn(information).filter((box) => box.type.endsWith("hd"));
  const language = numberAt(times, times[0] === 1 ? 32 : 20, 2);
  const edit = parseEdits(optionalBox(body, "edts"), timescale / (afterDates(movieHeader) || unreadable()));
  return {
    ...{ id: afterDates(own), kind, timescale, tables },
    ...decoderOf(kind, entry),
    view: concatBytes(
      ...[numbers(4, [flags, layout.length]), layout, matrixOf(movieHeader), encodeUtf8(type)],
      numbers(4, [mediaHeader.length]),
      ...mediaHeader.flatMap((box) => [encodeUtf8(box.type), numbers(4, [box.body.length]), box.body]),
      description,
    ),
    playback: playbackOf(kind, flags, layout, movieHeader),
    ...(kind === "sound" && groupingOf(entry, onlyBox(tables, "stts"), onlyBox(tables, "stsz"), timescale)),
    // The header of a fragmented file is written before its length is known.
    edit: isFragmented && edit.to === edit.from ? { ...edit, to: Number.POSITIVE_INFINITY } : edit,
    header: { flags, layout, language, handler, mediaHeader, description },
  };
}

/** §8.3.2. The track's matrix is applied first, and then the movie's (§6.2.2). */
function playbackOf(kind: Track["kind"], flags: number, layout: Uint8Array, movieHeader: Uint8Array): Playback {
  const volumes = [numberAt(layout, 4, 2), controlsOf(movieHeader).volume];
  const isOff = !(flags & 1) || (kind === "sound" && volumes.includes(0));
  if (kind !== "picture") return { rotation: 0, isOff };
  const [own, movie] = [linearPartOf(layout.subarray(8)), linearPartOf(matrixOf(movieHeader))];
  const angle = Math.atan2(own.c * movie.a + own.d * movie.c, own.c * movie.b + own.d * movie.d);
  const isMirrored = (own.a * own.d - own.b * own.c) * (movie.a * movie.d - movie.b * movie.c) < 0;
  return { rotation: rotationOf((angle * 180) / Math.PI, isMirrored), isOff };
}

function linearPartOf(matrix: Uint8Array): Record<"a" | "b" | "c" | "d", number> {
  const at = (index: number): number => numberAt(matrix, 4 * index, 4) | 0;
  return { a: at(0), b: at(1), c: at(3), d: at(4) };
}

/** §8.6.6. Accepts only a delay and one range at normal speed, since further edits could repeat or reorder frames. */
function parseEdits(edits: Uint8Array | undefined, ticksPerUnit: number): Mp4Track["edit"] {
  const list = edits && optionalBox(edits, "elst");
  const count = list === undefined ? 0 : numberAt(list, 4, 4);
  if (list === undefined || count === 0)
    return { shift: 0, from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY };
  const size = list[0] === 1 ? 8 : 4;
  const entryAt = (index: number): { length: number; start: number; rate: number } => {
    const at = 8 + index * (2 * size + 4);
    const start = list[at + size] === 255 ? -1 : numberAt(list, at + size, size);
    return { length: numberAt(list, at, size) * ticksPerUnit, start, rate: numberAt(list, at + 2 * size, 4) };
  };
  const [first, last] = [entryAt(0), entryAt(count - 1)];
  if (count > 2 || (count === 2 && first.start >= 0) || last.start < 0 || last.rate !== 0x1_0000) unreadable();
  const from = count === 2 ? Math.round(first.length) : 0;
  return { shift: from - last.start, from, to: from + last.length };
}

const nalCodecs = new Map<string, "h264" | "h265">([
  ["avc1", "h264"],
  ["avc3", "h264"],
  ["hvc1", "h265"],
  ["hev1", "h265"],
]);
/** The boxes in which other codecs keep their settings. */
const settingBoxes = new Set(["av1C", "vpcC", "dOps", "dfLa", "dac3", "dec3", "alac", "glbl"]);

const soundFormats = new Map<string | number, SoundFormat>([
  ["ac-3", "ac3"],
  ["AC-3", "ac3"], // ffmpeg keeps this name when it remuxes a transport stream
  [".mp2", "mpeg"],
  [".mp3", "mpeg"],
  // The object types of `esds` for ISO 13818-3 and ISO 11172-3.
  [0x69, "mpeg"],
  [0x6b, "mpeg"],
]);

type Decoding = Pick<Mp4Track, "codec" | "settings" | "lengthSize" | "soundFormat">;

function decoderOf(kind: Track["kind"], { type, body }: Box): Decoding {
  if (kind === "data") return { codec: "other", settings: [], lengthSize: 0 };
  if (type === "encv" || type === "enca") unreadable(); // encrypted: keys and vectors are outside the frames
  // ADPCM frames do not contain their channels, rate or coefficients, so the whole description counts as settings.
  if (kind === "sound" && blocksOf({ type, body }))
    return { codec: "other", settings: [encodeUtf8(type), body], lengthSize: 0 };
  // §12.1.3, §12.2.3; QuickTime's later versions of a sound description are longer.
  const extensions = body.subarray(kind === "picture" ? 78 : ([28, 44, 64][numberAt(body, 8, 2)] ?? 28));
  const codec = nalCodecs.get(type);
  if (codec !== undefined)
    return { codec, ...parseConfiguration(codec, onlyBox(extensions, codec === "h264" ? "avcC" : "hvcC")) };
  const stream = boxAt(extensions, "esds") ?? boxAt(extensions, "wave/esds");
  const { objectType = 0, config = new Uint8Array() } = stream === undefined ? {} : parseStream(stream);
  if (kind === "sound" && objectType === 0x40) return { codec: "aac", settings: [aacSettings(config)], lengthSize: 0 };
  const boxes = boxesIn(extensions).flatMap((box) => (settingBoxes.has(box.type) ? [box.body] : []));
  const settings = [config, ...boxes].filter(({ length }) => length > 0);
  const soundFormat = kind === "sound" ? soundFormats.get(type === "mp4a" ? objectType : type) : undefined;
  return { codec: "other", settings, lengthSize: 0, soundFormat };
}

/** The descriptors in `esds` (ISO 14496-1 §7.2.6.5 to §7.2.6.7). */
function parseStream(body: Uint8Array): { readonly objectType?: number; readonly config?: Uint8Array } {
  let at = 4;
  const enter = (tag: number): number => {
    if (body[at] !== tag) return -1;
    for (let length = 0; ; length *= 128) {
      at += 1;
      length += numberAt(body, at, 1) & 127;
      if ((body[at] as number) > 127) continue;
      at += 1;
      return length;
    }
  };
  if (enter(3) < 0) unreadable();
  const flags = numberAt(body, at + 2, 1);
  at += 3 + (flags & 128 ? 2 : 0) + (flags & 32 ? 2 : 0);
  if (flags & 64 || enter(4) < 0) unreadable();
  const objectType = numberAt(body, at, 1);
  at += 13;
  const length = enter(5);
  return { objectType, config: body.subarray(at, at + Math.max(0, length)) };
}

const plainBoxes: ReadonlyMap<string, RegExp> = new Map([
  ["moov", /^(mvhd|trak)$/],
  ["trak", /^(tkhd|edts|mdia)$/],
  ["edts", /^elst$/],
  ["mdia", /^(mdhd|hdlr|minf)$/],
  ["minf", /^([a-z]{2}hd|dinf|stbl)$/],
  ["stbl", /^(stsd|stts|ctts|stss|stsc|stsz|stco|co64)$/],
]);

/** Whether a box holds nothing but the tracks and their tables. */
export function isPlain({ type, body }: Box): boolean {
  const allowed = plainBoxes.get(type);
  if (allowed === undefined) return true;
  const boxes = boxesIn(body);
  const isFilled = boxes.reduce((sum, box) => sum + 8 + box.body.length, 0) === body.length;
  return isFilled && boxes.every((box) => allowed.test(box.type) && isPlain(box));
}
