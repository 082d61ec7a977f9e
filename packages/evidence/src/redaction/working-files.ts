/**
 * Files that were made from a vault object and can be made again, in a folder that no backup copies. They are encrypted
 * under a key that follows from the object's own. So its erasure makes them unreadable at once, at every notary of the
 * database and in every copy of the disk, even before they are deleted.
 */
import { randomBytes } from "node:crypto";
import { mkdir, open, readdir, readFile, rename, rm, stat, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, decodeUtf8, encodeUtf8, isAttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { msPerDay } from "@attestry/core/internal/units";
import { checkRoom, roomCheckIntervalBytes } from "@attestry/platform/internal/folder";
import { decrypt, encrypt, encryptionOverheadBytes } from "@attestry/platform/internal/keys";
import type { Vault } from "@attestry/vault/internal/vault";
import { toBlocks } from "../media/ffmpeg.ts";

export interface WorkingFile<Facts> {
  readonly facts: Facts;
  readonly size: number;
  /** The bytes from `start` to before `end`. A damaged file is deleted, so that it is made again. @throws FATAL_CORRUPT */
  read(start: number, end: number): AsyncGenerator<Uint8Array>;
}

/** Methods with an object's id throw NOT_FOUND and POLICY_ERASED. */
export interface WorkingFiles {
  /** Undefined if it is missing, incomplete or damaged. */
  find<Facts>(id: string, name: string): Promise<WorkingFile<Facts> | undefined>;
  /** @param getFacts is called once the bytes are read @throws UNAVAILABLE_STORAGE */
  store(id: string, name: string, bytes: AsyncIterable<Uint8Array>, getFacts: () => unknown): Promise<void>;
  remove(id: string): Promise<void>;
  /** Deletes the files that nobody is playing. */
  makeRoom(): Promise<void>;
  /** Deletes the files of erased objects, what a crash left, and what has gone unused for longest. */
  sweep(): Promise<void>;
}

const segmentBytes = 256 * 1024;
const storedSegmentBytes = segmentBytes + encryptionOverheadBytes;
const maxUnusedMs = 14 * msPerDay;
const maxTotalBytes = 20e9;
/** A file that was used since then may be playing. */
const recentUseMs = 3_600_000;

const isMissing = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === "ENOENT";

export function createWorkingFiles(folder: string, vault: Pick<Vault, "deriveKey" | "readObject">): WorkingFiles {
  const keyOf = (id: string): Promise<Uint8Array> => vault.deriveKey(id, "working files");
  const pathOf = (id: string, name: string): string => join(folder, `${id}.${name}`);
  const listNames = (): Promise<string[]> => readdir(folder).catch(fallbackIf(isMissing, []));
  const pathsInProgress = new Set<string>();

  /** `path` has the segments, and `path.facts`, which is written last, says how to read them. */
  const removeFile = async (path: string): Promise<void> =>
    void (await Promise.all([`${path}.facts`, `${path}.facts.tmp`, path].map((part) => rm(part, { force: true }))));

  async function listFiles(): Promise<{ path: string; id: string; size: number; usedAt: number }[]> {
    const names = new Set((await listNames()).map((name) => name.split(".", 2).join(".")));
    const files = await Array.fromAsync(names, async (name) => {
      const path = join(folder, name);
      const [content, facts] = await Promise.all(
        [path, `${path}.facts`].map((part) => stat(part).catch(fallbackIf(isMissing, undefined))),
      );
      return { path, id: name.split(".")[0] ?? "", size: content?.size ?? 0, usedAt: facts?.mtimeMs ?? 0 };
    });
    return files.sort((a, b) => b.usedAt - a.usedAt);
  }

  async function makeRoom(): Promise<void> {
    for (const { path, usedAt } of await listFiles())
      if (Date.now() - usedAt > recentUseMs && !pathsInProgress.has(path)) await removeFile(path);
  }

  async function writeSegments(path: string, key: Uint8Array, salt: string, bytes: AsyncIterable<Uint8Array>) {
    await using file = await open(path, "w", 0o600);
    let size = 0;
    for await (const segment of toBlocks(bytes, segmentBytes)) {
      const index = size / segmentBytes;
      if (size % roomCheckIntervalBytes === 0) await checkRoom(folder, makeRoom);
      await file.writeFile(encrypt(key, segment, encodeUtf8(`${salt} ${index}`)));
      size += segment.length;
    }
    return size;
  }

  async function* readSegments(path: string, key: Uint8Array, salt: string, start: number, end: number) {
    await using file = await open(path);
    for (let index = Math.floor(start / segmentBytes); index * segmentBytes < end; index++) {
      const { buffer, bytesRead } = await file.read(
        new Uint8Array(storedSegmentBytes),
        0,
        undefined,
        index * storedSegmentBytes,
      );
      const segment = decrypt(key, buffer.subarray(0, bytesRead), encodeUtf8(`${salt} ${index}`));
      if (segment === undefined) {
        await removeFile(path);
        throw new AttestryError("FATAL_CORRUPT", "The working copy was damaged. Ask for it again.");
      }
      yield segment.subarray(Math.max(0, start - index * segmentBytes), end - index * segmentBytes);
    }
  }

  return {
    makeRoom,
    async find(id, name) {
      const key = await keyOf(id);
      const path = pathOf(id, name);
      const ciphertext = await readFile(`${path}.facts`).catch(fallbackIf(isMissing, undefined));
      const plaintext = ciphertext && decrypt(key, ciphertext, encodeUtf8(name));
      if (plaintext === undefined) return undefined;
      const { facts, size, salt } = JSON.parse(decodeUtf8(plaintext));
      const storedSize = (await stat(path).catch(fallbackIf(isMissing, undefined)))?.size;
      if (storedSize !== size + Math.ceil(size / segmentBytes) * encryptionOverheadBytes) return undefined;
      await utimes(`${path}.facts`, new Date(), new Date()).catch(fallbackIf(isMissing, undefined));
      return { facts, size, read: (start, end) => readSegments(path, key, salt, start, end) };
    },
    async store(id, name, bytes, getFacts) {
      const path = pathOf(id, name);
      const key = await keyOf(id);
      const salt = randomBytes(16).toString("hex");
      pathsInProgress.add(path);
      try {
        await mkdir(folder, { recursive: true, mode: 0o700 });
        await removeFile(path);
        const size = await writeSegments(path, key, salt, bytes);
        const facts = encodeUtf8(JSON.stringify({ facts: getFacts(), size, salt }));
        await writeFile(`${path}.facts.tmp`, encrypt(key, facts, encodeUtf8(name)), { mode: 0o600 });
        await rename(`${path}.facts.tmp`, `${path}.facts`);
        await keyOf(id); // the object may have been erased meanwhile
      } catch (cause) {
        await removeFile(path);
        if (isAttestryError(cause) || (cause as NodeJS.ErrnoException).code === undefined) throw cause;
        throw new AttestryError("UNAVAILABLE_STORAGE", "The working copy cannot be written: the disk may be full.", {
          cause,
        });
      } finally {
        pathsInProgress.delete(path);
      }
    },
    async remove(id) {
      for (const name of await listNames())
        if (name.startsWith(`${id}.`)) await rm(join(folder, name), { force: true });
    },
    async sweep() {
      let totalBytes = 0;
      for (const { path, id, size, usedAt } of await listFiles()) {
        const object = await vault
          .readObject(id)
          .catch(fallbackIf(hasCode("NOT_FOUND", "MALFORMED_REQUEST", "UNAVAILABLE_MISMATCH"), undefined));
        const maxMs = totalBytes + size > maxTotalBytes ? recentUseMs : maxUnusedMs;
        if (pathsInProgress.has(path) || (object?.state === "whole" && Date.now() - usedAt < maxMs)) totalBytes += size;
        else await removeFile(path);
      }
    },
  };
}
