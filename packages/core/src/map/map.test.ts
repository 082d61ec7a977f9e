import assert from "node:assert/strict";
import { test } from "node:test";
import { concatBytes, encodeHex, encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { checkMapPath, encodeMapPath, type MapPath, parseMapPath } from "./map-tree.ts";
import { createStateMap } from "./state-map.ts";

const hashed = (text: string) => sha256(encodeUtf8(text));
/** Every third key shares its bucket with others, and some share their first 31 bytes. */
function keyOf(n: number) {
  const key = hashed(`key ${n}`);
  if (n % 3 === 0) key.fill(n % 2, 0, n % 30 === 0 ? 31 : 2);
  if (n % 30 === 0) key[31] = n / 30;
  return key;
}
const valueFor = (n: number) => encodeUtf8(`value ${n}`.repeat(n % 50));
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => from + at);

function mapOf(numbers: number[]) {
  const map = createStateMap();
  for (const n of numbers) map.set(keyOf(n), valueFor(n));
  return map;
}

/** Computes the root directly from the definition in docs/format/map.md, without buckets. */
function definedRoot(leaves: { key: Uint8Array; value: Uint8Array }[], position = 0): Uint8Array {
  if (leaves.length === 0) return sha256(new Uint8Array());
  if (leaves.length === 1) return sha256(concatBytes(Uint8Array.of(0), leaves[0]!.key, sha256(leaves[0]!.value)));
  const side = (bit: number) => leaves.filter(({ key }) => ((key[position >> 3]! >> (7 - (position % 8))) & 1) === bit);
  const [left, right] = [side(0), side(1)];
  if (left.length === 0 || right.length === 0) return definedRoot(leaves, position + 1);
  const children = [left, right].map((half) => definedRoot(half, position + 1));
  return sha256(concatBytes(Uint8Array.of(1, position), ...children));
}

test("the root is that of the definition, in whatever order the keys were set", () => {
  for (const size of [0, 1, 2, 7, 600]) {
    const numbers = range(0, size);
    const wanted = encodeHex(definedRoot(numbers.map((n) => ({ key: keyOf(n), value: valueFor(n) }))));
    for (const order of [numbers, numbers.toReversed()]) assert.equal(encodeHex(mapOf(order).snapshot().root), wanted);
  }
});

test("a path proves a key's value, or that the key is absent", () => {
  for (const size of [0, 1, 300]) {
    const snapshot = mapOf(range(0, size)).snapshot();
    for (const n of range(0, size + 100)) {
      const path = parseMapPath(encodeMapPath(snapshot.prove(keyOf(n))));
      assert.deepEqual(checkMapPath(snapshot.root, keyOf(n), path), n < size ? sha256(valueFor(n)) : undefined);
    }
  }
});

test("no other key's path, shortened path or changed byte proves a present key absent or different", () => {
  const snapshot = mapOf(range(0, 100)).snapshot();
  const refuses = (n: number, path: MapPath) => assert.throws(() => checkMapPath(snapshot.root, keyOf(n), path), /map/);
  for (const n of range(0, 99)) {
    const own = snapshot.prove(keyOf(n));
    refuses(n, snapshot.prove(keyOf(n + 1)));
    refuses(n, { ...own, branches: own.branches.slice(1) });
    refuses(n, { leaf: undefined, branches: [] });
  }
  const bytes = encodeMapPath(snapshot.prove(keyOf(3)));
  for (const at of bytes.keys()) refuses(3, parseMapPath(bytes.with(at, bytes[at]! ^ 1)));
  assert.throws(() => parseMapPath(bytes.subarray(1)), { code: "MALFORMED_PROOF_FILE" });
});

test("a snapshot keeps its values and paths while the map changes", () => {
  const map = mapOf(range(0, 90));
  const before = map.snapshot();
  for (const n of [...range(60, 150), 63]) map.set(keyOf(n), hashed(`changed ${n}`));
  for (const n of range(0, 150)) {
    const value = n < 90 ? valueFor(n) : undefined;
    assert.deepEqual(before.get(keyOf(n)), value);
    assert.deepEqual(checkMapPath(before.root, keyOf(n), before.prove(keyOf(n))), value && sha256(value));
  }
  assert.equal(map.hashAhead(1), false);
  assert.equal(map.hashAhead(1000), true);
  const after = map.snapshot();
  assert.deepEqual(checkMapPath(after.root, keyOf(63), after.prove(keyOf(63))), sha256(hashed("changed 63")));
});

test("hashing ahead in many calls looks at each bucket only a few times", () => {
  const [buckets, hashes] = [new Map<number, Uint8Array>(), new Map<number, Uint8Array>()];
  let looks = 0;
  const map = createStateMap({
    has: (bucket) => buckets.has(bucket),
    read: (bucket) => buckets.get(bucket) ?? new Uint8Array(),
    write: (bucket, bytes) => void buckets.set(bucket, bytes),
    readHash(bucket) {
      looks += 1;
      return hashes.get(bucket);
    },
    writeHash: (bucket, hash) => void hashes.set(bucket, hash),
  });
  for (let n = 0; n < 200; n++) map.set(keyOf(n), hashed("value"));
  while (!map.hashAhead(1));
  assert.equal(hashes.size, buckets.size);
  assert.ok(looks <= 4 * buckets.size, `${looks} looks at ${buckets.size} buckets`);
});

test("a snapshot keeps one earlier value of a key, however often the key changes", (t) => {
  const map = mapOf([1]);
  const snapshot = map.snapshot();
  const valueLength = 100_000;
  const value = new Uint8Array(valueLength);
  const slice = t.mock.method(Object.getPrototypeOf(Uint8Array.prototype) as Uint8Array, "slice");
  for (let count = 0; count < 50; count++) map.set(keyOf(1), value);
  assert.equal(slice.mock.calls.filter(({ result }) => result?.length === valueLength).length, 0);
  assert.deepEqual(snapshot.get(keyOf(1)), valueFor(1));
});
