/**
 * Holds an increment's patches until they are written to the backup. So the databases' read transactions never wait for
 * the backup's storage, which may hang.
 */
import { readFileSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { makeFolder } from "@attestry/files";
import { isKeyFile } from "../backup-files.ts";
import { encodePatch, type Patch } from "../repository/increment.ts";

export interface PatchSpool extends Disposable {
  add(patch: Patch): void;
  clear(): void;
  /** Ends the adding. Patches of key files have parts of their own. */
  listParts(): readonly Part[];
}

interface Part {
  readonly isKey: boolean;
  read(): Uint8Array;
}

const partBytes = 4 * 2 ** 20;
const maxPartsInMemory = 8;
/** Bytes that stay free, since the notary may be writing to the same disk. */
const reserveBytes = 100e6;

/** @param folder is created for large increments, and removed again */
export function createPatchSpool(folder: string): PatchSpool {
  const parts: Part[] = [];
  const openPart: OpenPart = { isKey: false, pieces: [], length: 0 };
  const openKeyPart: OpenPart = { isKey: true, pieces: [], length: 0 };

  function closePart(part: OpenPart): void {
    if (part.length === 0) return;
    const { isKey } = part;
    const bytes = Buffer.concat(part.pieces.splice(0));
    part.length = 0;
    parts.push({ isKey, read: isKey || parts.length < maxPartsInMemory ? keepInMemory(bytes) : keepInFile(bytes) });
  }

  function keepInFile(bytes: Uint8Array): Part["read"] {
    makeFolder(folder, 0o700);
    const { bavail, bsize } = statfsSync(folder);
    if (bavail * bsize < bytes.length + reserveBytes) {
      const message = `The backup needs more free space in ${folder}. Free some, or set backupScratch in settings.yaml.`;
      throw new AttestryError("UNAVAILABLE_STORAGE", message);
    }
    const path = join(folder, String(parts.length));
    writeFileSync(path, bytes, { mode: 0o600 });
    return () => readFileSync(path);
  }

  function clear(): void {
    parts.length = 0;
    for (const part of [openPart, openKeyPart]) Object.assign(part, { pieces: [], length: 0 });
    rmSync(folder, { recursive: true, force: true });
  }

  return {
    add(patch) {
      const part = isKeyFile(patch.path) ? openKeyPart : openPart;
      part.pieces.push(...encodePatch(patch));
      part.length += patch.bytes.length;
      if (part.length >= partBytes) closePart(part);
    },
    listParts() {
      closePart(openPart);
      closePart(openKeyPart);
      return parts;
    },
    clear,
    [Symbol.dispose]: clear,
  };
}

interface OpenPart {
  readonly isKey: boolean;
  readonly pieces: Uint8Array[];
  /** The bytes of its patches. */
  length: number;
}

function keepInMemory(bytes: Uint8Array): Part["read"] {
  return () => bytes;
}
