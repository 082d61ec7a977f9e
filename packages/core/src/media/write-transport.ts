/** Writes frames as an MPEG transport stream (ISO 13818-1 §2.4) of one programme, each track described as in its source. */
import { concatBytes } from "../bytes.ts";
import { encodeAdts } from "./aac.ts";
import { encodeUintsBE, type Frame } from "./media.ts";
import { isSameSettings } from "./nal.ts";
import { packetLength, syncByte } from "./transport-packets.ts";
import { sectionCrcOf, type TransportVideo } from "./transport-reader.ts";
import { clockPeriod, clockRate, type TransportTrack } from "./transport-stream.ts";
import { computeDecodingTimes, type VideoWriter } from "./video-writer.ts";

const programmePid = 0x1000;
export const firstPid = 0x100;
/** Ticks before the first frame is shown: room for frames that are decoded early. */
const startTicks = 60 * clockRate;
/** Ticks by which the stream's clock is ahead of decoding. */
const clockLeadTicks = clockRate / 2;
const startCode = Uint8Array.of(0, 0, 0, 1);
/** Each frame begins with an access unit delimiter (§2.14.1, §2.17.1). */
const delimiters = { h264: Uint8Array.of(9, 0xf0), h265: Uint8Array.of(0x46, 1, 0x50) };

export function createTransportWriter({ tracks }: TransportVideo): VideoWriter {
  const displayTimes = new Map<number, number[]>();
  const decodeTimesByTrack = new Map<number, Iterator<number, undefined>>();
  const activeSettings = new Map<number, Frame["settings"]>();
  const packetize = createPacketizer();
  let clockTrack = 0;
  let encodeTables = (): Uint8Array[] => [];
  return {
    startMs: startTicks / 90,
    planFrame({ track, time }) {
      if (!displayTimes.has(track)) displayTimes.set(track, []);
      displayTimes.get(track)?.push(startTicks + Math.round(time));
    },
    encodeHeader() {
      const usedTracks = [...displayTimes.keys()].sort((a, b) => a - b);
      for (const [track, times] of displayTimes) decodeTimesByTrack.set(track, computeDecodingTimes(times).values());
      displayTimes.clear();
      clockTrack = usedTracks.find((track) => tracks[track]?.kind === "picture") ?? (usedTracks[0] as number);
      const streams = usedTracks.flatMap((track) => {
        const { streamType, descriptors } = tracks[track] as TransportTrack;
        const fields = encodeUintsBE(2, [0xe000 | (firstPid + track), 0xf000 | descriptors.length]);
        return [Uint8Array.of(streamType), fields, descriptors];
      });
      const association = encodeSection(0, encodeUintsBE(2, [1, 0xe000 | programmePid]));
      const programme = encodeSection(
        2,
        concatBytes(encodeUintsBE(2, [0xe000 | (firstPid + clockTrack), 0xf000]), ...streams),
      );
      encodeTables = () => [packetize(0, association, []), packetize(programmePid, programme, [])];
      return encodeTables();
    },
    write(frame) {
      const { track, time, entryPoint, settings } = frame;
      const source = tracks[track] as TransportTrack;
      const isKey = entryPoint !== "none" && source.kind === "picture";
      const payload = payloadOf(source, frame, isKey || !isSameSettings(settings, activeSettings.get(track) ?? []));
      activeSettings.set(track, settings);
      const presentationTime = startTicks + Math.round(time);
      const decodeTime = decodeTimesByTrack.get(track)?.next().value ?? presentationTime;
      const timestampBytes =
        presentationTime === decodeTime
          ? encodeTimestamp(2, presentationTime)
          : [...encodeTimestamp(3, presentationTime), ...encodeTimestamp(1, decodeTime)];
      const length = payload.reduce((sum, bytes) => sum + bytes.length, 3 + timestampBytes.length);
      const flags = [0x84, presentationTime === decodeTime ? 0x80 : 0xc0, timestampBytes.length];
      const header = [
        0,
        0,
        1,
        source.streamId,
        ...encodeUintsBE(2, [length > 0xffff ? 0 : length]),
        ...flags,
        ...timestampBytes,
      ];
      const clockReference =
        track === clockTrack
          ? [...encodeUintsBE(6, [wrapTimestamp(decodeTime - clockLeadTicks) * 2 ** 15 + 0x7e00])]
          : [];
      const adaptation =
        isKey || clockReference.length > 0
          ? [(isKey ? 0x40 : 0) | (clockReference.length > 0 ? 0x10 : 0), ...clockReference]
          : [];
      const packets = packetize(firstPid + track, concatBytes(Uint8Array.from(header), ...payload), adaptation);
      return [...(isKey ? encodeTables() : []), packets];
    },
  };
}

function payloadOf(
  { codec }: TransportTrack,
  { settings, units }: Frame,
  needsSettings: boolean,
): readonly Uint8Array[] {
  if (codec === "other") return units;
  if (codec === "aac") return units.flatMap((unit) => [encodeAdts(settings[0] ?? new Uint8Array(), unit.length), unit]);
  return [delimiters[codec], ...(needsSettings ? settings : []), ...units].flatMap((unit) => [startCode, unit]);
}

/** A table's section after its pointer, padded to whole packets (§2.4.4). */
function encodeSection(tableId: number, body: Uint8Array): Uint8Array {
  const section = concatBytes(
    Uint8Array.of(tableId),
    encodeUintsBE(2, [0xb000 | (body.length + 9), 1]),
    Uint8Array.of(0xc1, 0, 0),
    body,
  );
  const padded = new Uint8Array(184 * Math.ceil((section.length + 5) / 184)).fill(255);
  padded.set(concatBytes(Uint8Array.of(0), section, encodeUintsBE(4, [sectionCrcOf(section)])));
  return padded;
}

function wrapTimestamp(time: number): number {
  return ((time % clockPeriod) + clockPeriod) % clockPeriod;
}

/** §2.4.3.7: 33 bits in three parts, each followed by a marker bit. */
function encodeTimestamp(prefix: number, time: number): number[] {
  const encodeBits = (shift: number): number => (Math.floor(wrapTimestamp(time) / 2 ** shift) % 2 ** 15) * 2 + 1;
  return [(prefix << 4) | encodeBits(30), ...encodeUintsBE(2, [encodeBits(15), encodeBits(0)])];
}

/** Returns a function that splits a payload into packets. `adaptation`: the flags and fields of the first (§2.4.3.4). */
function createPacketizer(): (pid: number, payload: Uint8Array, adaptation: readonly number[]) => Uint8Array {
  const counters = new Map<number, number>();
  const maxPayloadBytes = packetLength - 4;
  return (pid, payload, adaptation) => {
    const adaptationLength = adaptation.length === 0 ? 0 : 1 + adaptation.length;
    const packets = new Uint8Array(
      packetLength * Math.ceil((adaptationLength + payload.length) / maxPayloadBytes),
    ).fill(255);
    for (let [offset, payloadOffset] = [0, 0]; offset < packets.length; offset += packetLength) {
      const part = payload.subarray(
        payloadOffset,
        payloadOffset + maxPayloadBytes - (offset === 0 ? adaptationLength : 0),
      );
      const stuffingLength = maxPayloadBytes - part.length;
      const counter = counters.get(pid) ?? 0;
      packets.set(
        [syncByte, (offset === 0 ? 0x40 : 0) | (pid >> 8), pid, (stuffingLength > 0 ? 0x30 : 0x10) | counter],
        offset,
      );
      if (stuffingLength > 0)
        packets.set([stuffingLength - 1, ...(offset === 0 && adaptationLength > 0 ? adaptation : [0])], offset + 4);
      packets.set(part, offset + 4 + stuffingLength);
      counters.set(pid, (counter + 1) % 16);
      payloadOffset += part.length;
    }
    return packets;
  };
}
