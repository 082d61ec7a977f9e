/**
 * Access control, over the data folder or the shared database: authentication, permissions, and the record of
 * administrative actions.
 */

import { isAttestryError } from "@attestry/core";
import type { Logger } from "pino";
import { openTables } from "../db/tables.ts";
import type { DataFolder } from "../folder/data-folder.ts";
import { readKeyIds, readOwnKeys } from "../keys/own-keys.ts";
import { localUserName } from "../log/issuers/issuers.ts";
import type { Notary } from "../notary/notary.ts";
import { leading } from "../peers/peers.ts";
import type { RecordedAction } from "./action-event.ts";
import { type CookieJar, createCookie, type PublicAddress } from "./browser.ts";
import { type Credentials, createCredentials } from "./credentials.ts";
import { createEnrollment, type Enrollment, guardIssuers } from "./enrollment.ts";
import { createIdentify, type Identify } from "./identify.ts";
import { createInvitations, type Invitations } from "./invitations.ts";
import { createLocalLinks, createSharedLinks } from "./links.ts";
import { startMarkWriter } from "./mark-writer.ts";
import { moveAccess } from "./move.ts";
import { type NotaryIssuer, openNotaryIssuer } from "./notary-issuer.ts";
import { openProvider } from "./provider.ts";
import { type ActionLog, createActionLog } from "./record-action.ts";
import { adoptTokens, completeAction, findInterrupted } from "./recovery.ts";
import { accessSchema } from "./schema.ts";
import { hashSecret } from "./secrets.ts";
import { createSessions, type Sessions } from "./sessions.ts";
import { createAbandonedTest, createBehindCheck, followHistory, recordShared } from "./sharing.ts";
import { createSignIn, type SignIn } from "./sign-in.ts";
import { readSignInConfig } from "./sign-in-config.ts";
import { accessStore } from "./sql-store.ts";
import { type History, readHistory } from "./state/history.ts";
import { createAccessReader } from "./state/reader.ts";

export interface Access {
  readonly identify: Identify;
  readonly credentials: Credentials;
  readonly sessions: Sessions;
  /** Enrollment codes for devices. */
  readonly invitations: Invitations;
  readonly enrollment: Enrollment;
  /** The retention periods that administrative actions have set, by record class, as far as this notary has read. */
  loggedClasses(): ReadonlyMap<string, number | "forever">;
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
  /** Whether the notary serves what may be an older copy. */
  readonly serveOnly?: boolean | undefined;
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
  const { folder, notary, adminToken, passphrase, serveOnly = false, now, publicUrl, logger } = parts;
  const { storage, peers } = notary;
  const { isShared } = storage;
  const config = await readSignInConfig(folder.portal);
  const providers = await Promise.all(config.providers.map((one) => openProvider(one, folder.folder)));
  const ownIssuer = await openNotaryIssuer({ notary, path: folder.custodyKey, passphrase, now });
  await using opening = new AsyncDisposableStack();
  const tables = opening.adopt(await openTables(storage, accessSchema), (one) => one.close());
  await moveAccess(storage, tables, serveOnly);
  const store = accessStore(tables);
  const keys = await readOwnKeys(folder);
  const markWriter = await startMarkWriter({ path: folder.mark, issuer: ownIssuer, keys, notary, logger });
  opening.defer(markWriter.close);
  const read = isShared
    ? followHistory(store, ownIssuer, notary)
    : once(() => readHistory(store, ownIssuer.state, false));
  let known: History | undefined;
  async function history(): Promise<History> {
    const next = await read();
    if (next !== known)
      for (const entry of next.lost) notary.state.mismatches.report("access", `the action of entry ${entry}`);
    known = next;
    return next;
  }
  const common = { store, issuer: ownIssuer, history, isShared, now };
  const actions = createActionLog({ ...common, kept: () => markWriter.mark });
  const checkCurrent = isShared ? createBehindCheck(notary, serveOnly ? now() : undefined) : undefined;
  const reader = createAccessReader({ ...common, checkCurrent });
  const first = await history().catch((err: unknown) => {
    if (!isAttestryError(err) || err.code !== "FATAL_CORRUPT") throw err;
    logger.error({ err }, "the log is damaged, so no token and no issuer can be checked");
  });
  const isAbandoned = createAbandonedTest();
  // A notary that seems alone may only have missed another's row. Completing that one's action early loses nothing, but
  // dropping one that is about to reach the log would lose its event for good.
  const isOver: typeof isAbandoned = (pending, isLogged) =>
    peers === undefined || (isLogged && peers.status().running === 1) || isAbandoned(pending, isLogged);
  const interrupted = first ? await findInterrupted(store, history, isOver) : [];
  const guardParts = {
    ...common,
    readOwnIds: () => readKeyIds(folder),
    ownName: localUserName(notary.origin),
    issuers: notary.issuers,
    mark: () => markWriter.mark,
    noteEnrollments: markWriter.noteEnrollments,
    logger,
  };
  const revoked = new Set(revokedIssuers(interrupted));
  opening.defer(await guardIssuers(guardParts, revoked));
  const complete = async (action: RecordedAction): Promise<void> =>
    completeAction({ store, history: await history(), actions, now }, action);
  for (const action of interrupted) await complete(action);
  const later = (what: string) => (err: unknown) => {
    if (!isAttestryError(err)) throw err;
    logger.error({ err }, `${what} not in the log yet`);
  };
  if (first !== undefined && isShared && !serveOnly)
    await recordShared(first, ownIssuer.state, actions, now()).catch(later("the move of earlier actions is"));
  if (first !== undefined)
    await adoptTokens({ store, history: await history(), actions, now }, ownIssuer.state).catch(
      later("the secrets of an earlier version's tokens are"),
    );
  // The leader completes what a notary that died has begun, since that notary may never start again.
  peers?.onBeat(async () => {
    await history();
    if (!peers.has(leading)) return;
    for (const action of await findInterrupted(store, history, isAbandoned)) {
      for (const id of revokedIssuers([action])) revoked.add(id);
      await notary.issuers.reload();
      await complete(action);
    }
  });
  // Folders of earlier versions each have their own token, and a balancer may send it to any notary.
  peers?.tell("admin token", () => hashSecret(adminToken));
  const credentials = createCredentials({ store, reader, actions, now });
  const sessions = createSessions({ store, reader, issuer: ownIssuer, actions, now });
  const invitations = createInvitations(store, reader, ownIssuer);
  const links = isShared ? createSharedLinks({ invitations, actions, now, logger }) : createLocalLinks(now);
  const address: PublicAddress = { publicUrl };
  const sessionCookie = createCookie("attestry-session", address);
  const identify = createIdentify({
    ...address,
    adminToken,
    isPeersToken: peers && ((token) => peers.heard("admin token").includes(hashSecret(token))),
    credentials,
    sessions: { sessions, cookie: sessionCookie },
  });
  const opened = opening.move();
  const enrollment = createEnrollment(guardParts, actions);
  notary.nameIssuers(enrollment.list);
  return {
    async identify(request) {
      const who = await identify(request);
      // The check of a token or session has read what other notaries did. admin.token must work even if that fails.
      if (isShared && who?.kind === "local") await history().catch(() => {});
      return who;
    },
    credentials,
    sessions,
    invitations,
    enrollment,
    loggedClasses: () => new Map([...(known?.expected.classes ?? [])].map(([name, one]) => [name, one.retention])),
    sessionCookie,
    signIn: createSignIn({ providers, links, issuer: ownIssuer, now }),
    signInCookie: createCookie("attestry-sign-in", address),
    actions,
    ownIssuer,
    address,
    close: () => opened.disposeAsync(),
  };
}

function revokedIssuers(actions: readonly RecordedAction[]): string[] {
  return actions.flatMap(({ action, facts }) => (action === "issuer-revoked" ? [String(facts["id"])] : []));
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
