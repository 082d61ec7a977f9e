/** A file that is being written, read as it grows. */

import { type FileHandle, open } from "node:fs/promises";
import { pause } from "@attestry/core/retry";
import type { SourceChunk } from "../segmenter.ts";

const pollIntervalMs = 200;

/**
 * Ends when the file is finished, or when `stop` aborts.
 * @param idleLimit the milliseconds without a write after which it is finished, or a function that decides this
 * @throws the system's errors
 */
export async function* readGrowingFile(
  path: string,
  idleLimit: number | ((idleMs: number) => Promise<boolean>),
  stop: AbortSignal,
): AsyncGenerator<SourceChunk> {
  const isFinished =
    typeof idleLimit === "number" ? async (idleMs: number): Promise<boolean> => idleMs >= idleLimit : idleLimit;
  const file: FileHandle = await open(path, "r");
  try {
    for (let [offset, lastReadAt] = [0, performance.now()]; ;) {
      const { bytesRead, buffer } = await file.read(new Uint8Array(256 * 1024), { position: offset });
      if (bytesRead > 0) {
        offset += bytesRead;
        lastReadAt = performance.now();
        yield { bytes: buffer.subarray(0, bytesRead) };
      } else if (stop.aborted || (await isFinished(performance.now() - lastReadAt))) return;
      else await pause(pollIntervalMs, { signal: stop });
    }
  } finally {
    await file.close();
  }
}
