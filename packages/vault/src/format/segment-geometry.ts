/**
 * Positions of plaintext bytes in an object of Tink's AES256-GCM-HKDF-1MB format
 * (https://developers.google.com/tink/streaming-aead/aes_gcm_hkdf_streaming): segments of 1 MiB, each with a tag at its
 * end, and the object's header before the first one's ciphertext. Offsets and sizes are safe integers.
 */
import { AttestryError } from "@attestry/core";

/** Length of a full stored segment, including the header in the first one. */
export const segmentLength = 1_048_576;
/** Length of the header: its own length, a salt of 32 bytes, a nonce prefix of 7. */
export const headerLength = 40;
/** Length of an AES-GCM tag. */
export const tagLength = 16;
/** Plaintext bytes in the first segment when it is full. */
export const firstPlaintextLength: number = segmentLength - headerLength - tagLength;
/** Plaintext bytes in every other full segment. */
export const plaintextLength: number = segmentLength - tagLength;
/** A segment's index must fit into 32 bits of its nonce. */
export const maxSegments: number = 2 ** 32;
/** Plaintext bytes of the largest object: 4 PiB minus the header and the tags. */
export const maxObjectSize: number = firstPlaintextLength + (maxSegments - 1) * plaintextLength;

/** Offset in the plaintext at which a segment starts. */
export function segmentStart(index: number): number {
  return index === 0 ? 0 : firstPlaintextLength + (index - 1) * plaintextLength;
}

/** Plaintext bytes in that segment when it is full. */
export function segmentCapacity(index: number): number {
  return index === 0 ? firstPlaintextLength : plaintextLength;
}

/** The segment with the byte at that offset of the plaintext. */
export function segmentAt(offset: number): number {
  return offset < firstPlaintextLength ? 0 : 1 + Math.floor((offset - firstPlaintextLength) / plaintextLength);
}

/**
 * Number of segments of a plaintext of `size` bytes. An empty one has one.
 * @throws POLICY_TOO_LARGE beyond `maxObjectSize`
 */
export function segmentCount(size: number): number {
  if (size > maxObjectSize) throw new AttestryError("POLICY_TOO_LARGE", "The object is larger than its format allows.");
  return size === 0 ? 1 : segmentAt(size - 1) + 1;
}

/** The part of one segment's plaintext that belongs to a range: `plaintext.subarray(from, to)`. */
export interface SegmentSlice {
  readonly index: number;
  readonly from: number;
  readonly to: number;
}

/**
 * The segments of the bytes from `start` to `end` (exclusive), in order, each with its part. An empty range has none.
 * The caller must ensure `0 <= start` and that `end` is within the object.
 */
export function* segmentsOfRange(start: number, end: number): Generator<SegmentSlice, void, undefined> {
  for (let offset = start; offset < end;) {
    const index = segmentAt(offset);
    const segmentOffset = segmentStart(index);
    const to = Math.min(end - segmentOffset, segmentCapacity(index));
    yield { index, from: offset - segmentOffset, to };
    offset = segmentOffset + to;
  }
}

/** Stored length of an object of `size` plaintext bytes. @throws POLICY_TOO_LARGE */
export function ciphertextSize(size: number): number {
  return headerLength + size + segmentCount(size) * tagLength;
}
