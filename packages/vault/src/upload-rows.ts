/** Makes and removes the rows of uploads, whether their content arrives in parts or whole. */
import { AttestryError, checkCustodyText } from "@attestry/core";
import type { UploadRow, WrappedDataKey } from "./catalogue/catalogue.ts";
import { maxObjectSize } from "./format/segment-geometry.ts";
import { createSegmentStream, type SegmentStream } from "./format/segment-stream.ts";
import { wrapperIdOf } from "./keys/key-wrapper.ts";
import { discardCiphertext, newObjectId } from "./objects/object-store.ts";
import { retentionEndFor } from "./retention.ts";
import type { BeginUploadOptions } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

const maxMetadataLength = 16_384;

/** @throws MALFORMED_REQUEST, POLICY_TOO_LARGE */
export function checkNewUpload({ recordClasses }: VaultDeps, options: BeginUploadOptions): void {
  const { who, recordClass, contentType, size, metadata = "" } = options;
  checkCustodyText(who, "name");
  if (contentType !== undefined) checkCustodyText(contentType, "content type");
  if (recordClass !== undefined) retentionEndFor(recordClasses(), recordClass, 0); // refuses a class that does not exist
  if (metadata.length > maxMetadataLength)
    throw new AttestryError("POLICY_TOO_LARGE", "The upload's metadata is too long.");
  if (size !== undefined && (!Number.isSafeInteger(size) || size < 0)) throw new AttestryError("MALFORMED_REQUEST");
  if (size !== undefined && size > maxObjectSize) throw new AttestryError("POLICY_TOO_LARGE");
}

/** The row of a new upload, and the stream that encrypts its content. Nothing is stored yet. */
export async function createUploadRow(
  { keys, clock }: VaultDeps,
  { who, recordClass, contentType, size, metadata = "" }: BeginUploadOptions,
  dataKey: Uint8Array,
): Promise<{ readonly row: UploadRow; readonly stream: SegmentStream }> {
  const id = newObjectId();
  const stream = createSegmentStream(dataKey, id);
  const wrappedKey = await keys.wrap(dataKey, id);
  const now = clock();
  const row: UploadRow = {
    id,
    header: stream.header,
    wrappedKey,
    wrapperId: wrapperIdOf(wrappedKey),
    storageId: id,
    recordClass,
    contentType,
    declaredSize: size,
    metadata,
    who,
    createdAt: now,
    touchedAt: now,
    tail: undefined,
    content: undefined,
  };
  return { row, stream };
}

/** A rotation that began while the rows were being added may have missed them, and may delete the key that wrapped them. */
export async function keepKeysCurrent(
  deps: VaultDeps,
  uploads: readonly { readonly row: WrappedDataKey; readonly dataKey: Uint8Array }[],
): Promise<void> {
  const { catalogue, keys } = deps;
  await deps.checkKeyCurrent?.();
  for (const { row, dataKey } of uploads) {
    if (keys.id === row.wrapperId) continue;
    const wrappedKey = await keys.wrap(dataKey, row.id);
    const wrapperId = wrapperIdOf(wrappedKey);
    if (await catalogue.replaceKey(row, wrappedKey, wrapperId))
      await keepKeysCurrent(deps, [{ row: { id: row.id, wrappedKey, wrapperId }, dataKey }]);
  }
}

/** Removes the row first: leftover segments are cleaned up later, but a leftover row would be resumed. */
export async function removeUpload({ catalogue, objects }: VaultDeps, { id, storageId }: UploadRow): Promise<boolean> {
  if ((await catalogue.readEvents(id)).length > 0) return false; // the upload is about to become an object
  await catalogue.removeUpload(id);
  await discardCiphertext(objects, storageId);
  await catalogue.removeLabel(id);
  return true;
}
