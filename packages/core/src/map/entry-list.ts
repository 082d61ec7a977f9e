/** A list of entries (docs/format/map.md) that is being extended. On average, an append takes constant time. */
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
/** The first appends scan the list. Its hash table costs many scans, and an audit often appends only one entry. */
const maxScans = 8;
/** Scatters the tags. It is random, since a signer can search for statements whose tags would crowd one slot. */
const multiplier = (Math.random() * 2 ** 32) | 1;

export function createEntryList(stored: Uint8Array = new Uint8Array()): EntryList {
  let items = stored;
  let length = stored.length;
  let appendCount = 0;
  /** A hash table of the tags' offsets in `items`. It is at most half full, and 0 marks a free slot. */
  let slots = new Uint32Array();
  const tagAt = (offset: number): Uint8Array => items.subarray(offset, offset + tagLength);
  const isSameTag = (a: number, b: number): boolean => items[a + 4] === items[b + 4] && equalBytes(tagAt(a), tagAt(b));

  /** Adds the tag at that offset to the table. False if the table already has an equal tag. */
  function addTag(offset: number): boolean {
    let prefix = 0;
    for (let position = offset; position < offset + 4; position++) prefix = (prefix << 8) | (items[position] as number);
    let slot = Math.floor(((Math.imul(prefix, multiplier) >>> 0) / 2 ** 32) * slots.length);
    for (; slots[slot] !== 0; slot = (slot + 1) % slots.length)
      if (isSameTag(slots[slot] as number, offset)) return false;
    slots[slot] = offset;
    return true;
  }

  function isNewTag(offset: number): boolean {
    if (++appendCount <= maxScans) {
      for (let other = indexLength; other < offset; other += listItemLength) if (isSameTag(other, offset)) return false;
      return true;
    }
    const slotCount = (2 * items.length) / listItemLength;
    if (slots.length < slotCount) {
      slots = new Uint32Array(slotCount);
      for (let other = indexLength; other < offset; other += listItemLength) addTag(other);
    }
    return addTag(offset);
  }

  return {
    read: () => items.subarray(0, length),
    append(index, toBeSigned) {
      if (length === items.length) {
        const fullItems = items;
        items = new Uint8Array(2 * length + listItemLength);
        items.set(fullItems);
      }
      items.set(concatBytes(encodeUint48(index), sha256(toBeSigned).slice(0, tagLength)), length);
      if (isNewTag(length + indexLength)) length += listItemLength;
    },
  };
}
