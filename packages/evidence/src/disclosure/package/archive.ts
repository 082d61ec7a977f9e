/**
 * A package as a ZIP archive whose bytes are fixed once and for all. It has the papers and the archive's frame; the
 * exhibits stay in the vault, and are read while they are sent.
 */

import { crc32 } from "node:zlib";
import type { ExhibitList } from "@attestry/core/internal/package";
import { layOutZip } from "@attestry/core/internal/zip";
import type { ByteRange } from "@attestry/platform/internal/http";
import type { DisclosureDecision } from "@attestry/vault/internal/papers";
import type { Vault } from "@attestry/vault/internal/vault";

export type ArchiveMember =
  | { readonly path: string; readonly bytes: Uint8Array }
  | { readonly path: string; readonly object: string; readonly size: number; readonly checksum: number };

export interface ArchiveFile {
  /** Below the package's folder. */
  readonly path: string;
  /** Where its content begins in the archive. */
  readonly offset: number;
  readonly size: number;
  /** Set if the content is that of an object in the vault. */
  readonly object?: string;
}

export interface Archive {
  /** The name of the one folder in it. */
  readonly name: string;
  readonly size: number;
  /** Who made it. */
  readonly by: string;
  /** Who may download an export, as `ownerKeyOf` gives it. A stored export may have only `by`. */
  readonly owner?: string;
  /** A stored export may lack it. */
  readonly decision?: DisclosureDecision;
  readonly list: ExhibitList;
  readonly files: readonly ArchiveFile[];
  /** The archive without the content of objects. */
  readonly frame: Buffer;
}

export function buildArchive(
  metadata: Pick<Archive, "name" | "by" | "list">,
  members: readonly ArchiveMember[],
): Archive {
  const zipEntries = members.map((member) => ({
    name: `${metadata.name}/${member.path}`,
    ...("bytes" in member ? { ...member, size: member.bytes.length, checksum: crc32(member.bytes) } : member),
  }));
  const { headers, trailerParts } = layOutZip(zipEntries);
  const parts: Uint8Array[] = [];
  const files: ArchiveFile[] = [];
  let offset = 0;
  for (const [index, member] of zipEntries.entries()) {
    const header = headers[index] as Uint8Array;
    const { path, size } = member;
    parts.push(header, ...("bytes" in member ? [member.bytes] : []));
    files.push({ path, size, offset: offset + header.length, ...("object" in member && { object: member.object }) });
    offset += header.length + size;
  }
  const tail = Buffer.concat(trailerParts);
  return { ...metadata, size: offset + tail.length, files, frame: Buffer.concat([...parts, tail]) };
}

/** @throws as `Vault.readWithoutLogging` */
export async function* readArchive(
  { files, frame, size }: Archive,
  vault: Pick<Vault, "readWithoutLogging">,
  { start, end }: ByteRange,
): AsyncGenerator<Uint8Array> {
  let position = start;
  let skippedBytes = 0;
  for (const { offset, size: length, object: objectId } of [...files, { offset: size, size: 0, object: "" }]) {
    if (objectId === undefined) continue;
    for (const stop = Math.min(offset, end); position < stop;) {
      const next = Math.min(position + 2 ** 20, stop);
      yield frame.subarray(position - skippedBytes, next - skippedBytes);
      position = next;
    }
    const stop = Math.min(offset + length, end);
    if (position < stop) yield* vault.readWithoutLogging(objectId, position - offset, stop - offset);
    position = Math.max(position, stop);
    skippedBytes += length;
  }
}
