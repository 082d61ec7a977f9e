/**
 * Writes received content to a file. The file appears once its content is complete, durable and has the expected hash.
 */

import { createHash } from "node:crypto";
import { AttestryError } from "@attestry/core";
import { writeAtomically } from "@attestry/files";
import { fileError } from "../file-errors.ts";

/**
 * @param expectedHash SHA-256, hexadecimal
 * @throws CONFLICT_EXISTS when the file exists, VERIFY_DIGEST, USAGE_FILE, UNAVAILABLE_STORAGE, and the content's own
 *   errors; then no file is left
 */
export async function receiveFile(
  path: string,
  content: AsyncIterable<Uint8Array>,
  expectedHash: string,
  onBytes: (count: number) => void,
): Promise<void> {
  try {
    await writeAtomically(path, checkHashWhileStreaming(content, expectedHash, onBytes), {
      mode: 0o600,
      sync: "content",
      exclusive: true,
    });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw fileError(error, path, "written");
    throw new AttestryError("CONFLICT_EXISTS", `${path} already exists, and is not replaced.`, { data: { path } });
  }
}

/** Passes the content through while hashing it. @throws VERIFY_DIGEST at the end, if the hash is not `expected` */
async function* checkHashWhileStreaming(
  content: AsyncIterable<Uint8Array>,
  expected: string,
  onBytes: (count: number) => void,
): AsyncGenerator<Uint8Array> {
  const hash = createHash("sha256");
  for await (const chunk of content) {
    hash.update(chunk);
    yield chunk;
    onBytes(chunk.length);
  }
  const digest = hash.digest("hex");
  if (digest !== expected)
    throw new AttestryError("VERIFY_DIGEST", `The server's answer does not have the expected hash, but ${digest}.`);
}
