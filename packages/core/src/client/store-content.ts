/** Stores content in a notary's vault: a resumable upload (tus 1.0.0), which a signed statement turns into an object. */
import { type PauseOptions, retry } from "../async/retry.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import type { VaultObject } from "./api-types.ts";
import type { NewUpload, UploadState, VaultClient } from "./vault-client.ts";

/** The most files in one call of `storeBatch` or `findEarlierUploadsBatch`. */
export const maxBatchFiles = 128;

export interface ResumableContent extends PauseOptions {
  /** Saved by an earlier run: its upload, and the statement if it may have sent one. */
  readonly uploadId?: string | undefined;
  readonly statement?: Uint8Array | undefined;
  readonly purpose: string;
  /** Begins an upload and saves its id, so that a later run can resume it. Or returns the object, if there is one. */
  beginUpload(): Promise<string | VaultObject>;
  /** The next part. An upload is complete only after its final part is sent, even if that part is empty. */
  readPart(offset: number): Promise<Uint8Array>;
  /** Returns the statement for a complete upload. @param hash of what the vault has received */
  signStatement(upload: string, hash: Uint8Array): Promise<Uint8Array>;
  /** As for `retry`, but only for transient errors. It counts the failures since the upload last advanced. */
  retryDelayMs(error: AttestryError, failures: number): number | undefined;
}

/** Whether another attempt may succeed. It asks for the offset first, and a lock may be left from a broken connection. */
export function isTransientUploadError(error: unknown): error is AttestryError {
  return isAttestryError(error) && (error.facts.retry || ["CONFLICT_LOCKED", "CONFLICT_UPLOAD"].includes(error.code));
}

export function storeContent(
  vault: Pick<VaultClient, "upload" | "append" | "commit">,
  content: ResumableContent,
): Promise<VaultObject> {
  let { uploadId, statement } = content;
  let maxOffset = 0;
  let failures = 0;

  async function attempt(): Promise<VaultObject> {
    let state: UploadState | undefined =
      uploadId === undefined ? undefined : await ignoreNotFound(vault.upload(uploadId));
    if (uploadId === undefined || state === undefined) {
      // An upload that is gone was cancelled, or it was committed and the response was lost.
      const object =
        uploadId && statement && (await ignoreNotFound(vault.commit(uploadId, statement, content.purpose)));
      const beginResult = object || (await content.beginUpload());
      if (typeof beginResult !== "string") return beginResult;
      uploadId = beginResult;
      state = { offset: 0 };
    }
    for (;;) {
      const { offset, hash } = state;
      if (offset > maxOffset) {
        maxOffset = offset;
        failures = 0;
      }
      content.signal?.throwIfAborted();
      if (hash !== undefined) {
        statement = await content.signStatement(uploadId, hash);
        return vault.commit(uploadId, statement, content.purpose);
      }
      const part = await content.readPart(offset);
      state = await vault.append(uploadId, offset, part);
      if (state.offset < offset + part.length || (part.length === 0 && state.hash === undefined))
        throw new AttestryError("MALFORMED_REQUEST", "The server accepted only a part.");
    }
  }

  return retry(
    attempt,
    (error) => (isTransientUploadError(error) ? content.retryDelayMs(error, ++failures) : undefined),
    content,
  );
}

interface BytesToStore
  extends Omit<NewUpload, "size">,
    Pick<ResumableContent, "purpose" | "signStatement" | "retryDelayMs"> {}

/** Stores content that is in memory, and small enough for one request. A later run cannot resume the upload. */
export function storeBytes(
  vault: Pick<VaultClient, "beginUpload" | "upload" | "append" | "commit">,
  bytes: Uint8Array,
  { purpose, signStatement, retryDelayMs, ...upload }: BytesToStore,
): Promise<VaultObject> {
  const beginUpload = (): Promise<string> => vault.beginUpload({ ...upload, size: bytes.length });
  return storeContent(vault, {
    purpose,
    beginUpload,
    readPart: async (offset) => bytes.subarray(offset),
    signStatement,
    retryDelayMs,
  });
}

function ignoreNotFound<T>(request: Promise<T>): Promise<T | undefined> {
  return request.catch((error: unknown) =>
    isAttestryError(error) && error.code === "NOT_FOUND" ? undefined : Promise.reject(error),
  );
}
