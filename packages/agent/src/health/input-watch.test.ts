import assert from "node:assert/strict";
import { test } from "node:test";
import type { Device } from "../device.ts";
import type { SourceChunk } from "../segmenter.ts";
import { createInputWatch } from "./input-watch.ts";

test("sound without a picture is not a camera's last picture", async () => {
  let elapsedMs = 0;
  const watch = createInputWatch({ source: "stream", paceMs: 2000 }, () => elapsedMs);
  async function* chunks(): AsyncGenerator<SourceChunk> {
    for (const frameTimes of [[0], [], []] as readonly (readonly number[])[]) {
      elapsedMs += 20_000;
      yield { bytes: new Uint8Array(), unit: { frameTimes } } as SourceChunk;
    }
  }
  const record: Device["record"] = async (source) => void (await Array.fromAsync(source.chunks));
  const source = { chunks: chunks(), segment: { unit: "seconds", size: 2000 } } as const;
  await watch.watch({ record } as Device).record(source, new AbortController().signal);
  assert.equal(watch.read().silentFor, 40);
});
