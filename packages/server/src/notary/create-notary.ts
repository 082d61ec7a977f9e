/** Builds the notary over one data folder: admission, sequencer, store, proofs and witnesses. */

import { emptyTrust, type Trust, thumbprintUri } from "@attestry/core";
import { pino } from "pino";
import { createAnchoring } from "../anchoring/anchoring.ts";
import type { AnchorUpgrade } from "../anchoring/open-store.ts";
import { writeAheadFiles } from "../db/sqlite/write-ahead.ts";
import { createPrinter } from "../documents/printer.ts";
import { createDataFolder, type DataFolder } from "../folder/data-folder.ts";
import { whyRetired } from "../folder/folder-state.ts";
import { warnOfNetworkShare } from "../folder/network-share.ts";
import { readOwnKeys } from "../keys/own-keys.ts";
import { createAdmission, withOthersIssuers } from "../log/admission.ts";
import { makeCorrection } from "../log/clock-correction.ts";
import { createContinuity, hasSignedHead } from "../log/continuity.ts";
import { createCurrency } from "../log/currency.ts";
import { createEntitlement, type EntitlementOptions } from "../log/entitlement.ts";
import { createEntries } from "../log/entries.ts";
import { readStatuses } from "../log/entry-status.ts";
import { type HeadRun, joinRuns } from "../log/head-run.ts";
import { checkOrigin, type HeadSigner } from "../log/heads.ts";
import { createIssuers, localUserName } from "../log/issuers/issuers.ts";
import { readInheritedChanges } from "../log/key-changes.ts";
import { createDigestIndex, type OpenDigestIndex } from "../log/map/digest-index.ts";
import { type OpenLogState, openLogState } from "../log/map/log-state.ts";
import { createMismatches } from "../log/map/mismatches.ts";
import { type OpenedLog, openLog } from "../log/open.ts";
import { type OwnKeys, signOwnKeys } from "../log/operator.ts";
import { createProver } from "../log/proofs.ts";
import { readProvedTile } from "../log/proved-tiles.ts";
import { createLogReader } from "../log/reader.ts";
import { createReadiness } from "../log/readiness.ts";
import { findEntries } from "../log/search.ts";
import { createSequencer } from "../log/sequencer.ts";
import { createCheckPool } from "../log/signatures/pool.ts";
import { createRoots, type RootsOptions } from "../log/status/roots.ts";
import { createStatusProofs } from "../log/status/status-proofs.ts";
import type { CurrentHead } from "../log/store/log-store.ts";
import { createHistory } from "../metrics/history.ts";
import { openLatency } from "../metrics/latency.ts";
import { createMetrics, type Gauges } from "../metrics/metrics.ts";
import { openPeers } from "../peers/open.ts";
import { leading } from "../peers/peers.ts";
import { createRenewer } from "../renewal/folder.ts";
import { openClockCheck } from "./clock-check.ts";
import type { Notary, NotaryOptions, NotaryStatus } from "./notary.ts";
import { createRegistration, type Registered } from "./registration.ts";
import { openWitnesses } from "./witnesses.ts";

/**
 * Opens the log of a data folder, or creates one.
 * @param upgrade needed for a folder that an earlier version may have written; `app/upgrade/notary.ts` supplies it
 * @throws CONFLICT_LOCKED, CONFLICT_EXISTS (other origin), FATAL_CORRUPT, FATAL_VERSION, FATAL_CLOCK, VERIFY_SIGNATURE
 *   (other keys), USAGE (origin), USAGE_PASSPHRASE, USAGE_FILE, UNAVAILABLE_STORAGE
 */
export async function createNotary(options: NotaryOptions, upgrade?: AnchorUpgrade): Promise<Notary> {
  if (options.origin !== undefined) checkOrigin(options.origin); // checked before a log with this origin is created
  const folder = createDataFolder(options.data);
  warnOfNetworkShare(folder.folder, options.logger);
  await using opening = new AsyncDisposableStack();
  const log = opening.adopt(await openLog(folder, options), (one) => one.close());
  return await compose(folder, log, options, upgrade, opening);
}

/**
 * Puts the notary together from its opened log.
 * @param opening collects everything that is opened, so that it is closed again if creating the notary fails
 */
async function compose(
  folder: DataFolder,
  { storage, store, signer, issuers: issuerStore }: OpenedLog,
  options: NotaryOptions,
  upgrade: AnchorUpgrade | undefined,
  opening: AsyncDisposableStack,
): Promise<Notary> {
  const { clock = Date.now, logger = pino({ level: "silent" }), witnessWait = 1000, agency } = options;
  const { signPdf = async (pdf) => pdf, timeZone } = options;
  const now = (): number => Math.floor(clock() / 1000);
  const issuers = await createIssuers(issuerStore, now, agency?.name);
  const reader = createLogReader(store);
  const mismatches = createMismatches(now, logger);
  const size = (): number => sequencer.head.size;
  const continuity = await createContinuity({ store, signer, path: folder.missingCheckpoint, logger });
  if (options.serveOnly === true) continuity.refuse("The notary was started with --serve-only.", afterServing);
  const retired = whyRetired(folder.folder);
  if (retired !== undefined) continuity.refuse(retired, "It serves proofs, and registers nothing (docs/restore.md).");
  const sealing = { signer: signer.receiptSigner, keyChanges: signer.keyChanges, mismatches, logger };
  const { serveOnly, peerTimes: times } = options;
  const isFit = (): boolean => continuity.refusal === undefined;
  const peers = await openPeers(storage, { ...sealing, isFit, serveOnly, times }, opening);
  const anchoring = await createAnchoring({
    ...{ ...sealing, storage, peers, upgrade },
    origin: signer.origin,
    ledgers: options.anchoring ?? [],
    folder: options.anchorsFolder ?? folder.folder,
    readHead: () => sequencer.head,
    hasHead: (head) => hasSignedHead(store, signer, head),
    check: continuity.check,
    isBehind: () => !isFit(),
  });
  opening.defer(() => anchoring.close());
  const witnesses = openWitnesses(options, {
    store,
    signer,
    logger,
    continuity,
    consistencyPath: reader.consistencyPath,
  });
  opening.defer(witnesses.close);
  const metrics = createMetrics(() => ({ ...gaugesOf(status()), writeAhead: writeAheadFiles(folder.folder) }));
  let published = 0;
  let signedHeads: HeadRun | undefined;
  let state: OpenLogState | undefined; // opened with the first head
  let digests: OpenDigestIndex | undefined;
  const clockCheck = options.clock === undefined ? await openClockCheck(folder, store, options, logger) : undefined;
  const sequencer = await createSequencer({
    store,
    signHead: (head) => signer.sign(head),
    checkHead: (head) => signer.checkCurrent(head),
    refusal: () => continuity.refusal,
    checkClock: async () => clockCheck?.check(),
    ...(options.clockIsRight === true && {
      correct: async (last, time) => {
        await clockCheck?.confirm();
        logger.warn(
          { last: last.time, time },
          "the clock had been ahead: the log records the correction and continues",
        );
        return makeCorrection(signer, last, time);
      },
    }),
    clock,
    ...(options.maxQueuedEntries === undefined ? {} : { maxQueuedEntries: options.maxQueuedEntries }),
    ...(options.maxQueuedBytes === undefined ? {} : { maxQueuedBytes: options.maxQueuedBytes }),
    onAppend({ expectedSize, entries, head }): void {
      state?.appended({ from: expectedSize, entries: entries.map(({ entry }) => entry), covered: head });
      digests?.appended(expectedSize, entries, head);
      if (entries.length > 0) signedHeads = joinRuns(signedHeads, { from: expectedSize, size: head.size, count: 1 });
    },
    onHead(head: CurrentHead): void {
      if (head.size > published) metrics.batchEntries.observe(head.size - published);
      published = head.size;
      if (head.size > 0) witnesses.client?.publish(head);
    },
  });
  opening.defer(async () => {
    await sequencer.close();
    await state?.close();
    await digests?.close();
  });
  const derived = { store, reader, head: () => sequencer.head, mismatches, logger };
  const fileAt = (path: string) => ({ path, signer: signer.receiptSigner });
  state = await openLogState({ ...derived, refresh: sequencer.refresh, file: fileAt(folder.map) });
  digests = createDigestIndex({ ...derived, file: fileAt(folder.digests) });
  const entries = createEntries({ store, reader, signer, state, head: () => sequencer.head });
  const search = { ...entries, digests, mismatches };
  const { awaitAsked } = anchoring;
  const currency = createCurrency({ continuity, state, awaitAsked, readOwnKeys: () => readOwnKeys(folder) });
  const cosigned = async (head: CurrentHead): Promise<CurrentHead> =>
    (await witnesses.client?.awaitCosigned(head.size, witnessWait)) ?? head;
  let listRegisters = async (): Promise<readonly string[]> => [];
  const registers = (): Promise<readonly string[]> => listRegisters();
  let listIssuers: RootsOptions["issuers"] = async () => issuers.list();
  const named = { registers, issuers: () => listIssuers() };
  const leads = (): boolean => peers?.has(leading) ?? true;
  const roots = createRoots({ signer, sequencer, state, currency, ...named, cosigned, leads, now, logger });
  opening.defer(() => roots.close());
  const operator = { signer, log: state, name: agency?.name };
  let ownKeys = await signOwnKeys(operator, await readOwnKeys(folder));
  const own = (): OwnKeys => ownKeys;
  const prover = createProver({
    own,
    store,
    reader,
    entries,
    currency,
    signer,
    issuers,
    mismatches,
    inheritedChanges: () => readInheritedChanges(folder.folder),
    size,
    cosigned: () => witnesses.client?.cosigned,
    anchored: anchoring.firstCovering,
    witnessKeys: () => witnesses.trust.witnesses,
    logger,
  });
  published = sequencer.head.size;
  await witnesses.greet(sequencer.head);
  const status = (): NotaryStatus => ({
    head: sequencer.head,
    queued: sequencer.queued,
    trouble: sequencer.trouble,
    witnesses: witnesses.client?.status ?? [],
    anchoring: anchoring.status(),
  });
  const checks = createCheckPool(options.signatureThreads);
  opening.defer(() => checks.close());
  const find: Notary["find"] = (query) => findEntries(store, sequencer.head.size, query, search);
  let isHeld: EntitlementOptions["holds"] = async () => false;
  const holds: typeof isHeld = (name, key) => isHeld(name, key);
  const checkEntitled = createEntitlement({ issuers, state, name: agency?.name, own, holds, find });
  const trust = async (): Promise<Trust> => ({
    ...ownTrust(signer, await currency.ownKeys(), options),
    ...witnesses.trust,
  });
  const admission = createAdmission({ issuers, now, checks, checkEntitled, localUser: localUserName(signer.origin) });
  const latency = openLatency(folder.latency, clock);
  opening.defer(() => latency.close());
  const register = createRegistration({
    admission: storage.isShared ? withOthersIssuers(admission, issuers) : admission,
    sequencer,
    metrics,
    logger,
    witnesses: () => witnesses.client,
    witnessWait,
  });
  const printer = createPrinter();
  opening.defer(() => printer.close());
  const opened = opening.move();
  return {
    ...prover,
    ...createStatusProofs({ roots, entries, state, reader, currency, signer, issuers }),
    nameRegisters(list) {
      listRegisters = list;
    },
    nameIssuers(list) {
      listIssuers = list;
    },
    nameHeldKeys(next) {
      isHeld = next;
    },
    async nameOwnKeys(keys, current) {
      ownKeys = await signOwnKeys(operator, keys, current);
      return ownKeys.state;
    },
    get operator(): Uint8Array {
      return ownKeys.statement;
    },
    replaceWitnesses: (list) => witnesses.replace(list, () => sequencer.head),
    askLedgers: currency.askLedgers,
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
    state,
    get behind(): string | undefined {
      return currency.behind;
    },
    checkBehind: currency.check,
    metrics,
    get status(): NotaryStatus {
      return status();
    },
    unconfirmedSeconds: () => clockCheck?.unconfirmed.seconds ?? 0,
    checkReady: createReadiness(sequencer),
    get checkpoint(): Uint8Array {
      const cosigned = witnesses.client?.cosigned;
      return cosigned?.size === sequencer.head.size ? cosigned.note : sequencer.head.note;
    },
    async register(statements, origin): Promise<Registered> {
      await anchoring.awaitAsked();
      const started = performance.now();
      const registered = await register(statements, origin);
      const milliseconds = performance.now() - started;
      for (let left = origin?.requests ?? 1; left > 0; left--) latency.observe(milliseconds);
      return registered;
    },
    awaitAsked: anchoring.awaitAsked,
    compareCheckpoint: (note) => continuity.checkNote(note, "A client"),
    withRenewal: createRenewer(folder.folder, logger),
    find,
    statusesOf: (found) => readStatuses({ entries, currency, issuers, listIssuers, own }, found),
    ownTrust: trust,
    entry: entries.read,
    certificate: async (index, wanted, stranger) => {
      const [proof, { registeredAt }] = await Promise.all([prover.proofFile(index), entries.read(index)]);
      const revokedIssuers = (await listIssuers()).flatMap(({ id, revoked }) =>
        revoked ? { thumbprint: id, revokedAt: new Date(revoked.at * 1000).toISOString(), reason: revoked.reason } : [],
      );
      return printer.print(
        {
          ...wanted,
          proof,
          revokedIssuers,
          registeredAt,
          trust: await trust(),
          now: now(),
          agency,
          timeZone,
        },
        stranger,
      );
    },
    agency,
    timeZone,
    signPdf,
    extract: (order) =>
      printer.print({ ...order, agency, timeZone }).then((pdf) => ("isSpecimen" in order ? pdf : signPdf(pdf))),
    startAnchoring: anchoring.start,
    anchors: anchoring.list,
    async newestCosigned() {
      const row = await store.readLatestCosigned(); // the row's size is not trusted; the signed note's is
      return (row && (await signer.checkNote(row.note).catch(() => undefined))?.size) ?? 0; // harmless: probe
    },
    get signedHeads(): HeadRun | undefined {
      return signedHeads;
    },
    history: createHistory({ store, latency, covering: anchoring.covering, now: clock }),
    readTile: (address) => readProvedTile({ store, reader }, address, sequencer.head),
    close: () => opened.disposeAsync(),
  };
}

const afterServing =
  "The notary serves what it has, and registers nothing. To resume, restore the newest copy and start without --serve-only; if that " +
  "copy is lost for good, create a new log (docs/restore.md).";

/** The trust that the notary verifies with: its own keys. */
function ownTrust(
  { origin, verifierKeys, receiptKeyThumbprint }: HeadSigner,
  keys: readonly Uint8Array[],
  options: NotaryOptions,
): Trust {
  const log = { origin, verifierKeys, receiptKeys: [receiptKeyThumbprint], basis: "the notary's own keys" };
  return {
    ...emptyTrust,
    logs: [log],
    operators: [{ origin, name: options.agency?.name, keys, by: "log" }],
  };
}

function gaugesOf({ head, queued, witnesses, anchoring }: NotaryStatus): Omit<Gauges, "writeAhead"> {
  return {
    treeSize: head.size,
    anchors: anchoring.places.map(({ ledger, counts, newestFinal, problem }) => ({
      ledger,
      counts,
      behind: head.size - (newestFinal?.size ?? 0),
      healthy: problem === undefined,
    })),
    queuedEntries: queued.entries,
    queuedBytes: queued.bytes,
    witnesses: witnesses.map(({ name, lastSize, healthy, code }) => ({
      name,
      behind: head.size - lastSize,
      healthy,
      refuses: code === "VERIFY_CONSISTENCY",
    })),
  };
}
