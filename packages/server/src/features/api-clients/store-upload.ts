/**
 * Stores an upload for somebody who has no signing key (docs/format/vault.md, "Files without a signer"). The notary signs
 * with a key that it holds for this alone. Its own key would make every stored file a document of the agency.
 */
import { createHmac } from "node:crypto";
import { AttestryError, encodeHex, equalBytes } from "@attestry/core";
import { encodeFileSubject, hideFileName } from "@attestry/core/file-subject";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { isSidecar } from "@attestry/core/internal/sidecars";
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import {
  type Actor,
  defaultRecordClass,
  isPhoto,
  type Upload,
  type Vault,
  type VaultObject,
} from "@attestry/vault/internal/vault";
import type { ApiClients } from "./api-clients.ts";

interface StoreUploadDeps {
  readonly vault: Vault;
  readonly apiClients: Pick<ApiClients, "keys" | "signing">;
  readonly notaryIssuer: Pick<NotaryIssuer, "deriveSecret">;
}

/** Hashes are SHA-256, in hexadecimal. */
export interface SentFile {
  readonly sha256: string;
  /** For a sidecar: the hash of the recording that it came with. */
  readonly recording?: string;
}

/**
 * Returns the new object, or the one that the same uploader has stored of this file before.
 * @throws CONFLICT_UPLOAD, VERIFY_DIGEST, MALFORMED_REQUEST; as `Vault.commitUpload`
 */
export async function storeUpload(
  deps: StoreUploadDeps,
  upload: Upload,
  sent: SentFile,
  actor: Actor,
): Promise<VaultObject> {
  const { vault, apiClients } = deps;
  const digest = upload.content?.hash;
  if (digest === undefined) throw new AttestryError("CONFLICT_UPLOAD", "The upload is not complete yet.");
  if (encodeHex(digest) !== sent.sha256) throw new AttestryError("VERIFY_DIGEST");
  const { file } = await vault.readLabel(upload.id);
  if (file === undefined) throw new AttestryError("MALFORMED_REQUEST", "Label the upload with its file's name first.");
  const subject = subjectOf(deps, upload, file.name, sent);
  const { recordClass = defaultRecordClass } = upload;

  for (const { id, entryIndex, ...earlier } of (await vault.find({ subject, limit: 100 })).objects) {
    if (!equalBytes(earlier.contentHash, digest) || earlier.recordClass !== recordClass) continue;
    if ((await vault.readExhibit(id)).disposalAt !== undefined) continue;
    // Repeating a commit checks that the content is still here, which it may not be after a restore.
    const object = await vault
      .commitUpload(id, { entryIndex }, actor)
      .catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
    if (object?.state !== "whole") continue;
    await vault.cancelUpload(upload.id);
    return object;
  }

  const request = { program: await apiClients.keys.getStoredFileSigner(), idempotencyKey: upload.id };
  const { index } = await apiClients.signing.notarize(request, {
    digest,
    subject,
    contentType: mediaTypeOf(file.name),
  });
  return vault.commitUpload(upload.id, { entryIndex: index }, actor);
}

/** A sidecar shares its hidden stem only with the recording that it came with, and never with another card's namesake. */
function subjectOf(
  { notaryIssuer }: StoreUploadDeps,
  { who, contentType }: Upload,
  name: string,
  sent: SentFile,
): string {
  const mayBePart = isSidecar(name) && !isPhoto({ subject: name, contentType });
  const exhibitHash = mayBePart ? (sent.recording ?? sent.sha256) : sent.sha256;
  const secret = notaryIssuer.deriveSecret("names of stored files");
  const hash = (stem: string): string =>
    createHmac("sha256", secret)
      .update(JSON.stringify([who, exhibitHash, stem]))
      .digest("hex");
  return encodeFileSubject({ device: "upload", file: hideFileName(name, hash), version: 1 });
}
