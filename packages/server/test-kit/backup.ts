/** Helpers for backup tests: a notary with every kind of data, and functions that inspect a copy. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { sha256 } from "@attestry/core";
import { createDeviceClient, createRegisterClient, createVaultClient, type VaultClient } from "@attestry/core/client";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { createPerson, type RegisterStage, startRegister } from "../../registers/test-kit/register.ts";
import { type AuditDataOptions, auditData } from "../src/app/audit/audit-data.ts";
import type { RunningServer, ServerOptions } from "../src/app/server.ts";
import { findClusterDatabase } from "./cluster/cluster-storage.ts";
import { startServerOrCluster } from "./cluster/start-cluster.ts";
import { randomContent } from "./http/vault.ts";
import { createIssuer, createNumbering } from "./notary.ts";

export interface Stored {
  readonly id: string;
  readonly content: Uint8Array;
}

export interface FullNotary extends RegisterStage {
  readonly vault: VaultClient;
  /** The content of a vault object with two segments. */
  readonly deed: Stored;
  store(length?: number): Promise<Stored>;
}

/** Starts a notary that has a vault object, the title T-1 of A. Moreau, and the device "camera-1". */
export async function startFullNotary(t: TestContext, options: Partial<ServerOptions> = {}): Promise<FullNotary> {
  const stage = await startRegister(t, options);
  const { url, token, issuer } = stage.server;
  const vault = createVaultClient({ url, token });
  const numberOf = createNumbering();
  async function store(length = 100): Promise<Stored> {
    const content = randomContent(length);
    const id = await vault.beginUpload({ size: length });
    await vault.labelUpload(id, { file: { name: "deed.pdf" } });
    await vault.append(id, 0, content);
    await vault.commit(id, await issuer.statement({ digest: sha256(content), subject: numberOf(content) }), "filing");
    return { id, content };
  }
  await stage.ownTitle("T-1", createPerson());
  const devices = createDeviceClient({ url, token });
  await devices.enrol((await devices.invite("camera-1")).code, createIssuer().signer.publicKey);
  return { ...stage, vault, store, deed: await store(1_100_000) };
}

export interface RunningCopy extends RunningServer {
  readonly token: string;
  read(id: string): Promise<Uint8Array>;
  /** Everything that a registrar sees of a title, as JSON. */
  title(number: string): Promise<string>;
}

export async function startCopy(t: TestContext, options: ServerOptions): Promise<RunningCopy> {
  const server = await startServerOrCluster({ port: 0, failedSignInDelayMs: 0, ...options });
  t.after(() => server.close());
  const contact = { url: server.url, token: readFileSync(join(options.data, "admin.token"), "utf8").trim() };
  return {
    ...server,
    ...contact,
    read: async (id) =>
      new Uint8Array(Buffer.concat(await Array.fromAsync(await createVaultClient(contact).read(id, "a test")))),
    title: async (number) => JSON.stringify(await createRegisterClient(contact).record("land", number)),
  };
}

/** Opens a restored copy wholly, as its administrator does. */
export async function confirmRestore({ url, token }: { readonly url: string; readonly token: string }): Promise<void> {
  await createRestoreClient({ url, token }).confirm("all");
}

export async function findingsOf(options: AuditDataOptions): Promise<string[]> {
  const database = options.database ?? findClusterDatabase(options.data);
  return (await Array.fromAsync(auditData({ ...options, ...(database && { database }) }))).map(
    ({ message }) => message,
  );
}
