/** People with a session at a test's notary, as if they had signed in with the agency's account. */

import { randomBytes } from "node:crypto";
import type { Page } from "playwright-core";
import { sessionRows } from "../../notary/src/access/collections/sealed-rows.ts";
import type { Role } from "../../notary/src/access/roles.ts";
import { hashSecret } from "../../notary/src/access/secrets.ts";
import { createSealedStore } from "../../notary/src/log/state/sealed-collection.ts";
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
  const session = { key: hashSecret(id), name, roles: roles.join(" "), provider: null, started_at: at, seen_at: at };
  await createSealedStore(sessionRows, server.access.sources).add({ ...session, id_token: null });
  const { hostname } = new URL(server.url);
  const cookie = { name: "attestry-session", value: id, domain: hostname, path: "/", expires: -1 };
  return { storageState: { cookies: [{ ...cookie, httpOnly: true, secure: false, sameSite: "Lax" }], origins: [] } };
}

/** Ends the page's session at the notary. The page does not know it yet. */
export async function endSession(server: TestServer, page: Page): Promise<void> {
  const cookies = await page.context().cookies();
  await server.access.sessions.end(cookies.find(({ name }) => name === "attestry-session")?.value ?? "");
}

/** Gives the browser a session, as a sign-in in another tab does, and returns to the page. */
export async function signInElsewhere(page: Page, { storageState }: Pick<OpenOptions, "storageState">): Promise<void> {
  await page.context().addCookies(storageState?.cookies ?? []);
  await page.evaluate(() => dispatchEvent(new Event("focus")));
}
