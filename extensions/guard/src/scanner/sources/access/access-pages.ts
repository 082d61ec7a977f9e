/**
 * What the library for Access files does not read, or not exactly: primary keys, moved rows, and some types of values.
 * Microsoft publishes no format. The offsets are those of MDB Tools' description (HACKING.md).
 */

interface JetFormat {
  readonly pageSize: number;
  /** In a data page: where its number of rows is. The rows' offsets follow. */
  readonly rowCountOffset: number;
  /** In a table's definition: where its numbers of columns, indexes and stored indexes are, and where its lists begin. */
  readonly countsOffset: number;
  readonly listsOffset: number;
  /** The sizes of the lists' entries, and of a name's length. */
  readonly entrySizes: Readonly<Record<"statistics" | "column" | "name" | "stored" | "index", number>>;
  /** The bytes with which Jet 4 begins each column and index. */
  readonly prefixBytes: number;
}

const jet3: JetFormat = {
  pageSize: 2048,
  rowCountOffset: 8,
  countsOffset: 25,
  listsOffset: 43,
  prefixBytes: 0,
  entrySizes: { statistics: 8, column: 18, name: 1, stored: 39, index: 20 },
};
const jet4: JetFormat = {
  pageSize: 4096,
  rowCountOffset: 12,
  countsOffset: 45,
  listsOffset: 63,
  prefixBytes: 4,
  entrySizes: { statistics: 12, column: 25, name: 2, stored: 52, index: 28 },
};

const formatOf = (file: Buffer): JetFormat => (file[0x14] === 0 ? jet3 : jet4);

export function isAccessFile(file: Buffer): boolean {
  return /^Standard (Jet|ACE) DB/.test(file.toString("latin1", 4, 20));
}

/** Page 2 defines the catalogue, and begins with these bytes unless the pages are encrypted. */
export function isEncrypted(file: Buffer): boolean {
  const offset = 2 * formatOf(file).pageSize;
  return file.length > offset + 2 && file.readUInt16BE(offset) !== 0x0201;
}

const memoType = 12;
const hiddenFlag = 0x8000;
const pointerFlag = 0x4000;
const offsetMask = 0x1fff;

/**
 * Prepares a private copy for the library. A row that outgrows its place moves, is hidden, and leaves a pointer behind.
 * The library reads every hidden row, also one whose pointer was deleted: so those are marked to be skipped. It also
 * takes the flags of deleted long values for part of their offsets: so those are cleared.
 */
export function markDeadRows(file: Buffer): void {
  const { pageSize, rowCountOffset } = formatOf(file);
  const slotOf = (page: number, row: number): number => page * pageSize + rowCountOffset + 2 + 2 * row;
  const movedSlots: Set<number> = new Set();
  const pointers: number[] = [];
  for (let page = 1; (page + 1) * pageSize <= file.length; page++) {
    if (file[page * pageSize] !== 1) continue;
    const hasLongValues = file.toString("latin1", page * pageSize + 4, page * pageSize + 8) === "LVAL";
    const rows = Math.min(file.readUInt16LE(page * pageSize + rowCountOffset), (pageSize - rowCountOffset - 2) / 2);
    for (let row = 0; row < rows; row++) {
      const slot = slotOf(page, row);
      const value = file.readUInt16LE(slot);
      if (hasLongValues) file.writeUInt16LE(value & offsetMask, slot);
      else if (value & hiddenFlag) movedSlots.add(slot);
      else if (value & pointerFlag) pointers.push(slot);
    }
  }
  for (const slot of pointers) {
    const target = file.readUInt32LE(slot - (slot % pageSize) + (file.readUInt16LE(slot) & offsetMask));
    const next = slotOf(target >>> 8, target & 0xff);
    if (movedSlots.delete(next) && file.readUInt16LE(next) & pointerFlag) pointers.push(next);
  }
  for (const slot of movedSlots) file.writeUInt16LE(file.readUInt16LE(slot) | pointerFlag, slot);
}

export interface JetTableDefinition {
  /** The codes of the columns' types, in the order of the columns' numbers; 0 for a calculated column. */
  readonly typeCodes: readonly number[];
  /** The primary key, as positions in that order. */
  readonly key: readonly number[];
}

/**
 * Reads the definition of the table at that page, and gives its columns the types as which the library is to read them.
 * Call it once for a table.
 * @throws RangeError for a damaged definition
 */
export function prepareTable(
  file: Buffer,
  page: number,
  readTypeOf: (type: number) => number | undefined,
): JetTableDefinition {
  const { pageSize, countsOffset, listsOffset, entrySizes, prefixBytes } = formatOf(file);
  const pages = new Map<number, Buffer>();
  for (let next = page; next !== 0; next = file.readUInt32LE(next * pageSize + 4)) {
    if (pages.has(next)) throw new RangeError("a table's definition has no end");
    pages.set(next, file.subarray(next * pageSize + (next === page ? 0 : 8), (next + 1) * pageSize));
  }
  const table = Buffer.concat([...pages.values()]);
  const columnCount = table.readUInt16LE(countsOffset);
  const indexCount = table.readUInt32LE(countsOffset + 2);
  const storedIndexCount = table.readUInt32LE(countsOffset + 6);
  let offset = listsOffset + storedIndexCount * entrySizes.statistics;
  const columnDefinitions = Array.from({ length: columnCount }, (_, i) => {
    const columnOffset = offset + i * entrySizes.column;
    const isCalculated = prefixBytes > 0 && (table.readUInt8(columnOffset + 16) & 0xc0) === 0xc0;
    const type = isCalculated && table[columnOffset] !== memoType ? 0 : table.readUInt8(columnOffset);
    table[columnOffset] = readTypeOf(type) ?? type;
    return { type, number: table.readUInt16LE(columnOffset + prefixBytes + 1) };
  }).sort((a, b) => a.number - b.number);
  let copiedBytes = 0;
  for (const part of pages.values()) copiedBytes += table.copy(part, 0, copiedBytes);
  offset += columnCount * entrySizes.column;
  for (const _ of columnDefinitions) offset += entrySizes.name + table.readUIntLE(offset, entrySizes.name);
  const key: number[] = [];
  for (let i = 0; i < indexCount && key.length === 0; i++) {
    const indexOffset = offset + storedIndexCount * entrySizes.stored + i * entrySizes.index + prefixBytes;
    if (table.readUInt8(indexOffset + 19) !== 1) continue;
    const keyPartsOffset = offset + table.readUInt32LE(indexOffset + 4) * entrySizes.stored + prefixBytes;
    for (let part = 0; part < 10; part++)
      key.push(columnDefinitions.findIndex(({ number }) => number === table.readUInt16LE(keyPartsOffset + 3 * part)));
  }
  return { typeCodes: columnDefinitions.map(({ type }) => type), key: key.filter((position) => position >= 0) };
}
