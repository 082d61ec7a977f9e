/** The database and the further folders that belong to a test's data folder. A restart and an audit find them by it. */
import { randomBytes } from "node:crypto";
import { existsSync, rmSync } from "node:fs";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";

export interface ClusterStorage {
  readonly database: string;
  /** The data folders of the second and the third notary. */
  readonly furtherFolders: readonly string[];
}

const storageByFolder = new Map<string, ClusterStorage>();

/** Undefined if the folder has never been that of three notaries. */
export function findClusterDatabase(folder: string): string | undefined {
  return storageByFolder.get(folder)?.database;
}

/**
 * Creates the storage at its first use. It then removes the storage of the tests that have ended, which would fill the
 * disk.
 * @param postgres as in `ClusterSettings`
 */
export async function openClusterStorage(folder: string, postgres: string): Promise<ClusterStorage> {
  const known = storageByFolder.get(folder);
  if (known !== undefined) return known;
  const { default: pg } = await import("pg"); // an ordinary run does not load the driver
  const client = new pg.Client(postgres);
  await client.connect();
  try {
    for (const [earlierFolder, { database, furtherFolders }] of storageByFolder) {
      if (existsSync(earlierFolder)) continue;
      storageByFolder.delete(earlierFolder);
      await client.query(`DROP DATABASE ${new URL(database).pathname.slice(1)} WITH (FORCE)`);
      for (const path of furtherFolders) rmSync(path, { recursive: true, force: true });
    }
    const name = `story_${randomBytes(8).toString("hex")}`;
    await client.query(`CREATE DATABASE ${name}`);
    const wholeFile = { after: () => {} };
    const furtherFolders = [temporaryFolder(wholeFile), temporaryFolder(wholeFile)];
    const storage = { database: new URL(`/${name}`, postgres).href, furtherFolders };
    storageByFolder.set(folder, storage);
    return storage;
  } finally {
    await client.end();
  }
}
