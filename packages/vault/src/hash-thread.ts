/**
 * The thread that `content-hash.ts` starts: hashes several contents, each identified by a number, and answers in order.
 */

import { createHash, type Hash } from "node:crypto";
import { AttestryError } from "@attestry/core/errors";
import { serveTasks } from "@attestry/files/internal/serve";

/** `update` transfers a chunk's memory to the thread, and its answer transfers all of it back; `drop` has no answer. */
export type HashRequest =
  | { readonly kind: "update"; readonly contentId: number; readonly chunk: Uint8Array<ArrayBuffer> }
  | { readonly kind: "digest"; readonly contentId: number; readonly chunkCount: number }
  | { readonly kind: "drop"; readonly contentId: number };

const hashesByContentId = new Map<number, { readonly hash: Hash; readonly chunkCount: number }>();

serveTasks((request: HashRequest, { transfer }) => {
  const { hash, chunkCount } = hashesByContentId.get(request.contentId) ?? {
    hash: createHash("sha256"),
    chunkCount: 0,
  };
  hashesByContentId.delete(request.contentId);
  if (request.kind === "drop") return undefined;
  if (request.kind === "update") {
    hashesByContentId.set(request.contentId, { hash: hash.update(request.chunk), chunkCount: chunkCount + 1 });
    transfer(request.chunk.buffer);
    return new Uint8Array(request.chunk.buffer);
  }
  if (chunkCount === request.chunkCount) return new Uint8Array(hash.digest());
  throw new AttestryError("FATAL_INTERNAL", "The thread that hashes content ended unexpectedly. Try again.");
});
