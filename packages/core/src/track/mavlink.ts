/** Reads positions from a ground station's log of MAVLink 1 or 2. */
import { mavlinkFormat, mavlinkMessageOf, splitLoggedPackets } from "../media/index.ts";
import type { TrackPoint } from "./track-types.ts";

/** The message types that have a position, with the latitude's offset in the payload and the type's CRC_EXTRA byte. */
const positionMessages: ReadonlyMap<number, { readonly latitudeOffset: number; readonly crcExtra: number }> = new Map([
  [33, { latitudeOffset: 4, crcExtra: 104 }], // GLOBAL_POSITION_INT
  [24, { latitudeOffset: 8, crcExtra: 24 }], // GPS_RAW_INT
]);

export function readMavlink(content: Uint8Array): Iterable<TrackPoint> {
  const pointsByType = new Map<number, TrackPoint[]>([...positionMessages.keys()].map((kind) => [kind, []]));
  for (const { bytes, offset, isPacket } of splitLoggedPackets(content, mavlinkFormat)) {
    if (!isPacket) continue;
    const { messageId, systemId, payload, hasValidChecksum } = mavlinkMessageOf(bytes);
    const layout = positionMessages.get(messageId);
    if (layout === undefined || !hasValidChecksum(layout.crcExtra)) continue;
    const padded = new Uint8Array(layout.latitudeOffset + 8);
    padded.set(payload.subarray(0, padded.length));
    const readDegrees = (fieldOffset: number): number => new DataView(padded.buffer).getInt32(fieldOffset, true) / 1e7;
    const latitude = readDegrees(layout.latitudeOffset);
    const longitude = readDegrees(layout.latitudeOffset + 4);
    pointsByType
      .get(messageId)
      ?.push({ name: String(systemId), latitude, longitude, offset, time: mavlinkFormat.timeOf(bytes) });
  }
  return [...pointsByType.values()].find((points) => points.length > 0) ?? [];
}
