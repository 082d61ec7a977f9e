/** Builds the notary over one data folder: admission, sequencer, store, proofs and witnesses. */

import { emptyTrust, type Trust, thumbprintUri } from "@attestry/core";
import { isRehearsalOrigin } from "@attestry/core/internal/log-keys";
import { createDataFolder, type DataFolder } from "@attestry/platform/internal/data-folder";
import {
  isRehearsalFolder,
  readReopeningTime,
  readRetirementReason,
  warnOfNetworkShare,
} from "@attestry/platform/internal/folder";
import { readNotaryKeys } from "@attestry/platform/internal/keys";
import { pino } from "pino";
import { createAdmission, withIssuerRefresh } from "../log/admission.ts";
import { createContinuityCheck, hasSignedHead } from "../log/continuity.ts";
import { createEntitlementCheck, type EntitlementOptions } from "../log/entitlement.ts";
import { createEntryProver } from "../log/entry-prover.ts";
import { readStatuses } from "../log/entry-status.ts";
import { findEntries } from "../log/find-entries.ts";
import { createFreshness } from "../log/freshness.ts";
import type { HeadRange } from "../log/head-range.ts";
import { checkOrigin, type HeadSigner } from "../log/head-signer.ts";
import { createIssuers, localUserName } from "../log/issuers/issuers.ts";
import { readInheritedKeyChanges, withInheritedKeyChanges } from "../log/key-change-files.ts";
import { createLogReader } from "../log/log-reader.ts";
import { createMismatchTracker } from "../log/map/mismatches.ts";
import { type NotaryKeys, signNotaryKeys } from "../log/notary-keys.ts";
import { type OpenedLog, openLog } from "../log/open-log.ts";
import { createProvedEntries } from "../log/proved-entries.ts";
import { readProvedTile } from "../log/proved-tiles.ts";
import { createReadinessCheck } from "../log/readiness.ts";
import { createCheckPool } from "../log/signatures/check-pool.ts";
import { createMapRoots, type MapRootsOptions } from "../log/status/map-roots.ts";
import { createStatusProofs } from "../log/status/status-proofs.ts";
import type { AdmittedEntry, CurrentHead } from "../log/store/log-store.ts";
import { createAnchoring } from "./anchoring/anchoring.ts";
import type { LedgerConfig } from "./anchoring/ledger-config.ts";
import { listOtherOrganizations } from "./anchoring/trust-sources.ts";
import { loadLatencyHistory } from "./metrics/latency-history.ts";
import { createMetrics } from "./metrics/notary-metrics.ts";
import { createHistory } from "./metrics/status-history.ts";
import type { Notary, NotaryOptions, NotaryStatus } from "./notary.ts";
import { createNotaryPdfs } from "./notary-pdfs.ts";
import { createCurrentWitnesses } from "./notary-witnesses.ts";
import { createCatchUp } from "./peers/catch-up.ts";
import { joinPeers } from "./peers/join-peers.ts";
import { leaderDuty } from "./peers/peers.ts";
import { createRegistration, type RegistrationResult } from "./register-statements.ts";
import { createRenewer } from "./renewal/renewer.ts";
import { loadIsolation } from "./restricted-mode/isolation.ts";
import { createLogPause } from "./restricted-mode/log-pause.ts";
import {
  addLossMark,
  isGapRepeated,
  loadPendingRestores,
  type PendingRestores,
} from "./restricted-mode/pending-restores.ts";
import { createRestrictedModeWatch, type RestrictedModeWatch } from "./restricted-mode/restricted-mode.ts";
import { startSequencing } from "./sequencing.ts";
import { addStatusGauges } from "./status-gauges.ts";
import { createTaskGate } from "./task-gate.ts";
import { findReplaced } from "./versions/find-replaced.ts";
import { findOutdated } from "./versions/preconditions.ts";

/**
 * Opens the log of a data folder, or creates one.
 * @throws CONFLICT_LOCKED, CONFLICT_EXISTS (other origin), FATAL_CORRUPT, FATAL_VERSION, FATAL_CLOCK, VERIFY_SIGNATURE
 *   (other keys), USAGE (origin), USAGE_PASSPHRASE, USAGE_FILE, UNAVAILABLE_STORAGE
 */
export async function createNotary(options: NotaryOptions): Promise<Notary> {
  if (options.origin !== undefined) checkOrigin(options.origin); // checked before a log with this origin is created
  const folder = createDataFolder(options.data);
  warnOfNetworkShare(folder.folder, options.logger);
  await using resources = new AsyncDisposableStack();
  const log = resources.adopt(await openLog(folder, options), (openedLog) => openedLog.close());
  return await assembleNotary(folder, log, options, resources);
}

/**
 * Puts the notary together from its opened log.
 * @param resources collects everything that is opened, so that it is closed again if creating the notary fails
 */
async function assembleNotary(
  folder: DataFolder,
  { storage, store, signer, issuerStore }: OpenedLog,
  options: NotaryOptions,
  resources: AsyncDisposableStack,
): Promise<Notary> {
  const {
    clock = Date.now,
    logger = pino({ level: "silent" }),
    witnessWait: witnessTimeoutMs = 1000,
    agency,
  } = options;
  const now = (): number => Math.floor(clock() / 1000);
  const issuers = await createIssuers(issuerStore, now, agency?.name);
  const reader = createLogReader(store);
  const mismatches = createMismatchTracker(now, logger);
  const getLogSize = (): number => sequencer.head.size;
  let restores: PendingRestores | undefined; // loaded once the log's state can be read
  const pause = createLogPause({
    folder: folder.folder,
    needsNewName: () => isRehearsal() !== isRehearsalOrigin(signer.origin),
    listRestores: () => restores?.list(),
    isNextIndexTaken: () => continuity.refusal === undefined && getLogSize() < (continuity.missingHead?.size ?? 0),
  });
  let isRehearsal = (): boolean => isRehearsalFolder(folder.folder); // until the isolation is loaded
  const continuity = await createContinuityCheck({
    store,
    signer,
    path: folder.missingCheckpoint,
    readReopeningTime: () => readReopeningTime(folder.folder),
    isUndecided: pause.isUndecided,
    isRehearsal: () => isRehearsal(),
    logger,
  });
  if (options.serveOnly === true)
    continuity.stopRegistration("The notary was started with --serve-only.", serveOnlyHint);
  const retirementReason = readRetirementReason(folder.folder);
  if (retirementReason !== undefined)
    continuity.stopRegistration(
      retirementReason,
      "It serves proofs, and registers nothing (docs/operate/move.md#to-another-machine-or-database).",
    );
  const signingDeps = { signer: signer.receiptSigner, keyChanges: signer.keyChanges, mismatches, logger };
  const { serveOnly, closedSince, peerTimes: times } = options;
  const canRegister = (): boolean => continuity.refusal === undefined;
  const peers = await joinPeers(storage, { ...signingDeps, canTakeDuties: canRegister, serveOnly, times }, resources);
  const isolation = await loadIsolation(folder.folder, peers);
  isRehearsal = () => isolation.getCode() === "rehearsal";
  let restrictedMode: RestrictedModeWatch | undefined; // created once the witnesses have answered
  const gate = createTaskGate({
    listConditions: () => [
      serveOnly && "serve-only",
      retirementReason !== undefined && "retired",
      canRegister() ? restrictedMode?.current()?.reason : "behind",
      pause.isUndecided() && "undecided",
      isolation.isIsolated() && "isolated",
      isolation.getCode() === "replaced" && "replaced",
    ],
    hasDuty: (duty) => peers?.hasDuty(duty) ?? true,
    refresh: async ({ completeLog }) => (completeLog ? freshness.checkBehind() : restrictedMode?.check()),
  });
  const runBy = new Map(options.runBy); // pairings add to it
  const sizeByLedger = new Map<LedgerConfig, number>();
  const anchoring = await createAnchoring({
    ...signingDeps,
    storage,
    peers,
    gate,
    isolation,
    origin: signer.origin,
    ledgers: options.anchoring ?? [],
    runBy,
    agencyName: options.agency?.name,
    folder: options.anchorsFolder ?? folder.folder,
    readHead: () => sequencer.head,
    hasHead: (head) => hasSignedHead(store, signer, head),
    checkSeenHead: continuity.check,
    onLedgerAhead: ({ size }) => addLossMark(folder.folder, size, sequencer.head.time),
    onLedgerAnswer: (config, treeSize) => sizeByLedger.set(config, treeSize),
  });
  resources.defer(() => anchoring.close());
  const witnesses = createCurrentWitnesses(options, {
    folder: folder.folder,
    peers,
    gate,
    isolation,
    store,
    signer,
    logger,
    continuity,
    consistencyPath: reader.consistencyPath,
  });
  resources.defer(witnesses.close);
  const metrics = createMetrics();
  const onHead = (head: CurrentHead): void => witnesses.client?.publish(head);
  const sequencingDeps = { folder, store, reader, signer, continuity, mismatches, metrics, onHead, logger };
  const { sequencer, logState, digestIndex, getSignedHeads, unconfirmedSeconds } = await startSequencing(
    {
      ...sequencingDeps,
      // A log that has stopped for good reports why it stopped, and not a pause, since ending the pause would not help.
      checkNotPaused: () => (canRegister() ? pause.check() : undefined),
      findOutdated: (batch, size): Promise<Set<AdmittedEntry>> => findOutdated({ digestIndex, entries }, batch, size),
    },
    options,
    resources,
  );
  const catchUpDeps = { getKnownSize: getLogSize, refreshHead: sequencer.refresh, getSignedHeads, logger };
  const catchUp = store.shared && createCatchUp({ ...catchUpDeps, readStoredSize: store.shared.readSize });
  catchUp?.addTask(issuers.catchUp);
  const entries = createProvedEntries({ store, reader, signer, logState, head: () => sequencer.head });
  const search = { ...entries, digestIndex, mismatches };
  const find: Notary["find"] = (query) => findEntries(store, sequencer.head.size, query, search);
  const { awaitLedgersQueried } = anchoring;
  const freshness = createFreshness({
    continuity,
    logState,
    awaitLedgersQueried,
    readNotaryKeys: () => readNotaryKeys(folder),
    isGapRepeated: (index) => isGapRepeated(getNotaryState(), index),
  });
  const awaitCosignedHead = async (head: CurrentHead): Promise<CurrentHead> =>
    (await witnesses.client?.awaitCosigned(head.size, witnessTimeoutMs)) ?? head;
  let listRegisters = async (): Promise<readonly string[]> => [];
  const listPublicRegisters = (): Promise<readonly string[]> => listRegisters();
  let listIssuers: MapRootsOptions["listIssuers"] = async () => issuers.list();
  const listers = { listPublicRegisters, listIssuers: () => listIssuers() };
  const roots = createMapRoots({
    signer,
    sequencer,
    logState,
    freshness,
    ...listers,
    waitForCosignatures: awaitCosignedHead,
    isLeader: () => gate.mayRun({ duty: leaderDuty }),
    now,
    logger,
  });
  resources.defer(() => roots.close());
  const operator = { signer, log: logState, agencyName: agency?.name };
  let ownKeys = await signNotaryKeys(operator, await readNotaryKeys(folder));
  const getOwnKeys = (): NotaryKeys => ownKeys;
  const getNotaryState = () => ownKeys.notaryState;
  restores = await loadPendingRestores({ folder: folder.folder, peers, getNotaryState, now, onRefresh: pause.update });
  peers?.onHeartbeat(async () => void (await freshness.readGaps()));
  const prover = createEntryProver({
    notaryKeys: getOwnKeys,
    store,
    reader,
    entries,
    digestIndex,
    freshness,
    signer,
    issuers,
    mismatches,
    readInheritedKeyChanges: () => readInheritedKeyChanges(folder.folder),
    currentSize: getLogSize,
    newestCosignedHead: () => witnesses.client?.cosignedHead,
    readAnchoredHeads: anchoring.findAnchoredHeads,
    dataFolder: folder.folder,
    readInheritedAnchors: anchoring.findInheritedAnchors,
    findFurtherCosigned: witnesses.findFurtherCosigned,
    getWitnessKeys: () => witnesses.trust.witnesses,
    logger,
  });
  await witnesses.start(() => sequencer.head);
  const getStatus = (): NotaryStatus => ({
    head: sequencer.head,
    queued: sequencer.queueSize,
    blockingError: sequencer.blockingError,
    witnesses: witnesses.status.map((witness) => ({ ...witness, organization: runBy.get(witness.name) })),
    formerWitnessKeys: witnesses.formerKeys,
    anchoring: anchoring.status(),
  });
  addStatusGauges(metrics.registry, getStatus, folder.folder);
  const checkPool = createCheckPool(options.signatureThreads);
  resources.defer(() => checkPool.close());
  let isHeldKey: EntitlementOptions["holdsProgramKey"] = async () => false;
  const holdsKey: typeof isHeldKey = (name, key) => isHeldKey(name, key);
  const checkEntitled = createEntitlementCheck({
    issuers,
    logState,
    agencyName: agency?.name,
    notaryKeys: getOwnKeys,
    holdsProgramKey: holdsKey,
    find,
  });
  const getTrust = async (): Promise<Trust> => ({
    ...buildOwnTrust(signer, await freshness.readNotaryThumbprints(), { ...options, runBy }),
    ...witnesses.trust,
    predecessors: await freshness.listPredecessors(),
  });
  const admission = createAdmission({
    issuers,
    now,
    checkPool,
    checkEntitled,
    localUser: localUserName(signer.origin),
  });
  const latency = loadLatencyHistory(folder.latency, clock);
  resources.defer(() => latency.close());
  const statusesOf: Notary["statusesOf"] = (foundEntries) =>
    readStatuses({ entries, freshness, issuers, listIssuers, notaryKeys: getOwnKeys }, foundEntries);
  const register = createRegistration({
    versions: { store, sequencer, digestIndex, entries, freshness },
    isNotaryKey: (key) => getOwnKeys().has(key),
    admission: storage.isShared ? withIssuerRefresh(admission, issuers) : admission,
    sequencer,
    metrics,
    logger,
    getWitnessClient: () => witnesses.client,
    witnessTimeoutMs,
  });
  const getAgency = (): Notary["agency"] =>
    isRehearsal() ? { name: signer.origin, ...agency, isRehearsal: true } : agency;
  const pdfDocuments = createNotaryPdfs(
    { prover, entries, listIssuers: listers.listIssuers, getTrust, getAgency, now },
    options,
    resources,
  );
  const readinessChecks: (() => Promise<void>)[] = [];
  let partnerNames: readonly string[] = [];
  restrictedMode = createRestrictedModeWatch({ freshness, restores, awaitLedgersQueried, now, closedSince, logger });
  const ownedResources = resources.move();
  return {
    ...prover,
    ...pdfDocuments,
    get agency(): Notary["agency"] {
      return getAgency();
    },
    ...createStatusProofs({ roots, entries, logState, reader, freshness, signer, issuers }),
    nameRegisters(list) {
      listRegisters = list;
    },
    nameIssuers(list) {
      listIssuers = list;
    },
    nameHeldKeys(next) {
      isHeldKey = next;
    },
    async nameOwnKeys(keys, current) {
      ownKeys = await signNotaryKeys(operator, keys, current);
      return ownKeys.notaryState;
    },
    get operator(): Uint8Array {
      return ownKeys.operatorStatement;
    },
    replaceWitnesses: witnesses.replace,
    replacePartners(partners) {
      for (const name of partnerNames) runBy.delete(name);
      const added = [...(partners.runBy ?? [])].filter(([name]) => !runBy.has(name));
      for (const [name, organization] of added) runBy.set(name, organization);
      partnerNames = added.map(([name]) => name);
      return witnesses.replacePartners(partners);
    },
    probeWitness: (witness, signal) => witnesses.probe(witness, sequencer.head, signal),
    askLedgers: freshness.setLedgerChecks,
    registerRoot: roots.registerIfChanged,
    origin: signer.origin,
    signForLedger: signer.receiptSigner,
    verifierKeys: signer.verifierKeys.map(({ text }) => text),
    receiptKey: signer.receiptKey,
    keyChanges: signer.keyChanges,
    receiptKeyUri: thumbprintUri(signer.receiptKeyThumbprint),
    issuers,
    storage,
    peers,
    catchUp,
    state: logState,
    get behind(): string | undefined {
      return freshness.behindReason;
    },
    checkBehind: freshness.checkBehind,
    gate,
    restrictedMode,
    pause,
    isolation,
    get missingHead(): Notary["missingHead"] {
      return continuity.missingHead;
    },
    async askOthers() {
      const [sightings] = await Promise.all([witnesses.askAll(), awaitLedgersQueried()]);
      for (const config of (options.anchoring ?? []).filter(({ kind, isLocal }) => kind === "ledger" && !isLocal)) {
        const treeSize = sizeByLedger.get(config);
        sightings.push({ kind: "ledger", name: config.name, ...(treeSize !== undefined && { treeSize }) });
      }
      return sightings;
    },
    readGaps: freshness.readGaps,
    get gaps(): Notary["gaps"] {
      return freshness.gaps;
    },
    metrics,
    get status(): NotaryStatus {
      return getStatus();
    },
    unconfirmedSeconds,
    checkReady: createReadinessCheck(sequencer, readinessChecks),
    addReadinessCheck: (check) => void readinessChecks.push(check),
    get checkpoint(): Uint8Array {
      const cosigned = witnesses.client?.cosignedHead;
      return cosigned?.size === sequencer.head.size ? cosigned.note : sequencer.head.note;
    },
    async register(statements, source): Promise<RegistrationResult> {
      await anchoring.awaitLedgersQueried();
      const startedAt = performance.now();
      const registered = await register(statements, source);
      const milliseconds = performance.now() - startedAt;
      for (let remaining = source?.requestCount ?? 1; remaining > 0; remaining--) latency.observe(milliseconds);
      return registered;
    },
    awaitAsked: anchoring.awaitLedgersQueried,
    compareCheckpoint: (note) => continuity.checkNote(note, "A client"),
    compareSavedCheckpoint: continuity.checkSaved,
    withRenewal: createRenewer(folder.folder, logger),
    find,
    statusesOf,
    ownTrust: getTrust,
    entry: entries.read,
    findReplaced: (statement, beforeIndex = sequencer.head.size) =>
      findReplaced({ find, entry: entries.read, store }, statement, beforeIndex),
    startAnchoring: anchoring.start,
    chooseAuthorities: anchoring.chooseAuthorities,
    anchors: anchoring.list,
    readTrustSources: anchoring.readTrustSources,
    setRegisterContracts: anchoring.setRegisterContracts,
    readPredecessors: async () => withInheritedKeyChanges(folder.folder, await freshness.listPredecessors()),
    async newestCosigned() {
      const row = await store.readLatestCosigned(); // the row's size is not trusted; the signed note's is
      return (row && (await signer.checkNote(row.note).catch(() => undefined))?.size) ?? 0; // harmless: probe
    },
    get signedHeads(): HeadRange | undefined {
      return getSignedHeads();
    },
    history: createHistory({ store, latency, findCoveringAnchors: anchoring.findCoveringAnchors, now: clock }),
    consistencyPath: reader.consistencyPath,
    readTile: (address) => readProvedTile({ store, reader }, address, sequencer.head),
    close: () => ownedResources.disposeAsync(),
  };
}

const serveOnlyHint =
  "The notary serves what it has, and registers nothing. To resume, restore the newest copy and start without --serve-only; if that " +
  "copy is lost for good, go on with a successor log (docs/reference/recovery.md#a-successor).";

/** The trust that the notary verifies with: its own keys. */
function buildOwnTrust(
  { origin, verifierKeys, receiptKeyThumbprint }: HeadSigner,
  keys: readonly Uint8Array[],
  options: NotaryOptions,
): Trust {
  const log = { origin, verifierKeys, receiptKeys: [receiptKeyThumbprint], basis: "the notary's own keys" };
  return {
    ...emptyTrust,
    logs: [log],
    operators: [{ origin, name: options.agency?.name, keys, by: "log" }],
    runBy: listOtherOrganizations([], { runBy: options.runBy, agencyName: options.agency?.name }),
  };
}
