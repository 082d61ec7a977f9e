/**
 * The log's three keys, and their signatures on each tree head: a C2SP checkpoint, with Ed25519 and with ML-DSA-44
 * (which resists quantum computers), and the root for COSE receipts, with ES256.
 */

import { join } from "node:path";
import {
  AttestryError,
  type Checkpoint,
  checkNote,
  createVerifierKey,
  encodeCheckpoint,
  encodeHex,
  encodeNote,
  encodeReceiptHeader,
  encodeUtf8,
  equalBytes,
  isKeyName,
  type KeyChange,
  keyThumbprint,
  type NoteSigner,
  type PublicKey,
  parseCheckpoint,
  parseNote,
  receiptToBeSigned,
  type Signer,
  sha256,
  signatureType,
  signCosignature,
  signNote,
  type VerifierKey,
  verifySignature,
} from "@attestry/core";
import { createFileSigner, openOrCreateSigner, type Passphrase, readPublicKey } from "@attestry/platform/internal/keys";
import { createBoundedCache } from "@attestry/platform/internal/system";
import { readKeyChanges } from "./key-change-files.ts";
import type { CurrentHead, Head, SignedHead } from "./store/log-store.ts";

export interface LogKeys {
  readonly ed25519: Signer;
  readonly mlDsa44: Signer;
  readonly es256: Signer;
  /** The changes that led to these keys, oldest first. */
  readonly keyChanges?: readonly KeyChange[] | undefined;
}

/**
 * Opens the log's keys in a folder. For a new log (`create`) missing keys are created; for an existing one a missing
 * key is an error, since a new key would not be the log's.
 * @throws as `createFileSigner` and `createKeyFile`
 */
export async function openLogKeys(folder: string, options: Passphrase & { create: boolean }): Promise<LogKeys> {
  const loadSigner = (name: string, algorithm: "EdDSA" | "ML-DSA-44" | "ES256"): Promise<Signer> => {
    const path = join(folder, `${name}.pem`);
    return options.create ? openOrCreateSigner(path, { ...options, algorithm }) : createFileSigner(path, options);
  };
  const keys = {
    ed25519: await loadSigner("log-ed25519", "EdDSA"),
    mlDsa44: await loadSigner("log-mldsa44", "ML-DSA-44"),
    es256: await loadSigner("log-es256", "ES256"),
  };
  return { ...keys, keyChanges: await readKeyChanges(folder, toPublicKeys(keys)) };
}

function toPublicKeys({ ed25519, mlDsa44, es256, keyChanges }: LogKeys): LogPublicKeys {
  return { ed25519: ed25519.publicKey, mlDsa44: mlDsa44.publicKey, es256: es256.publicKey, keyChanges };
}

/**
 * The public halves of a log's keys, from the key files; needs no passphrase.
 * @throws NOT_FOUND when one does not exist
 */
export async function readLogPublicKeys(folder: string): Promise<LogPublicKeys> {
  const read = (name: string): Promise<PublicKey> => readPublicKey(join(folder, `${name}.pem`));
  const keys = {
    ed25519: await read("log-ed25519"),
    mlDsa44: await read("log-mldsa44"),
    es256: await read("log-es256"),
  };
  return { ...keys, keyChanges: await readKeyChanges(folder, keys) };
}

/** The default origin of a log: unique by its key. Without an HTTPS address, it is clearly not a public host name. */
export function defaultOrigin(keys: LogKeys, publicUrl = ""): string {
  const host = /^https:\/\/([a-z\d.-]+)(?:[:/]|$)/.exec(publicUrl)?.[1] ?? "attestry.localhost";
  return `${host}/${encodeHex(sha256(keys.ed25519.publicKey.bytes).subarray(0, 4))}`;
}

/** The public halves of `LogKeys`. */
export interface LogPublicKeys {
  readonly ed25519: PublicKey;
  readonly mlDsa44: PublicKey;
  readonly es256: PublicKey;
  readonly keyChanges?: readonly KeyChange[] | undefined;
}

/**
 * Encodes a log's heads and checks their signatures: all that the audit needs. Stored heads are checked with the keys
 * that the log had when it signed them.
 */
export interface HeadVerifier {
  readonly origin: string;
  /** Ed25519, then ML-DSA-44; both under the origin's name. */
  readonly verifierKeys: readonly [ed25519: VerifierKey, mlDsa44: VerifierKey];
  readonly receiptKey: PublicKey;
  readonly receiptKeyThumbprint: Uint8Array;
  /** The changes of the log's keys, oldest first. */
  readonly keyChanges: readonly KeyChange[];

  /** The keys that signed the stored head of that size. */
  keysAt(size: number): KeyGeneration;

  /** The protected header that all receipts of a head share. */
  receiptHeader(head: Head): Uint8Array;

  /** The checkpoint's text, which notes and cosignatures sign. */
  checkpointTextOf(head: Head): string;

  /** Checks a head's Ed25519 and ES256 signatures. @throws VERIFY_SIGNATURE */
  check(head: SignedHead): Promise<void>;

  /**
   * Checks that a checkpoint is this log's, with valid signatures of both note keys.
   * @throws VERIFY_SIGNATURE, VERIFY_UNTRUSTED, VERIFY_CHECKPOINT, MALFORMED_NOTE, MALFORMED_CHECKPOINT
   */
  checkNote(note: Uint8Array): Promise<Checkpoint>;

  /**
   * Parses a checkpoint from elsewhere: it is this log's if one of its keys signed it.
   * @throws as `checkNote`
   */
  readOwnCheckpoint(note: Uint8Array): Promise<Checkpoint>;

  /** Checks a head's signatures, and that its note is the checkpoint of this head. @throws as `checkNote` */
  checkCurrent(head: CurrentHead): Promise<void>;
}

type KeyGeneration = Omit<HeadVerifier, "keyChanges" | "keysAt">;

/** @throws USAGE when the origin is not allowed in a checkpoint */
export function createHeadVerifier(origin: string, keys: LogPublicKeys): HeadVerifier {
  checkOrigin(origin);
  const { keyChanges = [] } = keys;
  const current = createGeneration(origin, keys);
  const earlierGenerations = keyChanges.map(({ from, size }) => ({
    ...createGeneration(origin, from),
    lastSize: size,
  }));
  const generationsSince = (size: number): KeyGeneration[] => [
    ...earlierGenerations.filter(({ lastSize }) => size <= lastSize),
    current,
  ];
  const keysAt = (size: number): KeyGeneration => generationsSince(size)[0] ?? current;
  const sizeOf = (note: Uint8Array): number =>
    earlierGenerations.length === 0 ? 0 : parseCheckpoint(parseNote(note).text).size;
  return {
    ...current,
    keyChanges,
    keysAt,
    check: (head) => keysAt(head.size).check(head),
    checkCurrent: (head) => keysAt(head.size).checkCurrent(head),
    checkNote: async (note) => keysAt(sizeOf(note)).checkNote(note),
    async readOwnCheckpoint(note) {
      // Proofs contain earlier heads that later keys have signed again, so later generations of keys are accepted too.
      const { signatures } = parseNote(note);
      const hasSigned = ({ verifierKeys }: KeyGeneration): boolean =>
        verifierKeys.some((key) => signatures.some(({ keyId }) => equalBytes(keyId, key.keyId)));
      return (generationsSince(sizeOf(note)).find(hasSigned) ?? current).readOwnCheckpoint(note);
    },
  };
}

function createGeneration(origin: string, keys: LogPublicKeys): KeyGeneration {
  const ed25519 = createVerifierKey(origin, keys.ed25519, signatureType.ed25519);
  const mlDsa44 = createVerifierKey(origin, keys.mlDsa44, signatureType.mlDsaCosignature);
  const receiptKeyThumbprint = keyThumbprint(keys.es256);
  const checkpointTextOf = ({ size, rootHash }: Head): string =>
    encodeCheckpoint({ origin, size, rootHash, extensions: [] });
  const receiptHeader = ({ time }: Head): Uint8Array =>
    encodeReceiptHeader({ origin, keyThumbprint: receiptKeyThumbprint, time });

  async function check(head: SignedHead): Promise<void> {
    const toBeSigned = receiptToBeSigned(receiptHeader(head), head.rootHash);
    const validity = await Promise.all([
      verifySignature(keys.ed25519, encodeUtf8(checkpointTextOf(head)), head.noteSignature),
      verifySignature(keys.es256, toBeSigned, head.receiptSignature),
    ]);
    if (validity.includes(false))
      throw new AttestryError("VERIFY_SIGNATURE", "The head is not signed by this log's keys.");
  }

  async function checkLogNote(bytes: Uint8Array): Promise<Checkpoint> {
    const note = parseNote(bytes);
    const { verified } = await checkNote(note, [ed25519, mlDsa44]);
    const checkpoint = parseCheckpoint(note.text);
    if (verified.length === 2 && checkpoint.origin === origin) return checkpoint;
    throw new AttestryError(
      "VERIFY_CHECKPOINT",
      "The checkpoint lacks a signature of this log, or belongs to another log.",
    );
  }

  async function readOwnCheckpoint(bytes: Uint8Array): Promise<Checkpoint> {
    const note = parseNote(bytes);
    await checkNote(note, [ed25519, mlDsa44]);
    const checkpoint = parseCheckpoint(note.text);
    if (checkpoint.origin === origin) return checkpoint;
    throw new AttestryError("VERIFY_CHECKPOINT", "The checkpoint belongs to another log.");
  }

  return {
    origin,
    verifierKeys: [ed25519, mlDsa44],
    receiptKey: keys.es256,
    receiptKeyThumbprint,
    receiptHeader,
    checkpointTextOf,
    check,
    checkNote: checkLogNote,
    readOwnCheckpoint,
    async checkCurrent(head: CurrentHead): Promise<void> {
      const [, { size, rootHash }] = await Promise.all([check(head), checkLogNote(head.note)]);
      if (size === head.size && equalBytes(rootHash, head.rootHash)) return;
      throw new AttestryError("VERIFY_CHECKPOINT", "The stored checkpoint does not match the stored head.");
    },
  };
}

export interface HeadSigner extends HeadVerifier {
  /** The ES256 key of receipts, which also signs for the log on ledgers. */
  readonly receiptSigner: Signer;
  /** Signs a head with all three keys. */
  sign(head: Head): Promise<Pick<CurrentHead, "note" | "noteSignature" | "receiptSignature">>;

  /**
   * Rebuilds an older head's checkpoint. Its ML-DSA-44 signature is not stored, so it is made again with the head's
   * time, unless this signer has made it recently. It has no cosignatures.
   */
  noteOf(head: SignedHead): Promise<Uint8Array>;

  /** The same keys under a predecessor's name. Sign only trees that this log took over from it: another would be a fork. */
  withOrigin(origin: string): HeadSigner;
}

const maxCachedNotes = 1024;

/**
 * Identifies a note by everything that it is made of, except the keys, which are fixed for one signer. The size alone
 * would not be enough, because a restored log can repeat a size.
 */
function noteIdOf({ size, rootHash, time }: Head, noteSignature: Uint8Array): string {
  return `${size} ${encodeHex(rootHash)} ${time} ${encodeHex(noteSignature)}`;
}

/** @throws USAGE when the origin is not allowed in a checkpoint */
export function createHeadSigner(origin: string, keys: LogKeys): HeadSigner {
  const verifier = createHeadVerifier(origin, toPublicKeys(keys));
  const { checkpointTextOf, receiptHeader, verifierKeys } = verifier;
  const [ed25519, mlDsa44] = verifierKeys;
  const notes = createBoundedCache<Promise<Uint8Array>>(maxCachedNotes);

  async function buildNote(head: Head, noteSignature: Uint8Array | Promise<Uint8Array>): Promise<Uint8Array> {
    const signers: NoteSigner[] = [
      { verifierKey: ed25519, sign: async () => noteSignature },
      { verifierKey: mlDsa44, sign: (body) => signCosignature(body, mlDsa44, keys.mlDsa44, head.time) },
    ];
    return encodeUtf8(encodeNote(await signNote(checkpointTextOf(head), signers)));
  }

  return {
    ...verifier,
    receiptSigner: keys.es256,
    withOrigin: (other) => createHeadSigner(other, { ...keys, keyChanges: [] }),
    async sign(head: Head): Promise<Pick<CurrentHead, "note" | "noteSignature" | "receiptSignature">> {
      const signing = keys.ed25519.sign(encodeUtf8(checkpointTextOf(head)));
      const [note, noteSignature, receiptSignature] = await Promise.all([
        buildNote(head, signing),
        signing,
        keys.es256.sign(receiptToBeSigned(receiptHeader(head), head.rootHash)),
      ]);
      notes.set(noteIdOf(head, noteSignature), Promise.resolve(note));
      return { note, noteSignature, receiptSignature };
    },
    noteOf(head) {
      const id = noteIdOf(head, head.noteSignature);
      const cached = notes.get(id);
      if (cached !== undefined) return cached;
      const note = buildNote(head, head.noteSignature);
      notes.set(id, note);
      note.catch(() => notes.delete(id)); // harmless: awaited elsewhere
      return note;
    },
  };
}

/** @throws USAGE when the origin is not allowed in a checkpoint */
export function checkOrigin(origin: string): void {
  if (isKeyName(origin) && encodeUtf8(origin).length <= 255) return;
  throw new AttestryError(
    "USAGE",
    "An origin is 1 to 255 bytes with no space, plus sign, control character or invisible character.",
  );
}
