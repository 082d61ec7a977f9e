/**
 * A recording in a proof file: all of its marks, or some with the hashes that prove they belong to the same tree. The
 * statement signs the tree's size and root hash (RFC 9162 §2.1.1), so nothing here is believed that the issuer did not
 * sign.
 */
import { equalBytes } from "../bytes.ts";
import { asArray, asBytes, asInteger, type CborValue } from "../cose/cbor.ts";
import { AttestryError, type ErrorCode } from "../errors.ts";
import { floorLog2, leafHash, nodeHash } from "../merkle/hash.ts";
import { encodeMark, type Mark, parseMark, type SegmentMark, type StartMark } from "./mark.ts";

/** A recording's tree as a statement signs it. */
export interface RecordingHead {
  /** Number of marks, at least 1. */
  readonly size: number;
  /** 32 bytes. */
  readonly rootHash: Uint8Array;
}

export interface PlacedMark {
  /** Its number in the recording, from 0 on. */
  readonly index: number;
  readonly mark: Mark;
}

export interface Recording {
  /** Number of marks in the whole recording. */
  readonly size: number;
  /** In order, the start first. */
  readonly marks: readonly PlacedMark[];
  /** Hashes of the subtrees of omitted marks, left to right; empty for a whole recording. */
  readonly others: readonly Uint8Array[];
}

/** The maximum number of marks that fit in a proof file: a day of two-second segments. */
export const maxMarks = 50_000;

const code = "MALFORMED_PROOF_FILE";

export function startOf({ marks }: Recording): StartMark {
  return marks[0]?.mark as StartMark; // `parseRecording` and `selectMarks` guarantee it
}

export function segmentsOf({ marks }: Recording): SegmentMark[] {
  return marks.flatMap(({ mark }) => (mark.kind === "segment" ? [mark] : []));
}

export function isWhole({ size, marks }: Recording): boolean {
  return marks.length === size;
}

/** @throws MALFORMED_STATEMENT */
export function checkRecordingHead({ size, rootHash }: RecordingHead): void {
  if (Number.isSafeInteger(size) && size >= 1 && rootHash.length === 32) return;
  throw new AttestryError(
    "MALFORMED_STATEMENT",
    "A recording's tree has at least one mark, and a root hash of 32 bytes.",
  );
}

/** @throws the given code */
export function recordingHeadFromCbor(value: CborValue, errorCode: ErrorCode): RecordingHead {
  const [size, rootHash, ...more] = asArray(value, "The recording's tree", errorCode);
  if (more.length > 0) throw new AttestryError(errorCode, "A recording's tree is [size, root hash].");
  return {
    size: asInteger(size, "The recording's size", errorCode),
    rootHash: asBytes(rootHash, "The recording's root hash", errorCode),
  };
}

/** `[size, [[number of the first, [mark, …]], …], [hash, …]]` */
export function recordingToCbor({ size, marks, others }: Recording): CborValue {
  const runs: [number, Uint8Array[]][] = [];
  for (const { index, mark } of marks) {
    const last = runs.at(-1);
    if (last !== undefined && last[0] + last[1].length === index) last[1].push(encodeMark(mark));
    else runs.push([index, [encodeMark(mark)]]);
  }
  return [size, runs, [...others]];
}

/**
 * Reads a proof's marks of the recording with that `head`.
 * @throws MALFORMED_PROOF_FILE, also if they belong to another tree
 */
export function recordingFromCbor(value: CborValue | undefined, head: RecordingHead): Recording {
  const parts = asArray(value, "The recording", code);
  const size = asInteger(parts[0], "The recording's size", code, 1);
  if (parts.length !== 3 || size !== head.size || size > maxMarks)
    throw new AttestryError(code, "The list of segments is not the one that was signed.");
  const marks: PlacedMark[] = [];
  for (const run of asArray(parts[1], "The recording's marks", code)) {
    const [first, list, ...more] = asArray(run, "A run of marks", code);
    let index = asInteger(first, "The number of a mark", code, (marks.at(-1)?.index ?? -1) + 1);
    const items = asArray(list, "A run of marks", code);
    if (more.length > 0 || items.length === 0) throw new AttestryError(code, "A run of marks is [number, [mark, …]].");
    for (const item of items) marks.push({ index: index++, mark: parseMark(asBytes(item, "A mark", code)) });
  }
  const others = asArray(parts[2], "The hashes of other marks", code).map((one) => asBytes(one, "A hash", code, 32));
  checkOrder(size, marks);
  const recording = { size, marks, others };
  if (!equalBytes(walk(recording, new Set(marks.map(({ index }) => index))).root, head.rootHash))
    throw new AttestryError(code, "The list of segments is not the one that was signed.");
  return recording;
}

/**
 * Checks that the only start mark is first, that an end mark is last, and that each mark begins where the previous one
 * ends.
 */
function checkOrder(size: number, marks: readonly PlacedMark[]): void {
  let position = 0;
  for (const [at, { index, mark }] of marks.entries()) {
    const offset = mark.kind === "start" ? 0 : mark.offset;
    const isNext = index === (marks[at - 1]?.index ?? -1) + 1;
    const isInOrder =
      (mark.kind === "start") === (index === 0) &&
      (isNext ? offset === position : offset >= position) &&
      index < size &&
      (mark.kind !== "end" || index === size - 1);
    position = offset + (mark.kind === "segment" ? mark.length : 0);
    if (isInOrder && Number.isSafeInteger(position)) continue;
    throw new AttestryError(code, "The recording's marks are not consecutive.");
  }
  if (marks[0]?.index !== 0) throw new AttestryError(code, "The recording lacks its start.");
}

/** The same recording with some of its marks: the start, and those that `isChosen`. */
export function selectMarks(recording: Recording, isChosen: (placed: PlacedMark) => boolean): Recording {
  const marks = recording.marks.filter((placed) => placed.index === 0 || isChosen(placed));
  const { others } = walk(recording, new Set(marks.map(({ index }) => index)));
  return { size: recording.size, marks, others };
}

/**
 * The root hash of the tree, and the hashes of its largest subtrees that hold none of the `chosen` marks, left to
 * right.
 * @throws MALFORMED_PROOF_FILE when the recording lacks the hashes that its marks need
 */
function walk(
  { size, marks, others: given }: Recording,
  chosen: ReadonlySet<number>,
): { readonly root: Uint8Array; readonly others: readonly Uint8Array[] } {
  const indexes = marks.map(({ index }) => index);
  const kept = indexes.filter((index) => chosen.has(index));
  const others: Uint8Array[] = [];
  let [next, used] = [0, 0];
  // Subtrees are hashed from left to right, so marks and given hashes are consumed in their stored order.
  const hash = (start: number, end: number, isStoodFor: boolean): Uint8Array => {
    const holds = hasBetween(kept, start, end);
    const value = ((): Uint8Array => {
      const index = indexes[next];
      if (index === undefined || index >= end) return given[used++] ?? refuse();
      if (end - start === 1) return leafHash(encodeMark((marks[next++] as PlacedMark).mark));
      const middle = start + 2 ** floorLog2(end - start - 1);
      const left = hash(start, middle, isStoodFor || !holds);
      return nodeHash(left, hash(middle, end, isStoodFor || !holds));
    })();
    if (!holds && !isStoodFor) others.push(value);
    return value;
  };
  const root = hash(0, size, false);
  if (used !== given.length) refuse();
  return { root, others };
}

function refuse(): never {
  throw new AttestryError(code, "The recording has the wrong number of hashes for its marks.");
}

function hasBetween(sorted: readonly number[], start: number, end: number): boolean {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] as number) < start) low = middle + 1;
    else high = middle;
  }
  return (sorted[low] ?? end) < end;
}
