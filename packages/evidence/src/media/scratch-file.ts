/**
 * Temporary disk space for re-encoded data. It is one unlinked file, encrypted with a key that exists only in this
 * process's memory: however the process ends, nothing readable stays behind.
 */
import { createCipheriv, randomBytes } from "node:crypto";
import { open, rm } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, type Content } from "@attestry/core";
import { roomCheckIntervalBytes } from "@attestry/platform/internal/folder";

export interface ScratchFile extends AsyncDisposable {
  /** Stores one stream at a time. @throws UNAVAILABLE_STORAGE; the stream's errors */
  store(bytes: AsyncIterable<Uint8Array>): Promise<Content>;
}

/** @param checkRoom is awaited as the file grows, and may refuse @throws UNAVAILABLE_STORAGE */
export async function openScratchFile(folder: string, checkRoom?: () => Promise<void>): Promise<ScratchFile> {
  const throwStorageError = (cause: NodeJS.ErrnoException): never => {
    const message = `Redacting needs room in ${folder}, which is full or cannot be written (${cause.code}).`;
    throw new AttestryError("UNAVAILABLE_STORAGE", message, { cause });
  };
  const path = join(folder, `.redacting-${randomBytes(8).toString("hex")}`);
  const file = await open(path, "wx+", 0o600).catch(throwStorageError);
  await rm(path).catch(throwStorageError);
  const key = randomBytes(32);
  let length = 0;
  let checkedLength = 0;

  /** AES-CTR, which both encrypts and decrypts, from any position on. */
  function applyKeystream(bytes: Uint8Array, position: number): Buffer {
    const counter = Buffer.alloc(16);
    counter.writeBigUInt64BE(BigInt(Math.floor(position / 16)), 8);
    const cipher = createCipheriv("aes-256-ctr", key, counter);
    cipher.update(new Uint8Array(position % 16));
    return cipher.update(bytes);
  }

  async function read(from: number, to: number): Promise<Uint8Array> {
    const bytes = new Uint8Array(to - from);
    const { bytesRead } = await file.read(bytes, 0, bytes.length, from).catch(throwStorageError);
    if (bytesRead < bytes.length) throw new AttestryError("UNAVAILABLE_STORAGE", "A temporary file was cut short.");
    return new Uint8Array(applyKeystream(bytes, from));
  }

  return {
    async store(bytes) {
      const start = length;
      for await (const chunk of bytes) {
        const position = length;
        length += chunk.length;
        if (length > checkedLength) {
          await checkRoom?.();
          checkedLength = position + roomCheckIntervalBytes;
        }
        await file.writeFile(applyKeystream(chunk, position)).catch(throwStorageError);
      }
      return { size: length - start, read: (from, to) => read(start + from, start + to) };
    },
    [Symbol.asyncDispose]: () => file.close(),
  };
}

export async function* bytesOf({ size, read }: Content): AsyncGenerator<Uint8Array> {
  for (let offset = 0; offset < size; offset += 2 ** 20) yield await read(offset, Math.min(size, offset + 2 ** 20));
}
