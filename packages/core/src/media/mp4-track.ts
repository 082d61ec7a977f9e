/** Reads a track's description from the header of an MP4 (ISO 14496-12 §8) or a QuickTime file. */
import { concatBytes, encodeUtf8 } from "../bytes.ts";
import { aacSettings } from "./aac.ts";
import { type Box, boxAt, boxesIn, findSingleBox, requireSingleBox } from "./boxes.ts";
import { encodeUintsBE, type MediaTrack, readUintBE, type SoundFormat, UnreadableError } from "./media.ts";
import { readFieldAfterDates } from "./mp4-fragments.ts";
import { matrixOf, playbackOf } from "./mp4-playback.ts";
import { blocksOf, correctSampleBits, type SampleGrouping, sampleGroupingOf } from "./mp4-sound.ts";
import { type NalCodec, parseNalConfiguration } from "./nal.ts";
import { findPictureSize } from "./picture-size.ts";

export interface Mp4Track extends MediaTrack, SampleGrouping {
  readonly id: number;
  /** The decoder's settings in the header. */
  readonly settings: readonly Uint8Array[];
  /** For H.264 and H.265: bytes of each unit's length. */
  readonly lengthSize: number;
  /** Whether the description, also in the view, has other bits of a sample than the file says. */
  readonly isCorrected?: boolean | undefined;
  /** From the edit list, in ticks: what is added to each sample's time, and which times are then shown. */
  readonly edit: { readonly shift: number; readonly from: number; readonly to: number };
  /** What the header says about the track's extent. `delay` and `end` are in the movie's ticks. */
  readonly declaredExtent: Record<"ticks" | "samples" | "delay" | "end", number>;
  /** The body of `stbl`. */
  readonly sampleTables: Uint8Array;
  /** The header fields that are copied when the track is written to another file. */
  readonly header: {
    /** The flags of `tkhd`, and its fields from the layer on. */
    readonly flags: number;
    readonly layoutFields: Uint8Array;
    readonly language: number;
    readonly handler: Uint8Array;
    /** `vmhd`, `smhd` or the like. */
    readonly mediaHeader: readonly Box[];
    readonly description: Uint8Array;
  };
}

function throwUnreadable(): never {
  throw new UnreadableError();
}

/** The duration in `mvhd`, `mdhd` or, with `skippedBytes` reserved bytes before it, `tkhd`. */
function durationIn(body: Uint8Array, skippedBytes = 0): number {
  return body[0] === 1 ? readUintBE(body, 24 + skippedBytes, 8) : readUintBE(body, 16 + skippedBytes, 4);
}

/** The handlers of subtitles and captions. */
const textHandlers = new Set(["sbtl", "subt", "subp", "text", "clcp"]);

export interface Mp4Options {
  /** Whether to believe the bits of a sample in a sound's description, as a recording's signer may have done. */
  readonly trustsSampleSize?: boolean | undefined;
}

/** @throws Unreadable */
export function parseTrack(
  body: Uint8Array,
  movieHeader: Uint8Array,
  { isFragmented, trustsSampleSize }: Mp4Options & { readonly isFragmented: boolean },
): Mp4Track {
  const trackHeader = requireSingleBox(body, "tkhd");
  const media = requireSingleBox(body, "mdia");
  const mediaHeaderBox = requireSingleBox(media, "mdhd");
  const handler = requireSingleBox(media, "hdlr");
  const information = requireSingleBox(media, "minf");
  const sampleTables = requireSingleBox(information, "stbl");
  const type = String.fromCharCode(...handler.subarray(8, 12));
  const storedDescription = requireSingleBox(sampleTables, "stsd");
  const correctedDescription =
    type === "soun" && !trustsSampleSize
      ? correctSampleBits(storedDescription, requireSingleBox(sampleTables, "stsz"))
      : undefined;
  const description = correctedDescription ?? storedDescription;
  const [sampleEntry, ...extraEntries] = boxesIn(description.subarray(8));
  const timescale = readFieldAfterDates(mediaHeaderBox);
  // §8.7.2: without this flag, the samples are in another file.
  const references = boxesIn((boxAt(information, "dinf/dref") ?? new Uint8Array()).subarray(8));
  const isSelfContained = references.every((reference) => readUintBE(reference.body, 0, 4) & 1);
  if (sampleEntry === undefined || extraEntries.length > 0 || timescale === 0 || !isSelfContained) throwUnreadable();
  let kind: MediaTrack["kind"] = "data";
  if (type === "vide") kind = "picture";
  else if (type === "soun") kind = "sound";
  const flags = readUintBE(trackHeader, 1, 3);
  const layoutFields = trackHeader.subarray(trackHeader[0] === 1 ? 44 : 32);
  const mediaHeader = boxesIn(information).filter((box) => box.type.endsWith("hd"));
  const language = readUintBE(mediaHeaderBox, mediaHeaderBox[0] === 1 ? 32 : 20, 2);
  const movieTimescale = readFieldAfterDates(movieHeader) || throwUnreadable();
  const { delay, ...edit } = parseEdits(findSingleBox(body, "edts"), timescale / movieTimescale);
  const sizes = boxAt(sampleTables, "stsz");
  const declaredExtent = {
    ticks: durationIn(mediaHeaderBox),
    samples: sizes ? readUintBE(sizes, 8, 4) : 0,
    delay,
    end: durationIn(trackHeader, 4),
  };
  const lengths = [
    declaredExtent.ticks / timescale,
    declaredExtent.end / movieTimescale,
    durationIn(movieHeader) / movieTimescale,
  ];
  const decoding = decoderConfigOf(kind, sampleEntry);
  return {
    id: readFieldAfterDates(trackHeader),
    kind,
    timescale,
    sampleTables,
    declaredExtent,
    isCorrected: correctedDescription !== undefined,
    isText: textHandlers.has(type),
    ...decoding,
    declaredDurationMs: isFragmented ? undefined : 1000 * Math.min(...lengths.filter((length) => length > 0)),
    view: concatBytes(
      ...[encodeUintsBE(4, [flags, layoutFields.length]), layoutFields, matrixOf(movieHeader), encodeUtf8(type)],
      encodeUintsBE(4, [mediaHeader.length]),
      ...mediaHeader.flatMap((box) => [encodeUtf8(box.type), encodeUintsBE(4, [box.body.length]), box.body]),
      description,
    ),
    playback: playbackOf(
      { kind, flags, layout: layoutFields, movieHeader, sampleEntry },
      findPictureSize(decoding.codec, decoding.settings),
    ),
    ...(kind === "sound" &&
      sampleGroupingOf(
        sampleEntry,
        requireSingleBox(sampleTables, "stts"),
        requireSingleBox(sampleTables, "stsz"),
        timescale,
      )),
    // The header of a fragmented file is written before its length is known.
    edit: isFragmented && edit.to === edit.from ? { ...edit, to: Number.POSITIVE_INFINITY } : edit,
    header: { flags, layoutFields, language, handler, mediaHeader, description },
  };
}

/** The track without its name, which may be a person's (§8.4.3). An empty name is valid in MP4 and in QuickTime. */
export function withoutName(track: Mp4Track): Mp4Track {
  const handler = new Uint8Array(25);
  handler.set(track.header.handler.subarray(0, 12));
  return { ...track, header: { ...track.header, handler } };
}

/** §8.6.6. Accepts only a delay and one range at normal speed, since further edits could repeat or reorder frames. */
function parseEdits(
  edits: Uint8Array | undefined,
  ticksPerUnit: number,
): Mp4Track["edit"] & { readonly delay: number } {
  const list = edits && findSingleBox(edits, "elst");
  const count = list === undefined ? 0 : readUintBE(list, 4, 4);
  if (list === undefined || count === 0)
    return { delay: 0, shift: 0, from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY };
  const size = list[0] === 1 ? 8 : 4;
  const readEdit = (index: number): { length: number; start: number; rate: number } => {
    const offset = 8 + index * (2 * size + 4);
    const start = list[offset + size] === 255 ? -1 : readUintBE(list, offset + size, size);
    return { length: readUintBE(list, offset, size), start, rate: readUintBE(list, offset + 2 * size, 4) };
  };
  const first = readEdit(0);
  const last = readEdit(count - 1);
  if (count > 2 || (count === 2 && first.start >= 0) || last.start < 0 || last.rate !== 0x1_0000) throwUnreadable();
  const delay = count === 2 ? first.length : 0;
  const from = Math.round(delay * ticksPerUnit);
  return { delay, shift: from - last.start, from, to: from + last.length * ticksPerUnit };
}

export const nalCodecs: ReadonlyMap<string, NalCodec> = new Map([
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

type DecoderConfig = Pick<Mp4Track, "codec" | "settings" | "lengthSize" | "soundFormat">;

function decoderConfigOf(kind: MediaTrack["kind"], { type, body }: Box): DecoderConfig {
  if (kind === "data") return { codec: "other", settings: [], lengthSize: 0 };
  if (type === "encv" || type === "enca") throwUnreadable(); // encrypted: keys and vectors are outside the frames
  // ADPCM frames do not contain their channels, rate or coefficients, so the whole description counts as settings.
  if (kind === "sound" && blocksOf({ type, body }))
    return { codec: "other", settings: [encodeUtf8(type), body], lengthSize: 0 };
  // §12.1.3, §12.2.3; QuickTime's later versions of a sound description are longer.
  const extensions = body.subarray(kind === "picture" ? 78 : ([28, 44, 64][readUintBE(body, 8, 2)] ?? 28));
  const codec = nalCodecs.get(type);
  if (codec !== undefined)
    return { codec, ...parseNalConfiguration(codec, requireSingleBox(extensions, codec === "h264" ? "avcC" : "hvcC")) };
  const stream = boxAt(extensions, "esds") ?? boxAt(extensions, "wave/esds");
  const { objectType = 0, config = new Uint8Array() } = stream === undefined ? {} : parseEsds(stream);
  if (kind === "sound" && objectType === 0x40) return { codec: "aac", settings: [aacSettings(config)], lengthSize: 0 };
  const boxes = boxesIn(extensions).flatMap((box) => (settingBoxes.has(box.type) ? [box.body] : []));
  const settings = [config, ...boxes].filter(({ length }) => length > 0);
  const soundFormat = kind === "sound" ? soundFormats.get(type === "mp4a" ? objectType : type) : undefined;
  return { codec: "other", settings, lengthSize: 0, soundFormat };
}

/** The descriptors in `esds` (ISO 14496-1 §7.2.6.5 to §7.2.6.7). */
function parseEsds(body: Uint8Array): { readonly objectType?: number; readonly config?: Uint8Array } {
  let offset = 4;
  const enterDescriptor = (tag: number): number => {
    if (body[offset] !== tag) return -1;
    for (let length = 0; ; length *= 128) {
      offset += 1;
      length += readUintBE(body, offset, 1) & 127;
      if ((body[offset] as number) > 127) continue;
      offset += 1;
      return length;
    }
  };
  if (enterDescriptor(3) < 0) throwUnreadable();
  const flags = readUintBE(body, offset + 2, 1);
  offset += 3 + (flags & 128 ? 2 : 0) + (flags & 32 ? 2 : 0);
  if (flags & 64 || enterDescriptor(4) < 0) throwUnreadable();
  const objectType = readUintBE(body, offset, 1);
  offset += 13;
  const length = enterDescriptor(5);
  return { objectType, config: body.subarray(offset, offset + Math.max(0, length)) };
}
