/** Checks stored cosigned checkpoints. Signatures that were damaged in storage are left out of proofs. */

import {
  checkNote,
  encodeHex,
  encodeNote,
  encodeUtf8,
  equalBytes,
  isAttestryError,
  type Note,
  type NoteSignature,
  parseNote,
  sha256,
  type VerifierKey,
} from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { LRUCache } from "lru-cache";
import type { Logger } from "pino";
import type { HeadSigner } from "./head-signer.ts";
import type { SignedHead } from "./store/log-store.ts";

export interface NoteSanitizerOptions {
  readonly signer: Pick<HeadSigner, "checkpointTextOf" | "noteOf" | "verifierKeys">;
  /** Keys of the configured witnesses. Other witnesses' cosignatures cannot be checked here, and are left in. */
  readonly getWitnessKeys: () => readonly VerifierKey[];
  readonly logger: Pick<Logger, "error">;
}

/** How many valid notes are remembered, by their SHA-256. */
const maxCachedNotes = 10_000;

/**
 * Creates a function that returns a head's cosigned note without its invalid signatures. The result always has the
 * log's own signatures.
 */
export function createNoteSanitizer(
  options: NoteSanitizerOptions,
): (head: SignedHead, storedNote: Uint8Array) => Promise<Uint8Array> {
  const { signer, getWitnessKeys, logger } = options;
  const validNoteIds = new LRUCache<string, true>({ max: maxCachedNotes });

  return async (head, storedNote) => {
    const note = ifValid(() => parseNote(storedNote));
    const cosignatures: NoteSignature[] = [];
    if (note?.text === signer.checkpointTextOf(head)) {
      const id = encodeHex(sha256(storedNote));
      if (validNoteIds.get(id)) return storedNote;
      const invalidSignatures = await findInvalidSignatures(note, [...signer.verifierKeys, ...getWitnessKeys()]);
      if (invalidSignatures.length === 0 && signer.verifierKeys.every((key) => isSignedWith(note, key))) {
        validNoteIds.set(id, true);
        return storedNote;
      }
      const isOwn = ({ name }: NoteSignature): boolean => name === signer.verifierKeys[0].name;
      cosignatures.push(
        ...note.signatures.filter((signature) => !isOwn(signature) && !invalidSignatures.includes(signature)),
      );
    }
    logger.error(
      { size: head.size },
      "a cosigned checkpoint is damaged; its invalid signatures are left out of proofs",
    );
    const ownNote = parseNote(await signer.noteOf(head));
    return encodeUtf8(encodeNote({ text: ownNote.text, signatures: [...ownNote.signatures, ...cosignatures] }));
  };
}

/** The note's signatures that name one of these keys but are not valid. */
export async function findInvalidSignatures(note: Note, keys: readonly VerifierKey[]): Promise<NoteSignature[]> {
  const validity = await Promise.all(
    note.signatures.map((signature) => isValidOrUnknown({ ...note, signatures: [signature] }, keys)),
  );
  return note.signatures.filter((_, index) => validity[index] === false);
}

async function isValidOrUnknown(note: Note, keys: readonly VerifierKey[]): Promise<boolean> {
  try {
    await checkNote(note, keys);
    return true;
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return error.code === "VERIFY_UNTRUSTED"; // the signature is by an unknown key
  }
}

type KeyIdentity = Pick<NoteSignature, "name" | "keyId">;

/** Whether two keys, or the signatures' keys, have the same name and id. */
export function isSameKey(a: KeyIdentity, b: KeyIdentity): boolean {
  return a.name === b.name && equalBytes(a.keyId, b.keyId);
}

/** Whether the note has a signature under that key's name and id. The signature is not checked. */
export function isSignedWith({ signatures }: Note, key: VerifierKey): boolean {
  return signatures.some((signature) => isSameKey(signature, key));
}
