/**
 * Reads the exhibits of a package once, before anything is recorded: ZIP needs each file's checksum in advance, and a
 * damaged file must not be handed out.
 */
import { createHash } from "node:crypto";
import { buffer } from "node:stream/consumers";
import { crc32 } from "node:zlib";
import { AttestryError, equalBytes, maxProofFileLength, type ProofFile, parseProofFile } from "@attestry/core";
import { createDamagedFileError } from "@attestry/core/internal/damaged-file";
import { ifValid } from "@attestry/core/internal/fallback";
import { mergeProofs } from "@attestry/core/internal/merge-proofs";
import { isOriginalWithdrawn } from "@attestry/notary/internal/notary";
import type { VaultObject } from "@attestry/vault/internal/vault";
import type { DisclosureDeps, Language } from "../disclosure-deps.ts";
import { exhibitTitleOf } from "./exhibit-title.ts";
import { exhibitNumberOf, readFileNames } from "./name-files.ts";
import type { ScopeRequest } from "./package-scope.ts";

export interface InspectedFile {
  readonly object: VaultObject;
  /** Safe on every file system, and unique in the package. */
  readonly name: string;
  readonly checksum: number;
  readonly proof: Uint8Array;
}

export interface InspectedExhibit {
  readonly id: string;
  /** Its number in the package, such as "007". */
  readonly number: string;
  readonly title: string;
  readonly officer: string | undefined;
  /** The recording or document, and then its sidecars. */
  readonly files: readonly InspectedFile[];
  /** The ids of all its objects, with that of a stored proof. */
  readonly objectIds: readonly string[];
  readonly certificate: Uint8Array;
}

/** Bytes of the exhibits, and how many of them have been read. */
export interface PackingProgress {
  read: number;
  size: number;
}

export interface PackageRequest extends ScopeRequest {
  /** Ids of exhibits, in the order in which they are numbered. */
  readonly exhibits: readonly string[];
  readonly purpose: string;
  readonly language: Language;
  /** The notary's public address. */
  readonly page: string;
}

/** @throws POLICY_ERASED, FATAL_CORRUPT; as `Vault.readWithoutLogging` and `Notary.certificate` */
export async function inspectExhibits(
  { vault, notary }: DisclosureDeps,
  { exhibits: ids, language, page }: PackageRequest,
  progress: PackingProgress,
  signal: AbortSignal,
): Promise<InspectedExhibit[]> {
  const requestedExhibits = await Array.fromAsync(new Set(ids), async (id) => ({
    id,
    ...(await vault.readExhibitToDisclose(id)),
  }));
  const exhibits = requestedExhibits.map(({ id, object, parts }) => {
    // Whoever names a sidecar may not mean to hand over its recording.
    if (id !== object.id)
      throw new AttestryError("MALFORMED_REQUEST", `${id} is a part of the exhibit ${object.id}. Name the exhibit.`);
    if (object.state === "erased") throw new AttestryError("POLICY_ERASED");
    const completeParts = parts.filter(({ state }) => state === "whole");
    const files = [object, ...completeParts.filter(({ role }) => role === "sidecar")];
    progress.size += files.reduce((sum, { size }) => sum + size, 0);
    return {
      object,
      files,
      proofs: completeParts.filter(({ role, size }) => role === "proof" && size <= maxProofFileLength),
    };
  });

  async function computeChecksum({ id, size, contentHash }: VaultObject): Promise<number> {
    const hash = createHash("sha256");
    let checksum = 0;
    for await (const part of vault.readWithoutLogging(id, 0, size)) {
      signal.throwIfAborted();
      hash.update(part);
      checksum = crc32(part, checksum);
      progress.read += part.length;
    }
    if (hash.digest().equals(contentHash)) return checksum;
    throw createDamagedFileError(id);
  }

  /** The log's newest proof, with what only a stored one has: a recording's segments, or a redacted copy's source. */
  async function buildProof({ entryIndex }: VaultObject, storedProofs: readonly Uint8Array[]): Promise<Uint8Array> {
    const bytes = await notary.proofFile(entryIndex);
    const freshProof = parseProofFile(bytes);
    const storedProof = storedProofs
      .map((proofBytes) => ifValid(() => parseProofFile(proofBytes)))
      .find(
        (candidate) => candidate !== undefined && equalBytes(candidate.statement.entry, freshProof.statement.entry),
      );
    if (storedProof === undefined) return bytes;
    return mergeProofs({ ...storedProof, source: await refreshSource(storedProof) }, freshProof);
  }

  /** The original's proof lacks cosignatures if the copy was made during an outage, or before a pairing. */
  async function refreshSource({ source }: ProofFile): Promise<ProofFile["source"]> {
    const { head, witnesses } = notary.status;
    const index = source?.proof.receipts[0]?.index ?? head.size;
    if (source === undefined || index >= head.size || witnesses.length === 0) return source;
    const fresh = parseProofFile(await notary.proofFile(index));
    const isSameEntry = equalBytes(fresh.statement.entry, source.proof.statement.entry);
    return isSameEntry ? { ...source, bytes: mergeProofs(source.proof, fresh) } : source;
  }

  return Array.fromAsync(exhibits, async ({ object, files, proofs }, index): Promise<InspectedExhibit> => {
    const number = exhibitNumberOf(index);
    const storedProofs = await Array.fromAsync(proofs, ({ id, size }) => buffer(vault.readWithoutLogging(id, 0, size)));
    const { notes } = await vault.readLabel(object.id);
    const names = await readFileNames(vault, index, files);
    return {
      id: object.id,
      number,
      title: exhibitTitleOf(object, notes?.title),
      officer: notes?.officer || undefined,
      files: await Array.fromAsync(files, async (fileObject, position) => ({
        object: fileObject,
        name: names[position] as string,
        checksum: await computeChecksum(fileObject),
        proof: await buildProof(fileObject, storedProofs),
      })),
      objectIds: [...files, ...proofs].map(({ id }) => id),
      certificate: await notary.certificate(object.entryIndex, {
        language,
        base: page,
        isOriginalWithdrawn: await isOriginalWithdrawn(notary, object.entryIndex),
      }),
    };
  });
}
