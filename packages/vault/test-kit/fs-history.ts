/** A sequence of calls to an object store that is interrupted at any point, and what must be stored afterwards. */
import assert from "node:assert/strict";
import { allocateAlignedBuffer } from "../src/objects/fs-draft.ts";
import { type ObjectStore, segmentLength } from "../src/objects/object-store.ts";

const [a, b, c] = ["a", "b", "c"].map((letter) => letter.repeat(25).concat("a")) as [string, string, string];

interface Write {
  readonly id: string;
  readonly index: number;
  /** The byte that the segment is filled with. */
  readonly fill: number;
  readonly length: number;
}

type Call =
  | { readonly act: "write"; readonly writes: readonly Write[] }
  | { readonly act: "seal"; readonly id: string; readonly segments: number }
  | { readonly act: "remove"; readonly id: string };

type Segment = [id: string, index: number, fill: number, length: number];

const write = (...writes: Segment[]): Call => ({
  act: "write",
  writes: writes.map(([id, index, fill, length]) => ({ id, index, fill, length })),
});

/** Every kind of call, in every state that an object can be in. */
export const history: readonly Call[] = [
  write([a, 0, 1, segmentLength]),
  write([a, 2, 2, 3000]),
  write([a, 1, 3, segmentLength], [b, 0, 4, segmentLength]),
  write([a, 1, 5, segmentLength]),
  write([a, 2, 6, 1000]),
  write([b, 1, 7, segmentLength], [b, 2, 8, segmentLength], [b, 3, 9, 50]),
  { act: "seal", id: a, segments: 3 },
  // The last two of these segments wait for the first two, and are then written together.
  write(...[0, 1, 2, 3].map((index): Segment => [b, index, 14 + 2 * index, segmentLength])),
  { act: "remove", id: b },
  write([c, 0, 10, 77]),
  { act: "seal", id: c, segments: 1 },
  write([b, 1, 11, 500]),
  { act: "remove", id: a },
  write([a, 1, 12, 33]),
];

export async function makeCall(store: ObjectStore, call: Call): Promise<void> {
  if (call.act === "seal") await store.seal(call.id, call.segments);
  else if (call.act === "remove") await store.remove(call.id);
  else
    await Promise.all(
      call.writes.map(({ id, index, fill, length }) => store.writeSegment(id, index, bytesOf(fill, length))),
    );
}

/** The history's segments by length and fill byte. They are reused, since allocating them is slow. */
const allocated = new Map<string, Uint8Array>();

/** A full segment with an even fill byte is in aligned memory, which is written with direct I/O. */
function bytesOf(fill: number, length: number): Uint8Array {
  const isAligned = length === segmentLength && fill % 2 === 0;
  const name = `${length} × ${fill}`;
  const bytes = allocated.get(name) ?? (isAligned ? allocateAlignedBuffer() : new Uint8Array(length));
  allocated.set(name, bytes);
  return bytes.fill(fill);
}

interface Expected {
  sealed: number | undefined;
  readonly segments: Map<number, Write>;
}

function replay(calls: readonly Call[]): Map<string, Expected> {
  const objects = new Map<string, Expected>();
  for (const call of calls) {
    if (call.act === "remove") objects.delete(call.id);
    else if (call.act === "seal") (objects.get(call.id) as Expected).sealed = call.segments;
    else {
      for (const write of call.writes) {
        if (!objects.has(write.id)) objects.set(write.id, { sealed: undefined, segments: new Map() });
        objects.get(write.id)?.segments.set(write.index, write);
      }
    }
  }
  return objects;
}

/**
 * Checks the whole store after that many calls were acknowledged and perhaps one more was begun. Acknowledged data must
 * be there. Each piece of the interrupted call must have its old value, its new value or, if it was to change, be
 * absent; never a partial value.
 */
export async function checkAfter(store: ObjectStore, acknowledged: number): Promise<void> {
  assert.deepEqual(await store.check(), []);
  const begun = history[acknowledged];
  const before = replay(history.slice(0, acknowledged));
  const after = replay(history.slice(0, acknowledged + 1));
  const listed = await store.list(undefined, 10);
  for (const id of [a, b, c]) {
    const state = await store.stat(id);
    assert.equal(listed.includes(id), state !== undefined);
    const sealed = [before.get(id)?.sealed, after.get(id)?.sealed];
    const isRemoved = begun?.act === "remove" && begun.id === id;
    assert.ok(sealed.includes(state?.sealed), `${id} is sealed: ${state?.sealed}`);
    for (const index of [0, 1, 2, 3]) {
      const changes =
        isRemoved || (begun?.act === "write" && begun.writes.some((w) => w.id === id && w.index === index));
      const allowed = [before.get(id)?.segments.get(index), after.get(id)?.segments.get(index)].map(nameOf);
      const found = nameOfBytes(await store.readSegment(id, index));
      assert.ok(allowed.includes(found) || (changes && found === "none"), `${id}/${index}: ${found}, not ${allowed}`);
    }
  }
}

const nameOf = (write: Write | undefined) => (write === undefined ? "none" : `${write.length} × ${write.fill}`);

function nameOfBytes(bytes: Uint8Array | undefined): string {
  if (bytes === undefined) return "none";
  const isUniform = Buffer.compare(bytes.subarray(1), bytes.subarray(0, -1)) === 0; // each byte equals the next
  return isUniform ? `${bytes.length} × ${bytes[0] ?? 0}` : "torn";
}
