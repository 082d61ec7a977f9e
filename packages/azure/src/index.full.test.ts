import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { ConnectSqlServer } from "@attestry/platform/internal/sqlserver-driver";
import type { AzureDrivers } from "@attestry/vault/internal/ports";
import { filesIn } from "../../notary/test-kit/storage.ts";
import { dataFolder } from "../../platform/src/folder/data-folder.ts";
import { newObjectId } from "../../vault/src/objects/object-store.ts";
import { openVaultStorage } from "../../vault/src/open-vault.ts";
import { randomSegment, storeObject } from "../../vault/test-kit/segments.ts";
import {
  blobFixture,
  cosmosFixture,
  missing,
  startBlobEmulator,
  startCosmosEmulator,
  temporaryFolder,
} from "../test-kit/emulators.ts";
import * as azure from "./index.ts";

test("the package exports the drivers that vault.json and --database can name", () => {
  const drivers: AzureDrivers & { connectSqlServer: ConnectSqlServer } = azure;
  const names = [
    "connectSqlServer",
    "openBlobBackup",
    "openBlobStore",
    "openCosmosStore",
    "openKeyVault",
    "openKeyVaultSigner",
  ];
  assert.deepEqual(Object.keys(drivers).sort(), names);
});

test("with Azure in vault.json, objects are stored in Azure and the catalogue stays local", async (t) => {
  if (missing !== undefined) return t.skip(missing);
  const [blobs, cosmos] = [await startBlobEmulator("--inMemoryPersistence"), await startCosmosEmulator()];
  t.after(() => blobs.stop());
  t.after(() => cosmos.stop());
  const { connectionString, container } = blobFixture(blobs.port);
  const { endpoint, key, database } = cosmosFixture(cosmos.port);
  for (const [objects, secret, openDirectly] of [
    [
      { kind: "azure-blob", connectionStringFile: "secret", container },
      connectionString,
      () => azure.openBlobStore({ connectionString, container }),
    ],
    [
      { kind: "cosmos", endpoint, database, container, keyFile: "secret" },
      key,
      () => azure.openCosmosStore({ endpoint, key, database, container }),
    ],
  ] as const) {
    const folder = temporaryFolder(t);
    writeFileSync(join(folder, "vault.json"), JSON.stringify({ objects }));
    writeFileSync(join(folder, "secret"), `${secret}\n`, { mode: 0o600 });
    const data = dataFolder(folder);
    const storage = await openVaultStorage(filesIn(data.folder), data);
    const id = newObjectId();
    const segment = randomSegment(100);
    await storeObject(storage.objects, id, [segment]);
    assert.deepEqual(await storage.catalogue.check(), []);
    await Promise.all([storage.objects.close(), storage.catalogue.close()]);
    const direct = await openDirectly();
    assert.deepEqual(await direct.readSegment(id, 0), segment);
    await direct.close();
  }
});
