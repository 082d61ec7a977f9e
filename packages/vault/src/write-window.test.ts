import assert from "node:assert/strict";
import { test } from "node:test";
import { createSegmentBufferPool, type SegmentBufferPool } from "./write-window.ts";

async function takeAll(memory: SegmentBufferPool, count: number): Promise<Uint8Array[]> {
  return Promise.all(Array.from({ length: count }, () => memory.acquire()));
}

test("segment buffers are reused during uploads, and freed later", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let made = 0;
  const memory = createSegmentBufferPool(4, () => {
    made += 1;
    return new Uint8Array(1);
  });
  const use = async (): Promise<void> => {
    for (const piece of await takeAll(memory, 4)) memory.release(piece);
  };
  await use();
  t.mock.timers.tick(1999);
  await use();
  t.mock.timers.tick(1999);
  assert.equal(made, 4, "a short pause frees no buffer");
  const [lent] = await takeAll(memory, 1);
  t.mock.timers.tick(10_000);
  memory.release(lent ?? assert.fail());
  await use();
  assert.equal(made, 4, "no buffer is freed while an upload has one");
  t.mock.timers.tick(2000);
  await use();
  assert.equal(made, 4 + 3, "a long pause frees all buffers but one");
});
