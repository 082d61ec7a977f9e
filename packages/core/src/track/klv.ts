/** Reads positions from a drone camera's metadata: consecutive key-length-value (KLV) sets, as in MISB ST 0601. */
import { klvFormat, klvItemsOf, splitLoggedPackets } from "../media/index.ts";
import type { TrackPoint } from "./track-types.ts";

const latitudeTag = 13;
const longitudeTag = 14;

export function* readKlv(content: Uint8Array): Generator<TrackPoint> {
  for (const { bytes, offset, isPacket } of splitLoggedPackets(content, klvFormat)) {
    const values = new Map(isPacket ? klvItemsOf(bytes) : []);
    const latitude = values.get(latitudeTag);
    const longitude = values.get(longitudeTag);
    if (latitude?.byteLength !== 4 || longitude?.byteLength !== 4) continue;
    yield {
      name: "",
      offset,
      time: klvFormat.timeOf(bytes),
      latitude: (latitude.getInt32(0) / (2 ** 31 - 1)) * 90,
      longitude: (longitude.getInt32(0) / (2 ** 31 - 1)) * 180,
    };
  }
}
