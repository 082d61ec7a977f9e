/** A file that is being written, read as it grows. */

import { type FileHandle, open } from "node:fs/promises";
import { pause } from "@attestry/core/retry";
import type { Piece } from "../cutter.ts";

const lookEvery = 200;

/** Ends after `quiet` milliseconds without a write, or when `stop` aborts. @throws the system's errors */
export async function* readGrowing(path: string, quiet: number, stop: AbortSignal): AsyncGenerator<Piece> {
  const file: FileHandle = await open(path, "r");
  try {
    for (let [at, last] = [0, performance.now()]; ; ) {
      const { bytesRead, buffer } = await file.read(new Uint8Array(256 * 1024), { position: at });
      if (bytesRead > 0) {
        at += bytesRead;
        last = performance.now();
        yield { bytes: buffer.subarray(0, bytesRead) };
      } else if (stop.aborted || performance.now() - last >= quiet) return;
      else await pause(lookEvery, { signal: stop });
    }
  } finally {
    await file.close();
  }
}
