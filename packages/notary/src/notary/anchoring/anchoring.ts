/**
 * Anchors the log on every configured ledger, has its checkpoints time-stamped by every configured authority, and
 * supplies the anchors for proof files. Each ledger and authority has its own schedule and runs in the background:
 * registration never waits for one, nor does one wait for another.
 */

import { isAttestryError } from "@attestry/core";
import type { TrustSources } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import type { AnchorRecord, AnchorStore } from "@attestry/ledger";
import { withTimeout } from "@attestry/platform/internal/system";
import type { MismatchTracker } from "../../log/map/mismatches.ts";
import { createAnchorSealCheck, createSealedAnchorStore } from "./anchor-seals.ts";
import { checkStoredProof } from "./check-stored-proof.ts";
import type { LedgerConfig, LedgerDetails } from "./ledger-config.ts";
import {
  createLedgerWorker,
  describeProblem,
  describeSource,
  type LedgerStatus,
  type LedgerWorker,
  type LedgerWorkerOptions,
} from "./ledger-worker.ts";
import { type AnchorStoreOptions, openAnchorStore } from "./open-anchor-store.ts";
import {
  createInheritedAnchorReader,
  createStoredAnchors,
  type StoredAnchors,
  toAnchorItem,
} from "./stored-anchors.ts";
import {
  type RegisterContracts,
  readTrustSources,
  type TrustSourceOptions,
  withRegisterContracts,
} from "./trust-sources.ts";
import { removeCopiedAnchorFile, upgradeAnchors } from "./upgrade-anchors.ts";

export interface AnchoringOptions
  extends AnchorStoreOptions,
    TrustSourceOptions,
    Omit<LedgerWorkerOptions, "config" | "store" | "isOpen" | "signal"> {
  readonly ledgers: readonly LedgerConfig[];
  /** Called for damaged anchors. */
  readonly mismatches?: MismatchTracker;
}

export interface AnchoringStatus {
  readonly places: readonly LedgerStatus[];
  /** Why anchoring could not be started. `places` is then empty, even if ledgers are configured. */
  readonly problem?: string;
}

export type AnchorSummary = AnchorRecord & { readonly about: LedgerDetails };

/** Authorities that an administrator can turn on and off while the notary runs. */
export interface ChosenAuthorities {
  /** The trust file names them, also while they are not asked: earlier proofs have their stamps. */
  readonly trusted: readonly LedgerConfig[];
  readonly areAsked: boolean;
}

export interface Anchoring extends Omit<StoredAnchors, "list"> {
  readonly findInheritedAnchors: ReturnType<typeof createInheritedAnchorReader>;
  /** Starts anchoring. Until then only earlier anchors are available. */
  start(): void;
  /** Resolves once each ledger has been asked for its newest head of the log, or a few seconds after the start. */
  awaitLedgersQueried(): Promise<unknown>;
  /** Replaces the last choice, and starts or stops asking at once. */
  chooseAuthorities(choice: ChosenAuthorities): void;
  status(): AnchoringStatus;
  /** Anchors, the newest first. @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
  list(limit: number): Promise<AnchorSummary[]>;
  /** What the ledgers and authorities contribute to a trust file. Calls at the same time share one query of each. */
  readTrustSources(): Promise<TrustSources>;
  /** Has `readTrustSources` name these contracts too. */
  setRegisterContracts(list: () => RegisterContracts): void;
  close(): Promise<void>;
}

const closeTimeoutMs = 3000;
/** The longest that a start waits for ledgers that may have seen more of the log, in milliseconds. */
const firstQueryTimeoutMs = 3000;

/**
 * A broken anchor store does not stop the notary: `status` reports it. The exception is a shared database that is
 * unavailable or misconfigured.
 */
export async function createAnchoring(options: AnchoringOptions): Promise<Anchoring> {
  const { origin, signer, logger } = options;
  try {
    await using cleanup = new AsyncDisposableStack();
    const isSealed = createAnchorSealCheck(signer.publicKey, options.keyChanges);
    const withSeals = (rawStore: AnchorStore): AnchorStore =>
      createSealedAnchorStore(rawStore, signer, isSealed, (record) => options.mismatches?.report(toAnchorItem(record)));
    await upgradeAnchors({
      ...options,
      isSealed,
      compareWithLog: (file) => checkSentHeads(withSeals(file), options),
    });
    const unsealedStore = await openAnchorStore(options);
    const store = withSeals(unsealedStore);
    cleanup.defer(store.close);
    const ledgerNames = await store.ledgers(origin);
    await checkSentHeads(store, options);
    cleanup.move();
    return {
      ...createAnchoringFromStore(store, ledgerNames, options),
      findInheritedAnchors: createInheritedAnchorReader({
        store: unsealedStore,
        mismatches: options.mismatches,
        logger,
      }),
    };
  } catch (error) {
    // These errors stop the start, since they can be fixed: an outage may end, and the operator can grant a privilege.
    if (options.storage.isShared && isAttestryError(error) && /^(USAGE|UNAVAILABLE)/.test(error.code)) throw error;
    logger.error({ err: error }, "anchoring cannot be started");
    const refuse = async (): Promise<never> => {
      throw error;
    };
    let trusted: ChosenAuthorities["trusted"] = [];
    const status = { places: [], problem: describeProblem(error) };
    return {
      start() {},
      awaitLedgersQueried: async () => {},
      chooseAuthorities(choice) {
        ({ trusted } = choice);
      },
      status: () => status,
      findAnchoredHeads: async () => [],
      findInheritedAnchors: async () => [],
      findCoveringAnchors: async () => [],
      list: refuse,
      readTrustSources: () =>
        readTrustSources(
          [...options.ledgers, ...trusted].map((config) => ({ config, openLedger: undefined })),
          options,
        ),
      setRegisterContracts() {},
      close: async () => {},
    };
  }
}

/**
 * Checks that the newest head sent to each ledger is still in the log. It must be, since only durable heads are sent.
 */
async function checkSentHeads(store: AnchorStore, options: AnchoringOptions): Promise<void> {
  for (const name of await store.ledgers(options.origin)) {
    try {
      const [newest] = await store.list(name, options.origin, { limit: 1, order: "descending" });
      if (newest?.proof !== undefined) await checkStoredProof(newest); // a damaged anchor says nothing about the log
      if (newest !== undefined) await options.checkSeenHead(newest, describeSource(newest));
    } catch (err) {
      options.logger.error({ err, ledger: name }, "the anchors cannot be compared with the log");
    }
  }
}

/** @param storedLedgerNames names of all ledgers that the store has anchors on */
function createAnchoringFromStore(
  store: AnchorStore,
  storedLedgerNames: readonly string[],
  options: AnchoringOptions,
): Omit<Anchoring, "findInheritedAnchors"> {
  const { origin, peers, logger } = options;
  const stopController = new AbortController();
  const { signal } = stopController;
  const isOpen = (name: string): boolean => workers.some(({ openLedger }) => openLedger?.ledger.name === name);
  const configuredWorkers: LedgerWorker[] = options.ledgers.map((config) =>
    createLedgerWorker({ ...options, config, store, isOpen, signal }),
  );
  let workers = configuredWorkers;
  let trustedAuthorities: ChosenAuthorities["trusted"] = [];
  let stopChosenWorkers: AbortController | undefined;
  const ledgerNames = new Set(storedLedgerNames);
  const listLedgerNames = (): readonly string[] => {
    for (const { openLedger } of workers) if (openLedger !== undefined) ledgerNames.add(openLedger.ledger.name);
    for (const name of peers?.readPublished<string[]>("ledgers").flat() ?? []) ledgerNames.add(name);
    return [...ledgerNames];
  };
  peers?.publish("ledgers", listLedgerNames);
  const storedAnchors = createStoredAnchors({ store, origin, listLedgerNames, mismatches: options.mismatches, logger });
  let firstQueries: Promise<unknown> = Promise.resolve();
  let pendingTrustSources: Promise<TrustSources> | undefined;
  let listRegisterContracts = (): RegisterContracts => [];
  const workerRuns: Promise<void>[] = [];
  const runWorker = (worker: LedgerWorker): Promise<void> =>
    worker.run().catch((err) => logger.error({ err }, "anchoring ended"));

  const ledgerDetailsOf = (name: string): LedgerDetails =>
    workers.find(({ openLedger }) => openLedger?.ledger.name === name)?.openLedger?.about ?? {};

  /** The folder keeps its `anchors.db` until the ledgers' answers show that the database is not an older copy. */
  async function finishUpgrade(): Promise<void> {
    if (signal.aborted || !options.gate.mayRun({ completeLog: true })) return;
    await removeCopiedAnchorFile(options, options.readHead().size).catch((err: unknown) =>
      logger.error({ err }, "anchors.db stays in the data folder until the next start"),
    );
  }

  return {
    start(): void {
      const remoteWorkers = configuredWorkers.filter((_, index) => isRemoteLedger(options.ledgers[index]));
      const timeout = pause(firstQueryTimeoutMs, { signal, ref: false });
      if (remoteWorkers.length > 0)
        firstQueries = Promise.race([timeout, Promise.all(remoteWorkers.map((worker) => worker.firstQuery))]);
      firstQueries = firstQueries.then(finishUpgrade);
      workerRuns.push(...configuredWorkers.map(runWorker));
    },

    chooseAuthorities({ trusted, areAsked }: ChosenAuthorities): void {
      if (trusted.length !== trustedAuthorities.length) pendingTrustSources = undefined;
      trustedAuthorities = trusted;
      if (signal.aborted || areAsked === (stopChosenWorkers !== undefined)) return;
      listLedgerNames(); // proofs keep the stamps of an authority that is no longer asked
      stopChosenWorkers?.abort();
      stopChosenWorkers = undefined;
      workers = configuredWorkers;
      if (!areAsked) return;
      stopChosenWorkers = new AbortController();
      const chosenSignal = AbortSignal.any([signal, stopChosenWorkers.signal]);
      const chosenWorkers = trusted
        .filter(({ name }) => !options.ledgers.some((config) => config.name === name))
        .map((config) => createLedgerWorker({ ...options, config, store, isOpen, signal: chosenSignal }));
      workers = [...configuredWorkers, ...chosenWorkers];
      workerRuns.push(...chosenWorkers.map(runWorker));
    },

    awaitLedgersQueried: () => firstQueries,
    status: () => ({ places: workers.map((worker) => worker.status()) }),
    findAnchoredHeads: storedAnchors.findAnchoredHeads,
    findCoveringAnchors: storedAnchors.findCoveringAnchors,

    async list(limit: number): Promise<AnchorSummary[]> {
      return (await storedAnchors.list(limit)).map((record) => ({ ...record, about: ledgerDetailsOf(record.ledger) }));
    },

    readTrustSources(): Promise<TrustSources> {
      const ledgers = [...options.ledgers, ...trustedAuthorities].map((config, index) => ({
        config,
        openLedger: configuredWorkers[index]?.openLedger,
      }));
      pendingTrustSources ??= readTrustSources(ledgers, options).finally(() => {
        pendingTrustSources = undefined;
      });
      return pendingTrustSources.then((sources) => withRegisterContracts(sources, listRegisterContracts()));
    },

    setRegisterContracts(list): void {
      listRegisterContracts = list;
    },

    async close(): Promise<void> {
      stopController.abort();
      // Does not wait for slow nodes: what was sent is in the store, and the next start continues from there.
      await withTimeout(closeTimeoutMs, Promise.all(workerRuns));
      await store.close();
    },
  };
}

/** Whether a ledger is outside this data folder, and so may know a newer head of the log. */
function isRemoteLedger(config: LedgerConfig | undefined): boolean {
  return config?.kind === "ledger" && config.isLocal !== true;
}
