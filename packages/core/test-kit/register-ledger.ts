/**
 * Engines that ask a ledger, for the conformance suite. They simulate a compromised log that sends every step it can
 * build, so the ledger alone must refuse, with the same reason as the engine. The log withholds its signature only from
 * steps that wait for a reason in `priorityReasons`.
 */
import { encodeHex, sha256 } from "../src/index.ts";
import {
  type Application,
  type Approval,
  type Decision,
  embeddedEngine,
  encodeStep,
  entryNumber,
  headOf,
  type LedgerReason,
  type LedgerRecord,
  type LedgerStep,
  ledgerRecord,
  ledgerStep,
  liftedBy,
  liftsOf,
  NotTaken,
  partyOf,
  type RegisterEngine,
  type Rules,
  signApproval,
  stepHash,
  takeStep,
} from "../src/register/index.ts";
import { party, signer } from "./register-people.ts";

/** A ledger as the suite drives it. */
export interface PlayedLedger {
  readonly name: string;
  /** Imports a record unchanged. */
  adopt(rules: Rules, record: LedgerRecord): Promise<void>;
  /** Announces a step that has a notice period for objections. */
  announce(record: LedgerRecord["name"], step: string, now: number): Promise<void>;
  /** Why the ledger refuses the step; undefined if it accepts it. */
  take(sent: PlayedStep): Promise<LedgerReason | undefined>;
  headOf(record: LedgerRecord["name"], version: number): Promise<string | undefined>;
}

export interface PlayedStep extends LedgerStep {
  readonly rules: Rules;
  /** The step, encoded by `encodeStep`. */
  readonly step: Uint8Array;
  readonly approvals: readonly Approval[];
  readonly now: number;
}

/** The log whose key authorizes steps on the ledger. */
export const logName = "the log";

/** Reasons about priority, which only the log decides. */
const priorityReasons: readonly string[] = ["EARLIER", "RESERVED", "OBJECTION"];
/** A ledger does not distinguish an application by an outsider from one with too few approvals. */
const strangers: readonly string[] = ["STRANGER", "OWN_REQUEST"];
const unsigned: readonly string[] = ["APPROVALS", "RESTRICTED", "LAPSED"];

export function ledgerEngine(ledger: PlayedLedger): RegisterEngine {
  const announced = new Set<string>();
  return {
    name: ledger.name,
    async decide(application) {
      const decision = await embeddedEngine.decide(application);
      const { rules, step, now } = application;
      const sent = await prepare(application);
      if (sent === undefined) return decision;
      const [own] = sent.change.after as [LedgerRecord];
      if (step.ledger === undefined) {
        if (decision.decision === "register") await ledger.adopt(rules, ledgerRecord(rules, decision.record));
        return decision;
      }
      const hash = stepHash(step);
      if (rules.steps[step.name]?.notice !== 0 && !announced.has(hash)) await ledger.announce(own.name, hash, now);
      announced.add(hash);
      const reason = reasonOf(decision);
      const isPriority = priorityReasons.includes(reason);
      const log = isPriority ? [] : [await signApproval(hash, signer(logName))];
      const answer = await ledger.take({ ...sent, approvals: [...application.approvals, ...log] });
      const isSame = strangers.includes(reason)
        ? unsigned.includes(answer ?? "")
        : answer === (isPriority ? "LOG" : reason || undefined);
      if (!isSame)
        throw new Error(`${ledger.name} says ${answer ?? "yes"} to "${step.name}", the engine ${reason || "yes"}`);
      if (decision.decision === "register") await checkHeads(ledger, rules, decision);
      return decision;
    },
  };
}

async function prepare(application: Application): Promise<PlayedStep | undefined> {
  const { rules, step, now, approvals, orders: _, ...question } = application;
  try {
    const signed = approvals.map(({ key }) => partyOf(key));
    const sent = ledgerStep({ ...question, rules, step, now, approvals: signed });
    return { ...sent, rules, step: encodeStep(step), approvals, now };
  } catch (error) {
    if (error instanceof Error && error.name === "Refused") return undefined;
    throw error;
  }
}

function reasonOf(decision: Decision): string {
  return decision.decision === "register" ? "" : decision.reason;
}

async function checkHeads(
  ledger: PlayedLedger,
  rules: Rules,
  { record, others }: Extract<Decision, { decision: "register" }>,
): Promise<void> {
  for (const after of [record, ...others].map((one) => ledgerRecord(rules, one))) {
    const head = await ledger.headOf(after.name, after.version);
    if (head !== headOf(after)) throw new Error(`${ledger.name} has another version ${after.version} than the log`);
  }
}

/** A ledger that runs this package's own `takeStep`. */
export function createTwin(): PlayedLedger {
  const heads = new Map<string, string>();
  const announced = new Map<string, number>();
  const put = (record: LedgerRecord): void => void heads.set(`${record.name} ${record.version}`, headOf(record));
  const read = (name: string, version: number): string | undefined => heads.get(`${name} ${version}`);
  return {
    name: "the ledger's twin",
    adopt: async (_, record) => put(record),
    announce: async (record, step, now) => void announced.set(`${record} ${step}`, now),
    async take({ rules, before, change, dropped, step: bytes, approvals, now }) {
      const step = encodeHex(sha256(bytes));
      const isKnown = (one: LedgerRecord): boolean =>
        read(one.name, one.version) === headOf(one) && read(one.name, one.version + 1) === undefined;
      if (!before.every(isKnown)) return "VERSION";
      const signed = approvals.map(({ key }) => partyOf(key));
      const [own] = change.after as [LedgerRecord];
      const lifts = liftedBy(liftsOf(approvals), rules).map(entryNumber);
      const about = { rules, log: party(logName), before, change, dropped, lifts, step, signed, now };
      try {
        const after = takeStep({ ...about, announced: announced.get(`${own.name} ${step}`) });
        if (after.some(({ name, version }) => version === 1 && read(name, version) !== undefined)) return "NUMBER";
        for (const record of after) put(record);
        return undefined;
      } catch (error) {
        if (error instanceof NotTaken) return error.reason;
        throw error;
      }
    },
    headOf: async (name, version) => read(name, version),
  };
}
