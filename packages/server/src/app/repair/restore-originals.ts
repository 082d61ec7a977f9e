/** Puts back the content of vault objects from the files that were once stored, where no backup has it. */
import { createHash, hash } from "node:crypto";
import { open } from "node:fs/promises";
import { AttestryError } from "@attestry/core";
import { openTables } from "@attestry/platform/internal/sql";
import {
  createSegmentStream,
  readUpTo,
  segmentCapacity,
  segmentCount,
  segmentStart,
} from "@attestry/vault/internal/objects";
import { catalogueSchema } from "@attestry/vault/internal/tables";
import { openVaultObjectStore, storageIdOf } from "../backup/vault-objects.ts";
import type { RestoreContentDeps } from "./repair-files.ts";

export interface Original {
  readonly path: string;
  readonly contentHash: string;
  readonly segmentHashes: readonly string[];
}

async function* readSegments(path: string): AsyncGenerator<Uint8Array> {
  try {
    await using file = await open(path);
    const count = segmentCount((await file.stat()).size);
    for (let index = 0; index < count; index++) yield await readUpTo(file, segmentCapacity(index), segmentStart(index));
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${path} cannot be read. Name a file that was stored.`, { cause });
  }
}

/** @throws USAGE_FILE */
export async function hashOriginal(path: string): Promise<Original> {
  const contentHash = createHash("sha256");
  const segmentHashes: string[] = [];
  for await (const plaintext of readSegments(path)) {
    contentHash.update(plaintext);
    segmentHashes.push(hash("sha256", plaintext));
  }
  return { path, contentHash: contentHash.digest("hex"), segmentHashes };
}

/**
 * Completes each missing or unfinished object that has the hash of one of these files. It changes no other object, and no
 * erased one. The catalogue must have been repaired.
 * @throws USAGE_FILE if a file has changed since it was hashed
 */
export async function restoreOriginals(
  { storage, database, keys }: Pick<RestoreContentDeps, "storage" | "database" | "keys">,
  originals: readonly Original[],
): Promise<string[]> {
  if (originals.length === 0) return [];
  await using resources = new AsyncDisposableStack();
  const { db } = resources.adopt(await openTables(storage, catalogueSchema), (tables) => tables.close());
  const objects = resources.adopt(await openVaultObjectStore(storage.folder.folder, database, false), (store) =>
    store.close(),
  );
  const wholeRows = db.selectFrom("vault_object").selectAll().where("state", "=", "whole");
  const repaired: string[] = [];
  for (const { path, contentHash, segmentHashes } of originals)
    for (const row of await wholeRows.where("content_hash", "=", contentHash).execute()) {
      const storageId = storageIdOf(row);
      if ((await objects.stat(storageId))?.sealed !== undefined) continue;
      const stream = createSegmentStream(await keys.unwrap(row.wrapped_key, row.id), row.id, row.header);
      let index = 0;
      for await (const plaintext of readSegments(path)) {
        // The segment's nonce was used before, so it may encrypt only the very same bytes.
        if (hash("sha256", plaintext) !== segmentHashes[index])
          throw new AttestryError("USAGE_FILE", `${path} changed while it was read. Run the repair again.`);
        await objects.writeSegment(
          storageId,
          index,
          stream.encryptSegment(index, plaintext, index === row.segments - 1),
        );
        index += 1;
      }
      await objects.seal(storageId, row.segments);
      repaired.push(`the content of the stored record ${row.id}, from ${path}`);
    }
  return repaired;
}
