/** Helpers for `node:fs`: reads and writes that continue after a partial transfer. */
import type { FileHandle } from "node:fs/promises";

/** Reads from that offset up to `length` bytes, or to the end. */
export async function readUpTo(file: FileHandle, length: number, position: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(length);
  let offset = 0;
  for (;;) {
    const { bytesRead } = await file.read(bytes, offset, length - offset, position + offset);
    offset += bytesRead;
    if (bytesRead === 0 || offset === length) return bytes.subarray(0, offset);
  }
}

export async function writeAll(file: FileHandle, bytes: Uint8Array, position: number): Promise<void> {
  for (let offset = 0; offset < bytes.length;) {
    offset += (await file.write(bytes, offset, bytes.length - offset, position + offset)).bytesWritten;
  }
}
