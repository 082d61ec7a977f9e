/** Reads the length that a media container declares, to distinguish a stalled copy from a finished one. */
import type { Content } from "@attestry/core";
import { boxHeader, readHeader } from "@attestry/core/camera";
import { headerLength } from "./fragments.ts";

type Container = "mp4" | "riff" | "matroska" | "transport stream";

/** Bytes of a transport stream's packet (ISO 13818-1 §2.4.3.2). */
const packetLength = 188;
const syncByte = 0x47;
/** A QuickTime file may begin with any of these atoms. An MP4 file (ISO 14496-12 §4.3) begins with `ftyp`. */
const firstBoxes: ReadonlySet<string> = new Set(["ftyp", "moov", "mdat", "wide"]);

const textOf = (bytes: Uint8Array, from: number): string => String.fromCharCode(...bytes.subarray(from, from + 4));

function containerOf(head: Uint8Array): Container | undefined {
  if (firstBoxes.has(textOf(head, 4))) return "mp4";
  if (textOf(head, 0) === "RIFF") return "riff";
  if (textOf(head, 0) === "\x1aE\xdf\xa3") return "matroska";
  return strideOf(head) === undefined ? undefined : "transport stream";
}

/** The distance between a transport stream's packets. AVCHD puts four bytes before each. */
function strideOf(head: Uint8Array): number | undefined {
  return [packetLength, packetLength + 4].find((stride) =>
    [stride, 2 * stride].every((end) => head[end - packetLength] === syncByte),
  );
}

/**
 * Whether files of this format are only appended to, so that they can be signed while they grow. Other formats write
 * their index or length only when the file is finished.
 */
export function isAppendOnly(head: Uint8Array): boolean {
  const container = containerOf(head);
  if (container === "mp4") return (headerLength(head) ?? 0) > 0;
  return head.length >= boxHeader && (container === undefined || container === "transport stream");
}

/** Whether the container declares more bytes than the file has. False for a format that declares no length. */
export async function endsEarly(content: Content): Promise<boolean> {
  const head = await content.read(0, Math.min(content.size, 256));
  switch (containerOf(head)) {
    case "mp4":
      return boxesEndEarly(content);
    case "riff":
      return head.length < 8 || 8 + new DataView(head.buffer, head.byteOffset).getUint32(4, true) > content.size;
    case "matroska":
      return segmentEnd(head) > content.size;
    case "transport stream": {
      // A copy whose full length was preallocated ends with zeros.
      const last = content.size - packetLength;
      return content.size % (strideOf(head) as number) !== 0 || (await content.read(last, last + 1))[0] !== syncByte;
    }
    case undefined:
      return false;
  }
}

/**
 * A video is complete once it has its index (`moov`) and its samples; a picture, once it has `meta`. Some cameras
 * append data that is not a box.
 */
async function boxesEndEarly({ size, read }: Content): Promise<boolean> {
  const types = new Set<string>();
  for (let at = 0; at < size; ) {
    const box = readHeader(await read(at, Math.min(size, at + boxHeader)));
    if (box === undefined || !/^[\x20-\x7e]{4}$/.test(box.type)) break;
    if (at + box.length > size) return true;
    types.add(box.type);
    at = box.length === 0 ? size : at + box.length;
  }
  return !types.has("mdat") || !(types.has("moov") || types.has("meta"));
}

/** The end of the element after the EBML header (RFC 8794 §4, §6); 0 where its size is unknown, as in a live stream. */
function segmentEnd(head: Uint8Array): number {
  const endOf = (element: number): number => {
    const at = element + 4; // both elements have an id of four bytes
    const first = head[at] ?? 0;
    const width = Math.clz32(first) - 23;
    if (width > 8 || at + width > head.length) return 0;
    const mask = 0xff >> width;
    const rest = head.subarray(at + 1, at + width);
    if ((first & mask) === mask && rest.every((byte) => byte === 0xff)) return 0;
    return at + width + rest.reduce((sum, byte) => sum * 256 + byte, first & mask);
  };
  const segment = endOf(0);
  return segment && endOf(segment);
}
