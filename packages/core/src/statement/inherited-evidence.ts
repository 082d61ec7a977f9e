/**
 * What witnesses, ledgers and authorities said of a tree before its log was restored under a new name
 * (docs/format/README.md#inherited-evidence). It travels inside the successor's receipt of the same tree. A receipt of
 * its own would need keys that may be gone, and a mirror takes another log's receipt for a forgery.
 */
import { asArray, asBytes, type CborValue } from "../cose/cbor.ts";
import { AttestryError } from "../errors.ts";
import { parseCheckpoint } from "../note/checkpoint.ts";
import { parseNote } from "../note/note.ts";

export interface InheritedEvidence {
  /** The predecessor's name, as in `checkpoint`. */
  readonly origin: string;
  /** The predecessor's signed note of the tree, with its cosignatures. */
  readonly checkpoint: Uint8Array;
  readonly anchors: readonly Uint8Array[];
  readonly timeStamps: readonly Uint8Array[];
  /** All changes of the predecessor's keys, oldest first. */
  readonly keyChanges?: readonly Uint8Array[] | undefined;
}

const code = "MALFORMED_RECEIPT";
/** The most predecessors in a receipt, and the most anchors and time stamps of each. */
const maxItems = 16;

export function encodeInheritedEvidence(list: readonly InheritedEvidence[]): CborValue {
  return list.map(({ checkpoint, anchors, timeStamps, keyChanges = [] }) => [
    checkpoint,
    [...anchors],
    [...timeStamps],
    [...keyChanges],
  ]);
}

/** @throws MALFORMED_RECEIPT, MALFORMED_NOTE, MALFORMED_CHECKPOINT */
export function parseInheritedEvidence(value: CborValue | undefined): InheritedEvidence[] {
  return parseList(value).map((item) => {
    const [note, anchors, timeStamps, keyChanges, ...rest] = parseList(item);
    if (rest.length > 0)
      throw new AttestryError(code, "Inherited evidence is [checkpoint, anchors, time stamps, key changes].");
    const checkpoint = parseBytes(note);
    return {
      origin: parseCheckpoint(parseNote(checkpoint).text).origin,
      checkpoint,
      anchors: parseList(anchors).map(parseBytes),
      timeStamps: parseList(timeStamps).map(parseBytes),
      keyChanges: asArray(keyChanges, "Inherited key changes", code).map(parseBytes),
    };
  });
}

function parseList(value: CborValue | undefined): CborValue[] {
  const items = asArray(value, "Inherited evidence", code);
  if (items.length > maxItems) throw new AttestryError(code, `Inherited evidence has at most ${maxItems} items.`);
  return items;
}

function parseBytes(value: CborValue | undefined): Uint8Array {
  return asBytes(value, "Inherited evidence", code);
}
