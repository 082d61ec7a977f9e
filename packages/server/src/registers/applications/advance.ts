/** Decides an application by the rules, and acts on the decision: it waits, is refused, goes to the ledger, or is registered. */
import { encodeHex, sha256 } from "@attestry/core";
import type { ApplicationState } from "@attestry/core/client";
import {
  type Decision,
  encodeRegisteredStep,
  parseStep,
  type Question,
  type RecordState,
  type Rules,
  readApproval,
  recordsOf,
  type Step,
  signApproval,
  writeApproval,
} from "@attestry/core/register";
import { type Asked, awaitsLedger, type Taken } from "../ledger/ledgers.ts";
import { lockKeysOf, type RegisterContext } from "../state/context.ts";
import type { Application, KeptApproval, Secret } from "../store.ts";
import { signedBy } from "./approvals.ts";
import { followCourt } from "./court-steps.ts";
import { isDecided, outlookOf, stateOf } from "./describe.ts";
import { createEvaluator, isUnsigned } from "./evaluator.ts";
import { ordersBehind } from "./orders-in-force.ts";

/**
 * Re-evaluates waiting applications, of the register or of some records: time limits expire, and earlier applications
 * may have been decided.
 */
export async function reconsider(
  context: RegisterContext,
  register: string,
  records?: readonly string[],
): Promise<void> {
  for (const { number } of await context.store.listWaiting(register, records)) {
    const application = await context.store.readApplication(register, number);
    if (application?.state === "waiting") await advance(context, application);
  }
}

/** Others may have waited for a step that is decided now. */
export async function reconsiderAfter(context: RegisterContext, step: Step): Promise<void> {
  // On a ledger others may have waited for the same land, too.
  const opensLand = step.ledger !== undefined && lockKeysOf(step) === undefined;
  await reconsider(context, step.register, opensLand ? undefined : recordsOf(step));
}

/** Evaluates the application now and acts on the result. Only within `RegisterContext.inTurn`. */
export async function advance(context: RegisterContext, application: Application): Promise<ApplicationState> {
  const state = await advanceAlone(context, application);
  if (isDecided(state)) await reconsiderAfter(context, parseStep(application.step));
  return state;
}

/**
 * As `advance`, but skips the applications that waited for it: for a turn that covers only this application's records.
 */
export async function advanceAlone(context: RegisterContext, application: Application): Promise<ApplicationState> {
  const { register, number, step: bytes } = application;
  const { rules } = context.rules.current(register);
  const step = parseStep(bytes);
  if (application.reason === awaitsLedger) {
    const status = await context.ledgers.take(askLedger(context, rules, application));
    if (status === "underway") return stateOf(application);
    if (status !== "void") return enter(context, rules, application, status);
  }
  const { approvals, decision, entered } = await decide(context, rules, application);
  if (decision.decision === "register") {
    if (step.ledger === undefined) {
      const taken = { decision, approvals: approvals.map(readApproval), entered };
      return enter(context, rules, { ...application, approvals }, taken);
    }
    const underway: Application = { ...application, approvals, state: "waiting", reason: awaitsLedger };
    await context.store.putApplication(underway);
    context.ledgers.wake(register, number); // nothing leaves before the approvals are stored
    return stateOf(underway);
  }
  if (decision.decision === "wait") context.ledgers.announce(rules, step);
  const isOver = decision.decision === "refuse" && !isUnsigned(decision);
  const state = isOver ? "refused" : decision.decision === "wait" ? "waiting" : "received";
  const decided: Application = { ...application, state, reason: decision.message };
  await context.store.putApplication(decided);
  return { ...stateOf(decided), ...outlookOf(decision) };
}

/** Registers the step in the log, with any steps that a court's step entails. Only within `RegisterContext.inTurn`. */
async function enter(
  context: RegisterContext,
  rules: Rules,
  application: Application,
  taken: Taken,
): Promise<ApplicationState> {
  const { register, number, step: bytes } = application;
  const step = parseStep(bytes);
  const { decision, approvals: signed, entered } = taken;
  const after = [decision.record, ...decision.others];
  const orders = await ordersBehind(context.store, step);
  const body = encodeRegisteredStep({ step: bytes, approvals: signed, orders, entered });
  await context.store.putApplication({ ...application, state: "waiting" });
  if (decision.others.length > 0) await passOnFollows(context, step, decision.others);
  const followed = await followCourt(context, { bytes, approvals: signed, after: decision.record });
  const events = [
    { kind: "step" as const, register, number, body, after },
    ...followed.flatMap(({ event }) => event ?? []),
  ];
  await context.logWriter.record(events, await carryNames(context, rules, step));
  for (const one of followed) await reconsider(context, one.register, [one.number]);
  return stateOf({ ...application, state: "registered", reason: followed.map(({ message }) => message).join(" ") });
}

/**
 * For a ledger that has newer rules than the register: registers the steps that it accepted under the old rules before
 * the new ones take effect here. All other steps in flight are decided under the new rules. Only within
 * `RegisterContext.inTurn`.
 */
export async function concludeSent(context: RegisterContext, register: string): Promise<void> {
  const { rules } = context.rules.current(register);
  for (const { number } of await context.store.listWaiting(register)) {
    const application = await context.store.readApplication(register, number);
    if (application?.state !== "waiting" || application.reason !== awaitsLedger) continue;
    const taken = await context.ledgers.conclude(askLedger(context, rules, application));
    if (taken !== "void") await enter(context, rules, application, taken);
    else await context.store.putApplication({ ...application, reason: "The rules of the register have changed." });
  }
}

/** The followers of a title that is split or merged also follow its successors. */
function passOnFollows(
  { store }: RegisterContext,
  { register, record }: Step,
  others: readonly RecordState[],
): Promise<void> {
  const isNew = ({ version }: RecordState): boolean => version === 1;
  const numbers = (records: readonly RecordState[]): string[] => records.map(({ number }) => number);
  return store.passOnFollows(
    register,
    [record, ...numbers(others.filter((one) => !isNew(one)))],
    numbers(others.filter(isNew)),
  );
}

interface Decided {
  readonly approvals: readonly KeptApproval[];
  readonly decision: Decision;
  readonly entered: number;
}

/** The notary approves if the rules accept its approval and nothing else is missing. */
async function decide(
  context: RegisterContext,
  rules: Rules,
  { step: bytes, approvals }: Application,
): Promise<Decided> {
  const entered = context.now();
  const step = parseStep(bytes);
  const signed = signedBy(approvals);
  const evaluator = createEvaluator({ ...context, now: () => entered }, rules);
  const decision = await evaluator.ask(step, signed);
  const isForKeeper = decision.decision === "wait" && decision.missing.some(({ as }) => as === "keeper");
  if (!isForKeeper) return { approvals, decision, entered };
  const withOwn = await evaluator.ask(step, { ...signed, approvals: [...signed.approvals, context.notaryParty] });
  if (withOwn.decision !== "register") return { approvals, decision, entered };
  return { approvals: [...approvals, await approveAsNotary(context, bytes)], decision: withOwn, entered };
}

function askLedger(context: RegisterContext, rules: Rules, { number, step: bytes, approvals }: Application): Asked {
  const step = parseStep(bytes);
  const question = (now: number): Promise<Question> =>
    createEvaluator({ ...context, now: () => now }, rules).question(step, signedBy(approvals), true);
  return { application: number, step: bytes, approvals: approvals.map(readApproval), question };
}

export async function approveAsNotary({ issuer }: RegisterContext, step: Uint8Array): Promise<KeptApproval> {
  return writeApproval(await signApproval(encodeHex(sha256(step)), issuer.signer));
}

/** When a key replaces a name, the name is kept. */
async function carryNames(context: RegisterContext, rules: Rules, { name, change }: Step): Promise<Secret[]> {
  if (rules.steps[name]?.replaces !== true) return [];
  const secrets = await context.secrets();
  const opened = await secrets.open(change.flatMap((one) => (one.verb === "move" ? [one.from.party] : [])));
  return change.flatMap((one) => {
    const known = one.verb === "move" ? opened(one.from.party)?.value : undefined;
    return one.verb === "move" && known !== undefined ? [secrets.sealName(one.to.party, known)] : [];
  });
}
