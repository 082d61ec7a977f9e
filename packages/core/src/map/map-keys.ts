/** The map's keys and values (docs/format/map.md). A key is the SHA-256 of a byte that names its kind, and its parts. */
import { concatBytes, encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";

/** The key that holds the `issuerId` of each issuer that has superseded or revoked the entry with that leaf hash. */
export function laterIssuersKey(target: Uint8Array): Uint8Array {
  return deriveMapKey(1, target);
}

/** The key that lists one issuer's statements that supersede or revoke the entry with that leaf hash. */
export function laterEntriesKey(target: Uint8Array, issuer: Uint8Array): Uint8Array {
  return deriveMapKey(2, target, issuer);
}

/**
 * The key that lists the events of one kind that a signer signed about a subject.
 * @param signer the key's thumbprint; unlike an issuer's name, no enrollment can give it to somebody else
 * @param kind the statements' content type, `extractKind` or `alsoKind`
 */
export function eventsKey(signer: Uint8Array, kind: string, subject: string): Uint8Array {
  return deriveMapKey(3, signer, encodeUtf8(`${kind}\n${subject}`)); // neither text has control characters
}

/** The key that holds the value of a signer's fact. */
export function factKey(signer: Uint8Array, name: Uint8Array): Uint8Array {
  return deriveMapKey(4, signer, name);
}

/** The kind of statements that have the claim `extract`, whatever their content type. */
export const extractKind = "extract";
/** The kind under which the map lists a statement for each additional subject in its claim `also`. */
export const alsoKind = "also";

export function issuerId(issuer: string): Uint8Array {
  return sha256(encodeUtf8(issuer));
}

/** A reused buffer for the bytes that `deriveMapKey` hashes: allocating one would take as long as hashing it. */
const scratch = new Uint8Array(1024);
const noBytes = new Uint8Array();

function deriveMapKey(kind: number, first: Uint8Array, second: Uint8Array = noBytes): Uint8Array {
  const length = 1 + first.length + second.length;
  const bytes = length > scratch.length ? new Uint8Array(length) : scratch.subarray(0, length);
  bytes[0] = kind;
  bytes.set(first, 1);
  bytes.set(second, 1 + first.length);
  return sha256(bytes);
}

export const indexLength = 6;
export const listItemLength = 16;
const idLength = 32;

/** The indexes in a list of entries, oldest first. @throws MALFORMED_PROOF_FILE */
export function parseEntryList(list: Uint8Array | undefined): number[] {
  return splitIntoItems(list, listItemLength).map(parseUint48);
}

/**
 * As `parseEntryList`, but returns only the indexes above `afterIndex`. It does not read the earlier part of the list.
 */
export function parseEntriesAfter(list: Uint8Array | undefined, afterIndex: number): number[] {
  return parseEntryList(list?.subarray(countEntriesBefore(list, afterIndex + 1) * listItemLength));
}

/** How many of a list's entries have a smaller index. It reads only a few of them. */
export function countEntriesBefore(list: Uint8Array | undefined, index: number): number {
  const items = list ?? noBytes;
  let low = 0;
  for (let high = Math.floor(items.length / listItemLength); low < high;) {
    const middle = Math.floor((low + high) / 2);
    if (parseUint48(items.subarray(middle * listItemLength)) < index) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The ids under a `laterIssuersKey`. @throws MALFORMED_PROOF_FILE */
export function parseIssuerList(list: Uint8Array | undefined): Uint8Array[] {
  return splitIntoItems(list, idLength);
}

export interface LoggedFact {
  /** The index of the entry that stated the fact. */
  readonly index: number;
  /** 32 bytes. */
  readonly value: Uint8Array;
}

export function encodeLoggedFact({ index, value }: LoggedFact): Uint8Array {
  return concatBytes(encodeUint48(index), value);
}

export function parseLoggedFact(bytes: Uint8Array): LoggedFact {
  return { index: parseUint48(bytes), value: bytes.slice(indexLength) };
}

export function encodeUint48(index: number): Uint8Array {
  const bytes = new Uint8Array(indexLength);
  for (let offset = indexLength - 1, rest = index; rest > 0; offset--, rest = Math.floor(rest / 256))
    bytes[offset] = rest % 256;
  return bytes;
}

export function parseUint48(bytes: Uint8Array): number {
  return bytes.subarray(0, indexLength).reduce((index, byte) => index * 256 + byte, 0);
}

function splitIntoItems(bytes: Uint8Array | undefined, length: number): Uint8Array[] {
  if (bytes === undefined) return [];
  if (bytes.length % length !== 0)
    throw new AttestryError("MALFORMED_PROOF_FILE", "A list in the map of current state has a wrong length.");
  return Array.from({ length: bytes.length / length }, (_, index) =>
    bytes.subarray(index * length, (index + 1) * length),
  );
}
