import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { finished } from "node:stream/promises";
import { test } from "node:test";
import { streamBody } from "./raw-body.ts";

test("a chunk's memory is freed when the next one is read, unless it is shared", async () => {
  const shared = Uint8Array.of(1, 2, 3, 4, 5, 6);
  const pieces = [Uint8Array.of(7, 8), shared.subarray(0, 3), shared.subarray(3), Uint8Array.of(9)];
  const read: number[] = [];
  for await (const piece of streamBody(Readable.from(pieces))) read.push(...piece);
  assert.deepEqual(read, [7, 8, 1, 2, 3, 4, 5, 6, 9]);
  assert.deepEqual(
    pieces.map(({ length }) => length),
    [0, 3, 3, 0],
  );
});

test("the rest of a body is discarded when its reader gives up, so that the connection can be used again", async () => {
  const body = Readable.from([Uint8Array.of(1), Uint8Array.of(2), Uint8Array.of(3)]);
  for await (const _ of streamBody(body)) break;
  await finished(body);
  assert.ok(body.readableEnded);
});

test("a request without a body has no bytes", async () => {
  for (const body of [undefined, null]) {
    for await (const piece of streamBody(body)) assert.fail(`${piece.length} bytes`);
  }
});
