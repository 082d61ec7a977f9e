/** Lists and opens a folder's files. Whoever writes them is not trusted, so no link is followed. */
import {
  closeSync,
  constants,
  type Dir,
  fstatSync,
  opendirSync,
  openSync,
  read,
  readlinkSync,
  realpathSync,
  type Stats,
} from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

export const chunkBytes: number = 256 * 1024;
const readAsync = promisify(read);

/** A pipe that has taken a file's place must not block the notary. */
const openFlags = constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0);

/**
 * @param depth how many levels of folders are listed
 * @param onUnreadable gets each folder below `root` that cannot be listed
 */
export function* walkFolder(
  root: string,
  depth: number,
  onUnreadable: (path: string) => void,
  prefix = "",
): Generator<string> {
  let directory: Dir;
  try {
    directory = opendirSync(join(root, prefix), { bufferSize: 1024 });
  } catch (error) {
    if (prefix === "") throw error;
    return onUnreadable(prefix.slice(0, -1));
  }
  try {
    for (let entry = directory.readSync(); entry !== null; entry = directory.readSync()) {
      if (entry.isFile()) yield prefix + entry.name;
      else if (entry.isDirectory() && depth > 1)
        yield* walkFolder(root, depth - 1, onUnreadable, `${prefix}${entry.name}/`);
    }
  } finally {
    directory.closeSync();
  }
}

export interface OpenFile extends Disposable {
  readonly descriptor: number;
  readonly stats: Stats;
}

/** @param root a path without links, as `realpath` gives it */
export function openFile(root: string, path: string): OpenFile {
  const fullPath = join(root, path);
  const descriptor = openSync(fullPath, openFlags);
  try {
    // A folder on the way may have become a link since it was listed.
    const openedPath =
      process.platform === "linux" ? readlinkSync(`/proc/self/fd/${descriptor}`) : realpathSync.native(fullPath);
    const stats = fstatSync(descriptor);
    if (openedPath !== fullPath || !stats.isFile()) throw new Error("it is not an ordinary file of the export");
    return { descriptor, stats, [Symbol.dispose]: () => closeSync(descriptor) };
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
}

/** Reads up to the offset `end`, or to the file's end if that comes first. */
export async function* readChunks(descriptor: number, start: number, end: number): AsyncGenerator<Uint8Array> {
  for (let offset = start; offset < end;) {
    const length = Math.min(chunkBytes, end - offset);
    const { bytesRead, buffer } = await readAsync(descriptor, Buffer.allocUnsafe(length), 0, length, offset);
    if (bytesRead === 0) return;
    offset += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}
