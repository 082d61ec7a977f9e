/** Reads the length that a media container declares, to distinguish a stalled copy from a finished one. */
import type { Content } from "@attestry/core";
import {
  boundedReaderOf,
  fragmentBoxTypes,
  ifReadable,
  maxBoxHeaderLength,
  packetLength,
  readElementHeader,
  readTopLevelBoxes,
  syncByte,
} from "@attestry/core/internal/media";
import { headerLength } from "./fragments.ts";

type Container = "mp4" | "riff" | "matroska" | "transport stream";

/** A QuickTime file may begin with any of these atoms. An MP4 file (ISO 14496-12 §4.3) begins with `ftyp`. */
const firstBoxes: ReadonlySet<string> = new Set(["ftyp", "moov", "mdat", "wide"]);

/** Boxes that may follow a video's index and samples. Other bytes there are taken for a camera's own trailer. */
const laterBoxes: ReadonlySet<string> = new Set([
  ...fragmentBoxTypes,
  "moov",
  "mdat",
  "mfra",
  "meta",
  "udta",
  "uuid",
  "free",
]);

/** The length that a program writes if it cannot go back to the header, as when it writes to a pipe. */
const unknownRiffLength = 0xffff_ffff;

/** More than the uncompressed sound that follows a video's last picture. */
const maxBlankBytes = 1024 * 1024;
/** No compressed picture or sound ends with this many zeros. */
const minBlankBytes = 512;

const fourCcAt = (bytes: Uint8Array, offset: number): string =>
  String.fromCharCode(...bytes.subarray(offset, offset + 4));

function containerOf(head: Uint8Array): Container | undefined {
  if (firstBoxes.has(fourCcAt(head, 4))) return "mp4";
  if (fourCcAt(head, 0) === "RIFF") return "riff";
  if (fourCcAt(head, 0) === "\x1aE\xdf\xa3") return "matroska";
  return strideOf(head) === undefined ? undefined : "transport stream";
}

/**
 * The distance between a transport stream's packets. AVCHD puts four bytes before each. The sync byte is the letter G,
 * so two packets alone would often be found in a text such as a GPS log.
 */
function strideOf(head: Uint8Array): number | undefined {
  return [packetLength, packetLength + 4].find((stride) => {
    const syncOffsets = [1, 2, 3, 4, 5].map((count) => count * stride - packetLength);
    return syncOffsets.every((offset, index) => head[offset] === syncByte || (index >= 2 && offset >= head.length));
  });
}

/**
 * Whether files of this format are only appended to, so that they can be signed while they grow. Other formats write
 * their index or length only when the file is finished.
 */
export function isAppendOnly(head: Uint8Array): boolean {
  const container = containerOf(head);
  if (container === "mp4") return (headerLength(head) ?? 0) > 0;
  return head.length >= maxBoxHeaderLength && (container === undefined || container === "transport stream");
}

/** Whether the container declares more bytes than the file has. False for a format that declares no length. */
export async function isTruncated(content: Content): Promise<boolean> {
  const head = await content.read(0, Math.min(content.size, 1024));
  switch (containerOf(head)) {
    case "mp4":
      return areBoxesTruncated(content);
    case "riff": {
      if (head.length < 8) return true;
      const length = new DataView(head.buffer, head.byteOffset).getUint32(4, true);
      return length !== unknownRiffLength && 8 + length > content.size;
    }
    case "matroska":
      return matroskaSegmentEndOf(head) > content.size;
    case "transport stream": {
      // A copy whose full length was preallocated ends with zeros.
      const lastPacketOffset = content.size - packetLength;
      return (
        content.size % (strideOf(head) as number) !== 0 ||
        (await content.read(lastPacketOffset, lastPacketOffset + 1))[0] !== syncByte
      );
    }
    case undefined:
      return false;
  }
}

/**
 * A video is complete once it has its index (`moov`) and its samples; a picture, once it has `meta`. Some cameras
 * append data that is not a box.
 */
async function areBoxesTruncated(content: Content): Promise<boolean> {
  const types = new Set<string>();
  const hasParts = (): boolean => types.has("mdat") && (types.has("moov") || types.has("meta"));
  for await (const { type, end } of readTopLevelBoxes(boundedReaderOf(content), 0)) {
    if (Number.isFinite(end) && end > content.size) return !hasParts() || laterBoxes.has(type);
    types.add(type);
  }
  return !hasParts();
}

/**
 * Whether an MP4 file's last box has samples and ends with zeros. That is how a copy looks that was given its full
 * length first, and was not finished. Uncompressed silence is zeros too, so they must fill a tenth of the samples, or 1 MiB.
 */
export async function endsWithBlankSamples(content: Content): Promise<boolean> {
  if (containerOf(await content.read(0, Math.min(content.size, 256))) !== "mp4") return false;
  let samples: { readonly bodyOffset: number; readonly end: number } | undefined;
  for await (const box of readTopLevelBoxes(boundedReaderOf(content), 0))
    samples = box.type === "mdat" ? box : undefined;
  if (samples === undefined) return false;

  const end = Math.min(samples.end, content.size);
  const length = end - samples.bodyOffset;
  const blankBytes = Math.min(maxBlankBytes, Math.max(minBlankBytes, Math.floor(length / 10)));
  return length >= blankBytes && (await content.read(end - blankBytes, end)).every((byte) => byte === 0);
}

/** The end of the element after the EBML header (RFC 8794 §4, §6); 0 where its size is unknown, as in a live stream. */
function matroskaSegmentEndOf(head: Uint8Array): number {
  const endOf = (elementOffset: number): number => {
    const parsedElement = ifReadable(() => readElementHeader(head, elementOffset));
    return parsedElement === undefined || parsedElement.isUnknownSize
      ? 0
      : elementOffset + parsedElement.headerLength + parsedElement.length;
  };
  const segmentOffset = endOf(0);
  return segmentOffset && endOf(segmentOffset);
}
