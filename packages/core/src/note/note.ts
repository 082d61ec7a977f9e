/** Signed notes, a text with signature lines below it: C2SP signed-note v1.0.0 (https://c2sp.org/signed-note@v1.0.0). */
import { concatBytes, decodeBase64, decodeUtf8, encodeBase64, encodeHex, encodeUtf8, equalBytes } from "../bytes.ts";
import { type Signer, verifySignature } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { checkCosignature, signCosignature } from "./cosignature.ts";
import { createVerifierKey, isSignerName, type SignatureType, signatureType, type VerifierKey } from "./vkey.ts";

/** More signatures than this are refused; the specification asks for at least 16. */
export const maxSignatures = 64;

const keyIdLength = 4;

/** One signature line. `signature` is what the key's type calls for, without the key ID. */
export interface NoteSignature {
  readonly name: string;
  readonly keyId: Uint8Array;
  readonly signature: Uint8Array;
}

/** Unverified until it passes `checkNote`. `text` ends with a newline. */
export interface Note {
  readonly text: string;
  readonly signatures: readonly NoteSignature[];
}

/** Signs notes with one key. Make one with `createNoteSigner`. */
export interface NoteSigner {
  readonly verifierKey: VerifierKey;
  /** The signature over a note's text, without the key ID. */
  sign(text: string): Promise<Uint8Array>;
}

/**
 * Creates a signer of that `type`. Cosignature types sign only checkpoints, and include the time from `now()`, in whole
 * seconds since 1970.
 * @throws MALFORMED_KEY when the name or the key does not suit the type.
 */
export function createNoteSigner(
  name: string,
  signer: Signer,
  type: SignatureType,
  now: () => number = () => Math.floor(Date.now() / 1000),
): NoteSigner {
  const verifierKey = createVerifierKey(name, signer.publicKey, type);
  const sign = (text: string): Promise<Uint8Array> =>
    type === signatureType.ed25519 ? signer.sign(encodeUtf8(text)) : signCosignature(text, verifierKey, signer, now());
  return { verifierKey, sign };
}

/** A note with one signature of each signer, in their order. @throws MALFORMED_NOTE when the text cannot be a note's. */
export async function signNote(text: string, signers: readonly NoteSigner[]): Promise<Note> {
  checkText(text);
  const signatures = signers.map(async (signer) => {
    const { name, keyId } = signer.verifierKey;
    return { name, keyId, signature: await signer.sign(text) };
  });
  return { text, signatures: await Promise.all(signatures) };
}

/** @throws MALFORMED_NOTE when the note could not be parsed again: a bad text or name, or no signature. */
export function encodeNote({ text, signatures }: Note): string {
  checkText(text);
  return `${text}\n${encodeSignatureLines(signatures)}`;
}

/** Reads a note, as bytes or as text that was read as UTF-8. @throws MALFORMED_NOTE */
export function parseNote(note: Uint8Array | string): Note {
  const fullText = typeof note === "string" ? note : decodeUtf8(note, "MALFORMED_NOTE");
  checkText(fullText);
  const blankLineIndex = fullText.lastIndexOf("\n\n"); // the text may have empty lines; the last one ends it
  if (blankLineIndex === -1) throw malformedNote("The note has no empty line before its signatures.");
  return {
    text: fullText.slice(0, blankLineIndex + 1),
    signatures: parseSignatureLines(fullText.slice(blankLineIndex + 2)),
  };
}

/** Signature lines alone, as a witness answers with them. @throws MALFORMED_NOTE */
export function encodeSignatureLines(signatures: readonly NoteSignature[]): string {
  checkCount(signatures.length);
  const lines = signatures.map(({ name, keyId, signature }) => {
    if (!isSignerName(name) || keyId.length !== keyIdLength || signature.length === 0)
      throw malformedNote("A signature is malformed.");
    return `\u2014 ${name} ${encodeBase64(concatBytes(keyId, signature))}\n`;
  });
  return lines.join("");
}

/** One signature line or more, each ended by a newline. @throws MALFORMED_NOTE */
export function parseSignatureLines(text: string): NoteSignature[] {
  if (!text.endsWith("\n")) throw malformedNote("The signatures do not end with a newline.");
  // `split` is avoided here and below, because it is slow on lines as long as ML-DSA signatures.
  const lines: string[] = [];
  for (let offset = 0; offset < text.length && lines.length <= maxSignatures;) {
    const end = text.indexOf("\n", offset);
    lines.push(text.slice(offset, end));
    offset = end + 1;
  }
  checkCount(lines.length);
  return lines.map(parseSignatureLine);
}

function parseSignatureLine(line: string): NoteSignature {
  const [start = "", name = ""] = /^\u2014 ([^ ]*) /.exec(line) ?? [];
  if (!isSignerName(name)) throw malformedNote("A signature line is malformed.");
  const bytes = decodeBase64(line.slice(start.length), "MALFORMED_NOTE");
  if (bytes.length <= keyIdLength) throw malformedNote("A signature line has no signature.");
  return { name, keyId: bytes.subarray(0, keyIdLength), signature: bytes.subarray(keyIdLength) };
}

/** The result of checking a note's signatures with the given keys. */
export interface NoteCheck {
  /** The keys whose signature is good, each once; at least one. */
  readonly verified: readonly VerifierKey[];
  /** The times that the cosignatures state, in seconds since 1970. */
  readonly cosignatures: readonly Cosignature[];
}

export interface Cosignature {
  readonly key: VerifierKey;
  readonly timestamp: number;
}

/**
 * Checks every signature that is by one of `keys`, as its type says, and ignores all others. The caller decides whether
 * the valid ones are enough: a quorum of witnesses does not replace the log's signature.
 * @throws VERIFY_SIGNATURE when a signature that names one of these keys is invalid, VERIFY_UNTRUSTED when none of the
 *   keys has signed, MALFORMED_CHECKPOINT when a key of a cosignature type has signed a text that is not a checkpoint.
 */
export function checkNote(note: Note, keys: readonly VerifierKey[]): Promise<NoteCheck> {
  return checkNoteWith(checkNoteSignature, note, keys);
}

/** As `checkNote`, but checks each signature with `checkSignature`, which may cache its results. */
export async function checkNoteWith(
  checkSignature: typeof checkNoteSignature,
  note: Note,
  keys: readonly VerifierKey[],
): Promise<NoteCheck> {
  const knownSignatures = note.signatures.flatMap((signature) => {
    const key = keys.find(({ name, keyId }) => name === signature.name && equalBytes(keyId, signature.keyId));
    return key === undefined ? [] : [{ key, signature: signature.signature }];
  });
  if (knownSignatures.length === 0) {
    const data = { signatures: note.signatures.map(({ name, keyId }) => `${name}+${encodeHex(keyId)}`) };
    throw new AttestryError("VERIFY_UNTRUSTED", "None of the note's signatures is by a known key.", { data });
  }
  // A repeated signature is checked each time: the specification requires every signature of a known key to be checked.
  const times = await Promise.all(
    knownSignatures.map(({ key, signature }) => checkSignature(note.text, key, signature)),
  );
  return {
    verified: [...new Set(knownSignatures.map(({ key }) => key))],
    cosignatures: knownSignatures.flatMap(({ key }, index) => (times[index] ? [{ key, timestamp: times[index] }] : [])),
  };
}

/** Checks one signature, and returns the time that it states; 0 for none. */
export async function checkNoteSignature(text: string, key: VerifierKey, signature: Uint8Array): Promise<number> {
  if (key.type !== signatureType.ed25519) return checkCosignature(text, key, signature);
  if (await verifySignature(key.publicKey, encodeUtf8(text), signature)) return 0;
  const data = { name: key.name, keyId: encodeHex(key.keyId) };
  throw new AttestryError("VERIFY_SIGNATURE", `The signature of ${key.name} does not match the note.`, { data });
}

function checkText(text: string): void {
  if (!text.endsWith("\n")) throw malformedNote("The note's text does not end with a newline.");
  if (!text.isWellFormed() || /[\x00-\x09\x0b-\x1f]/.test(text))
    throw malformedNote("The note has a control character or is not Unicode.");
}

function checkCount(count: number): void {
  if (count === 0 || count > maxSignatures) throw malformedNote(`A note has 1 to ${maxSignatures} signatures.`);
}

function malformedNote(message: string): AttestryError {
  return new AttestryError("MALFORMED_NOTE", message);
}
