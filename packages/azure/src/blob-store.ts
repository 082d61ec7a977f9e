/**
 * The `ObjectStore` in Azure Blob Storage. Each segment is a separate block blob, `ID/00000007`. An empty blob
 * `ID/whole`, created only if it does not exist, completes the object; its metadata has the number of segments. Staging
 * blocks of one blob would need fewer blobs, but staged blocks cannot be read back after a restart and expire after a
 * week. A put of a blob is atomic and durable (Azure Storage REST API, Put Blob).
 */
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import {
  checkIndex,
  checkObjectId,
  checkSegment,
  incompleteObject,
  isObjectId,
  type ObjectState,
  type ObjectStore,
  wholeObject,
} from "@attestry/vault/internal/ports";
import type * as Blobs from "@azure/storage-blob";
import { type AccountOptions, checkAddress, createEntraCredential, failureOf, requestsAtOnce } from "./account.ts";
import { type ContainerRequests, createContainerRequests, isImmutable } from "./blob-container.ts";
import { createCallGuard } from "./call-guard.ts";
import { loadSdk } from "./sdk.ts";

export interface BlobStoreOptions extends Partial<AccountOptions> {
  /**
   * Instead of `endpoint` and `key`: the connection string from the Azure portal, or one with a shared access
   * signature.
   */
  readonly connectionString?: string | undefined;
  /** Created if it does not exist and the account has the permission. */
  readonly container: string;
}

const markerName = "whole";
const segmentNamePattern = /^[0-9a-f]{8}$/;
const service = "Azure Blob Storage";

/** @throws USAGE when the library is not installed, UNAVAILABLE_STORAGE */
export async function openBlobStore(options: BlobStoreOptions): Promise<ObjectStore> {
  const guard = createCallGuard(service, options.patience);
  const container = createContainerClient(options);
  const requests = createContainerRequests(container, guard);
  const { send } = requests;
  await send(({ abortSignal }) => ensureContainer(container, abortSignal));

  const segmentBlob = (id: string, index: number) =>
    container.getBlockBlobClient(`${id}/${index.toString(16).padStart(8, "0")}`);
  const markerBlob = (id: string) => container.getBlockBlobClient(`${id}/${markerName}`);

  async function readSegmentCount(id: string): Promise<number | undefined> {
    const properties = await send((options) => ignoreMissing(markerBlob(id).getProperties(options)));
    return properties && segmentCountOf(properties.metadata);
  }

  async function finish(id: string, segments: number): Promise<void> {
    checkObjectId(id);
    const finishedCount = await readSegmentCount(id);
    if (finishedCount === segments) return;
    if (finishedCount !== undefined) throw wholeObject(id);
    const { indices } = await readBlobs(requests, id);
    const presentCount = indices.filter((index) => index < segments).length;
    if (segments < 1 || indices.length !== segments || presentCount !== segments)
      throw incompleteObject(id, segments, presentCount);
    const metadata = { segments: String(segments) };
    await send(async (options) => {
      try {
        await markerBlob(id).upload("", 0, { ...options, metadata, conditions: { ifNoneMatch: "*" } });
      } catch (error) {
        if (![409, 412].includes(failureOf(error).status ?? 0)) throw error;
        // The marker blob exists already: a concurrent call created it, or this call is a retry.
        if ((await readSegmentCount(id)) !== segments) throw wholeObject(id);
      }
    });
  }

  return {
    writesAtOnce: 8,
    async writeSegment(id, index, segment) {
      checkSegment(id, index, segment);
      if ((await readSegmentCount(id)) !== undefined) throw wholeObject(id);
      const blob = segmentBlob(id, index);
      await send((options) =>
        blob.upload(segment, segment.length, options).catch(async (error: unknown) => {
          // If a write's response was lost, a retention policy refuses the retry. So identical content is accepted.
          if (!isImmutable(error) || !(await blob.downloadToBuffer(0, undefined, options)).equals(segment)) throw error;
        }),
      );
    },
    seal: finish,
    async readSegment(id, index) {
      checkObjectId(id);
      checkIndex(index);
      const bytes = await send((options) =>
        ignoreMissing(segmentBlob(id, index).downloadToBuffer(0, undefined, options)),
      );
      return bytes && new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    },
    async stat(id): Promise<ObjectState | undefined> {
      checkObjectId(id);
      const { finishedCount, indices } = await readBlobs(requests, id);
      return finishedCount === undefined && indices.length === 0
        ? undefined
        : { sealed: finishedCount, written: indices.length };
    },
    async remove(id) {
      checkObjectId(id);
      // The marker blob is removed first, so that an interrupted removal leaves an unfinished object.
      await requests.remove(`${id}/${markerName}`);
      await mapConcurrently(requests.listBlobs(`${id}/`), requestsAtOnce, ({ name }) => requests.remove(name));
      await requests.remove(id); // the object's folder, in a hierarchical namespace
    },
    async hasRetention() {
      const { hasImmutabilityPolicy, hasLegalHold } = await send((options) => container.getProperties(options));
      return hasImmutabilityPolicy === true || hasLegalHold === true;
    },
    list: (after, limit) => listIds(requests, after, limit),
    check: () => checkBlobs(requests),
    close: async () => guard.close(),
  };
}

/** The account's name in "https://ACCOUNT.blob…", or in an emulator's "http://127.0.0.1:10000/ACCOUNT". */
function accountOf({ hostname, pathname }: URL): string {
  return pathname.split("/")[1] || (hostname.split(".")[0] ?? "");
}

/** The library asks for its newest version of the API, which Azure Government gets late. It has no option for another. */
const pinApiVersion: Blobs.RequestPolicyFactory = {
  create: (next) => ({
    sendRequest(request) {
      request.headers.set("x-ms-version", "2023-11-03");
      return next.sendRequest(request);
    },
  }),
};

export function createContainerClient(options: BlobStoreOptions): Blobs.ContainerClient {
  const { BlobServiceClient, newPipeline } = loadSdk<typeof Blobs>("@azure/storage-blob");
  const { url, credential } = readAccount(options);
  const pipeline = newPipeline(credential, {
    retryOptions: { maxTries: 3, retryDelayInMs: 200, maxRetryDelayInMs: 5000 },
  });
  pipeline.factories.push(pinApiVersion);
  return new BlobServiceClient(url, pipeline).getContainerClient(options.container);
}

function readAccount({
  connectionString,
  endpoint = "",
  key,
}: BlobStoreOptions): Pick<Blobs.BlobServiceClient, "url" | "credential"> {
  const { BlobServiceClient, StorageSharedKeyCredential } = loadSdk<typeof Blobs>("@azure/storage-blob");
  if (connectionString !== undefined) {
    const service = BlobServiceClient.fromConnectionString(connectionString);
    checkAddress(service.url);
    return service;
  }
  const address = checkAddress(endpoint);
  const credential =
    key === undefined ? createEntraCredential() : new StorageSharedKeyCredential(accountOf(address), key);
  return { url: endpoint, credential };
}

/**
 * Creates the container only if it is missing: an identity without the permission to create containers may be refused
 * even when the container exists.
 */
export async function ensureContainer(container: Blobs.ContainerClient, abortSignal: AbortSignal): Promise<void> {
  if (!(await container.exists({ abortSignal }))) await container.createIfNotExists({ abortSignal });
}

interface ObjectBlobs {
  readonly finishedCount: number | undefined;
  readonly indices: readonly number[];
}

async function readBlobs(requests: ContainerRequests, id: string): Promise<ObjectBlobs> {
  const indices: number[] = [];
  let finishedCount: number | undefined;
  for await (const { name, metadata } of requests.listBlobs(`${id}/`)) {
    const blobName = name.slice(id.length + 1);
    if (blobName === markerName) finishedCount = segmentCountOf(metadata);
    else if (segmentNamePattern.test(blobName)) indices.push(Number.parseInt(blobName, 16));
  }
  return { finishedCount, indices };
}

/**
 * The number of segments in the metadata of an object's marker blob (`ID/whole`). If it is missing, returns 0, which no
 * stored object matches.
 */
function segmentCountOf(metadata: Record<string, string> | undefined): number {
  const text = metadata?.["segments"] ?? "";
  return /^[1-9]\d{0,9}$/.test(text) ? Number(text) : 0;
}

/** The characters of object ids, in the bytewise order in which the service lists names. */
const alphabet = "234567abcdefghijklmnopqrstuvwxyz";

/**
 * The service lists from the start of a prefix only. So that a page does not have to skip all earlier names, this lists
 * the prefix of the first two characters of `after`, and then the prefixes that follow it.
 */
function prefixesAfter(after: string | undefined): string[] {
  if (after === undefined) return [""];
  const prefixesFollowingAt = (length: number) =>
    [...alphabet].filter((letter) => letter > (after[length] ?? "")).map((letter) => after.slice(0, length) + letter);
  return [after.slice(0, 2), ...prefixesFollowingAt(1), ...prefixesFollowingAt(0)];
}

async function listIds(requests: ContainerRequests, after: string | undefined, limit: number): Promise<string[]> {
  const ids: string[] = [];
  for (const prefix of prefixesAfter(after)) {
    if (ids.length >= limit) break;
    for await (const id of requests.listFolders(prefix)) {
      if (ids.length >= limit) break;
      if (isObjectId(id) && (after === undefined || id > after)) ids.push(id);
    }
  }
  return ids;
}

async function checkBlobs(requests: ContainerRequests): Promise<string[]> {
  const findings: string[] = [];
  let currentId = "";
  let segmentCount = 0;
  // The marker blob's name sorts after those of all segments of its object.
  for await (const { name, metadata } of requests.listBlobs("")) {
    const [id = "", blobName = "", ...extraParts] = name.split("/");
    if (id !== currentId) [currentId, segmentCount] = [id, 0];
    if (!isObjectId(id) || extraParts.length > 0) findings.push(`${name} is not an object's blob`);
    else if (segmentNamePattern.test(blobName)) segmentCount += 1;
    else if (blobName !== markerName) findings.push(`${name} is not an object's blob`);
    else if (segmentCountOf(metadata) !== segmentCount) {
      findings.push(`${id} should have ${segmentCountOf(metadata)} segments, but has ${segmentCount}`);
    }
  }
  return findings;
}

export async function ignoreMissing<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (failureOf(error).status === 404) return undefined;
    throw error;
  }
}
