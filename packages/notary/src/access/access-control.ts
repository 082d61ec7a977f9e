/**
 * Access control, over the data folder or the shared database: authentication, permissions, and the record of
 * administrative actions.
 */

import { isAttestryError } from "@attestry/core";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { Tables } from "@attestry/platform/internal/db";
import { createSealCheck, readNotaryKeys } from "@attestry/platform/internal/keys";
import type { Logger } from "pino";
import type { Collection, NotaryEvent } from "../log/state/collection.ts";
import { applyEvent, checkEventFits } from "../log/state/collection-store.ts";
import { createTablesOpener } from "../log/state/stored-rows.ts";
import type { Notary } from "../notary/notary.ts";
import { leaderDuty } from "../notary/peers/peers.ts";
import { type AccessTables, accessSchema } from "./access-schema.ts";
import { type RecordedAction, startPrincipal } from "./action-event.ts";
import { type ActionLog, createActionLog } from "./action-log.ts";
import { loadAdminTokens } from "./admin-token.ts";
import { type CookieJar, createCookieJar, type PublicAddress } from "./browser-requests.ts";
import type { AccessSources, RunningSources } from "./collections/recorded-actions.ts";
import { type CredentialStore, createCredentialStore } from "./credential-store.ts";
import { createDraftKeys, type DraftKeys } from "./draft-keys.ts";
import { createEnrollment, type Enrollment, guardIssuers } from "./enrollment.ts";
import { createIdentify, type IdentifyRequest } from "./identify.ts";
import { createInvitations, type Invitations } from "./invitations.ts";
import { startMarkerWriter } from "./marker-writer.ts";
import { loadNotaryIssuer, type NotaryIssuer } from "./notary-issuer.ts";
import { loadProvider } from "./openid-provider.ts";
import { loadPendingRevocations } from "./pending-revocations.ts";
import { createChallenges, type PasskeyChallenges } from "./people/passkey-challenge.ts";
import { createStaffDirectory, type StaffDirectory } from "./people/staff-directory.ts";
import { createPrincipalCheck, type PrincipalCheck } from "./principal-check.ts";
import { defineAccessKinds } from "./principal-status.ts";
import { createSessions, type Sessions } from "./session-store.ts";
import { checkNotaryKeyCurrent, createAbandonedPredicate, createHistoryReader } from "./shared-database-checks.ts";
import { createSignIn, type SignIn } from "./sign-in.ts";
import { readSignInConfig } from "./sign-in-config.ts";
import { createLocalLinks, createSharedLinks } from "./sign-in-links.ts";
import { createAccessStore } from "./sql-access-store.ts";
import { type ActionHistory, readActionHistory } from "./state/action-history.ts";
import { createRevocationFact } from "./state/revocation-facts.ts";
import { createTokenRightsReader } from "./token-rights.ts";

export interface AccessControl {
  readonly identify: IdentifyRequest;
  /** Whether a principal may still act. Every door asks it. */
  readonly principals: PrincipalCheck;
  readonly credentials: CredentialStore;
  readonly sessions: Sessions;
  /** The staff, who sign in with passkeys or through a provider. */
  readonly people: StaffDirectory;
  readonly challenges: PasskeyChallenges;
  /** Enrollment codes for devices. */
  readonly invitations: Invitations;
  readonly enrollment: Enrollment;
  /** The retention periods that administrative actions have set, by record class, as far as this notary has read. */
  loggedClasses(): ReadonlyMap<string, number | "forever">;
  /** The cookie that holds the session's id. */
  readonly sessionCookie: CookieJar;
  readonly signIn: SignIn;
  /** Binds a sign-in in progress to its browser. */
  readonly signInCookie: CookieJar;
  readonly draftKeys: DraftKeys;
  readonly actions: ActionLog;
  /** For `createDerivedStore` and `createSealedStore`, which read and write a declared collection. */
  readonly sources: RunningSources;
  /** Signs the notary's own records, including the vault's custody events. */
  readonly notaryIssuer: NotaryIssuer;
  readonly address: PublicAddress;
  /** Where verifiers reach the notary: its public address, or else the loopback address that it listens on. */
  getOwnUrl(): string | undefined;
  setLoopbackUrl(url: string): void;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** Whether `start` has anything to record right away. */
  readonly hasPendingRevocations: boolean;
  /**
   * Records the actions that an interrupted run left unrecorded. Call it only after the ledgers' check for lost entries
   * has started, since nothing may be registered on an older copy of the log. Never rejects; a failure is logged.
   */
  start(): Promise<void>;
  /** Warnings for the operator about this start. */
  readonly warnings: readonly string[];
  close(): Promise<void>;
}

export interface AccessControlDeps extends PublicAddress {
  readonly folder: DataFolder;
  readonly notary: Notary;
  /** Every collection whose rows an administrative action may change. */
  readonly collections: readonly Collection<object, AccessSources>[];
  readonly adminToken: string;
  readonly passphrase?: string | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

/**
 * Opens access control. Call it before any issuer is enrolled.
 * @throws as `loadNotaryIssuer`; USAGE and USAGE_FILE for `portal.json` and the files that it names; FATAL_CORRUPT,
 *   FATAL_VERSION, UNAVAILABLE_STORAGE
 */
export async function loadAccessControl(deps: AccessControlDeps): Promise<AccessControl> {
  const { folder, notary, adminToken, passphrase, now, publicUrl, logger } = deps;
  const { storage, peers, gate } = notary;
  const { isShared } = storage;
  const config = await readSignInConfig(folder.portal);
  const providers = await Promise.all(
    config.providers.map((providerConfig) => loadProvider(providerConfig, folder.folder)),
  );
  const notaryIssuer = await loadNotaryIssuer({ notary, path: folder.custodyKey, passphrase, now });
  const keys = await readNotaryKeys(folder);
  if (peers && gate.mayRun({ activeCopy: true })) await checkNotaryKeyCurrent(peers.notes, notaryIssuer, keys);
  await using cleanup = new AsyncDisposableStack();
  const tablesOf = createTablesOpener(cleanup.use(new AsyncDisposableStack()), () => storage, { readOnly: false });
  const store = createAccessStore((await tablesOf(accessSchema)) as Tables<AccessTables>);
  const markerWriter = await startMarkerWriter({ path: folder.mark, keys, issuer: notaryIssuer, notary, logger });
  cleanup.defer(markerWriter.close);
  const readLatestHistory = isShared
    ? createHistoryReader(store, notaryIssuer, notary, markerWriter.marker.heads)
    : cacheOnSuccess(() => readActionHistory(store, notaryIssuer.notaryState, false));
  let lastHistory: ActionHistory | undefined;
  async function getHistory(): Promise<ActionHistory> {
    const next = await readLatestHistory();
    if (next === lastHistory) return next;
    const { mismatches } = notary.state;
    for (const entry of lastHistory?.lostEntries ?? [])
      if (!next.lostEntries.includes(entry)) mismatches.clear({ part: "access", kind: "action", id: String(entry) });
    for (const entry of next.lostEntries) mismatches.report({ part: "access", kind: "action", id: String(entry) });
    lastHistory = next;
    return next;
  }
  const sources: RunningSources = {
    tablesOf,
    storage,
    readHistory: getHistory,
    origin: notary.origin,
    seal: notaryIssuer.seal,
    hasValidSeal: notaryIssuer.isSealed,
    hasCurrentSeal: createSealCheck([notaryIssuer.publicKey]),
    isHistoryComplete: async () => true, // a row that no known action explains is refused in any case
    eventsInProgress: () => actions.listLoggedPending(),
    get notaryState() {
      return notaryIssuer.notaryState;
    },
    get marker() {
      return markerWriter.marker;
    },
  };
  async function writeRows(action: NotaryEvent): Promise<void> {
    await applyEvent(deps.collections, sources, action);
    if (action.action.startsWith("issuer-")) await notary.issuers.notifyChanged(String(action.facts["id"]));
  }
  /** A token that was recorded but not stored was never returned to anybody, so it is revoked. */
  async function onInterrupted({ action, facts }: RecordedAction): Promise<void> {
    const id = String(facts["id"]);
    const { kind = null, name = null } = facts;
    if (action !== "token-added" || (await getHistory()).expectedSettings.tokens.get(id)?.revokedAtEntry !== undefined)
      return;
    if ((await store.listCredentials()).some((token) => token.id === id)) return;
    const statedFacts = [createRevocationFact(`token ${id}`, now())];
    await actions.perform(startPrincipal, { action: "token-revoked", facts: { id, kind, name }, statedFacts });
  }
  const currentMarker = () => markerWriter.marker;
  const actions = createActionLog({
    store,
    issuer: notaryIssuer,
    getHistory,
    isShared,
    now,
    checkRows: (action) => checkEventFits(deps.collections, sources, action),
    writeRows,
    onInterrupted,
    currentCounts: currentMarker,
  });
  const initialHistory = await getHistory().catch((err: unknown) => {
    if (!isAttestryError(err) || err.code !== "FATAL_CORRUPT") throw err;
    logger.error({ err }, "the log is damaged, so no token and no issuer can be checked");
  });
  const isAbandoned = createAbandonedPredicate();
  // A notary that seems to be alone may just not have seen another notary's heartbeat yet. So being alone is enough
  // only to complete an action that is in the log, which is harmless if done early. Dropping an action that is about to
  // reach the log would lose its event for good.
  const isRecoverable: typeof isAbandoned = (pending, isLogged) =>
    peers === undefined || (isLogged && peers.status().running === 1) || isAbandoned(pending, isLogged);
  const { issuers } = notary;
  cleanup.defer(await guardIssuers({ issuers, sources, recordEnrollments: markerWriter.recordEnrollments, logger }));
  if (initialHistory) await actions.recover(isRecoverable);
  const pendingRevocations = await loadPendingRevocations({
    path: folder.unloggedEndings,
    actions,
    issuer: notaryIssuer,
    peers,
    logger,
  });
  cleanup.defer(pendingRevocations.close);
  // The leader completes the actions of a notary that has died, since that notary may never start again.
  peers?.onHeartbeat(async () => {
    await getHistory();
    if (gate.mayRun({ duty: leaderDuty })) await actions.recover(isAbandoned);
  });
  const adminFile = { path: folder.adminToken, token: adminToken };
  const adminTokens = await loadAdminTokens({
    ...adminFile,
    issuer: notaryIssuer,
    pendingRevocations,
    catchUp: getHistory,
    peers,
    logger,
  });
  const invitations = createInvitations(store, sources);
  const principals = createPrincipalCheck();
  const readTokenRights = createTokenRightsReader(sources, now);
  defineAccessKinds(principals, { sources, invitations, readTokenRights, now });
  principals.addRule(async ({ kind, sessionStart }) => {
    if (kind !== "local") await notary.restrictedMode.checkAdmitted(kind === "operator" ? sessionStart : undefined);
  });
  const credentials = createCredentialStore({ store, sources, principals, readTokenRights, actions, now });
  const enrollment = createEnrollment({ issuers, sources, actions, now });
  const people = createStaffDirectory({
    sources,
    actions,
    enrollment,
    principals,
    now,
  });
  const sessions = createSessions({
    store,
    sources,
    principals,
    actions,
    pendingRevocations,
    people,
    now,
  });
  const links = isShared ? createSharedLinks({ invitations, pendingRevocations, now, logger }) : createLocalLinks(now);
  const address: PublicAddress = { publicUrl };
  let loopbackUrl: string | undefined;
  const sessionCookie = createCookieJar("attestry-session", address);
  const identify = createIdentify({
    ...address,
    isAdminToken: adminTokens.accepts,
    principals,
    credentials,
    sessions: { sessions, cookie: sessionCookie },
  });
  const resources = cleanup.move();
  notary.nameIssuers(enrollment.list);
  return {
    identify,
    principals,
    credentials,
    sessions,
    people,
    challenges: createChallenges(notaryIssuer, now),
    invitations,
    enrollment,
    loggedClasses: () =>
      new Map(
        [...(lastHistory?.expectedSettings.classes ?? [])].map(([name, recordClass]) => [name, recordClass.retention]),
      ),
    sessionCookie,
    signIn: createSignIn({ providers, links, issuer: notaryIssuer, now }),
    signInCookie: createCookieJar("attestry-sign-in", address),
    draftKeys: createDraftKeys(notaryIssuer, address),
    actions,
    sources,
    notaryIssuer,
    address,
    getOwnUrl: () => publicUrl ?? loopbackUrl,
    setLoopbackUrl(url) {
      loopbackUrl = url;
    },
    now,
    hasPendingRevocations: pendingRevocations.hasPending,
    start: pendingRevocations.start,
    warnings: adminTokens.warnings,
    close: () => resources.disposeAsync(),
  };
}

/** Calls `read` once and caches the result. A failure is not cached. */
function cacheOnSuccess(read: () => Promise<ActionHistory>): () => Promise<ActionHistory> {
  let history: Promise<ActionHistory> | undefined;
  return () => {
    history ??= read().catch((error: unknown) => {
      history = undefined;
      throw error;
    });
    return history;
  };
}
