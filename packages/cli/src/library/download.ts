/** The library's `download`. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { AttestryError, equalBytes } from "@attestry/core";
import { createFileClient } from "@attestry/core/client";
import { writeAtomically } from "@attestry/files";
import { fileError } from "../file-errors.ts";
import { loadProof } from "../notarize/read-earlier-file.ts";
import { checkText } from "../settings/cli-settings.ts";
import { checkOptions, notaryOptionKinds, omitUndefined } from "./arguments.ts";
import { fetchProof, findEntryIndex, resolveReference } from "./file-reference.ts";
import { chooseVaultAccess, retryRequest } from "./registrar.ts";
import type { Downloaded, DownloadedBytes, DownloadOptions, FileReference } from "./types.ts";
import { verifyFile } from "./verify.ts";

const maxBytesInMemory = 2 ** 30;

export async function download(file: FileReference, options: DownloadOptions): Promise<Downloaded | DownloadedBytes> {
  checkArguments(options);
  const { out, purpose, data, trust, timeout } = options;
  const access = chooseVaultAccess(options, "a token that may read the file");

  const { statement } = loadProof(await resolveReference(file, "The file", options));
  const index = await findEntryIndex(statement, options);
  const proof = await fetchProof(index, options, statement);

  const client = createFileClient({ ...access, ...omitUndefined({ timeout }) });
  const content = await retryRequest(async () => {
    const chunks = withDigestChecked((await client.download(index, { purpose })).content, statement.digest);
    return out === undefined ? readIntoMemory(chunks) : writeNewFile(out, chunks);
  });

  const verification = await verifyFile(content, { server: access.url, data, trust, timeout, proof });
  return { ...verification, proof, ...(typeof content !== "string" && { bytes: content }) };
}

/** @throws VERIFY_DIGEST after the last chunk */
async function* withDigestChecked(chunks: AsyncIterable<Uint8Array>, digest: Uint8Array): AsyncGenerator<Uint8Array> {
  const hasher = createHash("sha256");
  for await (const chunk of chunks) {
    hasher.update(chunk);
    yield chunk;
  }
  if (!equalBytes(hasher.digest(), digest))
    throw new AttestryError("VERIFY_DIGEST", "The server sent other content than was notarized. Tell its operator.");
}

/** @throws USAGE */
async function readIntoMemory(content: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of content) {
    size += chunk.length;
    if (size > maxBytesInMemory) throw new AttestryError("USAGE", "The file has over 1 GiB. Give a path as out.");
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Returns the path. Only its owner can read the file, since the vault keeps its content secret. */
async function writeNewFile(path: string, content: AsyncIterable<Uint8Array>): Promise<string> {
  try {
    await writeAtomically(path, content, { exclusive: true, mode: 0o600, sync: "content" });
    return path;
  } catch (error) {
    throw fileError(error, path, "written");
  }
}

/** @throws USAGE, CONFLICT_EXISTS */
function checkArguments(options: DownloadOptions): void {
  checkOptions(options, {
    ...notaryOptionKinds,
    trust: "string or object",
    timeout: "number",
    token: "string",
    key: "object",
    out: "string",
    purpose: "string",
  });
  checkText("--purpose", options.purpose);
  if (options.out !== undefined && existsSync(options.out))
    throw new AttestryError("CONFLICT_EXISTS", `${options.out} exists. Give the path of a new file as out.`);
}
