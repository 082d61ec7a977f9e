/**
 * The `ObjectStore` port: storage of the vault's encrypted objects, segment by segment. An object is visible only when
 * it is whole, and then never changes. The store need not be trusted: the data is encrypted, and every segment is
 * authenticated when it is decrypted. Every driver passes `object-store.contract.ts`.
 */

import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { segmentLength } from "../format/segment-geometry.ts";
import { parseObjectId } from "./object-id.ts";

/** The length of every segment of an object except the last, which has at least 1 byte and at most this many. */
export { segmentLength } from "../format/segment-geometry.ts";

/** What a driver knows about an object without reading it. */
export interface ObjectState {
  /** The number of segments of a whole object; undefined while it is being written. */
  readonly sealed: number | undefined;
  /** Number of stored segments. */
  readonly written: number;
}

export interface NewObject {
  /** Nothing was ever written under it. */
  readonly id: string;
  /** At least one. All but the last are full. Each is valid only until the next is asked for. */
  readonly segments: Iterable<Uint8Array>;
}

/**
 * Errors of every call: UNAVAILABLE_STORAGE when the storage refuses or cannot be reached (a retry may help),
 * MALFORMED_REQUEST for an invalid id, index or segment. The caller ensures that an object has one writer at a time,
 * which may write several segments at once.
 */
export interface ObjectStore {
  /**
   * How many segments should be written concurrently, across all objects. For a disk it is the number of writes that
   * share one sync; for a server, the number of connections.
   */
  readonly writesAtOnce: number;
  /** Allocates a buffer of `segmentLength` bytes of the kind that this driver writes fastest. Any other buffer works too. */
  readonly newMemory?: () => Uint8Array;
  /**
   * Writes one segment (1 to `segmentLength` bytes) of an object that is not whole yet; repeated with the same index,
   * it replaces the segment. Durable when it resolves. An interrupted write leaves the new segment, the previous one,
   * or none: never a part.
   * @throws CONFLICT_EXISTS when the object is whole
   */
  writeSegment(id: string, index: number, segment: Uint8Array): Promise<void>;
  /**
   * Completes the object with exactly the segments 0 to `segments` - 1. Durable when it resolves; safe to repeat.
   * @throws CONFLICT_INCOMPLETE when segments are missing or surplus, CONFLICT_EXISTS when it is whole with another
   *   number of segments
   */
  seal(id: string, segments: number): Promise<void>;
  /**
   * Writes and completes several objects, for a driver that does so more cheaply than segment by segment. All are durable
   * when it resolves. If it fails, nothing is still being written, and each object is whole or can only be removed.
   */
  writeNew?(objects: readonly NewObject[]): Promise<void>;
  /** A segment of an object, whole or not. Undefined if there is none. */
  readSegment(id: string, index: number): Promise<Uint8Array | undefined>;
  /** Undefined when nothing of the object is stored. */
  stat(id: string): Promise<ObjectState | undefined>;
  /**
   * Removes everything of the object, whole or not. Durable when it resolves; safe to repeat.
   * @throws POLICY_RETAINED while a policy of the storage itself forbids it
   */
  remove(id: string): Promise<void>;
  /** Absent if the free space is unknown. @throws UNAVAILABLE_STORAGE if an object of that size would fill the disk */
  checkRoomFor?(size: number): Promise<void>;
  /** Whether the storage has a policy that forbids removal. Absent if it cannot have one. */
  hasRetention?(): Promise<boolean>;
  /** Every id with stored data, whole or not, in ascending order: those after the given one, up to `limit`. */
  list(after: string | undefined, limit: number): Promise<string[]>;
  /** The storage's own check: one line for each problem. Incomplete objects are not reported. */
  check(): Promise<string[]>;
  /** Closes the store. Later calls reject. */
  close(): Promise<void>;
}

export { isObjectId, newObjectId } from "./object-id.ts";

/** Removes unused ciphertext. Returns false while the storage retains it; a later sweep then removes it. */
export async function discardCiphertext(objects: Pick<ObjectStore, "remove">, id: string): Promise<boolean> {
  return objects.remove(id).then(() => true, fallbackIf(hasCode("POLICY_RETAINED"), false));
}

/** @throws MALFORMED_REQUEST when the text is not an object's id */
export function checkObjectId(text: string): void {
  parseObjectId(text);
}

/** Checks arguments before writing. @throws MALFORMED_REQUEST */
export function checkSegment(id: string, index: number, segment: Uint8Array): void {
  checkObjectId(id);
  checkIndex(index);
  if (segment.length < 1 || segment.length > segmentLength) {
    throw new AttestryError("MALFORMED_REQUEST", `A segment has 1 to ${segmentLength} bytes.`);
  }
}

/** An index is a 32-bit number, as in the nonce of Tink's streaming AEAD. @throws MALFORMED_REQUEST */
export function checkIndex(index: number): void {
  if (!Number.isInteger(index) || index < 0 || index > 0xffff_ffff) {
    throw new AttestryError("MALFORMED_REQUEST", "A segment's index is a whole number of 32 bits.");
  }
}

/** The error of `seal` when only `written` of `segments` segments exist. */
export function incompleteObject(id: string, segments: number, written: number): AttestryError {
  const message = `The object is incomplete: ${written} of its ${segments} segments exist.`;
  return new AttestryError("CONFLICT_INCOMPLETE", message, { data: { id, segments, written } });
}

/** The error of a write to a whole object. */
export function wholeObject(id: string): AttestryError {
  return new AttestryError("CONFLICT_EXISTS", "The object is complete and cannot be changed.", { data: { id } });
}
