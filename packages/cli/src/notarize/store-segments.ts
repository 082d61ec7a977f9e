/**
 * Stores a recording's proof in the vault too, under the recording's name plus `.proof`. Only the proof has the list of
 * segments, which shows which seconds are unchanged.
 */

import { statSync } from "node:fs";
import { resolve } from "node:path";
import { encodeHex, isAttestryError, isWhole, parseProofFile, sha256 } from "@attestry/core";
import type { VaultClient } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import { isTransientUploadError, type ResumableContent, storeBytes } from "@attestry/core/internal/store";
import { retry } from "@attestry/core/retry";
import { readProofBytes } from "../files/read-proof.ts";
import { askAboutProof } from "./ask-vault.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import { signDigest } from "./sign-file.ts";
import type { UploadJournal } from "./upload-journal.ts";

export interface StoreSegmentsOptions {
  readonly server: string;
  readonly journal: UploadJournal;
  readonly recordClass?: string | undefined;
  readonly purpose: string;
}

const contentType = "application/cose";

/** Does nothing if the proof is not of a recording, or if the notary has it or has erased it. @throws the errors of storing a file */
export async function storeSegments(
  proofPath: string,
  connection: IssuerConnection & { readonly vault: VaultClient },
  { server, journal, recordClass, purpose }: StoreSegmentsOptions,
  retryDelayMs: ResumableContent["retryDelayMs"],
): Promise<void> {
  const proof = readProofBytes(proofPath);
  const { recording, statement } = ifValid(() => parseProofFile(proof)) ?? {};
  if (recording === undefined || statement === undefined || !isWhole(recording)) return;
  const digest = sha256(proof);
  const storedHash = encodeHex(digest);
  const entry = journal.find(proofPath);
  if (entry?.stored === storedHash) {
    const state = await retry(
      () => askAboutProof(entry, connection, journal),
      (error, failures) => (isTransientUploadError(error) ? retryDelayMs(error, failures) : undefined),
    );
    if (state !== "lost") return;
  }
  const { vault, notary } = connection;
  const claims = { subject: `${statement.subject}.proof`, contentType };
  const commit: VaultClient["commit"] = (id, signedStatement) =>
    vault.commit(id, signedStatement, purpose).catch(async (error: unknown) => {
      // A device's clock may be ahead. The statement then gets the log's time, as the recording's own did.
      if (!isAttestryError(error) || error.code !== "POLICY_CLAIMS") throw error;
      const { checkpointTime } = await notary.status();
      if (checkpointTime === undefined) throw error;
      const issuedAt = Math.floor(Date.parse(checkpointTime) / 1000);
      return vault.commit(id, await signDigest(digest, connection, claims, issuedAt), purpose);
    });
  const signStatement = (): Promise<Uint8Array> => signDigest(digest, connection, claims);
  const storeOptions = { contentType, ...(recordClass && { recordClass }), purpose, signStatement, retryDelayMs };
  const { id } = await storeBytes({ ...vault, commit }, proof, storeOptions);
  const mtime = String(statSync(proofPath, { bigint: true }).mtimeNs);
  journal.save({ server, path: resolve(proofPath), size: proof.length, mtime, id, stored: storedHash });
}
