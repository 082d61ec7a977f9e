/**
 * Signed steps on their way to a register's ledger: sends them, polls until they are final, and remembers the ledger's
 * reasons for refusing.
 */

import { isAttestryError, type Signer } from "@attestry/core";
import { startOutbox } from "@attestry/core/internal/outbox";
import type { LedgerRecord, Rules } from "@attestry/core/register";
import { pause } from "@attestry/core/retry";
import { type ApprovedStep, admissionTtlSeconds, type LedgerVersion, type RegisterLedger } from "@attestry/ledger";
import type { Logger } from "pino";

export interface LedgerQueue {
  /** Queues the step in place of the application's earlier one. */
  add(step: QueuedStep): void;
  /** Stops sending the application's step. The ledger may still accept it. */
  remove(register: string, application: number): void;
  /** Drops the queue's data about an application whose step is final. */
  clear(register: string, application: number): void;
  /** Starts sending; call it when a register gets its ledger. */
  start(): void;
  setProblem(register: string, application: number, problem: string | undefined): void;
  /**
   * The earliest time at which an application that was sent to the ledger can be ended, in seconds of Unix time. Until
   * then the ledger could still accept it, although it refuses it now. Undefined until the ledger has refused it.
   */
  earliestEndTime(register: string, application: number): number | undefined;
  /** Why the ledger refuses an application, if it gave a reason. */
  problemOf(register: string, application: number): string | undefined;
  /** Whether steps of the register are queued. */
  has(register: string): boolean;
  /** False while nothing is queued, and in the pause after a failure. */
  isSending(): boolean;
  close(): Promise<void>;
}

export interface QueuedStep {
  readonly applicationNumber: number;
  readonly rules: Rules;
  readonly approvedStep: ApprovedStep;
  /** The record after the step. */
  readonly recordAfter: LedgerRecord;
}

export interface LedgerQueueDeps {
  /** The log's own key. */
  readonly signer: Signer;
  readonly logger: Logger;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** Called when the ledger has newer rules than the register. Puts the approved rules in force in the register too. */
  renewRules(register: string): Promise<void>;
  /** Re-evaluates an application once its earlier writes are durable. */
  onAccepted(register: string, application: number): Promise<void>;
}

interface QueueEntry extends QueuedStep {
  /** How often the step was sent too early for the ledger's clock. */
  earlyAttempts: number;
}

/** Seconds after which the ledger can no longer accept a sent step. The limit is doubled to allow for clock skew. */
const acceptanceWindowSeconds = 2 * admissionTtlSeconds;

/**
 * Milliseconds to wait: between polls of a block that is not final, after a step came too early, and after a failure.
 */
const delaysMs = { poll: 200, early: 1000, failure: 5000 } as const;

/**
 * The maximum number of attempts to send a step that may be too early. The contract refuses a step before the time at
 * which it was lodged, and the ledger's clock may be some seconds behind ours.
 */
const maxEarlyAttempts = 10;

const keyOf = (register: string, application: number): string => `${register} ${application}`;

/** @param ledgers by register; steps of a register without one stay in the queue */
export function createLedgerQueue(ledgers: ReadonlyMap<string, RegisterLedger>, deps: LedgerQueueDeps): LedgerQueue {
  const { signer, logger, now, onAccepted, renewRules } = deps;
  const startedAt = now();
  const queued = new Map<string, QueueEntry>();
  const problems = new Map<string, string>();
  const sentAt = new Map<string, number>(); // by application: when the log last signed its step, in seconds of Unix time
  const abortController = new AbortController();
  let isPaused = false; // sending will be tried again later

  const listSendable = (): QueueEntry[] => [...queued.values()].filter(({ rules }) => ledgers.has(rules.register));

  /** Sends the steps, and polls them once. Those that are not final stay in the queue. */
  async function sendRound(entries: readonly QueueEntry[]): Promise<void> {
    for (const [register, steps] of Map.groupBy(entries, ({ rules }) => rules.register)) {
      try {
        await sendAll(ledgers.get(register) as RegisterLedger, steps);
      } catch (error) {
        isPaused = true;
        await recover(register, steps, error);
      } finally {
        isPaused = false;
      }
    }
  }

  async function recover(register: string, steps: readonly QueueEntry[], error: unknown): Promise<void> {
    if (isAttestryError(error) && error.data["reason"] === "other-rules") {
      await renewRules(register);
      return sleep(delaysMs.early);
    }
    const message = isAttestryError(error) ? error.message : "The ledger request failed; see the server's log.";
    logger.warn({ err: error, register }, "register steps could not be sent to the ledger");
    for (const { applicationNumber } of steps) problems.set(keyOf(register, applicationNumber), message);
    await sleep(delaysMs.failure);
  }

  async function sendAll(ledger: RegisterLedger, steps: readonly QueueEntry[]): Promise<void> {
    const [{ rules }] = steps as [QueueEntry];
    await ledger.follow(rules);
    const readVersions = (): Promise<(LedgerVersion | undefined)[]> =>
      Promise.all(steps.map(({ recordAfter }) => ledger.read(recordAfter.name, recordAfter.version)));
    const versions = await readVersions();
    const unsentSteps = steps.filter((_, index) => versions[index] === undefined);
    if (unsentSteps.length > 0) {
      await ledger
        .send(
          rules,
          unsentSteps.map(({ approvedStep }) => approvedStep),
          signer,
        )
        .finally(() => markAsSent(unsentSteps));
    }
    let isAnyEarly = false;
    for (const [index, version] of (await readVersions()).entries()) {
      const entry = steps[index] as QueueEntry;
      const key = keyOf(rules.register, entry.applicationNumber);
      if (version?.state === "included" || queued.get(key) !== entry) continue;
      if (version === undefined) {
        if (await retryIfEarly(ledger, entry)) isAnyEarly = true;
        continue;
      }
      queued.delete(key);
      problems.delete(key);
      await onAccepted(rules.register, entry.applicationNumber);
    }
    if (steps.some(({ applicationNumber }) => queued.has(keyOf(rules.register, applicationNumber))))
      await sleep(isAnyEarly ? delaysMs.early : delaysMs.poll);
  }

  /** Asks why the ledger has not accepted a step. Only a step that may have come too early is sent again at once. */
  async function retryIfEarly(ledger: RegisterLedger, entry: QueueEntry): Promise<boolean> {
    const { applicationNumber, rules, approvedStep } = entry;
    const key = keyOf(rules.register, applicationNumber);
    const reason = await ledger.ask(rules, approvedStep, signer).finally(() => markAsSent([entry]));
    if (queued.get(key) !== entry) return false; // the step was decided again meanwhile
    if ((reason === undefined || reason === "NOTICE") && ++entry.earlyAttempts < maxEarlyAttempts) return true;
    queued.delete(key);
    problems.set(key, `The ledger does not take the step: ${reason ?? "it will be sent again"}.`);
    logger.error({ application: applicationNumber, reason }, "the ledger refuses a step that the rules allow");
    return false;
  }

  function markAsSent(steps: readonly QueueEntry[]): void {
    for (const { applicationNumber, rules } of steps) sentAt.set(keyOf(rules.register, applicationNumber), now());
  }

  /** Pauses; ends early when the notary stops. */
  function sleep(milliseconds: number): Promise<void> {
    return pause(milliseconds, { signal: abortController.signal, ref: false });
  }

  const sender = startOutbox({ takeDueItems: () => [listSendable()].filter((steps) => steps.length > 0) }, sendRound, {
    name: "sending steps to the ledger",
    backoffMs(err) {
      logger.error({ err }, "register steps are waiting for the ledger");
      return delaysMs.poll;
    },
  });
  return {
    add(step) {
      queued.set(keyOf(step.rules.register, step.applicationNumber), { ...step, earlyAttempts: 0 });
      sender.wake();
    },
    remove: (register, application) => void queued.delete(keyOf(register, application)),
    clear(register, application) {
      sentAt.delete(keyOf(register, application));
      problems.delete(keyOf(register, application));
    },
    start: sender.wake,
    setProblem(register, application, problem) {
      if (problem === undefined) problems.delete(keyOf(register, application));
      else problems.set(keyOf(register, application), problem);
    },
    earliestEndTime(register, application) {
      const key = keyOf(register, application);
      if (!problems.has(key) || queued.has(key)) return undefined;
      return (sentAt.get(key) ?? startedAt) + acceptanceWindowSeconds;
    },
    problemOf: (register, application) => problems.get(keyOf(register, application)),
    has: (register) => [...queued.values()].some(({ rules }) => rules.register === register),
    isSending: () => (sender.isBusy() || listSendable().length > 0) && !isPaused,
    async close() {
      abortController.abort();
      await sender.close();
    },
  };
}
