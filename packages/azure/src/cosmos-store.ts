/**
 * The `ObjectStore` in Azure Cosmos DB for NoSQL. Each segment is an item with its bytes in base64. One more item, the
 * head, is written before the first segment and removed after the last; listings read the heads, and an object is
 * complete once its head has the number of segments. The partition key is the object's id, so an object is read from
 * one partition. Every step writes one item, which is atomic, so no transaction is needed. Items are limited to 2 MB
 * and partitions to 20 GB (Azure Cosmos DB service quotas): an object has at most about 14 GB.
 */

import { AttestryError, encodeBase64 } from "@attestry/core";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { findProxyAgent } from "@attestry/platform/internal/process-proxy";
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
import type * as Pipeline from "@azure/core-rest-pipeline";
import type * as Cosmos from "@azure/cosmos";
import { type AccountOptions, checkAddress, createEntraCredential, failureOf, requestsAtOnce } from "./account.ts";
import { createCallGuard } from "./call-guard.ts";
import { loadSdk } from "./sdk.ts";

export interface CosmosStoreOptions extends AccountOptions {
  /** Database and container are created if they do not exist and the account has the permission. */
  readonly database: string;
  readonly container: string;
}

interface SegmentItem {
  readonly id: string;
  readonly object: string;
  readonly index: number;
  readonly bytes: string;
}

interface HeadItem {
  readonly id: typeof headId;
  readonly object: string;
  /** The number of segments of a complete object. */
  readonly segments?: number;
}

const headId = "head";
const partitionKeyPath = "/object";
const service = "Azure Cosmos DB";
const segmentId = (index: number): string => index.toString(16).padStart(8, "0");

/** @throws USAGE when the library is not installed or the container does not fit, UNAVAILABLE_STORAGE */
export async function openCosmosStore(options: CosmosStoreOptions): Promise<ObjectStore> {
  const guard = createCallGuard(service, options.patience);
  const client = connect(options);
  const container = await guard((signal) => ensureContainer(client, options, signal))().catch((error) => {
    client.dispose();
    throw error;
  });

  async function readItem<T extends object>(abortSignal: AbortSignal, objectId: string, id: string) {
    // After any 404, the library returns no `resource` and does not throw.
    const response = await container.item(id, objectId).read<T>({ abortSignal });
    if (response.statusCode === 404) checkItemIsMissing(response);
    return response.resource;
  }

  async function readIndices(abortSignal: AbortSignal, id: string): Promise<number[]> {
    const query = "SELECT VALUE c.index FROM c WHERE c.object = @object AND IS_DEFINED(c.index)";
    const parameters = [{ name: "@object", value: id }];
    return (await container.items.query<number>({ query, parameters }, { partitionKey: id, abortSignal }).fetchAll())
      .resources;
  }

  /** Replaces the head, unless it was changed since it was read. Returns whether it did. */
  async function replaceHead(abortSignal: AbortSignal, head: HeadItem, etag: string): Promise<boolean> {
    const accessCondition = { type: "IfMatch", condition: etag };
    return trySend([412], container.item(headId, head.object).replace(head, { abortSignal, accessCondition }));
  }

  async function finish(signal: AbortSignal, id: string, segments: number): Promise<void> {
    checkObjectId(id);
    const head = await readItem<HeadItem>(signal, id, headId);
    if (head?.segments === segments) return;
    if (head?.segments !== undefined) throw wholeObject(id);
    const indices = head === undefined ? [] : await readIndices(signal, id);
    const presentCount = indices.filter((index) => index < segments).length;
    if (head === undefined || segments < 1 || indices.length !== segments || presentCount !== segments) {
      throw incompleteObject(id, segments, presentCount);
    }
    const isReplaced = await replaceHead(signal, { id: headId, object: id, segments }, head._etag);
    // If a concurrent call or a retry changed the head, check it again: it is complete by now, or this throws.
    if (!isReplaced) await finish(signal, id, segments);
  }

  async function remove(abortSignal: AbortSignal, id: string): Promise<void> {
    checkObjectId(id);
    // The head's number of segments is cleared first, so that an interrupted removal leaves an unfinished object.
    const head = await readItem<HeadItem>(abortSignal, id, headId);
    if (head?.segments !== undefined && !(await replaceHead(abortSignal, { id: headId, object: id }, head._etag))) {
      return remove(abortSignal, id);
    }
    const removeItem = (itemId: string) => trySend([404], container.item(itemId, id).delete({ abortSignal }));
    await mapConcurrently(await readIndices(abortSignal, id), requestsAtOnce, (index) => removeItem(segmentId(index)));
    await removeItem(headId);
  }

  return {
    writesAtOnce: 8,
    writeSegment: guard(async (abortSignal, id: string, index: number, segment: Uint8Array) => {
      checkSegment(id, index, segment);
      const head = await readItem<HeadItem>(abortSignal, id, headId);
      if (head?.segments !== undefined) throw wholeObject(id);
      if (head === undefined) await trySend([409], container.items.create({ id: headId, object: id }, { abortSignal }));
      const item: SegmentItem = { id: segmentId(index), object: id, index, bytes: encodeBase64(segment) };
      await container.items.upsert(item, { abortSignal });
    }),
    seal: guard(finish),
    readSegment: guard(async (signal, id: string, index: number) => {
      checkObjectId(id);
      checkIndex(index);
      const item = await readItem<SegmentItem>(signal, id, segmentId(index));
      // Parsed leniently: altered bytes cannot be decrypted, and the audit reports them.
      return item && Uint8Array.from(Buffer.from(String(item.bytes), "base64"));
    }),
    stat: guard(async (signal, id: string): Promise<ObjectState | undefined> => {
      checkObjectId(id);
      const head = await readItem<HeadItem>(signal, id, headId);
      return head && { sealed: head.segments, written: (await readIndices(signal, id)).length };
    }),
    remove: guard(remove),
    list: guard((abortSignal, after: string | undefined, limit: number) =>
      listIds(container, after, limit, abortSignal),
    ),
    check: guard((abortSignal) => checkItems(container, abortSignal)),
    close: async () => {
      guard.close();
      client.dispose();
    },
  };
}

function connect({ endpoint, key }: CosmosStoreOptions): Cosmos.CosmosClient {
  const { CosmosClient } = loadSdk<typeof Cosmos>("@azure/cosmos");
  // Discovers the account's regional endpoints, except with a local emulator, which reports wrong addresses.
  const shouldDiscoverEndpoints = checkAddress(endpoint).protocol === "https:";
  const credential = key === undefined ? { aadCredentials: createEntraCredential() } : { key };
  const connectionPolicy = {
    enableEndpointDiscovery: shouldDiscoverEndpoints,
    enableBackgroundEndpointRefreshing: shouldDiscoverEndpoints,
  };
  return new CosmosClient({ endpoint, ...credential, connectionPolicy, httpClient: createHttpClient() });
}

/**
 * Repeats an interrupted request once, since a persistent connection may have been closed. If it is interrupted again,
 * the error's code is changed so that the library uses another region, or fails. By default it would ask the same
 * region ten times, a second apart.
 */
function createHttpClient(): Pipeline.HttpClient {
  const client = loadSdk<typeof Pipeline>("@azure/core-rest-pipeline", "@azure/cosmos").createDefaultHttpClient();
  const isConnectionReset = (error: unknown) => ["ECONNRESET", "EPIPE"].includes(failureOf(error).reason);
  return {
    async sendRequest(request) {
      // Unlike Microsoft's other libraries, this one does not read HTTPS_PROXY.
      const agent = await findProxyAgent(new URL(request.url));
      if (agent !== undefined) request.agent = agent;

      try {
        return await client.sendRequest(request).catch((error) => {
          if (!isConnectionReset(error)) throw error;
          return client.sendRequest(request);
        });
      } catch (error) {
        throw isConnectionReset(error) ? Object.assign(error as Error, { code: "REQUEST_SEND_ERROR" }) : error;
      }
    },
  };
}

/**
 * Creates the database and the container only if the container is missing, because an identity of Entra ID may read
 * them but cannot create them through this interface.
 */
async function ensureContainer(
  client: Cosmos.CosmosClient,
  { database: databaseId, container: containerId }: CosmosStoreOptions,
  abortSignal: AbortSignal,
): Promise<Cosmos.Container> {
  const container = client.database(databaseId).container(containerId);
  try {
    const paths = (await container.read({ abortSignal })).resource?.partitionKey?.paths?.join(", ");
    if (paths !== partitionKeyPath) {
      const message = `The container ${containerId} of ${service} has the partition key ${paths ?? "(none)"}. Create one with the partition key ${partitionKeyPath}.`;
      throw new AttestryError("USAGE", message);
    }
  } catch (error) {
    if (failureOf(error).status !== 404) throw error;
    const { database } = await client.databases.createIfNotExists({ id: databaseId }, { abortSignal });
    // Only queried fields are indexed: indexing the bytes would cost as much as storing them.
    const indexingPolicy = {
      includedPaths: [{ path: "/object/?" }, { path: "/index/?" }, { path: "/segments/?" }],
      excludedPaths: [{ path: "/*" }],
    };
    const definition = { id: containerId, partitionKey: { paths: [partitionKeyPath] }, indexingPolicy };
    await database.containers.createIfNotExists(definition, { abortSignal });
  }
  return container;
}

async function listIds(
  container: Cosmos.Container,
  after: string | undefined,
  limit: number,
  abortSignal: AbortSignal,
): Promise<string[]> {
  const query = `SELECT VALUE c.object FROM c WHERE c.id = "${headId}" AND c.object > @after ORDER BY c.object`;
  const parameters = [{ name: "@after", value: after ?? "" }];
  const pages = container.items.query<string>({ query, parameters }, { abortSignal, maxItemCount: limit });
  const ids: string[] = [];
  while (ids.length < limit && pages.hasMoreResults()) {
    ids.push(...((await pages.fetchNext()).resources ?? []).filter(isObjectId));
  }
  return ids.slice(0, limit);
}

async function checkItems(container: Cosmos.Container, abortSignal: AbortSignal): Promise<string[]> {
  const findings: string[] = [];
  const runQuery = async <T>(query: string, partitionKey?: string): Promise<T[]> => {
    const parameters = [{ name: "@object", value: partitionKey ?? "" }];
    const options = { abortSignal, ...(partitionKey === undefined ? {} : { partitionKey }) };
    return (await container.items.query<T>({ query, parameters }, options).fetchAll()).resources;
  };
  let accountedCount = 0;
  await mapConcurrently(
    await runQuery<HeadItem>(`SELECT * FROM c WHERE c.id = "${headId}"`),
    requestsAtOnce,
    async ({ object, segments }) => {
      const countQuery = "SELECT VALUE COUNT(1) FROM c WHERE c.object = @object AND IS_DEFINED(c.index)";
      const [segmentCount = 0] = await runQuery<number>(countQuery, object);
      accountedCount += segmentCount;
      if (segments !== undefined && segmentCount !== segments) {
        findings.push(`${object} should have ${segments} segments, but has ${segmentCount}`);
      }
    },
  );
  const [totalCount = 0] = await runQuery<number>(`SELECT VALUE COUNT(1) FROM c WHERE c.id != "${headId}"`);
  if (totalCount > accountedCount) findings.push(`${totalCount - accountedCount} items belong to no object`);
  return findings.sort();
}

/** Whether the request succeeded. Returns false if the service answered with one of `expectedStatuses`. */
async function trySend(expectedStatuses: readonly number[], request: Promise<unknown>): Promise<boolean> {
  try {
    await request;
    return true;
  } catch (error) {
    const { status = 0 } = failureOf(error);
    if (status === 404) checkItemIsMissing(error as Cosmos.ErrorResponse);
    if (expectedStatuses.includes(status)) return false;
    throw error;
  }
}

/**
 * A 404 with a substatus says nothing about the item ("HTTP status codes for Azure Cosmos DB").
 * @throws UNAVAILABLE_STORAGE
 */
function checkItemIsMissing({ substatus = 0 }: { readonly substatus?: number | undefined }): void {
  if (substatus === 0) return;
  const hint =
    substatus === 1002 ? "A replica is behind. Try again." : "Check that the database and the container exist.";
  throw new AttestryError("UNAVAILABLE_STORAGE", `${service} refused (404, substatus ${substatus}). ${hint}`);
}
