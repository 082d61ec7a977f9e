/** Whether a file may join a recording (docs/format/vault.md, "Sidecars"). Only its content counts, never its name. */
import type { Content } from "../recording/random-access-content.ts";
import { isPacketLog, isPositionsText } from "./is-positions.ts";
import { isSubtitles } from "./is-subtitles.ts";
import { maxTrackBytes } from "./read-tracks.ts";

const headBytes = 1024;
/** MAVLink has a time before each packet. KLV begins with its key. */
const packetLogSignature = /^.{8}[\xfd\xfe]|^\x06\x0e\x2b\x34/s;
const controlCharacter = /[\0-\x08\x0e-\x1f]/;

/** True if all of the content parses as subtitles or as positions. A video or a picture is not read beyond its head. */
export async function isSidecarContent({ size, read }: Content): Promise<boolean> {
  if (size > maxTrackBytes) return false;

  const head = await read(0, Math.min(size, headBytes));
  const mayBePacketLog = packetLogSignature.test(String.fromCharCode(...head));
  if (!mayBePacketLog && controlCharacter.test(decodeText(head.subarray(0, head.length & ~1)))) return false;

  const content = size === head.length ? head : await read(0, size);
  if (mayBePacketLog && isPacketLog(content)) return true;

  const text = decodeText(content);
  return !controlCharacter.test(text) && (isSubtitles(text) || isPositionsText(text, content));
}

/** Removes the zeros that a camera leaves at the end of a file that it could not close. */
function decodeText(bytes: Uint8Array): string {
  const encoding = { 255: "utf-16le", 254: "utf-16be" }[bytes[0] ?? 0] ?? "utf-8";
  const text = new TextDecoder(encoding).decode(bytes);
  let end = text.length;
  while (text[end - 1] === "\0") end -= 1;
  return text.slice(0, end).trim();
}
