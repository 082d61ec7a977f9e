/**
 * Writes a ZIP archive, uncompressed, with names in UTF-8 (PKWARE APPNOTE 6.3.10). A blob's content is not copied, so
 * it may have any size.
 */
import { encodeUtf8 } from "@attestry/core";
import { createCRC32, type IHasher } from "hash-wasm";

export interface ZipFile {
  readonly name: string;
  readonly content: Blob | Uint8Array | string;
}

export interface ZipOptions {
  readonly signal?: AbortSignal;
  /** Whether to write ZIP64's records. Default: where sizes or the number of files need them. */
  readonly isLarge?: boolean;
}

const utf8Names = 0x0800; // §4.4.4, bit 11
const midnight = 0x0021; // §4.4.6: 1 January 1980, since a proof contains its own time
const seeZip64 = 0xffffffff; // §4.4.1.4
const pieceLength = 8 * 1024 * 1024;

/** Files of the same name get numbers. @throws the signal's reason; errors of reading */
export async function createZip(files: readonly ZipFile[], options: ZipOptions = {}): Promise<Blob> {
  const named = withUniqueNames(files).map(({ name, content }) => ({ name, blob: new Blob([content as BlobPart]) }));
  const count = named.length;
  const { signal, isLarge = count >= 0xffff || named.reduce((sum, { blob }) => sum + blob.size, 0) >= 2 ** 31 } =
    options;
  const version = isLarge ? 45 : 20; // §4.4.3
  const short = (value: number): Field => [4, isLarge ? seeZip64 : value];
  // §4.5.3
  const long = (...values: number[]) =>
    isLarge ? fields([2, 1], [2, 8 * values.length], ...values.map((value): Field => [8, value])) : fields();
  const crc = await createCRC32();
  const parts: BlobPart[] = [];
  const directory: BlobPart[] = [];
  let offset = 0;
  for (const { name, blob } of named) {
    const { size } = blob;
    const path = Uint8Array.from(encodeUtf8(name));
    const sum = await checksum(crc, blob, signal);
    // not compressed, no time of day
    const common: Field[] = [
      [2, version],
      [2, utf8Names],
      [4, 0],
      [2, midnight],
      [4, sum],
      short(size),
      short(size),
      [2, path.length],
    ];
    const [sizes, extra] = [long(size, size), long(size, size, offset)];
    const local = fields([4, 0x04034b50], ...common, [2, sizes.length]); // §4.3.7
    parts.push(local, path, sizes, blob);
    // §4.3.12: no comment, disk 0, no attributes
    directory.push(
      fields([4, 0x02014b50], [2, version], ...common, [2, extra.length], [2, 0], [8, 0], short(offset)),
      path,
      extra,
    );
    offset += local.length + path.length + sizes.length + size;
  }
  const index = new Blob(directory);
  parts.push(index);
  if (isLarge) {
    // §4.3.14, §4.3.15
    parts.push(fields([4, 0x06064b50], [8, 44], [2, version], [2, version], [8, 0]));
    parts.push(fields([8, count], [8, count], [8, index.size], [8, offset]));
    parts.push(fields([4, 0x07064b50], [4, 0], [8, offset + index.size], [4, 1]));
  }
  const listed: Field = [2, Math.min(count, 0xffff)];
  parts.push(fields([4, 0x06054b50], [4, 0], listed, listed, [4, index.size], short(offset), [2, 0])); // §4.3.16
  return new Blob(parts, { type: "application/zip" });
}

type Field = readonly [length: 2 | 4 | 8, value: number];

/** Little-endian. */
function fields(...list: readonly Field[]): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(
    list.flatMap(([length, value]) => Array.from({ length }, (_, at) => Math.floor(value / 256 ** at) % 256)),
  );
}

async function checksum(crc: IHasher, blob: Blob, signal: AbortSignal | undefined): Promise<number> {
  crc.init();
  for (let at = 0; at < blob.size; at += pieceLength) {
    signal?.throwIfAborted();
    crc.update(new Uint8Array(await blob.slice(at, at + pieceLength).arrayBuffer()));
  }
  return Number.parseInt(crc.digest(), 16);
}

function withUniqueNames(files: readonly ZipFile[]): ZipFile[] {
  const taken = new Set<string>();
  return files.map(({ name, content }) => {
    let free = name;
    for (let number = 2; taken.has(free.toLowerCase()); number++) free = numbered(name, number);
    taken.add(free.toLowerCase());
    return { name: free, content };
  });
}

function numbered(name: string, number: number): string {
  const dot = name.indexOf(".", 1);
  return dot === -1 ? `${name} (${number})` : `${name.slice(0, dot)} (${number})${name.slice(dot)}`;
}
