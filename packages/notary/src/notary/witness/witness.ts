/**
 * A witness: cosigns a log's checkpoint only if it extends the last one that it cosigned, so that the log cannot show
 * different histories to different people. C2SP tlog-witness v1.0.0 (https://c2sp.org/tlog-witness@v1.0.0),
 * cosignatures as in C2SP tlog-cosignature.
 */

import {
  AttestryError,
  type Checkpoint,
  type ConsistencyProof,
  checkConsistency,
  checkNote,
  createNoteSigner,
  emptyRoot,
  encodeNote,
  isAttestryError,
  type Note,
  type NoteSignature,
  parseAddCheckpoint,
  parseCheckpoint,
  parseVerifierKey,
  readKeyHistory,
  type Signer,
  signatureType,
  signNote,
  type VerifierKey,
} from "@attestry/core";
import { isSameKey } from "../../log/cosigned-notes.ts";
import { isSignedByOneOf, resolveCurrentLogKeys } from "./log-keys.ts";
import type { WitnessedHead, WitnessState } from "./witness-state.ts";
import type { WitnessWatermark } from "./witness-watermark.ts";

/** The answers to `POST …/add-checkpoint`. With status 409, `size` is the last size that the witness cosigned. */
export type AddCheckpointResponse =
  | { readonly status: 200; readonly signatures: readonly NoteSignature[] }
  | { readonly status: 409; readonly size: number }
  | { readonly status: 400 | 403 | 404 | 422; readonly reason: string };

export interface Witness {
  /** Ed25519 (type 04), then ML-DSA-44 (type 06). */
  readonly verifierKeys: readonly VerifierKey[];
  /** The origins of the logs that the witness cosigns. */
  readonly origins: readonly string[];
  /** Replaces `WitnessOptions.logs`. What was cosigned for a log is never forgotten. @throws MALFORMED_KEY */
  replaceLogs(verifierKeys: readonly string[]): void;
  /** @throws UNAVAILABLE_STORAGE when the new state could not be stored: then nothing was cosigned */
  addCheckpoint(body: Uint8Array): Promise<AddCheckpointResponse>;
  /**
   * Accepts a log's key changes.
   * @returns False if none of the log's known keys has signed them.
   * @throws as `checkKeyChanges`; UNAVAILABLE_STORAGE
   */
  addKeyChanges(changes: readonly Uint8Array[]): Promise<boolean>;
  /** The latest cosigned checkpoint of a log. */
  getLatestHead(origin: string): WitnessedHead | undefined;
}

export interface WitnessOptions {
  /** The key name in the witness's signature lines: a schema-less URL that the witness's operator controls. */
  readonly name: string;
  readonly keys: { readonly ed25519: Signer; readonly mlDsa44: Signer };
  /** C2SP verifier keys of the logs. A log's name is its origin; a log with several keys needs one good signature. */
  readonly logs: readonly string[];
  /** Further logs, whose origin need not be their key's name. */
  readonly listed?: readonly { readonly origin: string; readonly vkey: string }[] | undefined;
  readonly state: Pick<WitnessState, "getHead" | "advanceHead" | "readKeys">;
  readonly watermark: Pick<WitnessWatermark, "setCosignedSize" | "putKeys">;
  /** Whole seconds of Unix time. */
  readonly now?: () => number;
}

/** @throws MALFORMED_KEY for an invalid name or log key */
export function createWitness(options: WitnessOptions): Witness {
  const { name, keys, state, watermark, now = () => Math.floor(Date.now() / 1000) } = options;
  const signers = [
    createNoteSigner(name, keys.ed25519, signatureType.ed25519Cosignature, now),
    createNoteSigner(name, keys.mlDsa44, signatureType.mlDsaCosignature, now),
  ];
  function groupLogKeys(configuredKeys: readonly string[]): Map<string, VerifierKey[]> {
    const keysByOrigin = Map.groupBy(configuredKeys.map(parseVerifierKey), (key) => key.name);
    for (const { origin, vkey } of options.listed ?? [])
      if (!keysByOrigin.has(origin)) keysByOrigin.set(origin, [parseVerifierKey(vkey)]);
    return keysByOrigin;
  }
  let logKeysByOrigin = groupLogKeys(options.logs);
  const keysOf = (origin: string): readonly VerifierKey[] | undefined => {
    const configuredKeys = logKeysByOrigin.get(origin);
    return configuredKeys && resolveCurrentLogKeys(configuredKeys, state.readKeys(origin));
  };

  return {
    verifierKeys: signers.map(({ verifierKey }) => verifierKey),
    get origins(): readonly string[] {
      return [...logKeysByOrigin.keys()];
    },
    replaceLogs(configuredKeys): void {
      logKeysByOrigin = groupLogKeys(configuredKeys);
    },
    getLatestHead: (origin) => state.getHead(origin),

    async addKeyChanges(changes: readonly Uint8Array[]): Promise<boolean> {
      const history = await readKeyHistory(changes);
      if (history === undefined) return false;
      return watermark.putKeys(history, () => isSignedByOneOf(history, keysOf(history.origin) ?? []));
    },

    async addCheckpoint(body: Uint8Array): Promise<AddCheckpointResponse> {
      const request = readRequest(body);
      if ("status" in request) return request;
      const { oldSize, path, note, checkpoint } = request;
      const { origin, size, rootHash } = checkpoint;
      const logKeys = keysOf(origin);
      if (logKeys === undefined) return { status: 404, reason: "The witness does not know this log's origin." };
      const refusal = await checkLogSignature(note, logKeys);
      if (refusal !== undefined) return refusal;
      if (oldSize > size) return { status: 400, reason: "The old size is larger than the checkpoint's." };

      const lastHead = state.getHead(origin);
      if (oldSize !== (lastHead?.size ?? 0)) return { status: 409, size: lastHead?.size ?? 0 };
      const proof = { size1: oldSize, root1: lastHead?.rootHash ?? emptyRoot, size2: size, root2: rootHash, path };
      if (!isConsistent(proof)) {
        // For another root at the same size, v1.0.0 of the specification answers 409 and later versions 422. We use
        // 422, since a 409 would make the log send the same request again.
        return { status: 422, reason: "The proof does not show that the checkpoint extends the last one." };
      }
      // The signatures are made first, and released only once the head is durable.
      const { signatures } = await signNote(note.text, signers);
      const logSignatures = note.signatures.filter((line) => logKeys.some((key) => isSameKey(line, key)));
      const cosignedNote = encodeNote({ text: note.text, signatures: [...logSignatures, ...signatures] });
      if (!(await state.advanceHead(origin, oldSize, { size, rootHash, note: cosignedNote })))
        return { status: 409, size: state.getHead(origin)?.size ?? 0 };
      watermark.setCosignedSize(origin, size);
      return { status: 200, signatures };
    },
  };
}

type CheckpointRefusal = Extract<AddCheckpointResponse, { readonly reason: string }>;

interface AddCheckpointRequest {
  readonly oldSize: number;
  readonly path: readonly Uint8Array[];
  readonly note: Note;
  readonly checkpoint: Checkpoint;
}

function readRequest(body: Uint8Array): AddCheckpointRequest | CheckpointRefusal {
  try {
    const { oldSize, path, checkpoint: note } = parseAddCheckpoint(body);
    return { oldSize, path, note, checkpoint: parseCheckpoint(note.text) };
  } catch (error) {
    if (isAttestryError(error)) return { status: 400, reason: error.message };
    throw error;
  }
}

async function checkLogSignature(note: Note, keys: readonly VerifierKey[]): Promise<CheckpointRefusal | undefined> {
  try {
    await checkNote(note, keys);
    return undefined;
  } catch (error) {
    if (error instanceof AttestryError) return { status: 403, reason: error.message };
    throw error;
  }
}

function isConsistent(proof: ConsistencyProof): boolean {
  try {
    checkConsistency(proof);
    return true;
  } catch (error) {
    if (isAttestryError(error)) return false;
    throw error;
  }
}
