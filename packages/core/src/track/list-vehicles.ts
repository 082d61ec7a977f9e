/** Lists the vehicles in a fleet's feed of any length, without holding the feed in memory. */
import { concatBytes } from "../bytes.ts";
import { findMessageStarts } from "./gtfs.ts";
import { maxTrackBytes, readTracks } from "./read-tracks.ts";

const batchBytes = 1024 * 1024;

/** The ids and labels of the vehicles, in the order of their first positions. */
export async function listVehicles(chunks: AsyncIterable<Uint8Array>): Promise<string[]> {
  const names = new Set<string>();
  const addNames = (bytes: Uint8Array): void => {
    for (const { name, positions } of readTracks(bytes))
      for (const { label = name } of positions) names.add(name).add(label);
  };
  let pending: Uint8Array[] = [];
  let newBytes = 0;
  for await (const chunk of chunks) {
    pending.push(chunk);
    newBytes += chunk.length;
    if (newBytes < batchBytes) continue;
    const bytes = concatBytes(...pending);
    const end = lastMessageOffsetOf(bytes);
    if (end === 0 && bytes.length > maxTrackBytes) break;
    addNames(bytes.subarray(0, end));
    [pending, newBytes] = [[bytes.subarray(end)], 0];
  }
  addNames(concatBytes(...pending));
  names.delete("");
  return [...names];
}

/** Where the last message begins, which may be incomplete. MQTT's messages are lines of JSON. */
function lastMessageOffsetOf(bytes: Uint8Array): number {
  return bytes[0] === "{".charCodeAt(0) ? bytes.lastIndexOf(10) + 1 : (findMessageStarts(bytes).at(-1) ?? 0);
}
