/**
 * Finds the main picture of a HEIF file (ISO 23008-12), such as a phone's HEIC photo. Its tiles are frames of a video
 * codec, which ffmpeg decodes; before version 7.1 it cannot find them itself.
 */
import { concatBytes } from "../bytes.ts";
import { type Box, boxesIn, findSingleBox, readBoxBody, readTopLevelBoxes, requireSingleBox } from "./boxes.ts";
import { ifReadableAsync, type ReadRange, readUintBE, UnreadableError } from "./media.ts";

export interface HeifPicture {
  readonly codec: "hevc" | "av1";
  readonly columns: number;
  readonly rows: number;
  /** Of the picture before the transforms. The tiles may reach beyond it. */
  readonly width: number;
  readonly height: number;
  /** In order. `turn`: a quarter, counter-clockwise. */
  readonly transforms: readonly ("turn" | "flip-vertically" | "flip-horizontally")[];
  /** The tiles, row by row, as a bare stream of the codec. */
  bytes(): AsyncGenerator<Uint8Array>;
}

interface ItemLocation {
  /** Whether the offsets are in the box `idat`, and not in the file. */
  readonly isInline: boolean;
  readonly extents: readonly { readonly from: number; readonly to: number }[];
}

const startCode = Uint8Array.of(0, 0, 0, 1);
const av1TemporalDelimiter = Uint8Array.of(0x12, 0);
const maxItemBytes = 200_000_000;

/** Undefined if the file has no main picture that can be read. */
export function readHeifPicture(read: ReadRange): Promise<HeifPicture | undefined> {
  return ifReadableAsync(async () => {
    for await (const box of readTopLevelBoxes(read, 0))
      if (box.type === "meta") return parseMainPicture((await readBoxBody(read, box)).subarray(4), read);
    return undefined;
  });
}

async function parseMainPicture(meta: Uint8Array, read: ReadRange): Promise<HeifPicture> {
  const primary = createFieldReader(requireSingleBox(meta, "pitm"));
  const id = primary.next(primary.version === 0 ? 2 : 4);
  const locations = parseLocations(requireSingleBox(meta, "iloc"));
  const properties = parseProperties(requireSingleBox(meta, "iprp"));
  const propertyOf = (item: number, type: string) => properties.get(item)?.find((box) => box.type === type)?.body;
  async function readItem(item: number): Promise<Uint8Array> {
    const { isInline, extents = [] } = locations.get(item) ?? {};
    if (extents.reduce((sum, { from, to }) => sum + to - from, 0) > maxItemBytes) return new Uint8Array();
    const parts = await Array.fromAsync(extents, ({ from, to }) =>
      isInline ? (findSingleBox(meta, "idat") ?? new Uint8Array()).subarray(from, to) : read(from, to),
    );
    return concatBytes(...parts);
  }

  const gridTiles = parseDerivation(findSingleBox(meta, "iref"), id);
  const tiles = gridTiles ?? [id];
  const grid = gridTiles && (await readItem(id));
  const [rows = 1, columns = 1] = grid ? [2, 3].map((offset) => readUintBE(grid, offset, 1) + 1) : [];
  const codec = propertyOf(tiles[0] ?? 0, "hvcC") ? "hevc" : "av1";
  const headers = tiles.map((tile) => {
    const settings = propertyOf(tile, codec === "hevc" ? "hvcC" : "av1C");
    if (settings === undefined) throw new UnreadableError();
    return codec === "hevc" ? parseHevcSettings(settings) : { bytes: av1TemporalDelimiter, lengthSize: 0 };
  });
  if (tiles.length !== rows * columns) throw new UnreadableError();
  const size = createFieldReader(propertyOf(id, "ispe") ?? new Uint8Array());
  return {
    codec,
    columns,
    rows,
    width: size.next(4),
    height: size.next(4),
    transforms: (properties.get(id) ?? []).flatMap(transformsOf),
    async *bytes() {
      for (const [index, { bytes, lengthSize }] of headers.entries()) {
        const data = await readItem(tiles[index] as number);
        yield bytes;
        yield* lengthSize === 0 ? [data] : withStartCodes(data, lengthSize);
      }
    },
  };
}

/** §6.5.10, §6.5.12 */
function transformsOf({ type, body: [value = 0] }: Box): HeifPicture["transforms"] {
  if (type === "irot") return Array.from({ length: value & 3 }, () => "turn");
  if (type === "imir") return [value & 1 ? "flip-horizontally" : "flip-vertically"];
  return [];
}

/** Reads the numbers of a box one after another, from behind its version and flags. */
function createFieldReader(body: Uint8Array, start = 4) {
  let offset = start;
  return {
    version: readUintBE(body, 0, 1),
    next(length: number): number {
      offset += length;
      return readUintBE(body, offset - length, length);
    },
    nextBytes(length: number): Uint8Array {
      offset += length;
      return body.subarray(offset - length, offset);
    },
  };
}

/** ISO 14496-12 §8.11.3 */
function parseLocations(body: Uint8Array): Map<number, ItemLocation> {
  const { version, next } = createFieldReader(body);
  const sizes = next(2);
  const [offsetSize = 0, lengthSize = 0, baseSize = 0, indexSize = 0] = [12, 8, 4, 0].map((bit) => (sizes >> bit) & 15);
  if (lengthSize === 0) throw new UnreadableError();
  const idSize = version < 2 ? 2 : 4;
  const locations = new Map<number, ItemLocation>();
  for (let count = next(idSize); count > 0; count--) {
    const id = next(idSize);
    const isInline = version > 0 && (next(2) & 15) === 1;
    next(2); // the file that has the data: only this one is read
    const base = next(baseSize);
    const extents = Array.from({ length: next(2) }, () => {
      if (version > 0) next(indexSize);
      const from = base + next(offsetSize);
      return { from, to: from + next(lengthSize) };
    });
    locations.set(id, { isInline, extents });
  }
  return locations;
}

/** Each item's properties, in their order (§9.3). */
function parseProperties(body: Uint8Array): Map<number, Box[]> {
  const boxes = boxesIn(requireSingleBox(body, "ipco"));
  const associations = requireSingleBox(body, "ipma");
  const { version, next } = createFieldReader(associations);
  const isWide = (readUintBE(associations, 3, 1) & 1) === 1;
  const properties = new Map<number, Box[]>();
  for (let count = next(4); count > 0; count--) {
    const id = next(version === 0 ? 2 : 4);
    const indexes = Array.from({ length: next(1) }, () => (isWide ? next(2) & 0x7fff : next(1) & 0x7f));
    properties.set(
      id,
      indexes.flatMap((index) => boxes[index - 1] ?? []),
    );
  }
  return properties;
}

/** The items that a picture is made of; undefined if it is coded itself (ISO 14496-12 §8.11.12). */
function parseDerivation(references: Uint8Array | undefined, id: number): number[] | undefined {
  if (references === undefined) return undefined;
  const idSize = references[0] === 0 ? 2 : 4;
  for (const { body } of boxesIn(references.subarray(4)).filter(({ type }) => type === "dimg")) {
    const { next } = createFieldReader(body, 0);
    if (next(idSize) === id) return Array.from({ length: next(2) }, () => next(idSize));
  }
  return undefined;
}

/** ISO 14496-15 §8.3.3.1 */
function parseHevcSettings(body: Uint8Array): { readonly bytes: Uint8Array; readonly lengthSize: number } {
  const { next, nextBytes } = createFieldReader(body, 21);
  const lengthSize = (next(1) & 3) + 1;
  const units: Uint8Array[] = [];
  for (let lists = next(1); lists > 0; lists--) {
    next(1); // the units' type, which each repeats
    for (let count = next(2); count > 0; count--) units.push(concatBytes(startCode, nextBytes(next(2))));
  }
  return { bytes: concatBytes(...units), lengthSize };
}

function* withStartCodes(data: Uint8Array, lengthSize: number): Generator<Uint8Array> {
  for (let offset = 0; offset + lengthSize < data.length;) {
    const end = offset + lengthSize + readUintBE(data, offset, lengthSize);
    yield concatBytes(startCode, data.subarray(offset + lengthSize, end));
    offset = end;
  }
}
