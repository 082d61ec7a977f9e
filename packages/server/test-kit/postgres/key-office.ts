/** An office on PostgreSQL, for tests of the keys that its notaries share. */
import assert from "node:assert/strict";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { createVaultClient, type VaultClient } from "@attestry/core/client";
import type { PostgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../platform/test-kit/postgres/until.ts";
import { parseKeyring } from "../../../vault/src/keys/keyring-file.ts";
import type { ServerOptions } from "../../src/app/server.ts";
import { type FullNotary, type RunningCopy, startCopy, startFullNotary } from "../backup.ts";
import { temporaryFolder } from "../notary.ts";

export interface Contact {
  readonly url: string;
  readonly token: string;
}

export interface KeyOffice {
  readonly first: FullNotary;
  /** The first notary's folder. */
  readonly data: string;
  readonly database: string;
  sql(text: string): Promise<unknown[][]>;
  /** A new folder with the keys that the first notary has now, as from a join file. */
  copyKeys(): string;
  start(data: string, options?: Partial<ServerOptions>): Promise<RunningCopy>;
}

export async function startKeyOffice(
  t: TestContext,
  postgres: PostgresForTests,
  options: Partial<ServerOptions> = {},
): Promise<KeyOffice> {
  const server = await postgres.server();
  const database = await server.createDatabase();
  const data = temporaryFolder(t);
  const checkTimes = { firstDelayMs: Number.POSITIVE_INFINITY, intervalMs: Number.POSITIVE_INFINITY };
  return {
    first: await startFullNotary(t, { data, database, ...options }),
    data,
    database,
    sql: (text) => server.sql(database, text),
    copyKeys() {
      const folder = temporaryFolder(t);
      cpSync(join(data, "keys"), join(folder, "keys"), { recursive: true });
      return folder;
    },
    start: (folder, ownOptions) => startCopy(t, { data: folder, database, checkTimes, ...options, ...ownOptions }),
  };
}

/** Rotates the vault's key, deletes the old one, and returns the new one's id. @param asked is asked for the progress */
export async function rotateVaultKey(notary: Contact, asked: Contact = notary): Promise<string> {
  const connect = ({ url, token }: Contact): VaultClient => createVaultClient({ url, token });
  const { key } = await connect(notary).rotate({ forget: true });
  const readState = async (): Promise<string> => (await connect(asked).keys()).rotation.state;
  await waitUntil(async () => (await readState()) !== "running");
  assert.equal(await readState(), "done");
  return key;
}

/** "ready", or the reason why not. */
export async function readinessOf({ url }: Pick<Contact, "url">): Promise<string> {
  const response = await fetch(`${url}/readyz`);
  if (response.ok) return "ready";
  assert.equal(response.status, 503);
  return response.text();
}

export function listKeyringIds(data: string, name: "vault" | "registers"): string[] {
  const path = join(data, "keys", `${name}.keyring`);
  return parseKeyring(readFileSync(path, "utf8"), path).names.map(({ id }) => id);
}
