/**
 * An increment: what changed in a data folder since a snapshot, or since the increment before (docs/format/backup.md).
 * Like a snapshot, it is written after the files that it lists.
 */
import { AttestryError, encodeUtf8 } from "@attestry/core";
import { type Schema, tryParseJson, v, wholeNumber } from "@attestry/core/internal/schema";
import type { BackupRepository } from "./repository.ts";
import { erasuresSchema, relativePathSchema, type Snapshot } from "./snapshot.ts";

/** `erased` has only what was erased since the state that the increment builds on. */
export interface Increment extends Pick<Snapshot, "time" | "treeSize" | "rootHash" | "lastCheckpoint" | "erased"> {
  readonly format: 1;
  /** The id of the state that it builds on: that of the snapshot, or of the increment before. */
  readonly baseId: string;
  /** All files of the data folder, each with its size in bytes. */
  readonly files: readonly { readonly path: string; readonly size: number }[];
  /** The names of the files that hold its patches. */
  readonly parts: readonly string[];
  /** The ids of the vault objects whose content is on its way, and was not in the state that it builds on. */
  readonly pendingObjects?: readonly string[];
  /** The ids of those that were on their way in that state, and no longer are. */
  readonly settledObjects?: readonly string[];
}

/** New bytes for a range of a file. */
export interface Patch {
  readonly path: string;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

const incrementSchema: Schema<Increment> = v.object({
  format: v.literal(1),
  baseId: v.string(),
  time: v.string(),
  treeSize: wholeNumber(0),
  rootHash: v.string(),
  lastCheckpoint: v.string(),
  erased: erasuresSchema,
  files: v.array(v.object({ path: relativePathSchema, size: wholeNumber(0) })),
  parts: v.array(relativePathSchema),
  pendingObjects: v.exactOptional(v.array(v.string())),
  settledObjects: v.exactOptional(v.array(v.string())),
});

const pad = (number: number): string => String(number).padStart(8, "0");
const incrementFolder = (snapshotNumber: number): string => `increments/${pad(snapshotNumber)}`;

export const incrementName = (snapshotNumber: number, number: number): string =>
  `${incrementFolder(snapshotNumber)}/${pad(number)}`;

/** Patches of key files are stored with the keys. */
export const partName = (snapshotNumber: number, id: string, isKey: boolean): string =>
  `${isKey ? "keys/" : ""}${incrementFolder(snapshotNumber)}/${id}`;

export const incrementIdOf = (repository: BackupRepository, increment: Increment): string => {
  const { baseId, time, rootHash, files, parts } = increment;
  return repository.contentIdOf(encodeUtf8(JSON.stringify([baseId, time, rootHash, files, parts])));
};

/** The numbers of a snapshot's increments, oldest first. The first has number 1. */
export async function listIncrementNumbers(
  repository: Pick<BackupRepository, "list">,
  snapshotNumber: number,
): Promise<number[]> {
  const names = await repository.list(incrementFolder(snapshotNumber));
  return names.flatMap((name) => /\/(\d{8})$/.exec(name)?.slice(1).map(Number) ?? []).sort((a, b) => a - b);
}

/** Undefined if it is missing or damaged. @throws FATAL_VERSION */
export async function readIncrement(
  repository: BackupRepository,
  snapshotNumber: number,
  number: number,
): Promise<Increment | undefined> {
  const bytes = await repository.read(incrementName(snapshotNumber, number));
  if (bytes === undefined) return undefined;
  const increment = tryParseJson(bytes, incrementSchema);
  if (increment !== undefined) return increment;
  const message = `The changes after snapshot ${snapshotNumber} have a format that this version does not support. Use the version that made them.`;
  throw new AttestryError("FATAL_VERSION", message);
}

/** The snapshot's newest increment that can be read. */
export async function readLastIncrement(
  repository: BackupRepository,
  snapshotNumber: number,
): Promise<Increment | undefined> {
  for (const number of (await listIncrementNumbers(repository, snapshotNumber)).reverse()) {
    const increment = await readIncrement(repository, snapshotNumber, number);
    if (increment !== undefined) return increment;
  }
  return undefined;
}

const patchHeaderBytes = 12;

export function encodePatch({ path, offset, bytes }: Patch): Uint8Array[] {
  const name = encodeUtf8(path);
  const header = Buffer.alloc(patchHeaderBytes);
  header.writeUInt16BE(name.length, 0);
  header.writeUIntBE(offset, 2, 6);
  header.writeUInt32BE(bytes.length, 8);
  return [header, name, bytes];
}

/** @param part decrypted, and thereby authenticated */
export function* decodePatches(part: Uint8Array): Generator<Patch> {
  const buffer = Buffer.from(part.buffer, part.byteOffset, part.length);
  for (let position = 0; position < buffer.length;) {
    const start = position + patchHeaderBytes + buffer.readUInt16BE(position);
    const end = start + buffer.readUInt32BE(position + 8);
    const path = buffer.toString("utf8", position + patchHeaderBytes, start);
    yield { path, offset: buffer.readUIntBE(position + 2, 6), bytes: buffer.subarray(start, end) };
    position = end;
  }
}
