/** Stores cosigned checkpoints. Witnesses may cosign the same head at different times, and none displaces another. */
import {
  encodeNote,
  encodeUtf8,
  equalBytes,
  isAttestryError,
  type NoteSignature,
  parseNote,
  type VerifierKey,
} from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { findInvalidSignatures } from "../../log/cosigned-notes.ts";
import type { LogStore } from "../../log/store/log-store.ts";

type KeyIdentity = Pick<NoteSignature, "name" | "keyId">;

const isSameKey = (a: KeyIdentity, b: KeyIdentity): boolean => a.name === b.name && equalBytes(a.keyId, b.keyId);

/** @param getWitnessKeys only valid cosignatures of these keys are taken over from the stored checkpoint */
export function createCosignedWriter(
  store: Pick<LogStore, "readCosigned" | "putCosigned">,
  getWitnessKeys: () => readonly VerifierKey[],
): (size: number, note: Uint8Array) => Promise<void> {
  const lock = createLock();

  async function readStoredSignatures(size: number): Promise<readonly NoteSignature[]> {
    const row = await store.readCosigned(size - 1);
    try {
      return row?.size === size ? parseNote(row.note).signatures : [];
    } catch (error) {
      if (isAttestryError(error)) return []; // the new note replaces the damaged one
      throw error;
    }
  }

  return (size, note) =>
    lock.run(async () => {
      const { text, signatures } = parseNote(note);
      const keys = getWitnessKeys().filter((key) => !signatures.some((line) => isSameKey(line, key)));
      const stored = keys.length === 0 ? [] : await readStoredSignatures(size);
      const others = keys.flatMap((key) => stored.find((line) => isSameKey(line, key)) ?? []);
      const invalid = await findInvalidSignatures({ text, signatures: others }, keys);
      const merged = [...signatures, ...others.filter((line) => !invalid.includes(line))];
      await store.putCosigned(size, encodeUtf8(encodeNote({ text, signatures: merged })));
    });
}
