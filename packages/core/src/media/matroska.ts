/** Reads the frames of a Matroska file (RFC 9559), so that a recording that was remuxed to it is recognised. */
import { aacSettings } from "./aac.ts";
import {
  type Flaws,
  type Frame,
  type Media,
  maxTracks,
  numberAt,
  type Payload,
  type Playback,
  pcmOf,
  type Read,
  type Track,
  turnOf,
  Unreadable,
  untilDamage,
} from "./media.ts";
import { createNalReader, parseConfiguration, splitByLength } from "./nal.ts";

export interface Matroska extends Media {
  readonly container: "matroska";
}

interface Element {
  readonly id: number;
  /** Bytes before its body. */
  readonly header: number;
  readonly length: number;
}

interface Decoder {
  readonly track: number;
  /** Ticks that are subtracted from each of the track's times (§5.1.4.1.25). */
  readonly delay: number;
  decode(bytes: Uint8Array): Payload;
}

const ids = {
  ...{ segment: 0x1853_8067, info: 0x1549_a966, scale: 0x2a_d7b1, tracks: 0x1654_ae6b, cluster: 0x1f43_b675 },
  ...{ entry: 0xae, number: 0xd7, type: 0x83, codec: 0x86, settings: 0x63a2, encodings: 0x6d80 },
  ...{ enabled: 0xb9, video: 0xe0, projection: 0x7670, yaw: 0x7673, roll: 0x7675 },
  ...{ audio: 0xe1, rate: 0xb5, channels: 0x9f, depth: 0x6264, delay: 0x56aa },
  ...{ time: 0xe7, group: 0xa0, block: 0xa1, simpleBlock: 0xa3 },
};
const codecs = new Map<string, Track["codec"]>([
  ["V_MPEG4/ISO/AVC", "h264"],
  ["V_MPEGH/ISO/HEVC", "h265"],
  ["A_AAC", "aac"],
]);
const [block, largest] = [1024 * 1024, 64 * 1024 * 1024];

export function openMatroska(read: Read): Matroska {
  const flaws: Flaws = { isDamaged: false, hasExtras: true };
  const tracks: Track[] = [];
  async function* batches(): AsyncGenerator<readonly Frame[]> {
    const decoders = new Map<number, Decoder>();
    let [timescale, time] = [1000, 0];
    const addTrack = (fields: ReadonlyMap<number, Uint8Array>): void => {
      const [type, track] = [numberIn(fields.get(ids.type)), decoders.size];
      const name = String.fromCharCode(...(fields.get(ids.codec) ?? []).slice(0, 64));
      const [codec, pcm] = [codecs.get(name) ?? "other", name.startsWith("A_PCM/") ? findPcm(fields) : undefined];
      if (fields.has(ids.encodings) || track >= maxTracks) throw new Unreadable();
      const kind = type === 1 ? "picture" : type === 2 ? "sound" : "data";
      tracks[track] = { kind, codec, timescale, view: new Uint8Array(), playback: playbackOf(fields), pcm };
      const decode = createDecoder(codec, Uint8Array.from(fields.get(ids.settings) ?? []));
      const delay = (numberIn(fields.get(ids.delay)) * timescale) / 1e9;
      decoders.set(numberIn(fields.get(ids.number)), { track, delay, decode });
    };
    for (let [offset, wanted] = [0, block]; ; ) {
      const bytes = await read(offset, offset + wanted, true);
      const frames: Frame[] = [];
      let at = 0;
      const isLast = bytes.length < wanted;
      for (wanted = block; at + (isLast ? 1 : 12) <= bytes.length; ) {
        const { id, header, length } = elementAt(bytes, at);
        const isEntered = id === ids.segment || id === ids.cluster || id === ids.group;
        const end = at + header + (isEntered ? 0 : length);
        if (end > bytes.length) {
          if (isLast || length > largest) throw new Unreadable();
          wanted = Math.max(block, end - at + 12);
          break;
        }
        const body = bytes.subarray(at + header, end);
        if (id === ids.time) time = numberIn(body);
        if (id === ids.info) timescale = 1e9 / (numberIn(fieldsIn(body).get(ids.scale)) || 1e6);
        if (id === ids.tracks)
          for (const [one, entry] of childrenOf(body)) if (one === ids.entry) addTrack(fieldsIn(entry));
        if (id === ids.block || id === ids.simpleBlock) {
          // §10.1: the track, the time since the cluster's, and flags. Several frames in one block are not read.
          const [decoder, flags] = [decoders.get(numberAt(body, 0, 1) - 128), numberAt(body, 3, 1)];
          if (decoder === undefined || flags & 6) throw new Unreadable();
          const placed = {
            time: time + ((numberAt(body, 1, 2) << 16) >> 16) - decoder.delay,
            duration: 0,
            end: offset + end,
          };
          frames.push({
            track: decoder.track,
            ...placed,
            isHidden: (flags & 8) > 0,
            ...decoder.decode(body.subarray(4)),
          });
        }
        at = end;
      }
      yield frames;
      if (isLast) return;
      offset += at;
    }
  }
  return { container: "matroska", tracks, flaws, frames: () => untilDamage(batches(), flaws) };
}

/** §5.1.4.1.29. Undefined for values that no real sound has. */
function findPcm(fields: ReadonlyMap<number, Uint8Array>): Track["pcm"] {
  const audio = fieldsIn(fields.get(ids.audio));
  const rate = floatIn(audio.get(ids.rate)) || 8000;
  const size = (numberIn(audio.get(ids.channels)) || 1) * Math.ceil(numberIn(audio.get(ids.depth)) / 8);
  return rate >= 1000 && rate <= 1e6 && size > 0 && size <= 1024 ? pcmOf(rate, size) : undefined;
}

function fieldsIn(body: Uint8Array = new Uint8Array()): Map<number, Uint8Array> {
  return new Map(childrenOf(body));
}

/** §15.2: a picture is turned by the roll of its projection, and mirrored by a yaw of 180 degrees. */
function playbackOf(fields: ReadonlyMap<number, Uint8Array>): Playback {
  const pose = fieldsIn(fieldsIn(fields.get(ids.video)).get(ids.projection));
  const turn = turnOf(floatIn(pose.get(ids.roll)), Math.abs(floatIn(pose.get(ids.yaw))) > 90);
  const enabled = fields.get(ids.enabled);
  return { turn, isOff: enabled !== undefined && enabled.length > 0 && numberIn(enabled) === 0 };
}

function createDecoder(codec: Track["codec"], given: Uint8Array): (bytes: Uint8Array) => Payload {
  if (codec === "h264" || codec === "h265") {
    const { settings, lengthSize } = parseConfiguration(codec, given);
    const readUnits = createNalReader(codec, settings);
    return (bytes) => readUnits(bytes, splitByLength(bytes, lengthSize));
  }
  const settings = given.length === 0 ? [] : [codec === "aac" ? aacSettings(given) : given];
  return (bytes) => ({ entry: "clean", settings, units: [bytes] });
}

/** RFC 8794 §4: the leading zeros of a number tell its length. */
function elementAt(bytes: Uint8Array, at: number): Element {
  const widthAt = (start: number): number => Math.clz32(numberAt(bytes, start, 1)) - 23;
  const idWidth = widthAt(at);
  const width = widthAt(at + idWidth);
  if (idWidth > 4 || width > 8) throw new Unreadable();
  const first = numberAt(bytes, at + idWidth, 1) & (255 >> width);
  const length = first * 256 ** (width - 1) + numberAt(bytes, at + idWidth + 1, width - 1);
  return { id: numberAt(bytes, at, idWidth), header: idWidth + width, length };
}

function childrenOf(body: Uint8Array): [number, Uint8Array][] {
  const children: [number, Uint8Array][] = [];
  for (let at = 0; at < body.length; ) {
    const { id, header, length } = elementAt(body, at);
    children.push([id, body.subarray(at + header, at + header + length)]);
    at += header + length;
  }
  return children;
}

function numberIn(bytes: Uint8Array | undefined): number {
  return bytes === undefined ? 0 : numberAt(bytes, 0, bytes.length);
}

function floatIn(bytes: Uint8Array = new Uint8Array()): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  return bytes.length === 4 ? view.getFloat32(0) : bytes.length === 8 ? view.getFloat64(0) : 0;
}
