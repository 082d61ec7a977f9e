/** Sends one file to the notary as a resumable upload, and has it stored. */
import type { VaultClient, VaultObject } from "@attestry/core/client";
import { storeContent } from "@attestry/core/internal/store";
import { backOff } from "@attestry/core/retry";
import { createObjectLabel } from "../../../object-label.ts";

interface StoreFileOptions {
  /** Computed by the browser, so that the notary refuses anything but the file's own bytes. */
  readonly hashes: Parameters<VaultClient["storeUpload"]>[1];
  readonly recordClass: string;
  /** The upload of an earlier attempt, which is continued. */
  readonly uploadId: string | undefined;
  onBegun(uploadId: string): void;
  onProgress(fraction: number): void;
  onInterrupted(): void;
}

const chunkBytes = 4 * 1024 * 1024;
/** With the pauses between them, about a minute. */
const maxFailures = 8;

/** @throws the notary's refusals; a DOMException if the file was moved or changed */
export function storeFile(vault: VaultClient, file: File, options: StoreFileOptions): Promise<VaultObject> {
  const { hashes, recordClass, uploadId } = options;
  return storeContent(
    { ...vault, commit: (id) => vault.storeUpload(id, hashes) },
    {
      uploadId,
      purpose: "storing",
      async beginUpload() {
        const id = await vault.beginUpload({
          size: file.size,
          recordClass,
          ...(file.type && { contentType: file.type }),
        });
        options.onBegun(id);
        return id;
      },
      async readPart(offset) {
        options.onProgress(file.size === 0 ? 0 : offset / file.size);
        return new Uint8Array(await file.slice(offset, offset + chunkBytes).arrayBuffer());
      },
      async signStatement(id) {
        await vault.labelUpload(id, await createObjectLabel(file));
        return new Uint8Array(); // the notary signs
      },
      retryDelayMs(_, failures) {
        options.onInterrupted();
        return failures > maxFailures ? undefined : backOff(failures, 500, 15_000);
      },
    },
  );
}
