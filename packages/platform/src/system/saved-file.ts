/** Saves an in-memory value to a small JSON file, and reads it back. */

import { readFileSync } from "node:fs";
import { isMissing } from "@attestry/core/internal/fallback";
import { type Schema, tryParseJson } from "@attestry/core/internal/schema";
import { createLock } from "@attestry/core/lock";
import type { Logger } from "pino";
import { replacePrivateFile } from "./private-file.ts";

/** Undefined when the file is missing, or not JSON of this schema. @throws if it cannot be read */
export function readSavedJson<T>(path: string, schema: Schema<T>): T | undefined {
  try {
    return tryParseJson(readFileSync(path, "utf8"), schema);
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

/**
 * Returns a function that resolves when the current value is on the disk. All calls made during one write share the
 * next write. The function never rejects: if the disk is full, the value is still available in memory.
 */
export function createJsonSaver(
  path: string,
  getValue: () => unknown,
  logger: Pick<Logger, "error">,
): () => Promise<void> {
  const lock = createLock();
  let isQueued = false;
  const write = async (): Promise<void> => {
    isQueued = false;
    await replacePrivateFile(path, JSON.stringify(await getValue()));
  };
  return () => {
    if (!isQueued) lock.run(write).catch((err: unknown) => logger.error({ err }, "a file could not be saved"));
    isQueued = true;
    return lock.idle();
  };
}
