/**
 * What the library for Access files does not read, or not exactly: primary keys, moved rows, and some types of values.
 * Microsoft publishes no format. The offsets are those of MDB Tools' description (HACKING.md).
 */

interface Format {
  readonly pageSize: number;
  /** In a data page: where its number of rows is. The rows' offsets follow. */
  readonly rowCount: number;
  /** In a table's definition: where its numbers of columns, indexes and stored indexes are, and where its lists begin. */
  readonly counts: number;
  readonly lists: number;
  /** The sizes of the lists' entries, and of a name's length. */
  readonly sizes: Readonly<Record<"statistics" | "column" | "name" | "stored" | "index", number>>;
  /** The bytes with which Jet 4 begins each column and index. */
  readonly lead: number;
}

const jet3: Format = {
  ...{ pageSize: 2048, rowCount: 8, counts: 25, lists: 43, lead: 0 },
  sizes: { statistics: 8, column: 18, name: 1, stored: 39, index: 20 },
};
const jet4: Format = {
  ...{ pageSize: 4096, rowCount: 12, counts: 45, lists: 63, lead: 4 },
  sizes: { statistics: 12, column: 25, name: 2, stored: 52, index: 28 },
};

const formatOf = (file: Buffer): Format => (file[0x14] === 0 ? jet3 : jet4);

export function isAccessFile(file: Buffer): boolean {
  return /^Standard (Jet|ACE) DB/.test(file.toString("latin1", 4, 20));
}

/** Page 2 defines the catalogue, and begins with these bytes unless the pages are encrypted. */
export function isEncrypted(file: Buffer): boolean {
  const at = 2 * formatOf(file).pageSize;
  return file.length > at + 2 && file.readUInt16BE(at) !== 0x0201;
}

const memo = 12;
const [hidden, pointer, offsetMask] = [0x8000, 0x4000, 0x1fff];

/**
 * Prepares a private copy for the library. A row that outgrows its place moves, is hidden, and leaves a pointer behind.
 * The library reads every hidden row, also one whose pointer was deleted: so those are marked to be skipped. It also
 * takes the flags of deleted long values for part of their offsets: so those are cleared.
 */
export function markDeadRows(file: Buffer): void {
  const { pageSize, rowCount } = formatOf(file);
  const slotOf = (page: number, row: number): number => page * pageSize + rowCount + 2 + 2 * row;
  const [moved, pointers]: [Set<number>, number[]] = [new Set(), []];
  for (let page = 1; (page + 1) * pageSize <= file.length; page++) {
    if (file[page * pageSize] !== 1) continue;
    const hasLongValues = file.toString("latin1", page * pageSize + 4, page * pageSize + 8) === "LVAL";
    const rows = Math.min(file.readUInt16LE(page * pageSize + rowCount), (pageSize - rowCount - 2) / 2);
    for (let row = 0; row < rows; row++) {
      const slot = slotOf(page, row);
      const value = file.readUInt16LE(slot);
      if (hasLongValues) file.writeUInt16LE(value & offsetMask, slot);
      else if (value & hidden) moved.add(slot);
      else if (value & pointer) pointers.push(slot);
    }
  }
  for (const slot of pointers) {
    const target = file.readUInt32LE(slot - (slot % pageSize) + (file.readUInt16LE(slot) & offsetMask));
    const next = slotOf(target >>> 8, target & 0xff);
    if (moved.delete(next) && file.readUInt16LE(next) & pointer) pointers.push(next);
  }
  for (const slot of moved) file.writeUInt16LE(file.readUInt16LE(slot) | pointer, slot);
}

export interface StoredTable {
  /** The codes of the columns' types, in the order of the columns' numbers; 0 for a calculated column. */
  readonly types: readonly number[];
  /** The primary key, as positions in that order. */
  readonly key: readonly number[];
}

/**
 * Reads the definition of the table at that page, and gives its columns the types as which the library is to read them.
 * Call it once for a table.
 * @throws RangeError for a damaged definition
 */
export function prepareTable(file: Buffer, page: number, readAs: (type: number) => number | undefined): StoredTable {
  const { pageSize, counts, lists, sizes, lead } = formatOf(file);
  const pages = new Map<number, Buffer>();
  for (let next = page; next !== 0; next = file.readUInt32LE(next * pageSize + 4)) {
    if (pages.has(next)) throw new RangeError("a table's definition has no end");
    pages.set(next, file.subarray(next * pageSize + (next === page ? 0 : 8), (next + 1) * pageSize));
  }
  const table = Buffer.concat([...pages.values()]);
  const [columns, indexes, stored] = [
    table.readUInt16LE(counts),
    table.readUInt32LE(counts + 2),
    table.readUInt32LE(counts + 6),
  ];
  let at = lists + stored * sizes.statistics;
  const found = Array.from({ length: columns }, (_, one) => {
    const column = at + one * sizes.column;
    const isCalculated = lead > 0 && (table.readUInt8(column + 16) & 0xc0) === 0xc0;
    const type = isCalculated && table[column] !== memo ? 0 : table.readUInt8(column);
    table[column] = readAs(type) ?? type;
    return { type, number: table.readUInt16LE(column + lead + 1) };
  }).sort((a, b) => a.number - b.number);
  let copied = 0;
  for (const part of pages.values()) copied += table.copy(part, 0, copied);
  at += columns * sizes.column;
  for (const _ of found) at += sizes.name + table.readUIntLE(at, sizes.name);
  const key: number[] = [];
  for (let one = 0; one < indexes && key.length === 0; one++) {
    const index = at + stored * sizes.stored + one * sizes.index + lead;
    if (table.readUInt8(index + 19) !== 1) continue;
    const parts = at + table.readUInt32LE(index + 4) * sizes.stored + lead;
    for (let part = 0; part < 10; part++)
      key.push(found.findIndex(({ number }) => number === table.readUInt16LE(parts + 3 * part)));
  }
  return { types: found.map(({ type }) => type), key: key.filter((position) => position >= 0) };
}
