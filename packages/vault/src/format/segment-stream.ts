/**
 * The format of stored objects: Tink's streaming AEAD AES256-GCM-HKDF-1MB, byte for byte
 * (https://developers.google.com/tink/streaming-aead/aes_gcm_hkdf_streaming, called "Tink" below; HKDF: RFC 5869,
 * AES-GCM: NIST SP 800-38D). Functions on single segments over `node:crypto`, independent of the storage.
 *
 * A data key serves one object only. A caller that is unsure what it encrypted under a header must make a new header,
 * and encrypt all segments again. Otherwise it might reuse a nonce.
 */
import { createCipheriv, createDecipheriv, createSecretKey, hkdfSync, randomBytes } from "node:crypto";
import { AttestryError, encodeUtf8, equalBytes } from "@attestry/core";
import { headerLength, maxSegments, segmentCapacity, tagLength } from "./segment-geometry.ts";

/** Length of an object's data key. */
export const dataKeyLength = 32;

const saltLength = 32;
const algorithm = "aes-256-gcm";
/** `Cipher.update` allocates its result; chunks of this size stay in the processor's cache. */
const chunkLength = 131_072;

/** Encrypts and decrypts the segments of one object. */
export interface SegmentStream {
  /** 40 bytes, not secret: the start of segment 0. With a separate copy, any segment can be decrypted alone. */
  readonly header: Uint8Array;
  /**
   * Encrypts a segment; segment 0 starts with the header. Every segment but the last must be full, and only an empty
   * object has an empty one. Never encrypt a segment again with another plaintext: its nonce would repeat, which breaks
   * the encryption.
   * @param output memory of `segmentLength` bytes for the result, to be reused; default: new memory
   * @throws FATAL_INTERNAL when a plaintext of that length is not allowed there
   */
  encryptSegment(index: number, plaintext: Uint8Array, isLast: boolean, output?: Uint8Array): Uint8Array;
  /**
   * Decrypts a stored segment. It must have been encrypted for this object, with the same `index` and `isLast`.
   * @throws FATAL_CORRUPT otherwise
   */
  decryptSegment(index: number, segment: Uint8Array, isLast: boolean): Uint8Array;
}

/** A new key for one object. */
export function newDataKey(): Uint8Array {
  return new Uint8Array(randomBytes(dataKeyLength));
}

/**
 * The stream of one object.
 * @param dataKey 32 bytes, for this object only
 * @param objectId bound to the segments as associated data
 * @param header of the stored object; default: a new one
 * @throws FATAL_CORRUPT when the header does not have this format
 */
export function createSegmentStream(
  dataKey: Uint8Array,
  objectId: string,
  header: Uint8Array = newHeader(),
): SegmentStream {
  checkHeader(header);
  const headerCopy = header.slice(); // the caller's header may be a view of memory that is reused
  const key = deriveKey(dataKey, headerCopy.subarray(1, 1 + saltLength), objectId);
  const noncePrefix = headerCopy.subarray(1 + saltLength);
  const headerOf = (index: number) => (index === 0 ? headerCopy : headerCopy.subarray(0, 0));

  function encryptSegment(index: number, plaintext: Uint8Array, isLast: boolean, output?: Uint8Array): Uint8Array {
    if (!isValidSegment(index, plaintext.length, isLast)) {
      throw new AttestryError("FATAL_INTERNAL", `${plaintext.length} bytes are not a valid segment ${index}.`);
    }
    const start = headerOf(index).length;
    const end = start + plaintext.length;
    const segment = output?.subarray(0, end + tagLength) ?? new Uint8Array(end + tagLength);
    segment.set(headerOf(index));
    const cipher = createCipheriv(algorithm, key, nonceOf(noncePrefix, index, isLast));
    for (let offset = 0; offset < plaintext.length; offset += chunkLength) {
      const chunk = cipher.update(plaintext.subarray(offset, offset + chunkLength));
      segment.set(chunk, start + offset);
      chunk.buffer.transfer(0); // frees the buffer: garbage collection of these buffers would take longer than the encryption
    }
    cipher.final();
    segment.set(cipher.getAuthTag(), end);
    return segment;
  }

  function decryptSegment(index: number, segment: Uint8Array, isLast: boolean): Uint8Array {
    const start = headerOf(index).length;
    const end = segment.length - tagLength;
    const isHeaderSame = equalBytes(segment.subarray(0, start), headerOf(index));
    if (!isHeaderSame || !isValidSegment(index, end - start, isLast)) throw damagedSegmentError(index);
    const nonce = nonceOf(noncePrefix, index, isLast);
    const decipher = createDecipheriv(algorithm, key, nonce, { authTagLength: tagLength });
    decipher.setAuthTag(segment.subarray(end));
    const plaintext = decipher.update(segment.subarray(start, end));
    try {
      decipher.final();
    } catch {
      throw damagedSegmentError(index);
    }
    return plaintext;
  }

  return { header: headerCopy, encryptSegment, decryptSegment };
}

/** The header at the start of an object's segment 0. @throws FATAL_CORRUPT */
export function parseHeader(segment: Uint8Array): Uint8Array {
  const header = segment.subarray(0, headerLength);
  checkHeader(header);
  return header;
}

/** Tink, "Creating the header": its length in one byte, salt, nonce prefix. */
function newHeader(): Uint8Array {
  const header = new Uint8Array(randomBytes(headerLength));
  header[0] = headerLength;
  return header;
}

function checkHeader(header: Uint8Array): void {
  if (header.length !== headerLength || header[0] !== headerLength) {
    throw new AttestryError("FATAL_CORRUPT", "The stored object does not start with a valid header.");
  }
}

/** Tink, "Creating the header": HKDF-SHA256 with the data key, the salt, and the associated data as info. */
function deriveKey(dataKey: Uint8Array, salt: Uint8Array, objectId: string): ReturnType<typeof createSecretKey> {
  if (dataKey.length !== dataKeyLength) throw new AttestryError("FATAL_INTERNAL", "A data key has 32 bytes.");
  return createSecretKey(new Uint8Array(hkdfSync("sha256", dataKey, salt, encodeUtf8(objectId), dataKeyLength)));
}

/** Tink, "Encrypting the blocks": prefix, index in four bytes, big-endian, and 1 for the last segment. */
function nonceOf(prefix: Uint8Array, index: number, isLast: boolean): Uint8Array {
  const nonce = new Uint8Array(12);
  nonce.set(prefix);
  new DataView(nonce.buffer).setUint32(prefix.length, index);
  nonce[11] = isLast ? 1 : 0;
  return nonce;
}

/** Tink, "Splitting the message": all segments but the last are full, and only the first can be empty. */
function isValidSegment(index: number, length: number, isLast: boolean): boolean {
  if (!Number.isInteger(index) || index < 0 || index >= maxSegments) return false;
  const capacity = segmentCapacity(index);
  if (!isLast) return length === capacity;
  return length <= capacity && length >= (index === 0 ? 0 : 1);
}

function damagedSegmentError(index: number): AttestryError {
  return new AttestryError("FATAL_CORRUPT", `Segment ${index} is damaged: it was changed, moved or truncated.`, {
    data: { segment: index },
  });
}
