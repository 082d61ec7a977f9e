import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { after, before, test } from "node:test";
import type { ObjectStore } from "@attestry/vault/internal/ports";
import type * as Cosmos from "@azure/cosmos";
import type * as Blobs from "@azure/storage-blob";
import { filesIn } from "../../notary/test-kit/storage.ts";
import { createSqliteTables } from "../../platform/src/db/sqlite/sqlite-tables.ts";
import { catalogueSchema } from "../../vault/src/catalogue/catalogue-schema.ts";
import { openCatalogue } from "../../vault/src/catalogue/sql-catalogue.ts";
import { type TamperFixture, testTampering } from "../../vault/test-kit/tampering.contract.ts";
import {
  blobFixture,
  cosmosFixture,
  type Emulator,
  missing,
  startBlobEmulator,
  startCosmosEmulator,
  temporaryFolder,
} from "../test-kit/emulators.ts";
import { openBlobStore } from "./blob-store.ts";
import { openCosmosStore } from "./cosmos-store.ts";
import { loadSdk } from "./sdk.ts";

const emulators: Emulator[] = [];
before(async () => {
  if (missing !== undefined) return;
  emulators.push(await startBlobEmulator("--inMemoryPersistence"), await startCosmosEmulator());
});
after(() => Promise.all(emulators.map((emulator) => emulator.stop())));

type Context = { after(clean: () => void | Promise<void>): void };

/** A catalogue on the local disk, and ways for a storage administrator to tamper with the objects. */
function fixture(
  t: Context,
  openObjects: () => Promise<ObjectStore>,
  dropSegment: (id: string, index: number) => Promise<void>,
): TamperFixture {
  const folder = temporaryFolder(t);
  return {
    openCatalogue: () => openCatalogue(filesIn(folder)),
    openTables: async () => createSqliteTables(new DatabaseSync(join(folder, "vault.db")), catalogueSchema).db,
    openObjects,
    dropSegment,
  };
}

const name = (index: number) => index.toString(16).padStart(8, "0");

if (missing === undefined) {
  testTampering("SQLite and Azure Blob", async (t) => {
    const options = blobFixture(emulators[0]?.port ?? 0);
    const { BlobServiceClient } = loadSdk<typeof Blobs>("@azure/storage-blob");
    const container = BlobServiceClient.fromConnectionString(options.connectionString).getContainerClient(
      options.container,
    );
    return fixture(
      t,
      () => openBlobStore(options),
      async (id, index) => void (await container.deleteBlob(`${id}/${name(index)}`)),
    );
  });

  testTampering("SQLite and Cosmos DB", async (t) => {
    const options = cosmosFixture(emulators[1]?.port ?? 0);
    const { CosmosClient } = loadSdk<typeof Cosmos>("@azure/cosmos");
    const connectionPolicy = { enableEndpointDiscovery: false };
    const client = new CosmosClient({ endpoint: options.endpoint, key: options.key, connectionPolicy });
    t.after(() => client.dispose());
    const container = client.database(options.database).container(options.container);
    return fixture(
      t,
      () => openCosmosStore(options),
      async (id, index) => void (await container.item(name(index), id).delete()),
    );
  });
} else {
  test("the audit over Azure's storage", { skip: missing }, () => {});
}
