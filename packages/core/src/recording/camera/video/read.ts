/** Finds the video in a file, by the file's first bytes. */
import { encodeHex } from "../../../bytes.ts";
import type { Content } from "../../content.ts";
import { readMatroska } from "./matroska.ts";
import { readMp4 } from "./mp4.ts";
import { readElementary, readTransportStream } from "./stream.ts";
import type { Video } from "./video.ts";

/** Undefined when the file has no H.264 or H.265 in MP4, MOV, Matroska, MPEG-TS or as a raw stream. */
export async function readVideo(content: Content): Promise<Video | undefined> {
  const head = await content.read(0, Math.min(189, content.size));
  const start = encodeHex(head.subarray(0, 8));
  if (start.endsWith("66747970")) return readMp4(content); // "ftyp"
  if (start.startsWith("1a45dfa3")) return readMatroska(content);
  if (head[0] === 0x47 && head[188] === 0x47) return readTransportStream(content);
  return /^(00)?000001/.test(start) ? readElementary(content, head) : undefined;
}
