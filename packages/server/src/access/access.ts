/**
 * Access control of one notary, over its data folder: authentication, permissions, and the record of administrative
 * actions.
 */

import type { Logger } from "pino";
import type { DataFolder } from "../folder/data-folder.ts";
import { readOwnKeys } from "../keys/own-keys.ts";
import type { Notary } from "../notary/notary.ts";
import { type CookieJar, createCookie, type PublicAddress } from "./browser.ts";
import { type Credentials, createCredentials } from "./credentials.ts";
import { createIdentify, type Identify } from "./identify.ts";
import { keepNotaryMark } from "./keep-mark.ts";
import { type NotaryIssuer, openNotaryIssuer } from "./notary-issuer.ts";
import { openProvider } from "./provider.ts";
import { type ActionLog, openActionLog } from "./record-action.ts";
import { createSessions, type Sessions } from "./sessions.ts";
import { createSignIn, type SignIn } from "./sign-in.ts";
import { readSignInConfig } from "./sign-in-config.ts";
import { openSqliteAccessStore } from "./sqlite-store.ts";
import type { AccessStore } from "./store.ts";

export interface Access {
  readonly identify: Identify;
  readonly credentials: Credentials;
  readonly sessions: Sessions;
  /** Devices that are to be let in. */
  readonly invitations: Pick<AccessStore, "addInvitation" | "findInvitation" | "removeInvitation">;
  /** The session's id. */
  readonly sessionCookie: CookieJar;
  readonly signIn: SignIn;
  /** Binds a sign-in in progress to its browser. */
  readonly signInCookie: CookieJar;
  readonly actions: ActionLog;
  /** Signs the notary's own records, including the vault's custody events. */
  readonly ownIssuer: NotaryIssuer;
  readonly address: PublicAddress;
  close(): Promise<void>;
}

export interface AccessParts extends PublicAddress {
  readonly folder: DataFolder;
  readonly notary: Notary;
  readonly adminToken: string;
  readonly passphrase?: string | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

/**
 * Call it before any issuer is enrolled.
 * @throws as `openNotaryIssuer`; USAGE and USAGE_FILE for `portal.json` and the files that it names; FATAL_CORRUPT,
 *   FATAL_VERSION, UNAVAILABLE_STORAGE
 */
export async function openAccess(parts: AccessParts): Promise<Access> {
  const { folder, notary, adminToken, passphrase, now, publicUrl, logger } = parts;
  const { providers } = await readSignInConfig(folder.portal);
  const signIn = createSignIn(await Promise.all(providers.map((one) => openProvider(one, folder.folder))), now);
  const ownIssuer = await openNotaryIssuer({ notary, path: folder.custodyKey, passphrase, now });
  await using opening = new AsyncDisposableStack();
  const store = opening.adopt(await openSqliteAccessStore(folder.access), (one) => one.close());
  const keys = await readOwnKeys(folder);
  const keeper = await keepNotaryMark({ path: folder.mark, issuer: ownIssuer, keys, notary, logger });
  opening.defer(keeper.close);
  const actions = await openActionLog({ store, issuer: ownIssuer, notary, now, kept: () => keeper.mark });
  const credentials = createCredentials({ store, actions, now });
  const sessions = createSessions({ store, actions, now });
  const address: PublicAddress = { publicUrl };
  const sessionCookie = createCookie("attestry-session", address);
  const identify = createIdentify({
    ...address,
    adminToken,
    credentials,
    sessions: { sessions, cookie: sessionCookie },
  });
  const opened = opening.move();
  return {
    identify,
    credentials,
    sessions,
    invitations: store,
    sessionCookie,
    signIn,
    signInCookie: createCookie("attestry-sign-in", address),
    actions,
    ownIssuer,
    address,
    close: () => opened.disposeAsync(),
  };
}
