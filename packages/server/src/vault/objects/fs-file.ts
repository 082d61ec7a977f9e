/** Helpers for `node:fs`: reads and writes that continue after a partial transfer. */
import type { FileHandle } from "node:fs/promises";

/** Reads from that offset up to `length` bytes, or to the end. */
export async function readUpTo(file: FileHandle, length: number, position: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(length);
  let at = 0;
  for (;;) {
    const { bytesRead } = await file.read(bytes, at, length - at, position + at);
    at += bytesRead;
    if (bytesRead === 0 || at === length) return bytes.subarray(0, at);
  }
}

export async function writeAll(file: FileHandle, bytes: Uint8Array, position: number): Promise<void> {
  for (let at = 0; at < bytes.length; ) {
    at += (await file.write(bytes, at, bytes.length - at, position + at)).bytesWritten;
  }
}
