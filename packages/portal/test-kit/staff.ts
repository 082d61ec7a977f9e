/** People with a session at a test's notary, as if they had signed in with the agency's account. */

import { randomBytes } from "node:crypto";
import { openNotaryIssuer } from "../../server/src/access/notary-issuer.ts";
import type { Role } from "../../server/src/access/roles.ts";
import { hashSecret } from "../../server/src/access/secrets.ts";
import { openAccessStore } from "../../server/src/access/sql-store.ts";
import { sessionContent } from "../../server/src/access/state/sealed.ts";
import { openStorage } from "../../server/src/db/storage.ts";
import { dataFolder } from "../../server/src/folder/data-folder.ts";
import type { TestServer } from "../../server/test-kit/notary.ts";
import type { OpenOptions } from "./browser.ts";

/** The session cookie of a user with exactly these roles. */
export function sessionOf(
  server: TestServer,
  name: string,
  ...roles: readonly Role[]
): Promise<Pick<OpenOptions, "storageState">> {
  return sessionAt(Math.floor(Date.now() / 1000), server, name, roles);
}

/** As `sessionOf`, for a notary with a clock of its own. @param at whole seconds of Unix time */
export async function sessionAt(
  at: number,
  server: TestServer,
  name: string,
  roles: readonly Role[],
): Promise<Pick<OpenOptions, "storageState">> {
  const id = randomBytes(32).toString("base64url");
  const storage = await openStorage(dataFolder(server.data), server.database);
  const store = await openAccessStore(storage).finally(storage.close);
  const session = { key: hashSecret(id), name, roles, provider: undefined, startedAt: at, seenAt: at };
  // The notary accepts only sessions that its own key has sealed.
  const issuer = await openNotaryIssuer({
    notary: server.notary,
    path: dataFolder(server.data).custodyKey,
    now: () => at,
  });
  await store.addSession({ ...session, seal: await issuer.seal(sessionContent(session)) });
  await store.close();
  const { hostname } = new URL(server.url);
  const cookie = { name: "attestry-session", value: id, domain: hostname, path: "/", expires: -1 };
  return { storageState: { cookies: [{ ...cookie, httpOnly: true, secure: false, sameSite: "Lax" }], origins: [] } };
}
