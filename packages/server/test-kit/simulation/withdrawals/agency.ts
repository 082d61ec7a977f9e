/** An agency's notaries in this process: one on SQLite, or two on a shared database. They can move to a restored copy. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { type RunningServer, startServer } from "../../../src/app/server.ts";
import { smallPortal } from "../../http/portal.ts";
import { folderWithKeysOf } from "../../notary.contract.ts";
import { temporaryFolder } from "../../notary.ts";

/** The agency's address, as behind a proxy. Nothing connects to it: clients go to where a notary listens. */
export const publicUrl = "http://localhost:1";

/** Makes an empty database, and gives its address. */
export type CreateDatabase = () => Promise<string>;

/** Where the data is. */
export interface Storage {
  /** The first notary's folder. */
  readonly data: string;
  readonly database?: string;
  /** The name of the log, if it is a successor. */
  readonly origin?: string;
  readonly serveOnly?: boolean;
}

export interface Agency {
  readonly storage: Storage;
  /** The notary that gets the requests. */
  readonly server: RunningServer;
  /** That notary's `admin.token`. */
  readonly adminToken: string;
  /** Sends further requests to the other notary, if there are two. */
  switchNotary(): void;
  createStorage(): Promise<Storage>;
  createFolder(): string;
  start(storage: Storage): Promise<void>;
  stop(): Promise<void>;
}

/** Its notaries are stopped when the test ends. */
export async function startAgency(t: TestContext, createDatabase: CreateDatabase | undefined): Promise<Agency> {
  type Running = { readonly server: RunningServer; readonly adminToken: string };
  let running: Running[] = [];
  const { portal = "" } = smallPortal(t);
  const secondFolders = new Map<Storage, string>();

  async function stop(): Promise<void> {
    for (const { server } of running.splice(0)) await server.close();
  }
  t.after(stop);

  const createStorage = async (): Promise<Storage> => ({
    data: temporaryFolder(t),
    ...(createDatabase && { database: await createDatabase() }),
  });
  let storage = await createStorage();

  async function startNotary(data: string): Promise<void> {
    const server = await startServer({
      ...storage,
      portal,
      data,
      publicUrl,
      port: 0,
      failedSignInDelayMs: 0,
      clock: () => Date.now(),
    });
    running.push({ server, adminToken: readFileSync(join(data, "admin.token"), "utf8").trim() });
  }

  async function start(next: Storage): Promise<void> {
    storage = next;
    await startNotary(storage.data);
    if (storage.database === undefined) return;
    const second = secondFolders.get(storage) ?? folderWithKeysOf(t, storage.data);
    secondFolders.set(storage, second);
    await startNotary(second);
  }

  await start(storage);
  return {
    get storage() {
      return storage;
    },
    get server() {
      return (running[0] as Running).server;
    },
    get adminToken() {
      return (running[0] as Running).adminToken;
    },
    switchNotary() {
      running = running.toReversed();
    },
    createStorage,
    createFolder: () => temporaryFolder(t),
    start,
    stop,
  };
}
