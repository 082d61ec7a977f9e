/**
 * Access control of one notary, over its data folder: authentication, permissions, and the record of administrative
 * actions.
 */

import { isAttestryError } from "@attestry/core";
import type { Logger } from "pino";
import type { DataFolder } from "../folder/data-folder.ts";
import { readKeyIds, readOwnKeys } from "../keys/own-keys.ts";
import { localUserName } from "../log/issuers/issuers.ts";
import type { Notary } from "../notary/notary.ts";
import { type CookieJar, createCookie, type PublicAddress } from "./browser.ts";
import { type Credentials, createCredentials } from "./credentials.ts";
import { createEnrollment, type Enrollment, guardIssuers } from "./enrollment.ts";
import { createIdentify, type Identify } from "./identify.ts";
import { createInvitations, type Invitations } from "./invitations.ts";
import { startMarkWriter } from "./mark-writer.ts";
import { type NotaryIssuer, openNotaryIssuer } from "./notary-issuer.ts";
import { openProvider } from "./provider.ts";
import { type ActionLog, createActionLog } from "./record-action.ts";
import { adoptTokens, completeAction, findInterrupted } from "./recovery.ts";
import { createSessions, type Sessions } from "./sessions.ts";
import { createSignIn, type SignIn } from "./sign-in.ts";
import { readSignInConfig } from "./sign-in-config.ts";
import { openSqliteAccessStore } from "./sqlite-store.ts";
import { type History, readHistory } from "./state/history.ts";
import { createAccessReader } from "./state/reader.ts";

export interface Access {
  readonly identify: Identify;
  readonly credentials: Credentials;
  readonly sessions: Sessions;
  /** Enrollment codes for devices. */
  readonly invitations: Invitations;
  readonly enrollment: Enrollment;
  /** The retention periods that administrative actions had set when the notary started, by record class. */
  readonly loggedClasses: ReadonlyMap<string, number | "forever">;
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
  /** Whether other notaries may share its log and issuers. */
  readonly isShared: boolean;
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
  const { folder, notary, adminToken, passphrase, isShared, now, publicUrl, logger } = parts;
  const { providers } = await readSignInConfig(folder.portal);
  const signIn = createSignIn(await Promise.all(providers.map((one) => openProvider(one, folder.folder))), now);
  const ownIssuer = await openNotaryIssuer({ notary, path: folder.custodyKey, passphrase, now });
  await using opening = new AsyncDisposableStack();
  const store = opening.adopt(await openSqliteAccessStore(folder.access), (one) => one.close());
  const keys = await readOwnKeys(folder);
  const markWriter = await startMarkWriter({ path: folder.mark, issuer: ownIssuer, keys, notary, logger });
  opening.defer(markWriter.close);
  const history = once(() => readHistory(store, ownIssuer.state, isShared));
  const common = { store, issuer: ownIssuer, history, now };
  const actions = createActionLog({ ...common, kept: () => markWriter.mark });
  const reader = createAccessReader(common);
  const known = await history().catch((err: unknown) => {
    if (!isAttestryError(err) || err.code !== "FATAL_CORRUPT") throw err;
    logger.error({ err }, "the log is damaged, so no token and no issuer can be checked");
  });
  for (const entry of known?.lost ?? []) notary.state.mismatches.report("access", `the action of entry ${entry}`);
  const interrupted = known ? await findInterrupted(store, known) : [];
  const ownIssuers = { readOwnIds: () => readKeyIds(folder), ownName: localUserName(notary.origin) };
  const guardParts = {
    ...common,
    ...ownIssuers,
    issuers: notary.issuers,
    mark: () => markWriter.mark,
    noteEnrollments: markWriter.noteEnrollments,
    isShared,
    logger,
  };
  const revoked = interrupted.flatMap(({ action, facts }) =>
    action === "issuer-revoked" ? [String(facts["id"])] : [],
  );
  opening.defer(await guardIssuers(guardParts, new Set(revoked)));
  for (const action of interrupted) await completeAction({ store, history: await history(), actions, now }, action);
  if (known !== undefined)
    await adoptTokens({ store, history: known, actions, now }, ownIssuer.state).catch((err: unknown) => {
      if (!isAttestryError(err)) throw err;
      logger.error({ err }, "the secrets of an earlier version's tokens are not in the log yet");
    });
  const credentials = createCredentials({ store, reader, actions, now });
  const sessions = createSessions({ store, reader, issuer: ownIssuer, actions, now });
  const address: PublicAddress = { publicUrl };
  const sessionCookie = createCookie("attestry-session", address);
  const identify = createIdentify({
    ...address,
    adminToken,
    credentials,
    sessions: { sessions, cookie: sessionCookie },
  });
  const opened = opening.move();
  const enrollment = createEnrollment(guardParts, actions);
  notary.nameIssuers(enrollment.list);
  return {
    identify,
    credentials,
    sessions,
    invitations: createInvitations(store, reader, ownIssuer),
    enrollment,
    loggedClasses: new Map([...(known?.expected.classes ?? [])].map(([name, { retention }]) => [name, retention])),
    sessionCookie,
    signIn,
    signInCookie: createCookie("attestry-sign-in", address),
    actions,
    ownIssuer,
    address,
    close: () => opened.disposeAsync(),
  };
}

/** Calls `read` once and caches the result. A failure is not cached. */
function once(read: () => Promise<History>): () => Promise<History> {
  let history: Promise<History> | undefined;
  return () => {
    history ??= read().catch((error: unknown) => {
      history = undefined;
      throw error;
    });
    return history;
  };
}
