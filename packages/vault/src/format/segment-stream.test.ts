import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { test } from "node:test";
import { inspect } from "node:util";
import { concatBytes, decodeHex, encodeHex, encodeUtf8, isAttestryError } from "@attestry/core";
import * as fc from "fast-check";
import { runs } from "../../../core/test-kit/runs.ts";
import { openNaively, ourLayout, sealNaively } from "../../test-kit/naive-stream.ts";
import { madeWithTink, madeWithTinkId, patternByte, publishedVectors } from "../../test-kit/tink-vectors.ts";
import {
  ciphertextSize,
  firstPlaintextLength,
  headerLength,
  plaintextLength,
  segmentCapacity,
  segmentCount,
  segmentLength,
  segmentStart,
} from "./segment-geometry.ts";
import { createSegmentStream, newDataKey, parseHeader, type SegmentStream } from "./segment-stream.ts";

const id = madeWithTinkId;
const key = Uint8Array.from({ length: 32 }, (_, i) => i);
const pattern = Uint8Array.from({ length: 3 * segmentLength }, (_, i) => patternByte(i));
const isDamage = { code: "FATAL_CORRUPT" };

/** The segments of an object. */
function sealAll(stream: SegmentStream, plaintext: Uint8Array): Uint8Array[] {
  const count = segmentCount(plaintext.length);
  return Array.from({ length: count }, (_, index) => {
    const start = segmentStart(index);
    const part = plaintext.subarray(start, start + segmentCapacity(index));
    return stream.encryptSegment(index, part, index === count - 1);
  });
}

function openAll(stream: SegmentStream, segments: readonly Uint8Array[]): Uint8Array {
  return concatBytes(...segments.map((one, index) => stream.decryptSegment(index, one, index === segments.length - 1)));
}

test("the tests' own implementation of Tink's format matches Tink's published vectors", async () => {
  for (const { layout, key, associatedData, plaintext, object } of publishedVectors) {
    const given = [layout, new Uint8Array(decodeHex(key)), new Uint8Array(decodeHex(associatedData))] as const;
    const header = decodeHex(object).subarray(0, decodeHex(object)[0]);
    assert.equal(encodeHex(await sealNaively(...given, header, encodeUtf8(plaintext))), object);
    assert.deepEqual(await openNaively(...given, decodeHex(object)), encodeUtf8(plaintext));
  }
});

for (const { size, header, sha256 } of madeWithTink) {
  test(`an object of ${size} bytes is byte for byte what Tink writes, and opens`, () => {
    const stream = createSegmentStream(key, id, decodeHex(header));
    const segments = sealAll(stream, pattern.subarray(0, size));
    const object = concatBytes(...segments);
    assert.equal(createHash("sha256").update(object).digest("hex"), sha256);
    assert.equal(object.length, ciphertextSize(size));
    assert.ok(
      Buffer.from(pattern.buffer, 0, size).equals(openAll(createSegmentStream(key, id, parseHeader(object)), segments)),
    );
  });
}

test("our segments match the tests' own implementation, for any size, key and name", async () => {
  const edges = [0, firstPlaintextLength, firstPlaintextLength + plaintextLength];
  const sizes = fc
    .tuple(fc.constantFrom(...edges), fc.integer({ min: -3, max: 3 }))
    .map(([n, d]) => Math.max(0, n + d));
  const bytes = fc.uint8Array({ minLength: 32, maxLength: 32 });
  await fc.assert(
    fc.property(fc.oneof(sizes, fc.nat(500)), bytes, fc.string(), async (size, dataKey, name) => {
      const stream = createSegmentStream(dataKey, name);
      const plaintext = pattern.subarray(0, size);
      const object = Buffer.concat(sealAll(stream, plaintext));
      const given = [ourLayout, new Uint8Array(dataKey), new Uint8Array(encodeUtf8(name))] as const;
      assert.ok(object.equals(await sealNaively(...given, stream.header, plaintext)));
      assert.ok(Buffer.from(plaintext).equals(await openNaively(...given, object)));
    }),
    { numRuns: runs(30) },
  );
});

test("every new stream has its own salt and nonce prefix", () => {
  const headers = Array.from({ length: 100 }, () => createSegmentStream(key, id).header);
  assert.ok(headers.every((header) => header.length === headerLength && header[0] === headerLength));
  assert.equal(new Set(headers.map((header) => encodeHex(header.subarray(1, 33)))).size, 100);
  assert.equal(new Set(headers.map((header) => encodeHex(header.subarray(33)))).size, 100);
});

test("any flipped bit of a segment is detected, in header and tag too", async () => {
  const stream = createSegmentStream(key, id);
  const first = stream.encryptSegment(0, pattern.subarray(0, 31), true);
  for (let bit = 0; bit < first.length * 8; bit += 1) {
    const changed = first.slice();
    changed[bit >> 3] = (changed[bit >> 3] ?? 0) ^ (1 << (bit & 7));
    assert.throws(() => stream.decryptSegment(0, changed, true), isDamage, `bit ${bit}`);
    assert.throws(() => createSegmentStream(key, id, parseHeader(changed)).decryptSegment(0, changed, true), isDamage);
  }
  const full = stream.encryptSegment(1, pattern.subarray(0, plaintextLength), false);
  await fc.assert(
    fc.property(fc.nat(segmentLength - 1), fc.integer({ min: 1, max: 255 }), (at, mask) => {
      const changed = full.slice();
      changed[at] = (changed[at] ?? 0) ^ mask;
      assert.throws(() => stream.decryptSegment(1, changed, false), isDamage);
    }),
    { numRuns: runs(50) },
  );
});

test("a segment of the wrong length is refused", () => {
  const stream = createSegmentStream(key, id);
  for (const index of [0, 1]) {
    const segment = stream.encryptSegment(index, pattern.subarray(0, 20), true);
    for (let length = 0; length < segment.length; length += 1) {
      assert.throws(() => stream.decryptSegment(index, segment.subarray(0, length), true), isDamage, `${length}`);
    }
    assert.throws(() => stream.decryptSegment(index, concatBytes(segment, Uint8Array.of(0)), true), isDamage);
    assert.throws(() => stream.decryptSegment(index, new Uint8Array(segmentLength + 1), true), isDamage);
  }
});

test("an object that was truncated or extended by whole segments is refused", () => {
  const stream = createSegmentStream(key, id);
  const segments = sealAll(stream, pattern.subarray(0, firstPlaintextLength + plaintextLength + 5));
  assert.throws(() => openAll(stream, segments.slice(0, 2)), isDamage);
  assert.throws(() => openAll(stream, segments.slice(0, 1)), isDamage);
  const ended = stream.encryptSegment(1, pattern.subarray(0, plaintextLength), true);
  assert.throws(() => stream.decryptSegment(1, ended, false), isDamage);
});

test("segments in another order or position are refused", () => {
  const stream = createSegmentStream(key, id);
  const full = pattern.subarray(0, plaintextLength);
  const sealed = [1, 2, 256, 65_536, 2 ** 32 - 1].map(
    (index) => [index, stream.encryptSegment(index, full, false)] as const,
  );
  for (const [index, segment] of sealed) {
    for (const [other] of sealed) {
      if (other === index) assert.ok(Buffer.from(full).equals(stream.decryptSegment(index, segment, false)));
      else assert.throws(() => stream.decryptSegment(other, segment, false), isDamage, `${index} as ${other}`);
    }
    assert.throws(() => stream.decryptSegment(0, segment, false), isDamage);
  }
});

test("a segment of another object is refused, even with the same key", () => {
  const mine = createSegmentStream(key, id);
  const part = pattern.subarray(0, 1000);
  const otherName = createSegmentStream(key, "aaaaaaaaaaaaaaaaaaaaaaaaaa", mine.header);
  const otherKey = createSegmentStream(newDataKey(), id, mine.header);
  const otherHeader = createSegmentStream(key, id);
  const otherPrefix = createSegmentStream(
    key,
    id,
    Uint8Array.from([...mine.header.subarray(0, 39), mine.header[39] === 0 ? 1 : 0]),
  );
  for (const other of [otherName, otherKey, otherHeader, otherPrefix]) {
    for (const index of [0, 1]) {
      assert.throws(() => mine.decryptSegment(index, other.encryptSegment(index, part, true), true), isDamage);
    }
  }
  assert.ok(
    Buffer.from(part).equals(
      createSegmentStream(key, id, mine.header).decryptSegment(1, mine.encryptSegment(1, part, true), true),
    ),
  );
});

test("plaintext of an invalid size is not encrypted", () => {
  const stream = createSegmentStream(key, id);
  const of = (length: number) => new Uint8Array(length);
  const wrong: readonly (readonly [number, number, boolean])[] = [
    [0, 5, false],
    [0, firstPlaintextLength - 1, false],
    [0, plaintextLength, true],
    [1, firstPlaintextLength, false],
    [1, 0, true],
    [1, plaintextLength + 1, true],
    [-1, 5, true],
    [0.5, 5, true],
    [2 ** 32, 5, true],
    [Number.NaN, 5, true],
  ];
  for (const [index, length, isLast] of wrong) {
    assert.throws(
      () => stream.encryptSegment(index, of(length), isLast),
      { code: "FATAL_INTERNAL" },
      `${index}, ${length}`,
    );
    assert.throws(() => stream.decryptSegment(index, of(length + 56), isLast), isDamage, `${index}, ${length}`);
  }
  assert.throws(() => createSegmentStream(of(16), id), { code: "FATAL_INTERNAL" });
});

test("a header of another length or type is refused", () => {
  const header = createSegmentStream(key, id).header;
  const other = Uint8Array.from(header, (byte, at) => (at === 0 ? 24 : byte));
  for (const bytes of [header.subarray(1), concatBytes(header, header), new Uint8Array(0), other]) {
    assert.throws(() => createSegmentStream(key, id, bytes), isDamage);
  }
  assert.throws(() => parseHeader(header.subarray(0, 39)), isDamage);
  assert.throws(() => parseHeader(other), isDamage);
});

test("the given buffer is used for the result, and contains nothing else", () => {
  const stream = createSegmentStream(key, id);
  const into = new Uint8Array(randomBytes(segmentLength));
  for (const [index, size] of [
    [0, firstPlaintextLength],
    [1, plaintextLength],
    [1, 7],
    [0, 0],
  ] as const) {
    const plaintext = pattern.subarray(0, size);
    const isLast = size !== segmentCapacity(index);
    const segment = stream.encryptSegment(index, plaintext, isLast, into);
    assert.equal(segment.buffer, into.buffer);
    assert.ok(Buffer.from(segment).equals(stream.encryptSegment(index, plaintext, isLast)));
  }
});

test("the header is copied", () => {
  const header = createSegmentStream(key, id).header.slice();
  const stream = createSegmentStream(key, id, header);
  const segment = stream.encryptSegment(0, pattern.subarray(0, 9), true);
  header.fill(0);
  assert.deepEqual(new Uint8Array(stream.decryptSegment(0, segment, true)), pattern.slice(0, 9));
});

test("errors contain neither the key nor stored data", () => {
  const secret = newDataKey();
  const plaintext = encodeUtf8("Jane Doe, born 1 April 1970");
  const stream = createSegmentStream(secret, id);
  const segment = stream.encryptSegment(0, plaintext, true);
  segment[50] = (segment[50] ?? 0) ^ 1;
  try {
    stream.decryptSegment(0, segment, true);
    assert.fail("opened");
  } catch (error) {
    assert.ok(isAttestryError(error));
    const told = inspect(error, { depth: 9, showHidden: true }) + JSON.stringify(error.data);
    for (const form of ["hex", "base64", "latin1"] as const) {
      assert.ok(!told.includes(Buffer.from(secret).toString(form)));
      assert.ok(!told.includes(Buffer.from(plaintext).toString(form)));
    }
    assert.equal(error.cause, undefined);
    assert.deepEqual(error.data, { segment: 0 });
  }
});
