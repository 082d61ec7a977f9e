/** A list of entries (docs/format/map.md) that is being extended. An append costs the same however long the list is. */
import { concatBytes, equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { encodeUint48, indexLength, listItemLength } from "./map-keys.ts";

export interface EntryList {
  /** The list's value in the map. Later appends do not change the returned bytes. */
  read(): Uint8Array;
  /**
   * Lists the entry's index and its tag, a short hash of the signed bytes. A statement is listed only once: anybody can
   * derive a second valid ECDSA signature (see `statement/entry-hashes.ts`) and register an old statement again, which
   * must not make it the newest.
   */
  append(index: number, toBeSigned: Uint8Array): void;
}

const tagLength = listItemLength - indexLength;

export function createEntryList(stored: Uint8Array = new Uint8Array()): EntryList {
  let items = stored;
  let length = stored.length;
  /** A hash table of the tags' offsets in `items`. It is at most half full, and 0 marks a free slot. */
  let slots = new Uint32Array();
  const tagAt = (offset: number): Uint8Array => items.subarray(offset, offset + tagLength);

  /** Adds the tag at that offset to the table. False if the table already has an equal tag. */
  function addTag(offset: number): boolean {
    let slot = 0;
    for (let position = offset; position < offset + 4; position++) slot = slot * 256 + (items[position] as number);
    for (slot %= slots.length; slots[slot] !== 0; slot = (slot + 1) % slots.length) {
      const other = slots[slot] as number;
      if (items[other + 4] === items[offset + 4] && equalBytes(tagAt(other), tagAt(offset))) return false;
    }
    slots[slot] = offset;
    return true;
  }

  function doubleCapacity(): void {
    items = concatBytes(items, new Uint8Array(length + listItemLength));
    slots = new Uint32Array((2 * items.length) / listItemLength);
    for (let offset = indexLength; offset < length; offset += listItemLength) addTag(offset);
  }

  return {
    read: () => items.subarray(0, length),
    append(index, toBeSigned) {
      if (length === items.length) doubleCapacity();
      items.set(concatBytes(encodeUint48(index), sha256(toBeSigned).slice(0, tagLength)), length);
      if (addTag(length + indexLength)) length += listItemLength;
    },
  };
}
