/**
 * Requests to a container of Blob Storage. The time-out applies to each request separately, so a listing or a removal
 * may take any time.
 */

import { AttestryError } from "@attestry/core";
import { backOff, retry } from "@attestry/core/retry";
import type * as Blobs from "@azure/storage-blob";
import { failureOf } from "./account.ts";
import type { CallGuard } from "./call-guard.ts";

type BlobRequest<T> = (options: { readonly abortSignal: AbortSignal }) => Promise<T>;

/** Any of these calls may throw UNAVAILABLE_STORAGE. */
export interface ContainerRequests {
  /** Sends a request that is safe to repeat, and repeats it while the service is busy and there is time. */
  send<T>(request: BlobRequest<T>): Promise<T>;
  /** The blobs whose names have this prefix, in order, with their metadata. */
  listBlobs(prefix: string): AsyncIterable<Blobs.BlobItem>;
  /** The top-level folders whose names have this prefix, in order. */
  listFolders(prefix: string): AsyncIterable<string>;
  /** Deletes a blob if it exists. @throws POLICY_RETAINED */
  remove(name: string): Promise<void>;
}

export function createContainerRequests(container: Blobs.ContainerClient, guard: CallGuard): ContainerRequests {
  const send = <T>(request: BlobRequest<T>): Promise<T> => guard((signal) => retryWhileBusy(request, signal))();

  /** Yields every page of a listing. An empty page may still have a continuation token. */
  async function* listPages<P extends { continuationToken?: string }>(
    list: (options: Parameters<BlobRequest<P>>[0]) => {
      byPage(from: { continuationToken?: string }): AsyncIterator<P>;
    },
  ): AsyncGenerator<P> {
    for (let cursor = {}; ;) {
      const page: P = (await send((options) => list(options).byPage(cursor).next())).value;
      yield page;
      if (!page.continuationToken) return;
      cursor = { continuationToken: page.continuationToken };
    }
  }

  return {
    send,
    async *listBlobs(prefix) {
      for await (const { segment } of listPages((options) =>
        container.listBlobsFlat({ ...options, prefix, includeMetadata: true }),
      ))
        yield* segment.blobItems.filter((blob) => !isFolder(blob));
    },
    async *listFolders(prefix) {
      for await (const { segment } of listPages((options) =>
        container.listBlobsByHierarchy("/", { ...options, prefix }),
      ))
        yield* (segment.blobPrefixes ?? []).map(({ name }) => name.slice(0, -1));
    },
    remove: (name) =>
      send(async (options) => {
        try {
          await container.getBlobClient(name).deleteIfExists(options);
        } catch (error) {
          if (!isImmutable(error)) throw error;
          throw new AttestryError(
            "POLICY_RETAINED",
            "Azure Blob Storage keeps the content until the container's policy ends.",
          );
        }
      }),
  };
}

/** An account with a hierarchical namespace lists each folder as an empty blob. */
function isFolder({ metadata, properties }: Blobs.BlobItem): boolean {
  return metadata?.["hdi_isfolder"] === "true" && !properties.contentLength;
}

/** Whether a time-based retention policy or a legal hold forbade the request. */
export function isImmutable(error: unknown): boolean {
  return failureOf(error).reason.startsWith("BlobImmutableDueTo");
}

/**
 * Retries the request while the account is over its limits. It then answers 503 ServerBusy or 500 OperationTimedOut
 * ("Scalability and performance targets").
 */
async function retryWhileBusy<T>(request: BlobRequest<T>, abortSignal: AbortSignal): Promise<T> {
  let busyError: unknown;
  const retryDelayAfter = (error: unknown, failures: number): number | undefined => {
    if (abortSignal.aborted || ![429, 500, 503].includes(failureOf(error).status ?? 0)) return undefined;
    busyError = error;
    return backOff(failures, 400, 5000) * Math.random();
  };
  try {
    return await retry(() => request({ abortSignal }), retryDelayAfter, { signal: abortSignal });
  } catch (error) {
    throw abortSignal.aborted ? (busyError ?? error) : error;
  }
}
