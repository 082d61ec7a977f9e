/** Uploads have no entry in the log yet. The notary seals their rows, so that what it later records is what was sent. */
import { AttestryError } from "@attestry/core";
import type { NotaryIssuer } from "../../access/notary-issuer.ts";
import type { SealedContent } from "../../access/seal.ts";
import type { Proved } from "../../log/map/own-state.ts";
import type { Catalogue, UploadRow } from "../catalogue/catalogue.ts";
import type { Reader } from "./reader.ts";

export type ProvedUpload = Proved<UploadRow>;

/** An upload of the first releases has no seal, and counts as gone: its client begins again. */
export interface UploadReader {
  /** @throws UNAVAILABLE_MISMATCH */
  find(id: string): Promise<ProvedUpload | undefined>;
  /** @throws NOT_FOUND, UNAVAILABLE_MISMATCH */
  prove<Row extends UploadRow>(row: Row): Promise<Proved<Row>>;
  seal(row: UploadRow): Promise<string>;
}

export function createUploadReader(
  catalogue: Pick<Catalogue, "readUpload">,
  issuer: Pick<NotaryIssuer, "seal" | "isSealed">,
  { mismatch }: Pick<Reader, "mismatch">,
): UploadReader {
  async function prove<Row extends UploadRow>(row: Row): Promise<Proved<Row>> {
    if (row.seal === undefined) throw new AttestryError("NOT_FOUND", "There is no such upload.");
    if (!(await issuer.isSealed(uploadContent(row), row.seal))) throw mismatch(row.id, "upload");
    return row as Proved<Row>;
  }

  return {
    prove,
    async find(id) {
      const row = await catalogue.readUpload(id);
      return row?.seal === undefined ? undefined : prove(row);
    },
    seal: (row) => issuer.seal(uploadContent(row)),
  };
}

/**
 * What an upload's seal covers. The storage id and header are included only once the content is complete: they can
 * change before that, when only the data key protects the ciphertext.
 */
export function uploadContent(row: UploadRow): SealedContent {
  const { id, who, recordClass, contentType, declaredSize, metadata, createdAt, content } = row;
  const complete = content && [content.hash, content.size, content.segments, row.storageId, row.header];
  return ["upload", id, who, recordClass, contentType, declaredSize, metadata, createdAt, complete];
}
