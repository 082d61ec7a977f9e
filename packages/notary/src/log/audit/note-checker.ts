/** Checks the signed notes of checkpoints: the log's signatures, and the cosignatures of witnesses with known keys. */

import { AttestryError, type Checkpoint, equalBytes, parseNote, type VerifierKey } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { findInvalidSignatures } from "../cosigned-notes.ts";
import type { HeadVerifier } from "../head-signer.ts";

export interface NoteChecker {
  /** Parses a checkpoint, and checks the log's signatures and the cosignatures by known keys. */
  check(note: Uint8Array): Promise<Checkpoint>;
  /** The witnesses whose cosignatures could not be checked, as sentences. */
  listLimitations(): AuditLimit[];
}

export function createNoteChecker(verifier: HeadVerifier, witnessKeys: readonly VerifierKey[]): NoteChecker {
  const uncheckedNames = new Set<string>();
  return {
    async check(bytes) {
      const checkpoint = await verifier.checkNote(bytes);
      const keys = [...verifier.keysAt(checkpoint.size).verifierKeys, ...witnessKeys];
      const note = parseNote(bytes);
      for (const { name, keyId } of note.signatures)
        if (!keys.some((key) => key.name === name && equalBytes(key.keyId, keyId))) uncheckedNames.add(name);
      const [invalidSignature] = await findInvalidSignatures(note, keys);
      if (invalidSignature === undefined) return checkpoint;
      throw new AttestryError(
        "VERIFY_SIGNATURE",
        `The cosignature of ${invalidSignature.name} does not match the checkpoint.`,
      );
    },
    listLimitations(): AuditLimit[] {
      if (uncheckedNames.size > 0) {
        const names = [...uncheckedNames].slice(0, 8).join(", ");
        return [createAuditLimit("witness-keys", { names })];
      }
      if (witnessKeys.length > 0) return [];
      return [createAuditLimit("no-witness")];
    },
  };
}
