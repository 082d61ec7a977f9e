/** Answers of Cosmos DB that its emulator never gives, and the way to the service. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type TestContext, test } from "node:test";
import { getProxyRouter, routeRequests } from "@attestry/platform/internal/process-proxy";
import { newObjectId } from "../../vault/src/objects/object-store.ts";
import { cosmosFixture, missing } from "../test-kit/emulators.ts";
import { openCosmosStore } from "./cosmos-store.ts";

const options = { skip: missing ?? false };

interface MockService {
  readonly port: number;
  readonly urls: string[];
  /** The substatus of the 404 for an item, by the request's method. */
  substatusByMethod: Record<string, number>;
}

/** A service with an empty container. */
async function startService(t: TestContext): Promise<MockService> {
  const server = createServer(({ url = "", method = "" }, response) => {
    service.urls.push(url);
    const substatus = service.substatusByMethod[method];
    if (!url.includes("/docs/")) {
      const locations = { writableLocations: [], readableLocations: [] };
      response.end(JSON.stringify({ partitionKey: { paths: ["/object"] }, Documents: [], ...locations }));
      return;
    }
    response.writeHead(404, substatus === undefined ? {} : { "x-ms-substatus": substatus });
    response.end(JSON.stringify({ code: "NotFound", message: "Resource Not Found" }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  const service: MockService = { port: (server.address() as AddressInfo).port, urls: [], substatusByMethod: {} };
  return service;
}

test("Cosmos DB: only a 404 without a substatus means that an item is missing", options, async (t) => {
  const service = await startService(t);
  const store = await openCosmosStore(cosmosFixture(service.port));
  t.after(() => store.close());
  const id = newObjectId();

  for (const substatusByMethod of [{}, { GET: 0, DELETE: 0 }]) {
    service.substatusByMethod = substatusByMethod;
    assert.deepEqual([await store.readSegment(id, 0), await store.stat(id)], [undefined, undefined]);
    await store.remove(id);
  }

  // 1002: this replica is behind. 1003: the container is missing.
  for (const substatus of [1002, 1003]) {
    const outage = { code: "UNAVAILABLE_STORAGE", message: new RegExp(`substatus ${substatus}`) };
    service.substatusByMethod = { GET: substatus };
    await assert.rejects(store.readSegment(id, 0), outage);
    await assert.rejects(store.stat(id), outage);
    service.substatusByMethod = { DELETE: substatus };
    await assert.rejects(store.remove(id), outage);
  }
});

test("Cosmos DB: requests go through the process's proxy", options, async (t) => {
  const [service, proxy] = [await startService(t), await startService(t)];
  routeRequests();
  // The router sends no request for this machine to a proxy, so the test makes that choice.
  t.mock.method(getProxyRouter()!, "findProxy", async () => `http://127.0.0.1:${proxy.port}`);

  const store = await openCosmosStore(cosmosFixture(service.port));
  t.after(() => store.close());
  await store.readSegment(newObjectId(), 0);

  assert.deepEqual(service.urls, []);
  assert.match(proxy.urls.at(-1) ?? "", new RegExp(`^http://127.0.0.1:${service.port}/dbs/.*/docs/`));
});
