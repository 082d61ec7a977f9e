/**
 * A ledger's decision on a step: the logic of `AttestryRegister.sol`, for ledgers that run TypeScript. It does not
 * check names, land, links or priority. The log decides those, and its key must sign each step too.
 */

import { secondsPerDay } from "../../text/units.ts";
import type { LedgerChange } from "../ledger/ledger-change.ts";
import { type LedgerEntry, type LedgerRecord, maxDenominator, nobody } from "../ledger/ledger-record.ts";
import { maxLedgerWaitSeconds, nextLedgerVersion } from "../ledger/ledger-version.ts";
import type { Hash, RegisterParty } from "../record-state.ts";
import type { Rules, StepRule } from "../register-rules.ts";
import type { Step } from "../register-step.ts";
import { type ApprovalContext, createApprovalContext, findMissingApprovals } from "../required-approvals.ts";
import { findBlockingEntries } from "../step-priority.ts";
import { checkLedgerChangeAllowed } from "./check-ledger-change.ts";
import { toStepOutcome } from "./ledger-outcome.ts";
import { NotTaken } from "./ledger-rejection.ts";

export interface LedgerStepContext {
  readonly rules: Rules;
  /** The log's key, as a party. It must sign each step too. */
  readonly log: RegisterParty;
  /** The records as stored on the ledger: the step's own, if it exists, and others that the step closes. */
  readonly before: readonly LedgerRecord[];
  readonly change: LedgerChange;
  /**
   * Blocking entries that have expired or were used by their beneficiaries. The log signs this list for these records
   * and this step: if the sender could choose it, anybody could make log and ledger diverge.
   */
  readonly dropped: readonly bigint[];
  /** Blocking entries that a court's signature lifts for this step. */
  readonly lifts?: readonly bigint[] | undefined;
  /** The step as signed. */
  readonly step: Hash;
  readonly signed: readonly RegisterParty[];
  /** The ledger's time, in seconds of Unix time. */
  readonly now: number;
  /** When the step was announced to the ledger; for steps with a notice period. */
  readonly announced?: number | undefined;
}

/**
 * The records' next versions. The caller must refuse a first version of a record that the ledger already has.
 * @throws NotTaken
 */
export function takeStep(context: LedgerStepContext): LedgerRecord[] {
  const { rules, change, signed, now, log } = context;
  const rule = Object.values(rules.steps)[change.step];
  if (change.rules !== rules.terms) throw new NotTaken("RULES");
  if (rule === undefined) throw new NotTaken("STEP");
  if (!signed.includes(log)) throw new NotTaken("LOG");
  checkStates(context, rule);
  const after = change.after.map((_, index) => completeRecord(context, index));
  for (const record of after) checkShares(record, rules);
  const { dropped } = context; // expired or used entries are no loss to their holders
  const before = context.before.map((record) => ({
    ...record,
    stops: record.stops.filter(({ id }) => !dropped.includes(id)),
  }));
  checkLedgerChangeAllowed({ ...context, before }, rule, after);
  const baseContext = createApprovalContext(
    { rules, rule, ...toStepAndOutcome({ ...context, before }, after) },
    signed,
    [],
    now,
  );
  const lifts = (context.lifts ?? []).flatMap((id) => [`right ${id}`, `stop ${id}`]);
  const approvalContext = { ...baseContext, liftedEntryIds: baseContext.isOrdered ? lifts : [] };
  const isStopped = findBlockingEntries(approvalContext).length > 0;
  const lacksApprovals = isStopped || findMissingApprovals(approvalContext).length > 0;
  if (now > change.lapse + (lacksApprovals ? 0 : maxLedgerWaitSeconds)) throw new NotTaken("LAPSED");
  if (lacksApprovals) throw new NotTaken(isStopped ? "RESTRICTED" : "APPROVALS");
  const { announced = Number.POSITIVE_INFINITY } = context;
  if (now < change.notice || (rule.notice > 0 && now < announced + rule.notice * secondsPerDay))
    throw new NotTaken("NOTICE");
  return after;
}

function checkStates({ rules, before, change }: LedgerStepContext, { from, to, opens }: StepRule): void {
  const { keeps, replaced } = change;
  const stateNumberOf = (state: string | undefined): number => rules.states.indexOf(state ?? "") + 1;
  if (before.length === 0 && !from.includes("none")) throw new NotTaken("RECORD");
  for (const [index, { name, made, state }] of before.entries()) {
    const next = change.after[index];
    if (next?.name !== name || next.made !== made) throw new NotTaken("VERSION");
    if (!from.includes(rules.states[state - 1] ?? "")) throw new NotTaken("STATE");
    if (next.state !== (to === undefined ? state : stateNumberOf(to))) throw new NotTaken("CHANGE");
  }
  const newRecords = change.after.slice(before.length);
  const [firstNewRecord] = newRecords;
  const opened = before.length === 0 ? newRecords.slice(1) : newRecords;
  if (before.length === 0 && firstNewRecord?.state !== stateNumberOf(to)) throw new NotTaken("CHANGE");
  if (opened.some(({ state }) => opens === undefined || state !== stateNumberOf(opens))) throw new NotTaken("CHANGE");
  if (before.length > 1 && opened.length === 0) throw new NotTaken("CHANGE");
  if (keeps && ((to ?? opens) !== undefined || replaced !== nobody)) throw new NotTaken("CHANGE");
}

function toStepAndOutcome(
  { rules, before, change, now }: LedgerStepContext,
  after: readonly LedgerRecord[],
): Pick<ApprovalContext, "step" | "outcome"> {
  const outcome = toStepOutcome(rules, before, after, now);
  const step: Step = {
    register: rules.register,
    rules: rules.hash,
    record: outcome.record.number,
    version: before[0]?.version ?? 0,
    name: Object.keys(rules.steps)[change.step] ?? "",
    change: [],
    instruments: [],
    applicant: change.applicant,
    at: { number: 0, time: 0 },
  };
  return { step, outcome };
}

/** Fills in the fields that the ledger sets. */
function completeRecord({ rules, before, change, dropped, step, now }: LedgerStepContext, index: number): LedgerRecord {
  const after = change.after[index] as LedgerRecord;
  const old = before[index];
  const next = nextLedgerVersion(old, step, change.keeps);
  if (old === undefined) return { ...after, ...next };
  const isDropped = ({ id, until, kind }: LedgerEntry): boolean => {
    if (!dropped.includes(id)) return false;
    if ((until > 0 && until <= now) || entryRuleOf(rules, kind)?.reserves !== undefined) return true;
    throw new NotTaken("ENTRY");
  };
  const keptStops = old.stops.filter((entry) => !isDropped(entry) && !(index === 0 && change.ended.includes(entry.id)));
  const stops = keptStops.map((entry) =>
    entry.party === change.replaced && entry.party !== nobody ? { ...entry, party: change.applicant } : entry,
  );
  return { ...after, ...next, stops: [...stops, ...after.stops] };
}

function entryRuleOf({ entries }: Rules, kind: number): Rules["entries"][string] | undefined {
  return Object.values(entries)[kind];
}

function checkShares({ holders, whole, state }: LedgerRecord, { held, states }: Rules): void {
  if (holders.some(({ party }, index) => party <= (holders[index - 1]?.party ?? nobody))) throw new NotTaken("PARTY");
  // Shares are compared by cross-multiplying, so a denominator of 0 could hide a change of shares.
  if (whole <= 0n || whole >= maxDenominator || holders.some(({ parts }) => parts <= 0n)) throw new NotTaken("SHARES");
  const needsNoHolders = holders.length === 0 && !held.includes(states[state - 1] ?? "");
  if (!needsNoHolders && holders.reduce((sum, { parts }) => sum + parts, 0n) !== whole) throw new NotTaken("SHARES");
}
