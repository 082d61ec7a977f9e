/** Reads a stored file, or a complete upload, to decide whether it may be a sidecar. */
import { buffer } from "node:stream/consumers";
import { AttestryError } from "@attestry/core";
import { isSidecarContent } from "@attestry/core/internal/track";
import { type EncryptedContent, readContent } from "./read-content.ts";
import type { VaultDeps } from "./vault-deps.ts";

/** The server reads for itself, so the chain of custody gets no event. @throws NOT_FOUND, POLICY_ERASED, FATAL_CORRUPT */
export async function hasSidecarContent(deps: VaultDeps, id: string): Promise<boolean> {
  const file = await findContent(deps, id);
  return isSidecarContent({ size: file.size, read: (from, to) => buffer(readContent(deps, file, from, to)) });
}

async function findContent({ reader, uploadReader }: VaultDeps, id: string): Promise<EncryptedContent> {
  const object = await reader.readObject(id);
  if (object?.state === "erased") throw new AttestryError("POLICY_ERASED");
  if (object !== undefined) return object;

  const upload = await uploadReader.find(id);
  if (upload?.content === undefined) throw new AttestryError("NOT_FOUND", "There is no such upload.");
  return { ...upload, ...upload.content };
}
