/**
 * Stores cosigned checkpoints. Witnesses may cosign the same head at different times, and none displaces another. Each
 * keeps its first cosignature: after a restart it cosigns the last head again, which must not make that head younger.
 */
import { encodeNote, encodeUtf8, type NoteSignature, parseNote, type VerifierKey } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { createLock } from "@attestry/core/lock";
import { findInvalidSignatures, isSameKey } from "../../log/cosigned-notes.ts";
import type { LogStore } from "../../log/store/log-store.ts";

/** @param getWitnessKeys only valid cosignatures of these keys are taken over from the stored checkpoint */
export function createCosignedWriter(
  store: Pick<LogStore, "readCosigned" | "putCosigned">,
  getWitnessKeys: () => readonly VerifierKey[],
): (size: number, note: Uint8Array) => Promise<void> {
  const lock = createLock();

  async function readStoredSignatures(size: number): Promise<readonly NoteSignature[]> {
    const row = await store.readCosigned(size - 1);
    if (row?.size !== size) return [];
    return ifValid(() => parseNote(row.note))?.signatures ?? []; // the new note replaces a damaged one
  }

  return (size, note) =>
    lock.run(async () => {
      const { text, signatures } = parseNote(note);
      const keys = getWitnessKeys();
      const stored = await readStoredSignatures(size);
      const earlier = keys.flatMap((key) => stored.find((line) => isSameKey(line, key)) ?? []);
      const invalid = await findInvalidSignatures({ text, signatures: earlier }, keys);
      const kept = [...new Set(earlier)].filter((line) => !invalid.includes(line));
      const merged = [...signatures.filter((line) => !kept.some((first) => isSameKey(first, line))), ...kept];
      await store.putCosigned(size, encodeUtf8(encodeNote({ text, signatures: merged })));
    });
}
