/**
 * Steps of registers that are on a ledger. Once the rules allow a step, the log records the application; only then does
 * the log's key sign the step, and it is sent to the ledger. A step is registered once it is final there. No other
 * progress is stored, so after a crash at any point the same queries resume the work, and nothing is done twice.
 */

import { encodeHex, sha256 } from "@attestry/core";
import type { LedgerWait } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import {
  type Approval,
  type Decision,
  type DecisionInput,
  decide,
  type Hash,
  headOf,
  isSameAddress,
  type LedgerRecord,
  ledgerName,
  ledgerRecord,
  ledgerStep,
  logSubjectOf,
  type Rules,
  type Step,
  signApproval,
  stepHash,
} from "@attestry/core/register";
import { backOff, retry } from "@attestry/core/retry";
import type { ApprovedStep, LedgerVersion, RegisterLedger } from "@attestry/ledger";
import { type AdmissionLogDeps, createAdmissionLog, type EncodedStep } from "./admissions.ts";
import { createLedgerQueue, type LedgerQueue, type LedgerQueueDeps } from "./ledger-queue.ts";
import { createLedgerWaits, type WaitingRules } from "./ledger-waits.ts";

const maxRetryDelayMs = 60_000;

type RegisterDecision = Extract<Decision, { decision: "register" }>;

export interface LedgerStepRequest extends EncodedStep {
  /** The number of the application. */
  readonly applicationNumber: number;
  readonly approvals: readonly Approval[];
  /** Builds the engine's input for this application as of the given time. */
  buildInput(now: number): DecisionInput | Promise<DecisionInput>;
}

/**
 * `underway`: the ledger may still accept the step. `void`: the ledger no longer can, because the record or the rules
 * have changed; decide the step again.
 */
export type SubmissionStatus = AcceptedStep | "underway" | "void";

export interface AcceptedStep {
  readonly decision: RegisterDecision;
  /** The parties' approvals, and the one by the log's key. */
  readonly approvals: readonly Approval[];
  readonly enteredAt: number;
}

export interface RegisterLedgers extends Pick<LedgerQueue, "earliestEndTime" | "problemOf"> {
  /** Uses that ledger for its register from now on. */
  setLedger(register: string, ledger: RegisterLedger): void;
  ledgerOf(register: string): RegisterLedger | undefined;
  /** The rules that wait for the ledger's other members, as it has last answered. */
  waitOf(register: string): WaitingRules | undefined;
  listWaits(): WaitingRules[];
  /** Asks the ledger for which members these rules wait. */
  readWait(rules: Rules): Promise<LedgerWait | undefined>;
  /** Continues an application once its writes are durable. */
  wake(register: string, application: number): void;
  /**
   * Returns the step if it is final on the ledger, or else its status; sends it if necessary.
   * @throws as `NotaryIssuer.register`
   */
  submit(request: LedgerStepRequest): Promise<SubmissionStatus>;
  /**
   * Replaces `submit` once the ledger uses newer rules: returns the step if the ledger accepted it, or else "void".
   * @throws UNAVAILABLE_LEDGER
   */
  resolveUnderOldRules(request: LedgerStepRequest): Promise<AcceptedStep | "void">;
  /** Imports records into the ledger in their current state. @throws UNAVAILABLE_LEDGER, POLICY_LEDGER */
  backfill(rules: Rules, records: readonly LedgerRecord[]): Promise<void>;
  /** Announces a step on the ledger, if the step has a notice period for objections. */
  announceNotice(rules: Rules, step: Step): void;
  /** Whether the ledger has accepted another step instead of that application's. */
  isPreempted(register: string, application: number): boolean;
  /** Whether steps of the register are in flight. */
  isBusy(register: string): boolean;
  /** Resolves once nothing is in flight, or after the given milliseconds. */
  idle(timeoutMs: number): Promise<void>;
  close(): Promise<void>;
}

export function createRegisterLedgers(deps: LedgerQueueDeps & AdmissionLogDeps): RegisterLedgers {
  const { signer, logger, now, onAccepted } = deps;
  const ledgers = new Map<string, RegisterLedger>();
  const queue = createLedgerQueue(ledgers, deps);
  const admissions = createAdmissionLog(deps);
  const waits = createLedgerWaits();
  const announced = new Set<Hash>();
  const preempted = new Set<string>();
  const abortController = new AbortController();
  let runningCallbacks = 0;

  interface InspectedStep extends AcceptedStep {
    readonly input: DecisionInput;
    readonly recordAfter: LedgerRecord;
    /** The record version that this step would create, as the ledger has it; undefined if it does not. */
    readonly ledgerVersion: LedgerVersion | undefined;
  }

  /**
   * Decides the step as of the time of its application, and reads its state on the ledger. Undefined if the rules would
   * not have allowed it then.
   */
  async function inspectStep(
    { bytes, approvals, buildInput }: LedgerStepRequest,
    enteredAt: number,
  ): Promise<InspectedStep | undefined> {
    const input = await buildInput(enteredAt);
    const decision = decide(input);
    if (decision.decision !== "register") return undefined;
    const logApproval = await signApproval(encodeHex(sha256(bytes)), signer);
    const recordAfter = ledgerRecord(input.rules, decision.record);
    const ledgerVersion = await ledgers.get(input.rules.register)?.read(recordAfter.name, recordAfter.version);
    return { decision, approvals: [...approvals, logApproval], enteredAt, input, recordAfter, ledgerVersion };
  }

  function isAccepted({ ledgerVersion, recordAfter }: InspectedStep): boolean {
    return ledgerVersion?.state === "final" && ledgerVersion.head === headOf(recordAfter);
  }

  /** Clears the application's in-flight state. */
  function finishAccepted(request: LedgerStepRequest, { decision, approvals, enteredAt }: InspectedStep): AcceptedStep {
    admissions.evict(request);
    queue.clear(request.step.register, request.applicationNumber);
    return { decision, approvals, enteredAt };
  }

  return {
    setLedger(register, ledger) {
      ledgers.set(register, waits.watch(ledger));
      queue.start();
    },
    ledgerOf: (register) => ledgers.get(register),
    waitOf: waits.get,
    listWaits: waits.list,
    async readWait(rules) {
      const ledger = ledgers.get(rules.register);
      return ledger && isSameAddress(ledger.address, rules.ledger) ? waits.refresh(ledger, rules) : undefined;
    },
    wake(register, application) {
      runningCallbacks += 1;
      onAccepted(register, application)
        .catch((error: unknown) => logger.error({ err: error, application }, "a step is waiting for the ledger"))
        .finally(() => {
          runningCallbacks -= 1;
        });
    },
    async submit(request) {
      const { applicationNumber, step, bytes } = request;
      const { register } = step;
      queue.remove(register, applicationNumber);
      queue.setProblem(register, applicationNumber, undefined);
      preempted.delete(`${register} ${applicationNumber}`);
      const admittedAt = await admissions.findTime(request);
      let inspected = admittedAt && (await inspectStep(request, admittedAt));
      if (!inspected) {
        // The log has no application for the step yet, or one from a time at which the current record and rules would
        // not have allowed it. So the step is decided as of now, and recorded anew.
        const input = await request.buildInput(now());
        if (decide(input).decision !== "register") return "void";
        inspected = await inspectStep(request, await admissions.add(request, logSubjectOf(input.rules, step.record)));
      }
      if (inspected === undefined) return "void";
      if (isAccepted(inspected)) return finishAccepted(request, inspected);
      const { input, recordAfter, ledgerVersion, approvals } = inspected;
      const { rules } = input;
      if (ledgerVersion?.state === "final") {
        // The ledger accepted another step for this version. Once that step is registered, ours is decided again.
        const message =
          "The ledger has another version of the record than this notary. Its operator runs attestry doctor.";
        preempted.add(`${register} ${applicationNumber}`);
        queue.setProblem(register, applicationNumber, message);
        return "underway";
      }
      const approvedStep: ApprovedStep = { ...ledgerStep(input), step: bytes, approvals };
      queue.add({ applicationNumber, rules, approvedStep, recordAfter });
      return "underway";
    },
    async resolveUnderOldRules(request) {
      const admittedAt = await admissions.findTime(request);
      const inspected = admittedAt && (await inspectStep(request, admittedAt));
      queue.remove(request.step.register, request.applicationNumber);
      return inspected && isAccepted(inspected) ? finishAccepted(request, inspected) : "void";
    },
    backfill: async (rules, records) => ledgers.get(rules.register)?.adopt(rules, records, signer),
    announceNotice({ steps }, step) {
      const { register, record: number, name } = step;
      const ledger = ledgers.get(register);
      if (ledger === undefined || step.ledger === undefined || steps[name]?.notice === 0) return;
      const hash = stepHash(step);
      if (announced.has(hash)) return;
      announced.add(hash);
      const delayAfterError = (error: unknown, failures: number): number => {
        logger.warn({ err: error }, "a notice could not be sent to the ledger");
        return backOff(failures, 1000, maxRetryDelayMs);
      };
      const retryOptions = { ref: false, signal: abortController.signal };
      // harmless: tried again; `retry` throws only when the notary stops, and the next start announces the step.
      retry(() => ledger.announce(ledgerName({ register, number }), hash), delayAfterError, retryOptions).catch(
        () => {},
      );
    },
    earliestEndTime: queue.earliestEndTime,
    problemOf: queue.problemOf,
    isPreempted: (register, application) => preempted.has(`${register} ${application}`),
    isBusy: (register) => runningCallbacks > 0 || queue.has(register),
    async idle(timeoutMs) {
      await waitFor(async () => runningCallbacks === 0 && !queue.isSending(), timeoutMs, 20);
    },
    close() {
      abortController.abort();
      return queue.close();
    },
  };
}
