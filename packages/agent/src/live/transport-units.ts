/**
 * The units of an MPEG transport stream (ISO 13818-1): about half a second of whole PES packets. A key frame begins a
 * unit. The time stamps stay as they are: the stream's clock runs ahead of its first picture, so it cannot begin at zero.
 */
import {
  createNalReader,
  createTransportTrack,
  packetAt,
  packetLength,
  parsePes,
  programmesIn,
  sectionIn,
  sectionLength,
  splitByStartCode,
  streamsIn,
  syncByte,
  type TransportPacket,
  type TransportTrack,
  unwrapTimestamp,
} from "@attestry/core/internal/media";
import type { ByteReader } from "../sources/byte-reader.ts";
import { type EntryKind, maxUnitBytes, type ParsedUnit, spanOfTimes } from "../timeline/stream-unit.ts";

const unitMs = 500;
/** If this many bytes have no picture or sound that can be timed, the stream is recorded as plain bytes. */
const maxUntimedBytes = 4 * 1024 * 1024;
/** A unit waits for the rest of its PES packets only until this many later units have begun. */
const maxLaterUnits = 2;
/** A data track's time stamp is believed if it is within this many milliseconds of the stream's time, or the data's. */
const maxDataOffsetMs = 10_000;

interface Draft {
  packets: Uint8Array[];
  readonly frameTimes: number[];
  readonly otherTimes: number[];
  /** The first and the latest time of each stream, by its packet identifier. */
  readonly spans: Map<number, { readonly from: number; readonly to: number }>;
  /** The tables that were in force at its first frame, or else at its start; none if they are among its own packets. */
  tables: readonly Uint8Array[];
  firstFrame?: OpenPes;
}

interface OpenPes {
  readonly draft: Draft;
  readonly track: TransportTrack | undefined;
  readonly packets: Uint8Array[];
  readonly isRandomAccess: boolean;
  /** Infinite for a packet that lasts until the next one begins. */
  missingBytes: number;
}

/** @param isCut whether the input was cut off, so that its last picture may be incomplete */
export async function* readTransportUnits(
  reader: ByteReader,
  isCut: () => boolean,
): AsyncGenerator<ParsedUnit | Uint8Array> {
  const tables = createTables();
  const drafts: Draft[] = [];
  const openPackets = new Map<number, OpenPes>();
  /** Tables and padding go with the PES packet that follows them. */
  let loose: Uint8Array[] = [];
  let latestTicks = Number.NaN;
  /** The stream's time at its latest time stamp, and when that was read. */
  let stamped = { timeMs: Number.NaN, atMs: 0 };
  let latestDataMs = Number.NaN;

  /** Positions often have no time stamps, or those of another clock. They are then timed by their arrival. */
  function timeOf({ kind }: TransportTrack, stamp: number | undefined): number | undefined {
    const ticks = stamp === undefined ? Number.NaN : unwrapTimestamp(stamp, latestTicks);
    if (kind !== "data" && stamp === undefined) return undefined;
    if (kind !== "data") latestTicks = ticks;
    else if ([stamped.timeMs, latestDataMs].some((nearMs) => Math.abs(ticks / 90 - nearMs) <= maxDataOffsetMs))
      latestDataMs = ticks / 90;
    else return Number.isNaN(latestTicks) ? undefined : stamped.timeMs + performance.now() - stamped.atMs;
    stamped = { timeMs: ticks / 90, atMs: performance.now() };
    return stamped.timeMs;
  }

  function beginPes(packet: TransportPacket, pes: NonNullable<ReturnType<typeof parsePes>>): OpenPes {
    const track = tables.tracks.get(packet.pid);
    const timeMs = track && timeOf(track, pes.presentationTime);
    const isLeading = timeMs !== undefined && track === tables.leadingTrack();
    let draft = drafts.at(-1);
    const span = draft?.spans.get(packet.pid);
    const isKey = isLeading && track?.kind === "picture" && mayBeKeyFrame(packet, pes.body, track);
    const isDue = timeMs !== undefined && span !== undefined && Math.abs(timeMs - span.from) >= unitMs;
    if (draft === undefined || isDue || (isKey && span !== undefined)) {
      draft = { packets: [], frameTimes: [], otherTimes: [], spans: new Map(), tables: [] };
      drafts.push(draft);
    }
    const { isRandomAccess } = packet;
    const openPes = { draft, track, packets: [], isRandomAccess, missingBytes: pes.length ?? Infinity };
    if (timeMs !== undefined)
      draft.spans.set(packet.pid, { from: draft.spans.get(packet.pid)?.from ?? timeMs, to: timeMs });
    const isFirstFrame = isLeading && draft.frameTimes.push(timeMs) === 1;
    if (isFirstFrame) draft.firstFrame = openPes;
    if (!isLeading && timeMs !== undefined) draft.otherTimes.push(timeMs);
    if (isFirstFrame || draft.packets.length === 0) {
      const current = tables.packets();
      const own = new Set([...draft.packets, ...loose]);
      draft.tables = current.every((bytes) => own.has(bytes)) ? [] : current;
    }
    return openPes;
  }

  function add(bytes: Uint8Array): void {
    const packet = packetAt(bytes, 0);
    if (packet === undefined || tables.add(packet, bytes)) return void loose.push(bytes);
    const pes = packet.isUnitStart ? parsePes(packet.payload) : undefined;
    if (pes !== undefined) openPackets.set(packet.pid, beginPes(packet, pes));
    const openPes = openPackets.get(packet.pid);
    if (openPes === undefined) return void loose.push(bytes);
    if (openPes.draft === drafts.at(-1)) for (const other of loose.splice(0)) openPes.draft.packets.push(other);
    openPes.draft.packets.push(bytes);
    openPes.packets.push(bytes);
    openPes.missingBytes -= packet.payload.length;
    if (openPes.missingBytes <= 0) openPackets.delete(packet.pid);
  }

  function takeDraft(): ParsedUnit {
    const draft = drafts.shift() as Draft;
    for (const [pid, openPes] of openPackets) if (openPes.draft === draft) openPackets.delete(pid);
    return toUnit(draft);
  }
  const isFirstDraftWhole = (): boolean =>
    drafts.length > 1 + maxLaterUnits ||
    (drafts.length > 1 && !openPackets.values().some(({ draft }) => draft === drafts[0]));

  let lastUnitOffset = 0;
  for (
    let bytes = await reader.peek(packetLength);
    bytes.length >= packetLength;
    bytes = await reader.peek(packetLength)
  ) {
    while (bytes.length >= packetLength) {
      // Bytes between packets are kept, and the next sync byte is looked for.
      const length = bytes[0] === syncByte ? packetLength : bytes.indexOf(syncByte) >>> 0;
      add(reader.take(length));
      bytes = bytes.subarray(length);
      for (; isFirstDraftWhole(); lastUnitOffset = reader.offset) yield takeDraft();
    }
    const maxBytes = Number.isNaN(latestTicks) ? maxUntimedBytes : maxUnitBytes;
    if (reader.offset - lastUnitOffset > maxBytes || tables.hasOnlyData()) return yield* passThrough();
  }
  if (Number.isNaN(latestTicks)) return yield* passThrough();
  const isTorn = isCut() || (await reader.peek(1)).length > 0;
  for (const { draft, packets, missingBytes } of openPackets.values()) {
    if (missingBytes === Infinity && !isTorn) continue;
    const tornPackets = new Set(packets);
    draft.packets = draft.packets.filter((bytes) => !tornPackets.has(bytes));
    if (draft.firstFrame?.packets === packets) draft.frameTimes.length = 0;
  }
  for (const bytes of loose) drafts.at(-1)?.packets.push(bytes);
  while (drafts.length > 0) yield takeDraft();

  async function* passThrough(): AsyncGenerator<Uint8Array> {
    yield Buffer.concat([...drafts.flatMap(({ packets }) => packets), ...loose]);
    loose = [];
    for (let bytes = await reader.peek(packetLength); bytes.length > 0; bytes = await reader.peek(packetLength))
      yield reader.take(bytes.length - (bytes.length % packetLength) || bytes.length);
  }
}

function toUnit({ packets, frameTimes, otherTimes, spans, tables, firstFrame }: Draft): ParsedUnit {
  const bytes = Buffer.concat(packets);
  frameTimes.sort((a, b) => a - b);
  const [first = 0, last] = [frameTimes[0], frameTimes.at(-1)];
  const frameMs = (frameTimes[1] ?? first) - first;
  return {
    headerNumber: 1,
    frameTimes,
    endMs: last === undefined ? Math.max(0, ...spans.values().map(({ to }) => to)) : last + frameMs,
    others: spanOfTimes(otherTimes),
    entry: last === undefined || firstFrame === undefined ? "none" : entryOf(firstFrame),
    byteLength: bytes.length,
    beginFile: () => ({ header: Buffer.concat(tables), shifts: new Map() }),
    partsAt: () => [{ bytes }],
  };
}

/** The codes that follow a start code in a key frame's first bytes: parameter sets, or MPEG-2's sequence header. */
function mayBeKeyFrame({ isRandomAccess }: TransportPacket, body: Uint8Array, { codec }: TransportTrack): boolean {
  const isSettings = (code: number): boolean =>
    ({ h264: (code & 31) === 7, h265: code >> 1 === 32, aac: false, other: code === 0xb3 || code === 0xb0 })[codec];
  return (
    isRandomAccess || body.some((code, at) => body[at - 1] === 1 && !body[at - 2] && !body[at - 3] && isSettings(code))
  );
}

function entryOf({ track, packets, isRandomAccess }: OpenPes): EntryKind {
  if (track?.kind !== "picture") return "clean";
  const [first, ...others] = packets.flatMap((bytes) => packetAt(bytes, 0) ?? []);
  const head = first && parsePes(first.payload)?.body;
  if (first === undefined || head === undefined || !mayBeKeyFrame(first, head, track)) return "none";
  if (track.codec !== "h264" && track.codec !== "h265") return "open";
  const body = Buffer.concat([head, ...others.map(({ payload }) => payload)]);
  const { entryPoint, settings } = createNalReader(track.codec, [])(body, splitByStartCode(body));
  // A camera that refreshes its picture strip by strip has no key frames, but flags where a refresh begins.
  return entryPoint === "none" && isRandomAccess && settings.length > 0 ? "open" : entryPoint;
}

interface Tables {
  readonly tracks: ReadonlyMap<number, TransportTrack>;
  /** Returns false unless the packet belongs to the list of programmes, or to a programme's map. */
  add(packet: TransportPacket, bytes: Uint8Array): boolean;
  /** The packets of the newest whole tables. */
  packets(): Uint8Array[];
  /** The first picture track, or else the first sound track. */
  leadingTrack(): TransportTrack | undefined;
  hasOnlyData(): boolean;
}

function createTables(): Tables {
  const whole = new Map<number, { readonly packets: Uint8Array[]; readonly section: Uint8Array }>();
  const partial = new Map<number, { readonly packets: Uint8Array[]; readonly section: Uint8Array }>();
  const tracks = new Map<number, TransportTrack>();
  let mapPids: number[] = [];
  const firstOf = (kind: string): TransportTrack | undefined => tracks.values().find((track) => track.kind === kind);
  const leadingTrack = (): TransportTrack | undefined => firstOf("picture") ?? firstOf("sound");
  return {
    tracks,
    leadingTrack,
    add({ pid, isUnitStart, payload }, bytes) {
      if (pid !== 0 && !mapPids.includes(pid)) return false;
      const earlier = isUnitStart ? { packets: [], section: new Uint8Array() } : partial.get(pid);
      if (earlier === undefined) return true;
      const section = Buffer.concat([earlier.section, isUnitStart ? sectionIn(payload) : payload]);
      partial.set(pid, { packets: [...earlier.packets, bytes], section });
      if (section.length < sectionLength(section)) return true;
      partial.delete(pid);
      if (section[0] !== (pid === 0 ? 0 : 2)) return true;
      whole.set(pid, { packets: [...earlier.packets, bytes], section });
      if (pid === 0) mapPids = programmesIn(section).flatMap((map) => (map.number === 0 ? [] : [map.pid]));
      tracks.clear();
      for (const map of mapPids.flatMap((mapPid) => whole.get(mapPid) ?? []))
        for (const stream of streamsIn(map.section))
          tracks.set(stream.pid, createTransportTrack(stream.pid, stream.streamType, stream.descriptors));
      return true;
    },
    packets: () => [0, ...mapPids].flatMap((pid) => whole.get(pid)?.packets ?? []),
    hasOnlyData: () => tracks.size > 0 && mapPids.every((pid) => whole.has(pid)) && leadingTrack() === undefined,
  };
}
