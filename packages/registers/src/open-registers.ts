/** Opens a notary's registers, in its data folder or its database, and the keys that names in them are encrypted with. */

import { runEvery } from "@attestry/core/internal/every";
import { closedSubject, logSubjectOf, partyOf, type Rules } from "@attestry/core/register";
import { type EarlierIssuer, type NotaryIssuer, passkeyAddressOf } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { Notary } from "@attestry/notary/internal/notary";
import type { PublicMail } from "@attestry/notary/internal/notices";
import { leaderDuty } from "@attestry/notary/internal/peers";
import { openStorage } from "@attestry/platform/internal/db";
import type { Logger } from "pino";
import { alertNeeds, createWebhookAlerts } from "./alerts/alert-webhooks.ts";
import { createEndedAlertsTask } from "./alerts/ended-alerts.ts";
import { createFollowedNames } from "./alerts/followed-names.ts";
import { createMailAlerts } from "./alerts/mail-alerts.ts";
import { advanceInIsolation, reevaluatePending, reevaluateWaiting } from "./applications/advance-application.ts";
import { createCounter } from "./counter/counter.ts";
import type { SharesNumbers } from "./counter/record-instrument.ts";
import type { RecordChanges } from "./counter/scan-memory.ts";
import { createRegisters } from "./create-registers.ts";
import { createDeathMatcher } from "./deaths/propose-marks.ts";
import { createCourt } from "./kinds/court/court.ts";
import { createOrderProposer } from "./kinds/court/daily-proposals.ts";
import { startExpunger } from "./kinds/court/expunge.ts";
import { createStepFollower } from "./kinds/court/follow-steps.ts";
import { findAffectedTitles, notingLandFollowers } from "./kinds/recorder/land-followers.ts";
import { listPublicLaterInstruments } from "./kinds/recorder/later-instruments.ts";
import { registerKinds } from "./kinds/register-kinds.ts";
import { readLedgerConditions } from "./ledger/ledger-health.ts";
import { createRegisterLedgers } from "./ledger/register-ledgers.ts";
import { createNumberGaps } from "./numbers/number-gaps.ts";
import { createRegisterPapers, type RegisterPaperDeps } from "./papers/register-papers.ts";
import { checkAbsence } from "./records/check-absence.ts";
import { createExpiryTask } from "./records/extracts/revoke-expired.ts";
import { createErasureFinisher } from "./records/finish-erasures.ts";
import { findEntryStaleReason, findRecordStaleReason } from "./records/ledger-staleness.ts";
import type { Registers } from "./registers.ts";
import { connectLedger } from "./rules/ledger-connection.ts";
import { createRuleRenewals } from "./rules/ledger-renewal.ts";
import { checkSettings, deferOriginChanges } from "./rules/pending-work.ts";
import { openSearchIndex } from "./search/open-search-index.ts";
import { openRegisterStore } from "./store/register-store.ts";
import { createSecretsKey, type RegistersLocation } from "./store/secrets/secrets-key.ts";
import { isDecided, isPending } from "./store/state/application-state.ts";
import { createDuplicateIndex } from "./store/state/duplicate-index.ts";
import { createGapStore } from "./store/state/gap-store.ts";
import { createPendingIndex } from "./store/state/pending-index.ts";
import { createProfileStore } from "./store/state/profile-store.ts";
import type { ReadContext, RegisterContext, WriteLock } from "./store/state/register-context.ts";
import { loadRegisterState, type StateAccess } from "./store/state/register-state.ts";
import { checkNewestApplications, startRegisters } from "./store/state/start-registers.ts";
import { createStrangerQuota, type StrangerLimits } from "./store/state/stranger-quota.ts";
import { readWrappedKey } from "./store/tables/secret-queries.ts";
import { upgradeRegisters } from "./upgrade/upgrade-registers.ts";

export interface OpenRegistersOptions extends RegistersLocation {
  /** Address of a database for the registers; default: the data folder. */
  readonly database?: string | undefined;
  readonly notary: Notary;
  readonly issuer: NotaryIssuer;
  /** Records the changes of profiles, and knows which passkeys have ended. */
  readonly access?: Pick<AccessControl, "sources" | "actions" | "principals"> | undefined;
  /** Where the records' papers are stored. */
  readonly vault?: RegisterPaperDeps["vault"] | undefined;
  readonly earlierIssuers?: readonly EarlierIssuer[] | undefined;
  /** The notary's public address: the origin of its pages. */
  readonly publicUrl?: string | undefined;
  /** The templates that the office has chosen; default: those of `shippedRules`. */
  readonly chosenTemplates?: readonly string[] | undefined;
  /** Registers that `connectLedger` will be asked to put on a ledger. */
  readonly ledgerRegisters?: readonly string[] | undefined;
  /** Whether to start even if a changed public address, or a register's first ledger, ends pending applications. */
  readonly endPendingApplications?: boolean | undefined;
  /** Private networks that webhooks may be sent to, besides the internet. */
  readonly alertNetworks?: readonly string[] | undefined;
  /** Sends alerts by mail. Default: no alerts are mailed. */
  readonly mail?: PublicMail | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
  /** Called with the entry that an upgrade has reached, if the upgrade must work through the log. */
  readonly onUpgradeProgress?: ((entry: number) => void) | undefined;
  /** @param deriveSecret gives a secret of the registers for a purpose */
  readonly createFeedFacts?: (deriveSecret: (purpose: string) => Promise<string>) => ReadContext["feedFacts"];
  /** Limits that replace the default ones. */
  readonly strangerLimits?: StrangerLimits | undefined;
}

/** The time between checks for applications whose time limit has passed. */
const reevaluateIntervalMs = 15 * 60_000;

/** The time between checks whether a new day has begun. */
const deathsIntervalMs = 2000;
const expiryIntervalMs = 10_000;

/** The time between checks whether new rules have ended subscribers' alerts. */
const endedAlertsIntervalMs = 2000;

/** The time between checks for rule files or a new key from another notary that shares the database. */
const rulesIntervalMs = 500;

/**
 * Also recovers from a crash between the writes to the log and to the registers.
 * @throws USAGE, with the reason, when the notary cannot keep registers; USAGE_PENDING, FATAL_CORRUPT,
 * FATAL_VERSION, UNAVAILABLE_STORAGE
 */
export async function openRegisters({
  createFeedFacts,
  database,
  notary,
  issuer,
  access,
  vault,
  earlierIssuers = [],
  publicUrl,
  chosenTemplates,
  ledgerRegisters = [],
  endPendingApplications = false,
  alertNetworks = [],
  mail,
  now,
  logger,
  strangerLimits,
  onUpgradeProgress,
  ...location
}: OpenRegistersOptions): Promise<Registers> {
  const storage = await openStorage(location.folder, database, { versionWatch: notary.storage.database?.versionWatch });
  await using resources = new AsyncDisposableStack();
  const store = await openRegisterStore(storage).finally(() => storage.close());
  resources.defer(() => store.close());
  const { peers, gate } = notary;
  const notaryParty = partyOf(issuer.publicKey);
  const secretsKey = createSecretsKey(location, store);
  const blindingPath = location.folder.registersBlinding;
  const recordListeners: ((register: string, number: string) => void)[] = [];
  const state = await loadRegisterState({
    store,
    issuer,
    secretsKey,
    blindingPath,
    notaryParty,
    passkeyOrigin: passkeyOriginOf(publicUrl),
    chosenRegisters: chosenTemplates,
    readGaps: (register) => numberGaps.readForNumbering(register),
    onApplication: (register, number) => alerts.markAsChanged(register, number),
    onRecordChanged(register, number) {
      for (const listener of recordListeners) listener(register, number);
    },
    now,
  });
  resources.defer(state.waitUntilIdle);
  await startRegisters(state, { store, issuer, logger });
  await notary.pause.suspendDuring(() =>
    upgradeRegisters(state, { store, issuer, logger, onProgress: onUpgradeProgress }),
  );
  await checkNewestApplications(state);
  const { reader, ruleBook, loadSecrets } = state;
  const ledgers = createRegisterLedgers({
    issuer,
    notary,
    isShared: store.isShared,
    signer: notary.signForLedger,
    logger,
    now,
    renewRules: (register) => context.renewRules(register),
    async onAccepted(register, number) {
      const step = (await reader.readApplication(register, number))?.step;
      if (step === undefined) return;
      await context.transact(async () => {}, step); // waits until the application's earlier writes are durable
      const isDone = await context.transact(async (tx) => {
        const application = await tx.reader.readApplication(register, number);
        if (application === undefined || !isPending(application)) return false;
        return isDecided((await advanceInIsolation(tx, application)).application);
      }, step);
      if (isDone) await reevaluateWaiting(context, step);
    },
  });
  const strangerQuota = createStrangerQuota(now, strangerLimits);
  const searchIndex = await openSearchIndex({
    folder: location.folder.searchIndex,
    store,
    notaryState: issuer.notaryState,
    loadSecrets: () => secretsKey.loadSecrets(),
    hasRecords: async () =>
      (await Promise.all(ruleBook.registers.map((register) => reader.countRecords(register)))).some(Boolean),
    waitForWrites: state.logWriter.waitForWrites,
    logger,
  });
  resources.defer(searchIndex.close);
  const duplicateIndex = createDuplicateIndex(store, reader, loadSecrets);
  resources.defer(duplicateIndex.close);
  const readContext: ReadContext = {
    strangerQuota,
    reader,
    searchIndex,
    duplicateIndex,
    pendingIndex: createPendingIndex(store, reader, now),
    feedFacts: createFeedFacts?.(async (purpose) => (await loadSecrets()).messageIdOf(purpose)),
    followedNames: createFollowedNames(store),
    ledgers,
    ruleBook,
    kindOf: (register) => registerKinds[ruleBook.current(register).rules.kind],
    profiles: createProfileStore(access, ruleBook),
    gaps: createGapStore(access),
    checkKeyMayAct: async (id) => access?.principals.checkMayAct({ kind: "key", id }),
    listActions: async () => (await access?.actions.listAll()) ?? [],
    issuer,
    vaultPapers: vault?.papers,
    entryFinder: notary,
    readBlindingSecret: state.blinding.readSecret,
    earlierIssuers,
    notaryParty,
    now,
    timeZone: notary.timeZone,
    unconfirmedSeconds: notary.unconfirmedSeconds,
    loadSecrets,
  };
  const createContext = ({ reader, loadSecrets, transact }: StateAccess): RegisterContext => ({
    ...readContext,
    reader,
    loadSecrets,
    renewRules: (register) => renewals.renew(register),
    waitForReaders: store.awaitReaders,
    transact: (change, step) =>
      transact((handle) => change(notingLandFollowers({ ...readContext, ...handle })), step).finally(() =>
        alerts.wake(),
      ),
    startRequest: () => createContext(state.startRequest()),
  });
  const context = createContext(state);
  const listLosses = () => notary.restrictedMode.restores.list().filter(({ hasKeptDatabase }) => !hasKeptDatabase);
  const numberGaps = createNumberGaps(context, { list: listLosses });
  const renewals = createRuleRenewals(context, logger);
  let baseUrl = publicUrl ?? "";
  const mailAlerts = createMailAlerts({ context, store, mail, baseUrl: () => baseUrl, logger });
  const alerts = createWebhookAlerts({
    context,
    store,
    allowedNetworks: alertNetworks,
    baseUrl: () => baseUrl,
    mailAlerts,
    findAffectedTitles,
    gate,
    logger,
  });
  // Closed in reverse order: first the parts that start transactions, then the transactions, then the alerts that they
  // trigger.
  resources.defer(() => alerts.close());
  resources.defer(() => state.waitUntilIdle());
  resources.defer(() => ledgers.close());
  resources.defer(() => renewals.close());
  const reevaluateAll = (): Promise<void> =>
    context
      .transact(async (tx) => {
        for (const register of context.ruleBook.registers) await reevaluatePending(tx, register);
      })
      .catch((error: unknown) => logger.error({ err: error }, "register applications could not be processed"));
  if (!endPendingApplications)
    await checkSettings(context, { passkeyOrigin: passkeyOriginOf(publicUrl), ledgerRegisters });
  await reevaluateAll();
  const scheduleOnLeader = (name: string, intervalMs: number, task: () => unknown): void =>
    resources.defer(runEvery(name, intervalMs, () => gate.mayRun({ duty: leaderDuty }) && task(), { logger }).stop);
  scheduleOnLeader("processing applications", reevaluateIntervalMs, reevaluateAll);
  const revokeExpired = createExpiryTask(context, store);
  await revokeExpired().catch((error: unknown) => logger.error({ err: error }, "expired papers could not be revoked"));
  scheduleOnLeader("revoking expired papers", expiryIntervalMs, revokeExpired);
  scheduleOnLeader("proposing steps for court orders", expiryIntervalMs, createOrderProposer(context));
  const deathMatcher = createDeathMatcher(context, store);
  scheduleOnLeader("matching deaths with births", deathsIntervalMs, () => deathMatcher.run(notary.status.head.size));
  resources.defer(deathMatcher.close);
  const maySend = (): Promise<boolean> => gate.confirmMayRun({ ...alertNeeds, duty: leaderDuty });
  const tellSubscribers = createEndedAlertsTask({ context, store, mail, maySend, logger });
  resources.defer(
    runEvery("telling subscribers of ended alerts", endedAlertsIntervalMs, tellSubscribers, { logger }).stop,
  );
  // Another notary that has stopped may have been sending steps to a ledger, or alerts to subscribers. Its work is
  // resumed here.
  peers?.onPeerEnded("registers", reevaluateAll);
  notary.catchUp?.addTask(() => ruleBook.refresh());
  const refreshRules = (): Promise<void> => ruleBook.refresh().then(secretsKey.checkCurrent);
  if (store.isShared)
    resources.adopt(
      runEvery("reading new rules", rulesIntervalMs, refreshRules, { logger }),
      ({ stop }) => void stop(),
    );
  // The operator of a second notary copies `keys/`, so the keyring must exist from the start.
  if (store.isShared && (await readWrappedKey(store)) === undefined) await context.loadSecrets();
  const hasPublicNumbers = (file: { rules: Rules }): boolean => logSubjectOf(file.rules, "") !== closedSubject;
  const listPublicNumberRegisters = (): string[] =>
    ruleBook.registers.filter((name) => [ruleBook.current(name), ...ruleBook.history(name)].every(hasPublicNumbers));
  notary.nameRegisters(() => ruleBook.refresh().then(listPublicNumberRegisters));
  // A status proof says nothing about the other registers, in which a refusal would reveal that the record exists.
  notary.setAbsenceCheck(async (name) => {
    if (listPublicNumberRegisters().includes(name.register)) await checkAbsence(context, name);
  });
  notary.askLedgers({
    checkEntry: (statement) => findEntryStaleReason(context, statement),
    // The ledger is asked only about registers whose record numbers appear in the log. In other registers, a warning
    // that the ledger differs would reveal that the record exists.
    checkRecord: async (name) =>
      listPublicNumberRegisters().includes(name.register) ? findRecordStaleReason(context, name) : undefined,
  });
  // A step may be the first of a register that another notary has begun.
  const waitForWrites = (): Promise<void> => state.logWriter.waitForWrites().then(() => ruleBook.refresh());
  const followSteps = store.isShared
    ? createStepFollower({ notaryState: issuer.notaryState, store, waitForWrites }, notary.status.head.size)
    : undefined;
  const expunger = startExpunger(context, vault, logger, followSteps);
  resources.defer(expunger.close);
  recordListeners.push((register, number) => void expunger.eraseIfExpunged(register, number));
  const ownedResources = resources.move();
  if (store.isShared) notary.addReadinessCheck(secretsKey.checkCurrent);
  const recordChanges: RecordChanges = {
    subscribe: (listener) => recordListeners.push(listener),
    isShared: store.isShared,
  };
  const registers = createRegisters(context, notary, alerts);
  const { identifyViewer } = registers;
  let sharesNumbers: SharesNumbers = async () => false;
  return {
    ...registers,
    expunger,
    finishErasures: createErasureFinisher(context, store, state.logWriter),
    papers: vault && access && createRegisterPapers(context, { vault, actions: access.actions, identifyViewer }),
    mailAlerts,
    numberGaps,
    createCounter: (vault) =>
      createCounter(
        context,
        notary,
        vault,
        recordChanges,
        (...query) => sharesNumbers(...query),
        listPublicLaterInstruments,
      ),
    keeper: {
      context,
      recordChanges,
      closeCountersIf(condition) {
        sharesNumbers = condition;
      },
    },
    createCourt: (vault) => createCourt(context, notary, vault),
    revokeExpired,
    listLedgerWaits: context.ledgers.listWaits,
    readLedgerConditions: () =>
      readLedgerConditions(context.ledgers, () =>
        ruleBook.registers.map((name) => ruleBook.current(name).rules).filter(({ ledger }) => ledger !== undefined),
      ),
    connectLedger: (registers, host) =>
      connectLedger({ context, logParty: partyOf(notary.signForLedger.publicKey), logger }, registers, host),
    async setListenUrl(url) {
      baseUrl = publicUrl ?? url;
      const localPasskeyOrigin = publicUrl === undefined ? passkeyAddressOf(undefined, url).page : undefined;
      const warnings =
        localPasskeyOrigin === undefined || endPendingApplications
          ? []
          : await deferOriginChanges(context, localPasskeyOrigin);
      if (localPasskeyOrigin !== undefined) context.ruleBook.setPasskeyOrigin(localPasskeyOrigin);
      const renew = async (tx: WriteLock): Promise<void> => {
        for (const register of context.ruleBook.registers) {
          if (context.ruleBook.history(register).length === 0 || context.ruleBook.isInitialized(register)) continue;
          await tx.beginRegister(register);
          await reevaluatePending(tx, register);
        }
      };
      await context.transact(renew).catch((error: unknown) => {
        logger.error({ err: error }, "the register rules still name the notary's previous address");
      });
      return store.isShared ? [] : warnings; // no warnings: shared registers never change their passkey origin
    },
    close: () => ownedResources.disposeAsync(),
  };
}

/** The public address's origin, if passkeys work there. Browsers allow them only over TLS, or on "localhost". */
function passkeyOriginOf(publicUrl: string | undefined): string | undefined {
  const { protocol, hostname, origin } = URL.parse(publicUrl ?? "") ?? {};
  return protocol === "https:" || hostname === "localhost" ? origin : undefined;
}
