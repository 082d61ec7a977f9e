/**
 * Reads what a browser needs to play fragmented MP4 segment by segment: the codecs (RFC 6381 §3.3), and each fragment's
 * start time. Boxes are defined in ISO 14496-12, the codecs' own boxes in ISO 14496-15.
 */

/** The parsed initialization segment. */
export interface FragmentedHeader {
  /** "video/mp4; codecs=…" */
  readonly type: string;
  /** Each track's timescale in ticks per second, by track ID. */
  readonly scales: ReadonlyMap<number, number>;
}

interface Box {
  readonly name: string;
  /** The box's content, without its length and name. */
  readonly body: DataView;
}

/** Undefined when the bytes are not such a header. @param header all bytes before the first fragment */
export function readHeader(header: Uint8Array): FragmentedHeader | undefined {
  try {
    const movie = find(boxesOf(viewOf(header)), "moov");
    const tracks = boxesOf(movie).filter(({ name }) => name === "trak");
    const codecs = tracks.map(({ body }) => codecOf(body));
    const isVideo = codecs.some((codec) => !/^(mp4a|opus|fLaC|ac-3|ec-3)/i.test(codec));
    const scales = new Map(tracks.map(({ body }) => [trackOf(body), scaleOf(body)]));
    if (codecs.length === 0 || !find(boxesOf(movie), "mvex")) return undefined;
    return { type: `${isVideo ? "video" : "audio"}/mp4; codecs="${codecs.join(", ")}"`, scales };
  } catch (error) {
    if (error instanceof RangeError) return undefined; // the bytes end inside a box, or a required box is missing
    throw error;
  }
}

/** The box types with which a fragment may begin. */
const beginnings: readonly string[] = ["moof", "styp", "sidx", "emsg", "prft"];

/** The start time of `bytes` in seconds, by the video's own clock; undefined if they do not begin with a fragment. */
export function beginOf(bytes: Uint8Array, header: FragmentedHeader): number | undefined {
  return beginsOf(bytes, header)[0];
}

/** The start time of each fragment in `bytes`, in seconds; empty if they do not begin with a fragment. */
export function beginsOf(bytes: Uint8Array, header: FragmentedHeader): number[] {
  try {
    const boxes = boxesOf(viewOf(bytes));
    if (!beginnings.includes(boxes[0]?.name ?? "")) return [];
    return boxes.filter(({ name }) => name === "moof").map(({ body }) => timeOf(body, header));
  } catch (error) {
    if (error instanceof RangeError) return [];
    throw error;
  }
}

/** @throws RangeError if the fragment does not state its start time */
function timeOf(fragment: DataView, { scales }: FragmentedHeader): number {
  const times = boxesOf(fragment)
    .filter(({ name }) => name === "traf")
    .map(({ body }) => {
      const parts = boxesOf(body);
      const [track, time] = [find(parts, "tfhd").getUint32(4), find(parts, "tfdt")];
      const ticks = time.getUint8(0) === 1 ? Number(time.getBigUint64(4)) : time.getUint32(4);
      return ticks / (scales.get(track) ?? 1);
    });
  if (times.length === 0) throw new RangeError("A fragment is of no track.");
  return Math.min(...times);
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Consecutive boxes; the last may be truncated. */
function boxesOf(view: DataView): Box[] {
  const boxes: Box[] = [];
  for (let at = 0; at + 8 <= view.byteLength; ) {
    const size = view.getUint32(at);
    const isLong = size === 1;
    const length = isLong ? Number(view.getBigUint64(at + 8)) : size || view.byteLength - at;
    const head = isLong ? 16 : 8;
    if (length < head) throw new RangeError("A box is shorter than its head.");
    const name = String.fromCharCode(...[4, 5, 6, 7].map((index) => view.getUint8(at + index)));
    boxes.push({ name, body: part(view, at + head, Math.min(at + length, view.byteLength)) });
    at += length;
  }
  return boxes;
}

function part(view: DataView, from: number, to = view.byteLength): DataView {
  return new DataView(view.buffer, view.byteOffset + from, to - from);
}

/** @throws RangeError when there is none */
function find(boxes: readonly Box[], name: string): DataView {
  const box = boxes.find((one) => one.name === name);
  if (box === undefined) throw new RangeError(`There is no box ${name}.`);
  return box.body;
}

function trackOf(track: DataView): number {
  const header = find(boxesOf(track), "tkhd");
  return header.getUint32(header.getUint8(0) === 1 ? 20 : 12);
}

function scaleOf(track: DataView): number {
  const header = find(boxesOf(find(boxesOf(track), "mdia")), "mdhd");
  return header.getUint32(header.getUint8(0) === 1 ? 20 : 12) || 1;
}

function codecOf(track: DataView): string {
  const media = find(boxesOf(find(boxesOf(track), "mdia")), "minf");
  const samples = find(boxesOf(find(boxesOf(media), "stbl")), "stsd");
  const [entry] = boxesOf(part(samples, 8));
  if (entry === undefined) throw new RangeError("A track names no codec.");
  const { name, body } = entry;
  // The codec's box follows the 78 bytes common to all visual sample entries (ISO 14496-12 §12.1.3).
  if (name === "avc1" || name === "avc3") return `${name}.${hex(find(boxesOf(part(body, 78)), "avcC"), 1, 4)}`;
  if (name === "hvc1" || name === "hev1") return `${name}.${hevcProfile(find(boxesOf(part(body, 78)), "hvcC"))}`;
  if (name === "mp4a") return "mp4a.40.2"; // AAC, to which ffmpeg converts every camera's sound
  return name === "Opus" ? "opus" : name;
}

/** ISO 14496-15 §E.3 */
function hevcProfile(config: DataView): string {
  const first = config.getUint8(1);
  const space = ["", "A", "B", "C"][first >> 6] ?? "";
  const bits = config.getUint32(2).toString(2).padStart(32, "0");
  const compatible = Number.parseInt([...bits].reverse().join(""), 2).toString(16);
  const constraints = hex(config, 6, 12).match(/../g) ?? [];
  while (constraints.at(-1) === "00") constraints.pop();
  const level = `${first & 0x20 ? "H" : "L"}${config.getUint8(12)}`;
  return [`${space}${first & 0x1f}`, compatible, level, ...constraints].join(".");
}

function hex(view: DataView, from: number, to: number): string {
  return Array.from({ length: to - from }, (_, at) =>
    view
      .getUint8(from + at)
      .toString(16)
      .padStart(2, "0"),
  ).join("");
}
