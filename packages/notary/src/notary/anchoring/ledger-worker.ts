/**
 * Anchors the log on one configured ledger, in the background: opens it, however long that takes, compares its newest
 * head with the log, and runs its anchorer.
 */

import { once } from "node:events";
import { AttestryError, isAttestryError, type KeyChange, type Signer } from "@attestry/core";
import { msPerDay } from "@attestry/core/internal/units";
import { backOff, pause } from "@attestry/core/retry";
import {
  type Anchorer,
  type AnchorerStatus,
  type AnchorRecord,
  type AnchorState,
  type AnchorStore,
  createAnchorer,
  type Ledger,
  type LedgerKind,
} from "@attestry/ledger";
import { describeIsolation } from "@attestry/platform/internal/folder";
import type { Logger } from "pino";
import type { SeenHead } from "../../log/continuity.ts";
import type { CurrentHead } from "../../log/store/log-store.ts";
import type { Peers } from "../peers/peers.ts";
import type { Isolation } from "../restricted-mode/isolation.ts";
import type { TaskGate } from "../task-gate.ts";
import type { LedgerConfig, LedgerDetails, OpenLedger } from "./ledger-config.ts";
import { type LedgerHealthWatch, watchHealth } from "./ledger-health.ts";
import { watchOverdue } from "./watch-overdue.ts";

export interface LedgerWorkerOptions {
  readonly config: LedgerConfig;
  readonly store: AnchorStore;
  readonly origin: string;
  /** The other notaries of a shared database. Only one at a time anchors on each ledger. */
  readonly peers?: Peers | undefined;
  readonly gate: TaskGate;
  /** An isolated copy only reads a ledger that is outside its folder. */
  readonly isolation?: Isolation | undefined;
  /** The newest durable head. */
  readHead(): CurrentHead;
  /** The log's ES256 key. */
  readonly signer: Signer;
  readonly keyChanges: readonly KeyChange[];
  /**
   * Checks that the log still contains a head (`Continuity.check`). Called with the log's newest head on the ledger, or
   * with a head that was sent to the ledger.
   */
  checkSeenHead(seenHead: SeenHead, source: string): Promise<unknown>;
  /** Called when the ledger has a head that the log lacks. */
  onLedgerAhead?(seenHead: SeenHead): Promise<void>;
  /** Called once the ledger has named the size of the log's newest head there, and that was compared. */
  onLedgerAnswer?(config: LedgerConfig, treeSize: number): void;
  /** Whether another worker has opened a ledger of that name. */
  isOpen(name: string): boolean;
  /** Aborting this signal stops the worker. */
  readonly signal: AbortSignal;
  readonly logger: Logger;
}

export interface LedgerStatus extends AnchorerStatus {
  readonly kind: LedgerKind;
  readonly about: LedgerDetails;
  /** Whether entries have waited too long for a final anchor. `problem` then says why, as far as that is known. */
  readonly isOverdue: boolean;
  /** For how many days the account can pay an anchor at each interval; absent if anchors are free. */
  readonly fundedDays?: number;
  /** What an anchor at each interval costs in 30 days, in whole coins. Absent on the agencies' own chains. */
  readonly monthlyCost?: number;
  /** As `LedgerHealth.nodeProblems`. */
  readonly nodeProblems?: readonly string[];
}

export interface LedgerWorker {
  /** Undefined until the ledger is open. */
  readonly openLedger: OpenLedger | undefined;
  /** Resolves when the ledger has reported its newest head of the log, or when the first attempt to ask has failed. */
  readonly firstQuery: Promise<void>;
  status(): LedgerStatus;
  /** Resolves when the signal has aborted and everything is closed. */
  run(): Promise<void>;
}

const maxRetryDelayMs = 60_000;
/** Prices change, so a longer forecast would say nothing. */
const maxFundedDays = 365;
const monthMs = 30 * msPerDay;

export function createLedgerWorker(options: LedgerWorkerOptions): LedgerWorker {
  const { config, origin, signer, readHead, peers, gate, signal, logger } = options;
  const isolation = config.isLocal !== true && options.isolation?.isIsolated() ? options.isolation : undefined;
  const firstQuery = Promise.withResolvers<void>();
  let openLedger: OpenLedger | undefined;
  let anchorer: Anchorer | undefined;
  let health: LedgerHealthWatch | undefined;
  let problem: AnchorerStatus["problem"];
  let getOverdueProblem: (() => AnchorerStatus["problem"]) | undefined;

  const waitBeforeRetry = (failures: number): Promise<void> =>
    pause(backOff(failures, 1000, maxRetryDelayMs), { signal, ref: false });

  /**
   * Compares the ledger's newest head with the log, which may be an older copy.
   * @returns Whether the ledger answered.
   */
  async function compareNewestHead({ name, readNewest }: Ledger): Promise<boolean> {
    try {
      const newestHead = await readNewest?.(origin);
      const source = describeSource({ ledger: name, kind: "ledger" });
      if (newestHead !== undefined && (await options.checkSeenHead(newestHead, source)) === false)
        await options.onLedgerAhead?.(newestHead);
      if (readNewest !== undefined) options.onLedgerAnswer?.(options.config, newestHead?.size ?? 0);
      return true;
    } catch {
      return false; // harmless: tried again; the anchorer's status gives the reason
    }
  }

  async function compareWithRetry(ledger: Ledger): Promise<void> {
    for (let failures = 1; !(await compareNewestHead(ledger)); failures++) {
      firstQuery.resolve();
      await waitBeforeRetry(failures);
      if (signal.aborted) return;
    }
    firstQuery.resolve();
  }

  async function open(): Promise<void> {
    const connection = await config.open({ origin, receiptKey: signer.publicKey });
    try {
      const { ledger } = connection;
      if (options.isOpen(ledger.name))
        throw new AttestryError("USAGE", `${ledger.name} is configured twice. Remove one of them.`);
      const duty = dutyOf(ledger);
      anchorer = await createAnchorer({
        ledger: refuseAnchorsBefore(options.keyChanges.at(-1), ledger),
        ...((peers ?? isolation) && { hasTurn: () => gate.mayRun({ outsideAccess: !config.isLocal, duty }) }),
        kind: config.kind,
        store: options.store,
        origin,
        readCheckpoint: async () => (readHead().size > 0 ? readHead() : undefined),
        signForLedger: signer,
        onChange(record: AnchorRecord): void {
          logChange(logger, record);
          if (record.state === "lost") void compareNewestHead(ledger);
          if (record.state === "final") void health?.checkNow();
        },
        everyMs: config.everyMs,
        everyEntries: config.everyEntries,
        pollMs: Math.min(2000, config.everyMs),
      });
      health = watchHealth(ledger, signal);
      openLedger = connection;
      peers?.offerDuty(duty);
      peers?.publish(duty, () => (gate.mayRun({ duty }) ? anchorer?.status().problem : undefined));
      void compareWithRetry(ledger);
    } catch (error) {
      await connection.close?.();
      throw error;
    }
  }

  async function readNewestStoredSize(state: AnchorState): Promise<number> {
    const name = openLedger?.ledger.name ?? config.name;
    const [newest] = await options.store.list(name, origin, { states: [state], limit: 1, order: "descending" });
    return newest?.size ?? 0;
  }

  /** Opening a network proposes an unknown log to its members. And no ledger has anything to tell of a new name. */
  async function awaitTakeover(): Promise<void> {
    const isolated = isolation?.getState().isolated;
    if (isolated === undefined || isolated.origin === origin || signal.aborted) return;
    problem = { code: "UNAVAILABLE_LEDGER", message: describeIsolation("ledger"), since: Date.now() };
    firstQuery.resolve();
    await Promise.race([isolation?.ended, once(signal, "abort")]);
  }

  async function openWithRetry(): Promise<void> {
    for (let failures = 1; !signal.aborted; failures++) {
      try {
        await open();
        problem = undefined;
        return;
      } catch (error) {
        const message = describeProblem(error);
        if (problem?.message !== message) logger.warn({ err: error, ledger: config.name }, "no anchoring");
        const code = isAttestryError(error) ? error.code : "FATAL_INTERNAL";
        const isRateLimit = isAttestryError(error) && error.data["reason"] === "rate-limit";
        problem = { code, message, since: problem?.since ?? Date.now(), ...(isRateLimit && { reason: "rate-limit" }) };
        firstQuery.resolve();
      }
      await waitBeforeRetry(failures);
    }
  }

  return {
    get openLedger(): OpenLedger | undefined {
      return openLedger;
    },
    firstQuery: firstQuery.promise,

    status(): LedgerStatus {
      const counts = { submitted: 0, included: 0, final: 0, lost: 0 };
      const unopenedStatus = { ledger: config.name, counts, newest: undefined, newestFinal: undefined, problem };
      const status = anchorer?.status() ?? unopenedStatus;
      const [peerProblem] =
        (openLedger && peers?.readPublished<AnchorerStatus["problem"]>(dutyOf(openLedger.ledger))) ?? [];
      // The coins of the built-in chain, and of a network that we have made, cost nothing.
      const anchorCost = config.isLocal || config.readMembers ? undefined : health?.anchorCost;
      return {
        ...status,
        ...(anchorCost !== undefined && {
          monthlyCost: Number(((anchorCost * monthMs) / config.everyMs).toPrecision(2)),
        }),
        problem: status.problem ?? peerProblem ?? health?.problem ?? getOverdueProblem?.(),
        isOverdue: getOverdueProblem?.() !== undefined,
        ...(health?.fundedAnchors !== undefined && {
          fundedDays: Math.min(Math.floor((health.fundedAnchors * config.everyMs) / msPerDay), maxFundedDays),
        }),
        ...(health?.nodeProblems && { nodeProblems: health.nodeProblems }),
        kind: config.kind,
        about: openLedger?.about ?? {},
      };
    },

    async run(): Promise<void> {
      getOverdueProblem = watchOverdue({
        ...config,
        getLogSize: () => readHead().size,
        readNewestAnchorSize: readNewestStoredSize,
        signal,
      });
      await awaitTakeover();
      await openWithRetry();
      if (!signal.aborted) await once(signal, "abort");
      await anchorer?.close();
      await openLedger?.close?.();
    },
  };
}

/**
 * Wraps the ledger so that it refuses to send anchors from before the last key change. Such an unfinished anchor may
 * have been sealed by a thief of the old key, with any root hash. It is completed if the ledger has it, but the new key
 * never signs it. The next anchor covers its entries.
 */
function refuseAnchorsBefore(change: KeyChange | undefined, ledger: Ledger): Ledger {
  return {
    ...ledger,
    async submitAnchor(target, submission) {
      if (target.size > (change?.size ?? 0)) return ledger.submitAnchor(target, submission);
      throw new AttestryError("CONFLICT_ANCHOR", "The log's keys were replaced before this anchor was on the ledger.");
    },
  };
}

const dutyOf = ({ name }: Ledger): string => `anchor on ${name}`;

function logChange(logger: Logger, { ledger, size, state, problem }: AnchorRecord): void {
  logger.info({ ledger, size, state, ...(problem && { problem }) }, "anchor");
}

/** The ledger or authority as the subject of a sentence. */
export function describeSource({ ledger, kind }: Pick<AnchorRecord, "ledger" | "kind">): string {
  return kind === "authority" ? `The time stamp authority ${ledger.replace(/^tsa /, "")}` : `The ledger "${ledger}"`;
}

/** The problem for `status`, without the details of unexpected errors. */
export function describeProblem(error: unknown): string {
  return isAttestryError(error) ? error.message : "It could not be opened. The server's log says why.";
}
