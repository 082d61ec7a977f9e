/** An office that loses its newest entries, and the copy that is restored from its backup. */
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { Trust } from "@attestry/core";
import { createAccessClient, createRegisterClient, judge, reachNotary } from "@attestry/core/client";
import { createRestoreClient, type RestoreClient } from "@attestry/core/internal/restore-client";
import { backUp } from "../src/app/backup/backup.ts";
import { restore } from "../src/app/backup/restore.ts";
import type { ServerOptions } from "../src/app/server.ts";
import { randomDigest, startTestServer, type TestServer, temporaryFolder } from "./notary.ts";

export interface Paper {
  readonly digest: Uint8Array;
  readonly proof: Uint8Array;
}

export interface Disaster {
  /** The notary that is lost. It has stopped. */
  readonly first: TestServer;
  readonly location: string;
  /** The token of a registrar. */
  readonly clerkToken: string;
  /** A paper that the backup has. */
  readonly kept: Paper;
  /** The papers that were handed out after the backup, the oldest first. */
  readonly lost: readonly [Paper, ...Paper[]];
}

export interface RestoredCopy extends TestServer {
  readonly client: RestoreClient;
}

export async function handOutPaper(server: TestServer): Promise<Paper> {
  const digest = randomDigest();
  const { entries } = await server.batch([await server.issuer.statement({ digest })]);
  const response = await server.fetch(`/v1/entries/${entries[0]?.get("index")}/proof`);
  return { digest, proof: await response.bytes() };
}

export async function loseOffice(
  t: TestContext,
  options: Partial<ServerOptions> = {},
  lostCount = 1,
): Promise<Disaster> {
  const location = temporaryFolder(t);
  const first = await startTestServer(t, { registers: ["land"], ...options });
  const admin = { url: first.url, token: first.token };
  const { token = "" } = await createAccessClient(admin).addToken({ name: "Clerk", roles: ["registrar"] });
  const records = [{ number: "T-1", holders: [{ name: "A. Moreau", share: [1, 1] as const }] }];
  await createRegisterClient(admin).importRecords("land", { records });
  const kept = await handOutPaper(first);
  await backUp({ data: first.data, location });
  const lost: [Paper, ...Paper[]] = [await handOutPaper(first)];
  while (lost.length < lostCount) lost.push(await handOutPaper(first));
  await first.close();
  return { first, location, clerkToken: token, kept, lost };
}

export async function startOnFolder(t: TestContext, options: Partial<ServerOptions>): Promise<RestoredCopy> {
  const copy = await startTestServer(t, options);
  return { ...copy, client: createRestoreClient({ url: copy.url, token: copy.token }) };
}

/** Restores as the recovery sheet says, naming no witness, and starts the copy. */
export async function startRestored(
  t: TestContext,
  location: string,
  options: Partial<ServerOptions> = {},
): Promise<RestoredCopy> {
  const data = join(temporaryFolder(t), "new");
  await restore({ location, data, database: options.database });
  return startOnFolder(t, { ...options, data });
}

/** What a citizen's first visit to the portal finds. */
export function checkPaper({ url }: { readonly url: string }, paper: Paper, trust?: Trust): ReturnType<typeof judge> {
  const context = { pins: { list: () => [], add() {} }, reach: () => reachNotary({ url }), takesKeysOfProofs: true };
  return judge(paper, { ...context, ...(trust && { trust }) });
}
