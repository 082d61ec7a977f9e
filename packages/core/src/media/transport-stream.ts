/** One track of an MPEG transport stream: its packets (PES, ISO 13818-1 §2.4.3.6) as frames. */
import { concatBytes } from "../bytes.ts";
import { adtsHeaderLength, parseAdts } from "./aac.ts";
import {
  encodeUintsBE,
  type Frame,
  type MediaFlaws,
  type MediaTrack,
  type SoundFormat,
  type TrackKind,
  UnreadableError,
} from "./media.ts";
import { createNalReader, splitByStartCode } from "./nal.ts";
import { unchangedShape } from "./picture-shape.ts";
import { parsePes } from "./transport-packets.ts";

export interface TransportTrack extends MediaTrack {
  /** A private stream may turn out to be sound only when its first packet is read. */
  kind: TrackKind;
  soundFormat: SoundFormat | undefined;
  readonly pid: number;
  /** Table 2-34. */
  readonly streamType: number;
  readonly descriptors: Uint8Array;
  /** Table 2-22; known once a packet was read. */
  streamId: number;
}

export interface PesStream {
  begin(isRandomAccess: boolean): void;
  add(payload: Uint8Array, end: number): void;
  end(): void;
}

const codecs: Readonly<Record<number, MediaTrack["codec"]>> = { 27: "h264", 36: "h265", 15: "aac" };
const pictureTypes = new Set([1, 2, 16, 27, 36]);
const soundTypes = new Set([3, 4, 15, 17, 0x80, 0x81, 0x87]);
const soundFormats: Readonly<Record<number, SoundFormat>> = { 3: "mpeg", 4: "mpeg", 129: "ac3" };
/** The stream type under which DVB and others carry sound that ISO 13818-1 has no type for. */
const privateType = 6;
/**
 * DVB's descriptors of AC-3, E-AC-3, DTS and AAC (ETSI EN 300 468 Table 12), and registered format identifiers of audio
 * codecs.
 */
const privateSounds: ReadonlySet<number | string> = new Set([
  ...[0x6a, 0x7a, 0x7b, 0x7c],
  ...["AC-3", "EAC3", "DTS1", "DTS2", "DTS3", "Opus", "BSSD"],
]);
export const clockRate = 90_000;
/** Time stamps have 33 bits, and start again after 26 hours. */
export const clockPeriod: number = 2 ** 33;
/** Ticks by which a camera's decoding times may falter. */
const maxJitterTicks = 0.3 * clockRate;
const maxPacketBytes = 64 * 1024 * 1024;

export function createTransportTrack(pid: number, streamType: number, descriptors: Uint8Array): TransportTrack {
  const descriptorIds = streamType === privateType ? descriptorIdsOf(descriptors) : [];
  const kind = descriptorIds.some((name) => privateSounds.has(name)) ? "sound" : kindOf(streamType);
  const soundFormat = descriptorIds.includes(0x6a) || descriptorIds.includes("AC-3") ? "ac3" : soundFormats[streamType];
  const view = concatBytes(Uint8Array.of(streamType), descriptors);
  const codec = codecs[streamType] ?? "other";
  const playback = { rotation: 0, isOff: false, shape: unchangedShape };
  // Teletext and subtitles of DVB, and the subtitles of Blu-ray.
  const isText = descriptorIds.includes(0x56) || descriptorIds.includes(0x59) || streamType === 0x90;
  const stream = { pid, streamType, descriptors, streamId: 0xbd };
  return { kind, codec, soundFormat, timescale: clockRate, view, playback, isText, ...stream };
}

function kindOf(streamType: number): TrackKind {
  if (pictureTypes.has(streamType)) return "picture";
  return soundTypes.has(streamType) ? "sound" : "data";
}

/** The tag of each descriptor; for a registration (§2.6.8), its four letters. */
function descriptorIdsOf(descriptors: Uint8Array): (number | string)[] {
  const names: (number | string)[] = [];
  for (let offset = 0; offset + 2 <= descriptors.length; offset += 2 + (descriptors[offset + 1] as number)) {
    const tag = descriptors[offset] as number;
    names.push(tag === 5 ? String.fromCharCode(...descriptors.subarray(offset + 2, offset + 6)) : tag);
  }
  return names;
}

interface DemuxContext {
  /** The latest time of any track, in ticks; NaN before the first time stamp. */
  readonly clock: { latestTicks: number };
  readonly flaws: MediaFlaws;
  emit(frame: Frame): void;
}

/** The payload of a packet, followed by the payloads of any later packets that continue it and have no time stamp. */
interface PayloadUnit {
  readonly time: number;
  readonly isRandomAccess: boolean;
  readonly parts: Uint8Array[];
  endOffset: number;
}

export function createPesStream(track: TransportTrack, trackIndex: number, context: DemuxContext): PesStream {
  const { clock, flaws } = context;
  const split = createSplitter(track, trackIndex, context);
  // Sound in a private stream is divided into frames as data is, since a recording may have it signed as data.
  const isData = kindOf(track.streamType) === "data";
  let buffer = new Uint8Array(4096);
  let length = 0;
  let endOffset = 0;
  let decodeTime = Number.NaN;
  let currentPacket: { readonly isRandomAccess: boolean } | undefined;
  let unit: PayloadUnit | undefined;
  const endUnit = (): void => {
    if (unit !== undefined) split(unit);
    unit = undefined;
  };

  function endPacket(): void {
    const packet = buffer.subarray(0, length);
    const { isRandomAccess } = currentPacket ?? {};
    currentPacket = undefined;
    length = 0;
    const pes = parsePes(packet);
    if (isRandomAccess === undefined || pes === undefined) return;
    track.streamId = pes.streamId;
    if (track.streamType === privateType && track.kind === "data" && track.streamId >> 5 === 0b110)
      [track.kind, track.soundFormat] = ["sound", "mpeg"]; // Table 2-22: an audio stream
    const excess = packet.length - (pes.length ?? packet.length);
    if (excess < 0) flaws.isDamaged = true;
    const payload = pes.body.slice(0, Math.max(0, pes.body.length - excess));
    const time =
      pes.presentationTime === undefined ? undefined : unwrapTimestamp(pes.presentationTime, clock.latestTicks);
    if (time === undefined && unit !== undefined) {
      unit.parts.push(payload);
      unit.endOffset = endOffset;
      if (unit.parts.length > 4096) throw new UnreadableError();
      return;
    }
    endUnit();
    if (time !== undefined && track.kind !== "data") {
      const previousDecodeTime = decodeTime;
      decodeTime = unwrapTimestamp(pes.decodeTime ?? time, time);
      if (decodeTime < previousDecodeTime - maxJitterTicks) flaws.stepsBack = true;
    }
    // Data without times, such as a drone's positions, belongs to the picture that it follows.
    const unitTime = time ?? clock.latestTicks;
    if (Number.isNaN(unitTime)) return;
    if (!isData || Number.isNaN(clock.latestTicks))
      clock.latestTicks = clock.latestTicks > unitTime ? clock.latestTicks : unitTime;
    unit = { time: unitTime, isRandomAccess, parts: [payload], endOffset };
    if (isData) endUnit();
  }

  return {
    begin(isRandomAccess) {
      endPacket();
      currentPacket = { isRandomAccess };
    },
    add(payload, end) {
      if (currentPacket === undefined) return;
      if (length > maxPacketBytes) throw new UnreadableError();
      if (length + payload.length > buffer.length) buffer = concatBytes(buffer, buffer) as typeof buffer;
      buffer.set(payload, length);
      length += payload.length;
      endOffset = end;
      const declaredLength = length < 6 ? 0 : ((buffer[4] as number) << 8) | (buffer[5] as number);
      if (declaredLength > 0 && length >= 6 + declaredLength) endPacket();
    },
    end() {
      endPacket();
      endUnit();
    },
  };
}

/** Time stamps wrap around, so the value nearest to `near` is chosen. */
export function unwrapTimestamp(time: number, near: number): number {
  return Number.isNaN(near) ? time : time + clockPeriod * Math.round((near - time) / clockPeriod);
}

function createSplitter(
  { kind, codec }: MediaTrack,
  track: number,
  { flaws, emit }: DemuxContext,
): (unit: PayloadUnit) => void {
  const joinParts = (parts: readonly Uint8Array[]): Uint8Array =>
    parts.length === 1 ? (parts[0] as Uint8Array) : concatBytes(...parts);
  let settings: readonly Uint8Array[] = [];
  if (codec !== "aac") {
    const readUnits = codec === "other" ? undefined : createNalReader(codec, []);
    return ({ time, isRandomAccess, parts, endOffset }) => {
      const bytes = joinParts(parts);
      const entryPoint = isRandomAccess || kind !== "picture" ? "clean" : "none";
      const payload = readUnits?.(bytes, splitByStartCode(bytes)) ?? { entryPoint, settings, units: [bytes] };
      emit({ track, time, duration: 0, isHidden: false, endOffset, ...payload });
    };
  }
  // A packet holds several frames of AAC, and the last may end in the next packet.
  let rest: Uint8Array = new Uint8Array();
  let nextTime: number = 0;
  let config: number = -1;
  return ({ time, parts, endOffset }) => {
    const bytes = joinParts(rest.length === 0 ? parts : [rest, ...parts]);
    const carriedBytes = rest.length;
    let offset = 0;
    let isTimed = false;
    while (offset + adtsHeaderLength <= bytes.length) {
      const adts = parseAdts(bytes.subarray(offset));
      if (adts === undefined) {
        flaws.isDamaged = true;
        offset += 1;
        continue;
      }
      if (offset >= carriedBytes && !isTimed) [nextTime, isTimed] = [time, true];
      if (offset + adts.length > bytes.length) break;
      if (adts.config !== config) [config, settings] = [adts.config, [encodeUintsBE(2, [adts.config])]];
      const duration = adts.durationSeconds * clockRate;
      const units = [bytes.subarray(offset + adts.headerLength, offset + adts.length)];
      emit({
        track,
        time: Math.round(nextTime),
        duration,
        entryPoint: "clean",
        isHidden: false,
        settings,
        units,
        endOffset,
      });
      nextTime += duration;
      offset += adts.length;
    }
    rest = bytes.subarray(offset);
  };
}
