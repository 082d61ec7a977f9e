/** Reads positions from the KLV metadata (MISB ST 1402) in a drone's MPEG-TS video (ISO 13818-1). */
import { packetsIn, parsePes } from "../media/index.ts";
import { readKlv } from "./klv.ts";
import type { TrackPoint } from "./track-types.ts";

/** Kinds of stream that hold KLV: private data, and metadata (§2.4.3.7). */
const dataStreamIds: readonly number[] = [0xbd, 0xfc];

interface PesUnit {
  /** The offset of its first packet. */
  readonly offset: number;
  readonly parts: Uint8Array[];
}

export function* readMpegTs(content: Uint8Array): Generator<TrackPoint> {
  const pendingUnits = new Map<number, PesUnit>();
  for (const { pid, isUnitStart, payload, offset } of packetsIn(content)) {
    if (!isUnitStart) {
      pendingUnits.get(pid)?.parts.push(payload);
      continue;
    }
    yield* pointsIn(pendingUnits.get(pid));
    pendingUnits.delete(pid);
    const pes = parsePes(payload);
    if (pes !== undefined && dataStreamIds.includes(pes.streamId)) pendingUnits.set(pid, { offset, parts: [pes.body] });
  }
  for (const unit of pendingUnits.values()) yield* pointsIn(unit);
}

function* pointsIn(unit: PesUnit | undefined): Generator<TrackPoint> {
  if (unit === undefined) return;
  const content = new Uint8Array(unit.parts.reduce((sum, { length }) => sum + length, 0));
  let length = 0;
  for (const part of unit.parts) {
    content.set(part, length);
    length += part.length;
  }
  for (const point of readKlv(content)) yield { ...point, offset: unit.offset };
}

/** The presentation time stamp (§2.4.3.7), in seconds, of the first picture that begins in the content. */
export function firstPictureTime(content: Uint8Array): number | undefined {
  for (const { isUnitStart, payload } of packetsIn(content)) {
    const pes = isUnitStart ? parsePes(payload) : undefined;
    if (pes?.presentationTime !== undefined && pes.streamId >> 4 === 0xe) return pes.presentationTime / 90_000;
  }
  return undefined;
}
