/**
 * Steps of registers that are on a ledger. Once the rules allow a step, the log records the application; only then does
 * the log's key sign the step, and it is sent to the ledger. A step is registered once it is final there. No other
 * progress is stored, so after a crash at any point the same queries resume the work, and nothing is done twice.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { encodeHex, isAttestryError, type Signer, sha256 } from "@attestry/core";
import {
  type Approval,
  type Decision,
  decide,
  type Hash,
  headOf,
  type LedgerRecord,
  ledgerName,
  ledgerRecord,
  ledgerStep,
  parseStep,
  type Question,
  type Rules,
  type Step,
  signApproval,
  stepHash,
} from "@attestry/core/register";
import { admissionSeconds, type LedgerVersion, type RegisterLedger, type SentStep } from "@attestry/ledger";
import type { Logger } from "pino";
import type { NotaryIssuer } from "../access/notary-issuer.ts";
import type { Notary } from "../notary.ts";
import { createAppliedSteps } from "./applied.ts";

/** The reason shown while a step waits for the ledger. */
export const awaitsLedger = "The ledger has not taken the step yet.";

type Registering = Extract<Decision, { decision: "register" }>;

export interface Asked {
  /** The number of the application. */
  readonly application: number;
  /** From `encodeStep`. */
  readonly step: Uint8Array;
  readonly approvals: readonly Approval[];
  /** The engine's input as of that time, on which it allowed the step. */
  question(now: number): Question | Promise<Question>;
}

/**
 * `underway`: the ledger may still accept it. `void`: it no longer can, because the record or the rules have changed;
 * decide the step again.
 */
export type SubmissionStatus = Taken | "underway" | "void";

export interface Taken {
  readonly decision: Registering;
  /** Including the log's own. */
  readonly approvals: readonly Approval[];
  readonly entered: number;
}

export interface RegisterLedgers {
  /** Uses that ledger for its register from now on. */
  use(register: string, ledger: RegisterLedger): void;
  of(register: string): RegisterLedger | undefined;
  /** Continues an application once its writes are durable. */
  wake(register: string, application: number): void;
  /**
   * Returns the step if it is final on the ledger, or else its status; sends it if necessary.
   * @throws as `NotaryIssuer.register`
   */
  take(asked: Asked): Promise<SubmissionStatus>;
  /**
   * As `take`, once the ledger uses newer rules: a step that it has not accepted is void.
   * @throws UNAVAILABLE_LEDGER
   */
  conclude(asked: Asked): Promise<Taken | "void">;
  /** Imports records into the ledger in their current state. @throws UNAVAILABLE_LEDGER, POLICY_LEDGER */
  adopt(rules: Rules, records: readonly LedgerRecord[]): Promise<void>;
  /** Announces a step on the ledger, if the step has a notice period for objections. */
  announce(rules: Rules, step: Step): void;
  /**
   * When an application in flight can be ended, in seconds of Unix time. Until then the ledger, which refuses it now,
   * could still accept it. Undefined until the ledger has refused it.
   */
  endsFrom(register: string, application: number): number | undefined;
  /** Why the ledger refuses an application, if it gave a reason. */
  problemOf(register: string, application: number): string | undefined;
  /** Whether steps of the register are in flight. */
  isBusy(register: string): boolean;
  /** Resolves once nothing is in flight, or after the given milliseconds. */
  idle(longest: number): Promise<void>;
  close(): Promise<void>;
}

export interface RegisterLedgersParts {
  readonly issuer: NotaryIssuer;
  readonly notary: Pick<Notary, "find">;
  /** Whether other notaries keep the same registers. */
  readonly isShared: boolean;
  /** The log's own key. */
  readonly signer: Signer;
  readonly logger: Logger;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** Called when the ledger has newer rules than the register; as `RegisterContext.renewRules`. */
  renewRules(register: string): Promise<void>;
  /** Re-evaluates an application once its earlier writes are durable. */
  onTaken(register: string, application: number): Promise<void>;
}

interface Waiting {
  readonly application: number;
  readonly rules: Rules;
  readonly sent: SentStep;
  readonly after: LedgerRecord;
  /** How often it was sent and came too early. */
  misses: number;
}

/** Seconds after which a sent step can no longer be accepted; a ledger's clock may differ by as much again. */
const openFor = 2 * admissionSeconds;

/**
 * Milliseconds to wait: between polls of a block that is not final, after a step came too early, and after a failure.
 */
const pause = { look: 200, early: 1000, failure: 5000 } as const;

/** The contract accepts no step before the time at which it was lodged, and its clock may be some seconds behind. */
const mostMisses = 10;

export function createRegisterLedgers(parts: RegisterLedgersParts): RegisterLedgers {
  const { signer, logger, now, onTaken, renewRules } = parts;
  const begun = now();
  const ledgers = new Map<string, RegisterLedger>();
  const waiting = new Map<string, Waiting>();
  const problems = new Map<string, string>();
  const applied = createAppliedSteps(parts);
  const sentAt = new Map<string, number>(); // by application: the last signature of the log for it, in seconds of Unix time
  const announced = new Set<Hash>();
  const stopping = new AbortController();
  let working: Promise<void> | undefined;
  let waking = 0;
  let isAway = false; // it will be tried again later
  const nameOf = (register: string, application: number): string => `${register} ${application}`;

  interface Looked extends Taken {
    readonly asked: Question;
    readonly after: LedgerRecord;
    /** The step that the ledger has at this position. */
    readonly found: LedgerVersion | undefined;
  }

  /**
   * The step as of its application time, and its state on the ledger; undefined if the rules would not have allowed it
   * then.
   */
  async function look({ step, approvals, question }: Asked, entered: number): Promise<Looked | undefined> {
    const asked = await question(entered);
    const decision = decide(asked);
    if (decision.decision !== "register") return undefined;
    const own = await signApproval(encodeHex(sha256(step)), signer);
    const after = ledgerRecord(asked.rules, decision.record);
    const found = await ledgers.get(asked.rules.register)?.read(after.name, after.version);
    return { decision, approvals: [...approvals, own], entered, asked, after, found };
  }

  function isTaken({ found, after }: Looked): boolean {
    return found?.state === "final" && found.head === headOf(after);
  }

  /** Sends all waiting steps, and polls until they are final. */
  async function work(): Promise<void> {
    while (waiting.size > 0 && !stopping.signal.aborted) {
      const byRegister = Map.groupBy([...waiting.values()], ({ rules }) => rules.register);
      for (const [register, steps] of byRegister) {
        const ledger = ledgers.get(register);
        if (ledger === undefined) continue;
        try {
          await sendAll(ledger, steps);
        } catch (error) {
          isAway = true;
          await recover(register, steps, error);
          isAway = false;
        }
      }
      if ([...byRegister.keys()].every((register) => !ledgers.has(register))) return;
    }
  }

  async function recover(register: string, steps: readonly Waiting[], error: unknown): Promise<void> {
    if (isAttestryError(error) && error.data["reason"] === "other-rules") {
      await renewRules(register);
      return rest(pause.look);
    }
    const message = isAttestryError(error) ? error.message : "The ledger request failed; see the server's log.";
    logger.warn({ err: error, register }, "register steps could not be sent to the ledger");
    for (const { application } of steps) problems.set(nameOf(register, application), message);
    await rest(pause.failure);
  }

  async function sendAll(ledger: RegisterLedger, steps: readonly Waiting[]): Promise<void> {
    const [{ rules }] = steps as [Waiting];
    await ledger.follow(rules);
    const find = (): Promise<(LedgerVersion | undefined)[]> =>
      Promise.all(steps.map(({ after }) => ledger.read(after.name, after.version)));
    const there = await find();
    const absent = steps.filter((_, at) => there[at] === undefined);
    if (absent.length > 0) {
      await ledger
        .send(rules, absent.map(({ sent }) => sent), signer) // biome-ignore format: one line
        .finally(() => noteSent(absent));
    }
    let isAnyEarly = false;
    for (const [at, found] of (await find()).entries()) {
      const one = steps[at] as Waiting;
      const key = nameOf(rules.register, one.application);
      if (found?.state === "included" || waiting.get(key) !== one) continue;
      if (found === undefined) {
        if (await keepIfEarly(ledger, one)) isAnyEarly = true;
        continue;
      }
      waiting.delete(key);
      problems.delete(key);
      await onTaken(rules.register, one.application);
    }
    if (steps.some(({ application }) => waiting.has(nameOf(rules.register, application))))
      await rest(isAnyEarly ? pause.early : pause.look);
  }

  /** Asks why the ledger has not accepted a step. Only one that may have come too early is sent again at once. */
  async function keepIfEarly(ledger: RegisterLedger, one: Waiting): Promise<boolean> {
    const { application, rules, sent } = one;
    const key = nameOf(rules.register, application);
    const reason = await ledger.ask(rules, sent, signer).finally(() => noteSent([one]));
    if (waiting.get(key) !== one) return false; // it was looked at anew meanwhile
    if ((reason === undefined || reason === "NOTICE") && ++one.misses < mostMisses) return true;
    waiting.delete(key);
    problems.set(key, `The ledger does not take the step: ${reason ?? "it will be sent again"}.`);
    logger.error({ application, reason }, "the ledger refuses a step that the rules allow");
    return false;
  }

  function noteSent(steps: readonly Waiting[]): void {
    for (const { application, rules } of steps) sentAt.set(nameOf(rules.register, application), now());
  }

  /** Ends early when the notary stops. */
  function rest(milliseconds: number): Promise<void> {
    return sleep(milliseconds, undefined, { signal: stopping.signal, ref: false }).catch(() => {});
  }

  function start(): void {
    working ??= work()
      .catch((error: unknown) => logger.error({ err: error }, "register steps are waiting for the ledger"))
      .finally(() => {
        working = undefined;
        const isMore = [...waiting.values()].some(({ rules }) => ledgers.has(rules.register));
        if (isMore && !stopping.signal.aborted) start(); // it came while the last look ended
      });
  }

  /** Clears the application's in-flight state. */
  function settled({ step, application }: Asked, { decision, approvals, entered }: Looked): Taken {
    const key = nameOf(parseStep(step).register, application);
    applied.forget(step);
    sentAt.delete(key);
    problems.delete(key);
    return { decision, approvals, entered };
  }

  return {
    use(register, ledger) {
      ledgers.set(register, ledger);
      start();
    },
    of: (register) => ledgers.get(register),
    wake(register, application) {
      waking += 1;
      onTaken(register, application)
        .catch((error: unknown) => logger.error({ err: error, application }, "a step is waiting for the ledger"))
        .finally(() => {
          waking -= 1;
        });
    },
    async take(asked) {
      const { application, step } = asked;
      const key = nameOf(parseStep(step).register, application);
      waiting.delete(key);
      problems.delete(key);
      const known = await applied.find(step);
      let looked = known && (await look(asked, known));
      if (!looked) {
        // The earlier decision was based on another record or other rules, and the log admitted the step only for
        // those.
        if (decide(await asked.question(now())).decision !== "register") return "void";
        looked = await look(asked, await applied.add(step));
      }
      if (looked === undefined) return "void";
      if (isTaken(looked)) return settled(asked, looked);
      const { asked: question, after, found, approvals } = looked;
      const { rules } = question;
      if (found?.state === "final") {
        // Another step came first. Once that is registered, this one is decided again.
        const message = "The ledger has another version of the record than the register. Run attestry audit.";
        problems.set(key, message);
        return "underway";
      }
      const sent: SentStep = { ...ledgerStep(question), step, approvals };
      waiting.set(key, { application, rules, sent, after, misses: 0 });
      start();
      return "underway";
    },
    async conclude(asked) {
      const known = await applied.find(asked.step);
      const looked = known && (await look(asked, known));
      waiting.delete(nameOf(parseStep(asked.step).register, asked.application));
      return looked && isTaken(looked) ? settled(asked, looked) : "void";
    },
    adopt: async (rules, records) => ledgers.get(rules.register)?.adopt(rules, records, signer),
    announce({ steps }, step) {
      const { register, record: number, name } = step;
      const ledger = ledgers.get(register);
      if (ledger === undefined || step.ledger === undefined || steps[name]?.notice === 0) return;
      const hash = stepHash(step);
      if (announced.has(hash)) return;
      announced.add(hash);
      ledger.announce(ledgerName({ register, number }), hash).catch((error: unknown) => {
        announced.delete(hash);
        logger.warn({ err: error }, "a notice could not be sent to the ledger");
      });
    },
    endsFrom(register, application) {
      const key = nameOf(register, application);
      if (!problems.has(key) || waiting.has(key)) return undefined;
      return (sentAt.get(key) ?? begun) + openFor;
    },
    problemOf: (register, application) => problems.get(nameOf(register, application)),
    isBusy: (register) => waking > 0 || [...waiting.values()].some(({ rules }) => rules.register === register),
    async idle(longest) {
      const end = Date.now() + longest;
      const isWorking = (): boolean => waking > 0 || (working !== undefined && ledgers.size > 0 && !isAway);
      while (isWorking() && Date.now() < end) await rest(20);
    },
    async close() {
      stopping.abort();
      await working;
    },
  };
}
