/** Notarizes and stores a program's files with a token, and downloads them. The server signs for the role issuer. */
import { encodeHex } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { v } from "../json/json-schema.ts";
import { membersOfVaultObject } from "./api-shapes.ts";
import type { StoredFile } from "./api-types.ts";
import { createSend, createStreamingSend, type HttpOptions } from "./http.ts";
import { checkAgreement, readJson, toSearchParams } from "./json-requests.ts";
import { streamBody } from "./vault-client.ts";

export interface NewFile {
  /** The record number. It is public for good. */
  readonly subject?: string | undefined;
  /** Default: the class of the replaced file, or `general`. */
  readonly recordClass?: string | undefined;
  /** For the custody record. */
  readonly purpose?: string | undefined;
  /** The entry that this file replaces. It needs `reason`, which is public. */
  readonly supersedes?: number | undefined;
  readonly reason?: string | undefined;
  /** Also replaces the earlier file under your other record numbers. */
  readonly all?: boolean | undefined;
  /** Replaces only that entry. */
  readonly only?: boolean | undefined;
  /** Accepts content that you have revoked or replaced, or that was erased. */
  readonly revive?: boolean | undefined;
  /** Adds a further file to a record number that has one. */
  readonly addPage?: boolean | undefined;
}

export interface FileDownload {
  /** `in_force`, `superseded`, `revoked`, `issuer_revoked` or `unknown`, by the server's word. */
  readonly entryStatus: string;
  /** Not verified. */
  readonly content: AsyncIterable<Uint8Array>;
}

/** Every call is safe to repeat. */
export interface FileClient {
  /** Notarizes and stores the content in one request. */
  notarize(content: Uint8Array, file?: NewFile & { readonly contentType?: string | undefined }): Promise<StoredFile>;
  /** Does the same for a complete upload of the vault client. `sha256` is hexadecimal. */
  notarizeUpload(id: string, file: NewFile & { readonly sha256: string }): Promise<StoredFile>;
  /** Streams the stored file of an entry. The role issuer gets only its own files. */
  download(entry: number, options?: { readonly purpose?: string | undefined }): Promise<FileDownload>;
}

/** @throws USAGE for an invalid address */
export function createFileClient(options: HttpOptions): FileClient {
  const send = createSend(options);
  const sendStreaming = createStreamingSend(options);

  return {
    async notarize(content, { contentType = "application/octet-stream", ...file } = {}) {
      const hash = encodeHex(sha256(content));
      const path = `/v1/files?${toSearchParams({ ...file, sha256: hash })}`;
      return parseStoredFile(await send({ path, method: "POST", body: content, contentType }), hash);
    },
    async notarizeUpload(id, file) {
      const path = `/v1/uploads/${encodeURIComponent(id)}/notarize?${toSearchParams(file)}`;
      return parseStoredFile(await send({ path, method: "POST" }), file.sha256.toLowerCase());
    },
    async download(entry, { purpose } = {}) {
      const response = await sendStreaming({ path: `/v1/files/${entry}?${toSearchParams({ purpose })}` });
      return { entryStatus: response.headers.get("attestry-entry-status") ?? "unknown", content: streamBody(response) };
    },
  };
}

/** @throws UNAVAILABLE_SERVER, VERIFY_DIGEST */
function parseStoredFile(answer: Uint8Array, hash: string): StoredFile {
  const members = { entry: v.number(), proof: v.string(), object: v.object(membersOfVaultObject()) };
  const file = readJson<StoredFile>(answer, members);
  checkAgreement(`the file ${hash}`, { content: file.object.hash === hash, state: file.object.state === "whole" });
  return file;
}
