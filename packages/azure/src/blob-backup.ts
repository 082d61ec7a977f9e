/** The `BackupStore` in Azure Blob Storage: a block blob for each file. Put Blob is atomic and durable. */
import { getFips, hash } from "node:crypto";
import { AttestryError, equalBytes } from "@attestry/core";
import type { BackupStore, BlobLocation } from "@attestry/server/backup";
import { checkAddress } from "./account.ts";
import { createContainerRequests } from "./blob-container.ts";
import { createContainerClient, ensureContainer, ignoreMissing } from "./blob-store.ts";
import { createCallGuard } from "./call-guard.ts";

/**
 * The container is created with the first file.
 * @param headersOf Returns a file's HTTP headers, for files that are served on the web, such as a mirror's.
 * @throws USAGE for a wrong address, or when the library is not installed
 */
export function openBlobBackup(
  { url, connectionString }: BlobLocation,
  headersOf?: (file: string) => { readonly contentType: string; readonly cacheControl: string },
): BackupStore {
  const { endpoint, name, prefix } = parseBlobUrl(url);
  const container = connectToContainer(endpoint, name, connectionString);
  const { send, listBlobs, remove } = createContainerRequests(container, createCallGuard("Azure Blob Storage"));
  const blobClientOf = (file: string) => container.getBlockBlobClient(prefix + file);
  let containerReady: Promise<void> | undefined;
  const hasChecksums = getFips() === 0; // Put Blob answers with an MD5, which FIPS mode lacks
  return {
    isDurableWhenRead: true,
    hasChecksums,
    async put(file, bytes) {
      containerReady ??= send(({ abortSignal }) => ensureContainer(container, abortSignal)).catch((error: unknown) => {
        containerReady = undefined; // a failure is not cached
        throw error;
      });
      await containerReady;
      const httpHeaders = headersOf?.(file);
      const headers = httpHeaders && {
        blobHTTPHeaders: { blobContentType: httpHeaders.contentType, blobCacheControl: httpHeaders.cacheControl },
      };
      const { contentMD5 } = await send((options) =>
        blobClientOf(file).upload(bytes, bytes.length, { ...options, ...headers }),
      );
      if (!hasChecksums || (contentMD5 && equalBytes(contentMD5, hash("md5", bytes, "buffer")))) return;
      const storedBytes = await send((options) => blobClientOf(file).downloadToBuffer(0, undefined, options));
      if (storedBytes.equals(bytes)) return;
      await remove(prefix + file); // otherwise the next backup would rely on the damaged file
      throw new AttestryError("UNAVAILABLE_STORAGE", `Azure Blob Storage has other content for ${file} than was sent.`);
    },
    get: (file) => send((options) => ignoreMissing(blobClientOf(file).downloadToBuffer(0, undefined, options))),
    async list(folder) {
      if (!(await send((options) => container.exists(options)))) return [];
      return Array.fromAsync(listBlobs(folder === "" ? prefix : `${prefix}${folder}/`), (item) =>
        item.name.slice(prefix.length),
      );
    },
    remove: (file) => remove(prefix + file),
    async readLocks() {
      const { hasImmutabilityPolicy, hasLegalHold } = await send((options) => container.getProperties(options));
      return hasImmutabilityPolicy && !hasLegalHold ? "fixed" : undefined; // a legal hold does not end by itself
    },
  };
}

function connectToContainer(
  endpoint: string,
  name: string,
  connectionString: string | undefined,
): ReturnType<typeof createContainerClient> {
  if (connectionString === undefined) return createContainerClient({ endpoint, container: name });
  try {
    const container = createContainerClient({ connectionString, container: name });
    if (container.url.startsWith(`${endpoint}/`)) return container;
  } catch (error) {
    if (error instanceof AttestryError) throw error; // the library's own message may quote the secret
  }
  throw new AttestryError("USAGE", `AZURE_STORAGE_CONNECTION_STRING is not a connection string of ${endpoint}.`);
}

function parseBlobUrl(text: string): Record<"endpoint" | "name" | "prefix", string> {
  const { origin, protocol, pathname, search, username } = checkAddress(text);
  const parts = pathname.split("/").filter(Boolean);
  const account = parts.splice(0, protocol === "http:" ? 1 : 0); // an emulator has the account's name in the path
  const [name, ...folders] = parts;
  if (name === undefined || search !== "" || username !== "") {
    const message =
      "An address in Blob Storage looks like https://ACCOUNT.blob.core.windows.net/CONTAINER. A key or a signature belongs in AZURE_STORAGE_CONNECTION_STRING.";
    throw new AttestryError("USAGE", message);
  }
  return { endpoint: [origin, ...account].join("/"), name, prefix: folders.map((folder) => `${folder}/`).join("") };
}
