/**
 * Writes files that are whole in memory. They need none of an upload's locks, and a group of them shares each
 * transaction, each sync of a folder and each head of the log.
 *
 * A group goes through an upload's states, so recovery, the sweep, the audit and backups need nothing of their own:
 * 1. The uploads' rows keep the sweep from the ciphertext. They have no seal, so nobody can resume or commit them.
 * 2. The ciphertext becomes durable. The caller then passes the uploads to `logFirstEvents`.
 * 3. The rows get their seals together with their pending events. From here on, a crash is completed by recovery.
 * 4. The events are logged, and the uploads become objects.
 */
import type { CompleteRow } from "./commit-upload.ts";
import { segmentCapacity, segmentStart } from "./format/segment-geometry.ts";
import { newDataKey, type SegmentStream } from "./format/segment-stream.ts";
import { encryptFileLabel } from "./object-labels.ts";
import { writeObjects } from "./objects/write-objects.ts";
import { createUploadRow, keepKeysCurrent, removeUpload } from "./upload-rows.ts";
import type { BeginUploadOptions, SmallFile } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

/** Its options must have passed `checkNewUpload`. */
export interface WholeUpload extends Omit<BeginUploadOptions, "size">, Pick<SmallFile, "content" | "file"> {
  /** SHA-256 of the content. */
  readonly hash: Uint8Array;
}

/** A clerk's file waits for one group at most, and then for its own. */
export const maxGroupSize = 128;

/** Steps 1 and 2. Returns the rows, in the order of the files. */
export async function writeWholeUploads(deps: VaultDeps, files: readonly WholeUpload[]): Promise<CompleteRow[]> {
  await deps.checkKeyCurrent?.();
  const dataKeys = files.map(() => newDataKey());
  let rows: CompleteRow[] = [];
  try {
    const uploads = await Promise.all(files.map((file, index) => prepare(deps, file, dataKeys[index] as Uint8Array)));
    rows = uploads.map(({ row }) => row);

    await deps.catalogue.addLabelledUploads(uploads.map(({ row, label }) => ({ upload: row, label })));
    await keepKeysCurrent(deps, uploads);
    await writeObjects(
      deps.objects,
      uploads.map(({ row, segments }) => ({ id: row.id, segments })),
    );
    return rows;
  } catch (error) {
    await discardUploads(deps, rows);
    throw error;
  } finally {
    for (const dataKey of dataKeys) dataKey.fill(0);
  }
}

export async function discardUploads(deps: VaultDeps, rows: readonly CompleteRow[]): Promise<void> {
  await Promise.allSettled(rows.map((row) => removeUpload(deps, row))); // harmless: clean-up; the sweep removes the rest
}

async function prepare(deps: VaultDeps, { content, hash, file, ...options }: WholeUpload, dataKey: Uint8Array) {
  const size = content.length;
  const { row, stream } = await createUploadRow(deps, { ...options, size }, dataKey);
  return {
    row: { ...row, content: { hash, size, segments: countSegments(size) } },
    dataKey,
    label: encryptFileLabel(dataKey, row.id, file),
    segments: encryptSegments(stream, content),
  };
}

function countSegments(size: number): number {
  let count = 1;
  while (segmentStart(count) < size) count += 1;
  return count;
}

function* encryptSegments(stream: SegmentStream, content: Uint8Array): Generator<Uint8Array> {
  const count = countSegments(content.length);
  for (let index = 0; index < count; index++) {
    const plaintext = content.subarray(segmentStart(index), segmentStart(index) + segmentCapacity(index));
    const segment = stream.encryptSegment(index, plaintext, index === count - 1);
    yield segment;
    (segment.buffer as ArrayBuffer).transfer(0); // frees it: such buffers would otherwise cause most collections of garbage
  }
}
