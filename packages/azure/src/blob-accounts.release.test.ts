// Tests behaviour of real storage accounts that the emulator lacks. A proxy in front of the emulator answers as Azure's
// documentation says.
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, request as send } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import type * as Blobs from "@azure/storage-blob";
import { readLockState } from "../../platform/src/folder/backup-locks.ts";
import { auditData } from "../../server/src/app/audit/audit-data.ts";
import { backUp } from "../../server/src/app/backup/backup.ts";
import { describeLockWarning } from "../../server/src/app/checks/codes/backup-lock-codes.ts";
import { randomContent, startVaultServer } from "../../server/test-kit/http/vault.ts";
import { newObjectId } from "../../vault/src/objects/object-store.ts";
import { randomSegment, storeObject } from "../../vault/test-kit/segments.ts";
import { blobFixture, missing, startBlobEmulator, temporaryFolder } from "../test-kit/emulators.ts";
import { openBlobStore } from "./blob-store.ts";
import { loadSdk } from "./sdk.ts";

type Instead = { readonly status: number; readonly xml: string } | undefined;
const refusal = (status: number, code: string): Instead => ({ status, xml: `<Error><Code>${code}</Code></Error>` });

test("Azure Blob: account settings that agencies use", { skip: missing ?? false }, async (t) => {
  const emulator = await startBlobEmulator("--inMemoryPersistence");
  t.after(() => emulator.stop());
  let intercept: ((request: IncomingMessage) => Instead) | undefined;
  let hasPolicy = false;
  t.afterEach(() => {
    intercept = undefined;
  });
  const proxy = createServer((request, response) => {
    const { method, url: path, headers } = request;
    const instead = hasPolicy && method === "DELETE" ? refusal(409, "BlobImmutableDueToPolicy") : intercept?.(request);
    if (instead !== undefined)
      return void response.writeHead(instead.status, { "content-type": "application/xml" }).end(instead.xml);
    const onward = send({ host: "127.0.0.1", port: emulator.port, method, path, headers, agent: false }, (answer) => {
      answer.pipe(
        response.writeHead(answer.statusCode ?? 502, {
          ...answer.headers,
          "x-ms-has-immutability-policy": String(hasPolicy),
        }),
      );
    });
    request.pipe(onward.on("error", () => response.destroy()));
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  t.after(() => proxy.close().closeAllConnections());
  const fixture = () => blobFixture((proxy.address() as AddressInfo).port);

  await t.test("an account that lacks the newest versions of the API, as in Azure Government, works", async () => {
    intercept = ({ headers }) =>
      String(headers["x-ms-version"]) > "2024" ? refusal(400, "InvalidHeaderValue") : undefined;
    const { connectionString, container } = fixture();
    const [, key, endpoint = ""] = /AccountKey=(.*);BlobEndpoint=(.*);/.exec(connectionString) ?? [];
    for (const account of [{ connectionString }, { endpoint, key }])
      await storeObject(await openBlobStore({ ...account, container }), newObjectId(), [randomSegment(10)]);
  });

  await t.test("a listing takes as long as it needs, and continues after an empty page", async (t) => {
    const store = await openBlobStore(fixture());
    const timeouts: AbortController[] = [];
    t.mock.method(AbortSignal, "timeout", () => timeouts[timeouts.push(new AbortController()) - 1]?.signal);
    intercept = ({ url = "" }) => {
      const page = Number(/marker=(\d+)/.exec(url)?.[1] ?? 0);
      timeouts[page - 1]?.abort(); // the previous page's time-out has expired
      const blobs = page === 1 ? "" : `<Blob><Name>page-${page}</Name><Properties/></Blob>`;
      const next = `<NextMarker>${page < 3 ? page + 1 : ""}</NextMarker>`;
      return { status: 200, xml: `<EnumerationResults><Blobs>${blobs}</Blobs>${next}</EnumerationResults>` };
    };
    assert.deepEqual(
      await store.check(),
      [0, 2, 3].map((page) => `page-${page} is not an object's blob`),
    );
  });

  await t.test(
    "folders of a hierarchical namespace are not reported as findings, and are removed with their objects",
    async () => {
      const [options, id] = [fixture(), newObjectId()];
      const store = await openBlobStore(options);
      await storeObject(store, id, [randomSegment(10)]);
      const { BlockBlobClient } = loadSdk<typeof Blobs>("@azure/storage-blob");
      const folder = new BlockBlobClient(options.connectionString, options.container, id);
      await folder.upload("", 0, { metadata: { hdi_isfolder: "true" } });
      assert.deepEqual(await store.check(), []);
      await store.remove(id);
      assert.equal(await folder.exists(), false);
    },
  );

  await t.test("a request to a busy account is retried until it succeeds or times out", async (t) => {
    const [store, id] = [await openBlobStore(fixture()), newObjectId()];
    let asked = 0;
    intercept = () => (++asked <= 4 ? refusal(503, "ServerBusy") : undefined);
    await storeObject(store, id, [randomSegment(10)]);
    const timeout = new AbortController();
    t.mock.method(AbortSignal, "timeout", () => timeout.signal);
    asked = 0;
    intercept = () => {
      if (++asked === 4) timeout.abort();
      return refusal(503, "ServerBusy");
    };
    await assert.rejects(store.stat(id), { code: "UNAVAILABLE_STORAGE", message: /503 ServerBusy/ });
  });

  await t.test("under retention a write may be repeated, but not changed", async () => {
    const [store, id, segment] = [await openBlobStore(fixture()), newObjectId(), randomSegment(10)];
    await store.writeSegment(id, 0, segment);
    intercept = ({ method }) => (method === "PUT" ? refusal(409, "BlobImmutableDueToPolicy") : undefined);
    await store.writeSegment(id, 0, segment);
    await assert.rejects(store.writeSegment(id, 0, randomSegment(10)), { code: "UNAVAILABLE_STORAGE" });
  });

  await t.test("under retention an erasure succeeds, and the content is kept until the policy ends", async (t) => {
    const [data, { connectionString, container }] = [temporaryFolder(t), fixture()];
    const objects = { kind: "azure-blob", connectionStringFile: "secret", container };
    writeFileSync(join(data, "vault.json"), JSON.stringify({ objects }));
    writeFileSync(join(data, "secret"), connectionString, { mode: 0o600 });
    const server = await startVaultServer(t, { data });
    const { id } = await server.store(randomContent(100));
    const sweep = async () => (await server.ask("POST", "/v1/vault/sweep")).json();
    hasPolicy = true;
    const erased = await server.ask("POST", `/v1/objects/${id}/erase`, { body: { order: "7/26", purpose: "sealed" } });
    assert.partialDeepStrictEqual(await erased.json(), { state: "erased", keptByStorage: true });
    assert.equal((await server.ask("GET", `/v1/objects/${id}/content`)).status, 410);
    assert.partialDeepStrictEqual(await sweep(), { orphans: 0 });
    const audit = await auditData({ data }).next();
    assert.ok(audit.done, JSON.stringify(audit.value));
    assert.match(audit.value.limits.join(" "), /kept until the storage's retention policy ends: 1\./);
    hasPolicy = false;
    assert.partialDeepStrictEqual(await sweep(), { orphans: 1 });
  });

  await t.test("a backup under a container's policy warns that its locks will end", async (t) => {
    const { data } = await startVaultServer(t);
    const { connectionString, container } = fixture();
    const location = `${/BlobEndpoint=(.*);/.exec(connectionString)?.[1]}/${container}`;
    const options = { data, location, connectionString, passphrase: "a long passphrase" };
    assert.equal((await backUp(options)).locks, undefined);
    hasPolicy = true;
    await backUp(options);
    assert.match(describeLockWarning(readLockState(data)) ?? "", /cannot be extended/);
  });
});
