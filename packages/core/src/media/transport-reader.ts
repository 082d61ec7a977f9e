/** Reads the frames of an MPEG transport stream (ISO 13818-1 §2.4), also with the 192-byte packets of AVCHD. */
import { concatBytes } from "../bytes.ts";
import {
  type Frame,
  type Interval,
  type Media,
  type MediaFlaws,
  maxTracks,
  type ReadRange,
  readUntilDamage,
} from "./media.ts";
import {
  isPacketBoundary,
  packetAt,
  packetLength,
  parsePes,
  programmesIn,
  sectionIn,
  sectionLength,
  streamsIn,
  syncByte,
  type TransportPacket,
} from "./transport-packets.ts";
import { createPesStream, createTransportTrack, type PesStream, type TransportTrack } from "./transport-stream.ts";

export interface TransportVideo extends Media<TransportTrack> {
  readonly container: "transport";
}

const blockBytes = 1024 * 1024;
/** Programme association and the other tables with fixed numbers (Table 2-3), and padding. */
const lastReservedPid = 0x1f;
const paddingPid = 0x1fff;
/** Milliseconds by which tracks may lag behind one another in the stream. */
export const maxLagMs = 10_000;

/**
 * The distance between packets; undefined if this is not a transport stream. It may begin in the middle of a packet.
 */
export function packetStrideOf(head: Uint8Array): number | undefined {
  return [packetLength, packetLength + 4].find((stride) =>
    head
      .subarray(0, stride)
      .some((_, offset) => [0, 1, 2, 3].every((next) => head[offset + next * stride] === syncByte)),
  );
}

export function openTransport(read: ReadRange, stride: number): TransportVideo {
  const flaws: MediaFlaws = { isDamaged: false, hasAttachment: false };
  const tracks: TransportTrack[] = [];
  async function* readBatches(interval: Interval | undefined): AsyncGenerator<readonly Frame[]> {
    const demuxer = createDemuxer(tracks, flaws);
    const prefixLength = stride - packetLength;
    for (let [offset, isLast, isInSync] = [0, false, true]; !isLast;) {
      const bytes = await read(offset, offset + blockBytes, true);
      isLast = bytes.length < blockBytes;
      let position = 0;
      while (position + (isLast ? stride : 3 * stride) <= bytes.length) {
        const start = position + prefixLength;
        isInSync = isInSync ? bytes[start] === syncByte : isPacketBoundary(bytes, start, stride);
        const packet = isInSync ? packetAt(bytes, start) : undefined;
        if (packet !== undefined) demuxer.add(packet, offset + start + packetLength);
        flaws.isDamaged ||= !isInSync;
        position += isInSync ? stride : 1;
      }
      offset += position;
      if (isLast && position < bytes.length) flaws.isDamaged = true;
      yield demuxer.drainFrames(isLast);
      if (interval !== undefined && demuxer.clock.latestTicks / 90 > interval.to + maxLagMs) return;
    }
  }
  return { container: "transport", tracks, flaws, frames: (interval) => readUntilDamage(readBatches(interval), flaws) };
}

interface Demuxer {
  readonly clock: { latestTicks: number };
  /** @param end the offset in the file after the packet */
  add(packet: TransportPacket, end: number): void;
  /** The frames that have ended since the last call. */
  drainFrames(isLast: boolean): readonly Frame[];
}

function createDemuxer(tracks: TransportTrack[], flaws: MediaFlaws): Demuxer {
  const streams = new Map<number, PesStream>();
  /** The unfinished section of each table, by packet identifier. */
  const tables = new Map<number, Uint8Array | undefined>([[0, undefined]]);
  /** The identifiers of packets with frames that came while no table listed them. */
  const unlistedPids = new Set<number>();
  const clock = { latestTicks: Number.NaN };
  let frames: Frame[] = [];
  const emit = (frame: Frame): void => void frames.push(frame);

  /** §2.4.4.8. A track that a later table describes differently keeps its first description. */
  function addProgramme(section: Uint8Array): void {
    for (const { pid, streamType, descriptors } of streamsIn(section)) {
      const listedTrack = createTransportTrack(pid, streamType, descriptors);
      if (!tracks.some((candidate) => candidate.pid === pid) && tracks.length < maxTracks) tracks.push(listedTrack);
      const position = tracks.findIndex((candidate) => candidate.pid === pid);
      const track = tracks[position];
      if (track && !streams.has(pid)) streams.set(pid, createPesStream(track, position, { clock, flaws, emit }));
    }
  }

  function addTable(pid: number, payload: Uint8Array, isStart: boolean): void {
    const previous = isStart ? new Uint8Array() : tables.get(pid);
    if (previous === undefined) return;
    const section = concatBytes(previous, isStart ? sectionIn(payload) : payload);
    const length = sectionLength(section);
    tables.set(pid, section.length < length ? section : undefined);
    if (section.length < length) return;
    if (sectionCrcOf(section.subarray(0, length)) !== 0) {
      flaws.isDamaged = true;
      return;
    }
    if (section[0] === 2) addProgramme(section);
    for (const map of section[0] === 0 ? programmesIn(section) : [])
      if (!tables.has(map.pid)) tables.set(map.pid, undefined);
  }

  return {
    clock,
    add({ pid, isUnitStart, isRandomAccess, payload }, end) {
      if (pid === paddingPid) return;
      const stream = streams.get(pid);
      if (stream !== undefined) {
        if (isUnitStart) stream.begin(isRandomAccess);
        stream.add(payload, end);
      } else if (tables.has(pid)) addTable(pid, payload, isUnitStart);
      else if (isUnitStart && pid > lastReservedPid && parsePes(payload)) unlistedPids.add(pid);
    },
    drainFrames(isLast) {
      if (isLast) for (const stream of streams.values()) stream.end();
      if (isLast) flaws.hasAttachment = [...unlistedPids].some((pid) => !streams.has(pid));
      const finishedFrames = frames;
      frames = [];
      return finishedFrames;
    },
  };
}

/** The CRC of Annex A. It is 0 for a section that ends with its correct CRC. */
export function sectionCrcOf(bytes: Uint8Array): number {
  let sum = -1;
  for (const byte of bytes) {
    sum ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) sum = (sum << 1) ^ (sum < 0 ? 0x04c1_1db7 : 0);
  }
  return sum >>> 0;
}
