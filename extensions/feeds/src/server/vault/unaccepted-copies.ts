/**
 * A swapped file must not verify before a person has accepted it, but that person must be able to watch it. So the file
 * waits in the vault with a trailer appended, which gives it another hash. Once it is accepted, it is stored again
 * without the trailer, as an exhibit.
 */
import { concatBytes, decodeHex, encodeUtf8 } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Actor, Vault } from "@attestry/vault/internal/vault";
import type { ExportFile } from "../model/feed-target.ts";
import { listMainFirst } from "./store-recordings.ts";

/**
 * A `free` box (ISO/IEC 14496-12 §8.1.2), which players skip.
 * @param secret 64 hexadecimal digits that the export's writer cannot know
 */
export const encodeTrailer = (secret: string): Uint8Array =>
  concatBytes(Uint8Array.of(0, 0, 0, 40), encodeUtf8("free"), decodeHex(secret));

/** Reads the files as the export had them. @param copyIds as they were stored */
export function createCopyReader(
  vault: Vault,
  files: readonly ExportFile[],
  copyIds: readonly string[],
  actor: Actor,
): (file: ExportFile) => AsyncIterable<Uint8Array> {
  return async function* (file) {
    const id = copyIds[listMainFirst(files).indexOf(file)] ?? "";
    if (file.size === 0) return;
    for await (const chunk of (await vault.read(id, actor, { start: 0, end: file.size })).content)
      yield Buffer.from(chunk); // the vault may reuse its memory
  };
}

/**
 * Erases the copies, which would otherwise outlive their exhibit's disposal. A copy that staff have put on hold or
 * filed stays.
 */
export async function eraseCopies(vault: Vault, copyIds: readonly string[], actor: Actor): Promise<void> {
  for (const id of copyIds)
    await vault
      .erase(id, "accepted, and stored as an exhibit", actor)
      .catch(fallbackIf(hasCode("POLICY_RETAINED"), undefined));
}
