/** Recognises a video's container by its first bytes. */
import { encodeHex } from "../bytes.ts";
import { createMatroskaReader, type Matroska } from "./matroska.ts";
import { ifReadableAsync, type ReadRange } from "./media.ts";
import { type Mp4, openMp4 } from "./mp4.ts";
import type { Mp4Options } from "./mp4-track.ts";
import { openTransport, packetStrideOf, type TransportVideo } from "./transport-reader.ts";

export { boundedReaderOf } from "./media.ts";

export type Video = Mp4 | TransportVideo | Matroska;

/** A QuickTime file may begin with any of these boxes. An MP4 file (ISO 14496-12 §4.3) begins with `ftyp`. */
const firstBoxes = new Set(["ftyp", "moov", "mdat", "wide", "free", "skip"]);

/** @param head the first kilobyte, or more */
export function containerOf(head: Uint8Array): Video["container"] | undefined {
  if (firstBoxes.has(String.fromCharCode(...head.subarray(4, 8)))) return "mp4";
  if (encodeHex(head.subarray(0, 4)) === "1a45dfa3") return "matroska";
  return packetStrideOf(head) === undefined ? undefined : "transport";
}

/** Whether the body of `ftyp` names a format of still pictures, which has the same boxes as a video. */
export function isPictureBrand(brands: Uint8Array): boolean {
  return /^(hei[cx]|mif1|avif|jp[2x] |jxl )$/.test(String.fromCharCode(...brands.subarray(0, 4)));
}

/** Undefined if the content is not a video, or its header cannot be read. */
export async function parseVideo(read: ReadRange, options?: Mp4Options): Promise<Video | undefined> {
  const head = await read(0, 1024);
  const container = containerOf(head);
  const stride = packetStrideOf(head);
  if (container === "mp4") return ifReadableAsync(() => openMp4(read, options));
  if (container === "matroska") return createMatroskaReader(read);
  return stride === undefined ? undefined : openTransport(read, stride);
}
