/** A recorder's office that loses its folder, and is restored from a backup. */
import { join } from "node:path";
import type { TestContext } from "node:test";
import { createRestoreClient, type RestoreClient } from "@attestry/core/internal/restore-client";
import { type RestoreOptions, restore } from "../../server/src/app/backup/restore.ts";
import { startTestServer, temporaryFolder } from "../../server/test-kit/notary.ts";
import { type Office, officeAt, paper } from "./counter.ts";

type TestServer = Awaited<ReturnType<typeof startTestServer>>;

export interface RestoredOffice extends Office {
  readonly server: TestServer;
  readonly admin: RestoreClient;
}

/** Records a deed from that grantor, and returns its number. */
export async function recordDeed(office: Office, grantor: string): Promise<string> {
  return (await office.record(await paper(grantor), "deed", grantor, "OAK, ANN")).number;
}

/** The copy is started, and still closed. @param clerkToken of a registrar whom the backup has */
export async function restoreOffice(
  t: TestContext,
  clerkToken: string,
  { clock, ...options }: Omit<RestoreOptions, "data"> & { readonly clock?: () => number },
): Promise<RestoredOffice> {
  const data = join(temporaryFolder(t), "copy");
  await restore({ ...options, data });
  const server = await startTestServer(t, { data, ...(clock && { clock }) });
  return {
    ...officeAt(server.url, clerkToken),
    server,
    admin: createRestoreClient({ url: server.url, token: server.token }),
  };
}
