/**
 * Uploads have no entry in the log yet. The notary seals their rows, so that it later records exactly the content that
 * was sent.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { Proved } from "@attestry/notary/internal/map";
import type { SealCheck, SealedContent } from "@attestry/platform/internal/keys";
import type { Catalogue, UploadRow } from "../catalogue/catalogue.ts";
import { segmentStart } from "../format/segment-geometry.ts";
import { decryptTailBytes } from "../format/tail-encryption.ts";
import { type KeyWrapper, wrapperIdOf } from "../keys/key-wrapper.ts";
import type { ObjectReader } from "./object-reader.ts";

export type ProvedUpload = Proved<UploadRow>;

/** An upload without a seal is treated as missing, so its client starts it again. */
export interface UploadReader {
  /** @throws UNAVAILABLE_MISMATCH */
  find(id: string): Promise<ProvedUpload | undefined>;
  /** @throws NOT_FOUND, UNAVAILABLE_MISMATCH */
  prove<Row extends UploadRow>(row: Row): Promise<Proved<Row>>;
  seal(row: UploadRow): Promise<string>;
  /** Lets `find` return a row that this process has made itself, and is still storing without a seal. */
  keepOwn(row: UploadRow): Disposable;
}

export function createUploadReader(
  catalogue: Pick<Catalogue, "readUpload">,
  issuer: Pick<NotaryIssuer, "seal" | "isSealed">,
  { reportMismatch }: Pick<ObjectReader, "reportMismatch">,
): UploadReader {
  const ownRows = new Map<string, ProvedUpload>();

  async function prove<Row extends UploadRow>(row: Row): Promise<Proved<Row>> {
    if (row.seal === undefined) throw new AttestryError("NOT_FOUND", "There is no such upload.");
    if (!(await issuer.isSealed(uploadSealContentOf(row), row.seal))) throw reportMismatch(row.id, "upload");
    return row as Proved<Row>;
  }

  return {
    prove,
    async find(id) {
      const row = await catalogue.readUpload(id);
      return row?.seal === undefined ? ownRows.get(id) : prove(row);
    },
    keepOwn(row) {
      ownRows.set(row.id, row as ProvedUpload);
      return { [Symbol.dispose]: () => void ownRows.delete(row.id) };
    },
    seal: (row) => issuer.seal(uploadSealContentOf(row)),
  };
}

/** What an upload's seal covers. Its key and tail are authenticated by their encryption. */
function uploadSealContentOf(row: UploadRow): SealedContent {
  const { id, who, recordClass, contentType, declaredSize, metadata, createdAt, content, storageId, header } = row;
  const commonFields = ["upload", id, who, recordClass, contentType, declaredSize, metadata, createdAt] as const;
  if (content === undefined) return [...commonFields, undefined, storageId, header];
  return [...commonFields, [content.hash, content.size, content.segments, storageId, header]];
}

/**
 * For the audit and the repair: whether the row is sealed, its key unwraps and its tail decrypts.
 * @param keys Without them, or while their store cannot be reached, only the seal is checked.
 */
export async function isUploadIntact(
  row: UploadRow,
  isSealed: SealCheck,
  keys: Pick<KeyWrapper, "unwrap"> | undefined,
): Promise<boolean> {
  const { id, wrappedKey, wrapperId, tail } = row;
  if (!(await isSealed(uploadSealContentOf(row), row.seal))) return false;
  let dataKey: Uint8Array | undefined;
  try {
    if (wrapperIdOf(wrappedKey) !== wrapperId) return false;
    dataKey = await keys?.unwrap(wrappedKey, id);
    if (dataKey && tail) decryptTailBytes(dataKey, id, segmentStart(tail.index), tail.ciphertext).fill(0);
    return true;
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return dataKey === undefined && error.code !== "FATAL_CORRUPT";
  } finally {
    dataKey?.fill(0);
  }
}
