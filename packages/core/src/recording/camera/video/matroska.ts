/** The video of a Matroska file (RFC 9559), as Axis's cameras write it to their memory cards. */
import type { Content } from "../../content.ts";
import { lengthSizeOf, mostBytes, unitsIn, type Video } from "./video.ts";

const id = { track: 0xae, number: 0xd7, codec: 0x86, configuration: 0x63a2, simpleBlock: 0xa3, block: 0xa1 } as const;
const cluster = 0x1f43b675;
/** Segment, Tracks, TrackEntry, Cluster and BlockGroup: their children are read as if there were no nesting. */
const parents = new Set([0x18538067, 0x1654ae6b, id.track, cluster, 0xa0]);
const codecs = new Map<string, Video["codec"]>([
  ["V_MPEG4/ISO/AVC", "H.264"],
  ["V_MPEGH/ISO/HEVC", "H.265"],
]);

interface Element {
  readonly name: number;
  /** Reads the element's body; empty if it is too large. */
  read(): Promise<Uint8Array>;
}

/** Undefined when the file has no H.264 or H.265 track. */
export async function readMatroska(content: Content): Promise<Video | undefined> {
  const tracks: Map<number, Uint8Array>[] = [];
  for await (const { name, read } of elementsOf(content)) {
    if (name === cluster) break;
    if (name === id.track) tracks.push(new Map());
    if (name === id.number || name === id.codec || name === id.configuration) tracks.at(-1)?.set(name, await read());
  }
  for (const track of tracks) {
    const codec = codecs.get(new TextDecoder().decode(track.get(id.codec)).replace(/\0+$/, ""));
    if (codec === undefined) continue;
    const lengthSize = lengthSizeOf(codec, track.get(id.configuration));
    return { codec, units: unitsOf(content, numberOf(track.get(id.number) ?? []), lengthSize) };
  }
  return undefined;
}

/** §10: a block has its track's number, a time of two bytes and a byte of flags before the frame. */
async function* unitsOf(content: Content, track: number, lengthSize: number): AsyncGenerator<Uint8Array> {
  for await (const { name, read } of elementsOf(content)) {
    if (name !== id.simpleBlock && name !== id.block) continue;
    const block = await read();
    const { value, length } = variableAt(block, 0);
    if (value === track) yield* unitsIn(block.subarray(length + 3), lengthSize);
  }
}

/** RFC 8794 §4 to §6: a name and a size, each of variable length. A parent's size is not needed, and may be unknown. */
async function* elementsOf(content: Content): AsyncGenerator<Element> {
  for (let at = 0; at < content.size; ) {
    const head = await content.read(at, Math.min(at + 12, content.size));
    const nameLength = variableAt(head, 0).length;
    const size = variableAt(head, nameLength);
    if (nameLength > 4 || size.length > 8) return;
    const name = numberOf(head.subarray(0, nameLength));
    const from = Math.min(at + nameLength + size.length, content.size);
    const to = parents.has(name) ? from : Math.min(from + size.value, content.size);
    yield { name, read: async () => (to - from > mostBytes ? new Uint8Array() : content.read(from, to)) };
    at = to;
  }
}

/** Reads a variable-length integer. The position of its first set bit gives its length in bytes. */
function variableAt(bytes: Uint8Array, at: number): { readonly value: number; readonly length: number } {
  const first = bytes[at] ?? 0;
  const length = Math.clz32(first) - 23;
  return { value: numberOf([first & (0xff >> length), ...bytes.subarray(at + 1, at + length)]), length };
}

function numberOf(bytes: Iterable<number>): number {
  return [...bytes].reduce((sum, byte) => sum * 256 + byte, 0);
}
