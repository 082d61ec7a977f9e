/**
 * Finds the manifest store in a file: it is in a box of its own in MP4 and related formats (C2PA 2.2 §A.5), and in
 * APP11 segments in JPEG (§A.3.1).
 */
import { concatBytes, encodeHex } from "../../../bytes.ts";
import type { AttestryError } from "../../../errors.ts";
import { maxBoxHeaderLength, readBoxHeader } from "../../../media/boxes.ts";
import type { Content } from "../../random-access-content.ts";
import { type BoxRange, walkBoxRanges } from "./box-ranges.ts";
import { malformedEvidence, parseSuperbox, type Superbox } from "./jumbf.ts";

export interface ManifestStore {
  readonly superbox: Superbox;
  readonly format: "MP4" | "JPEG";
  /** Where the box or the JPEG segments begin. */
  readonly from: number;
  readonly to: number;
}

/**
 * The largest store. It is generous because a store includes thumbnails and the manifests of the content's source
 * files.
 */
const maxStoreBytes = 64 * 1024 * 1024;

/** Undefined when the file has none. @throws MALFORMED_EVIDENCE */
export async function findManifestStore(content: Content): Promise<ManifestStore | undefined> {
  const head = await content.read(0, Math.min(maxBoxHeaderLength, content.size));
  if (readBoxHeader(head)?.type === "ftyp") return findStoreInMp4(content);
  return head[0] === 0xff && head[1] === 0xd8 ? findStoreInJpeg(content) : undefined;
}

const c2paUuid = "d8fec3d61b0e483c92975828877ec481";

/** Whether the box is one of C2PA's: the store, or what belongs to it. */
export async function isC2paBox(content: Content, { type, from, headerLength, to }: BoxRange): Promise<boolean> {
  const uuidOffset = from + headerLength;
  return (
    type === "uuid" && to >= uuidOffset + 16 && encodeHex(await content.read(uuidOffset, uuidOffset + 16)) === c2paUuid
  );
}

async function findStoreInMp4(content: Content): Promise<ManifestStore | undefined> {
  const stores: ManifestStore[] = [];
  for await (const range of walkBoxRanges(content, 0, content.size)) {
    if (range.type === "mdat" || range.type === "moof") break; // §A.5.3: the manifest box precedes the media data
    if (!(await isC2paBox(content, range))) continue;
    const { from, to } = range;
    const start = from + range.headerLength + 20; // after the identifier, version and flags
    const purposeBytes = await content.read(Math.min(start, to), Math.min(start + 16, to));
    const purpose = String.fromCharCode(...purposeBytes.subarray(0, Math.max(0, purposeBytes.indexOf(0))));
    if (purpose === "merkle") continue;
    if (purpose !== "manifest") throw malformedEvidence(`They are in a part "${purpose}", which is not read here.`);
    // skips the eight-byte offset of the first Merkle box
    const superbox = parseStore(await readPart(content, start + purpose.length + 9, to));
    stores.push({ superbox, format: "MP4", from, to });
  }
  if (stores.length > 1) throw malformedEvidence("There are several of them.");
  return stores[0];
}

async function readPart(content: Content, from: number, to: number): Promise<Uint8Array> {
  if (to - from > maxStoreBytes) throw tooLongError();
  return content.read(Math.min(from, to), to);
}

function tooLongError(): AttestryError {
  return malformedEvidence(`They have more than ${maxStoreBytes / 1024 / 1024} MiB.`);
}

/** Parses the store's box, which may be padded with zeros. */
function parseStore(bytes: Uint8Array): Superbox {
  const header = readBoxHeader(bytes.subarray(0, maxBoxHeaderLength));
  if (header?.type !== "jumb" || header.length < header.header || header.length > bytes.length)
    throw malformedEvidence("They are cut off.");
  const store = parseSuperbox(bytes.subarray(header.header, header.length));
  if (store.type !== "c2pa" || store.label !== "c2pa") throw malformedEvidence("They are not a manifest store.");
  return store;
}

/** The bytes in each segment before its part of the box: marker, length, "JP", box number, part number. */
const segmentHeaderLength = 12;

/** Limit on JPEG segments. A store of the maximum size needs a thousand, and the file's other data only a few. */
const maxSegments = 5000;

async function findStoreInJpeg(content: Content): Promise<ManifestStore | undefined> {
  const parts: { readonly from: number; readonly to: number; readonly body: Uint8Array }[] = [];
  let storeBoxId: string | undefined;
  let segmentCount = 0;
  for (let from = 2; from + 4 <= content.size;) {
    const [marker = 0, kind = 0, high = 0, low = 0] = await content.read(from, from + 4);
    if (++segmentCount > maxSegments) throw malformedEvidence(`The file has more than ${maxSegments} segments.`);
    if (marker === 0xff && kind === 0xff) {
      from += 1; // padding
      continue;
    }
    // the picture itself begins, or this is not a JPEG
    if (marker !== 0xff || kind === 0xda || kind === 0xd9) break;
    const to = from + 2 + high * 256 + low;
    if (kind === 0xeb && to >= from + segmentHeaderLength + 8 && to <= content.size) {
      const bytes = await content.read(from, to);
      const boxId = encodeHex(bytes.subarray(4, 8));
      storeBoxId ??= isStoreSegment(bytes) ? boxId : undefined;
      if (storeBoxId === boxId) parts.push({ from, to, body: bytes.subarray(segmentHeaderLength) });
    }
    from = to;
  }
  const first = parts[0];
  const last = parts.at(-1);
  if (first === undefined || last === undefined) return undefined;
  if (parts.some(({ from }, i) => i > 0 && from !== parts[i - 1]?.to))
    throw malformedEvidence("Their parts are not contiguous.");
  // each part repeats the header of the box
  const headerLength = readBoxHeader(first.body.subarray(0, maxBoxHeaderLength))?.header ?? 8;
  if (last.to - first.from > maxStoreBytes) throw tooLongError();
  const bytes = concatBytes(first.body, ...parts.slice(1).map(({ body }) => body.subarray(headerLength)));
  return { superbox: parseStore(bytes), format: "JPEG", from: first.from, to: last.to };
}

/** Whether the segment starts with "JP", followed by a box whose description has the type `c2pa`. */
function isStoreSegment(segment: Uint8Array): boolean {
  const text = String.fromCharCode(...segment.subarray(4, 48));
  return text.startsWith("JP") && text.includes("jumb") && text.includes("jumdc2pa");
}
