/**
 * Applications: requests for a step. An application is numbered on arrival, collects the signatures that the rules
 * require, and is registered with the last one. Signers need no account: the signature identifies them.
 */
import { AttestryError, decodeBase64Url, encodeHex, sha256 } from "@attestry/core";
import type { ApplicationState, RegisterValue } from "@attestry/core/client";
import {
  checkApprovals,
  commitStep,
  encodeStep,
  type Hash,
  parseStep,
  partiesOf as partiesOn,
  readApproval,
  recordsOf,
  type Step,
} from "@attestry/core/register";
import { isoTime } from "../../system/iso-time.ts";
import { awaitsLedger } from "../ledger/ledgers.ts";
import type { RegisterContext } from "../state/context.ts";
import type { Application, KeptApproval, Secret } from "../store.ts";
import { advance, advanceAlone, approveAsNotary, reconsiderAfter } from "./advance.ts";
import { partiesOf } from "./approvals.ts";
import { checkNamed } from "./court-steps.ts";
import { isDecided, outlookOf, stateOf } from "./describe.ts";
import { createEvaluator, isUnsigned } from "./evaluator.ts";

/** Seconds that an unsigned application is kept. */
const longestUnsigned = 24 * 3600;
/** Milliseconds that the last signer waits for the ledger; after that the application is reported as in progress. */
const longestWait = 3000;
/** Maximum signatures per application. */
const maxApprovals = 64;

/**
 * Accepts and numbers an application; the applicant signs the returned step.
 * @param draft a step from `encodeStep`; its arrival is filled in here
 * @param values the values behind its hashes; stored encrypted
 * @throws MALFORMED_STEP, NOT_FOUND for an unknown register, or an unknown record in a court order
 */
export async function lodge(
  context: RegisterContext,
  register: string,
  draft: Uint8Array,
  values: readonly RegisterValue[],
): Promise<ApplicationState> {
  const step = parseStep(draft);
  if (step.register !== register)
    throw new AttestryError("MALFORMED_STEP", `The step is for the register "${step.register}".`);
  await checkNamed(context, step);
  if (!context.rules.isBegun(register)) await context.inTurn(() => context.rules.begin(register));
  return context.inTurn(() => receive(context, step, values), step);
}

/**
 * The notary applies for a step and signs it on behalf of the court that ordered it. Only within
 * `RegisterContext.inTurn`.
 */
export async function applyAsNotary(
  context: RegisterContext,
  draft: Step,
  values: readonly RegisterValue[],
): Promise<ApplicationState> {
  const lodged = await receive(context, { ...draft, applicant: context.notaryParty }, values);
  if (lodged.state === "refused") return lodged;
  const application = await findOpen(context, draft.register, lodged.application);
  return advance(context, { ...application, approvals: [await approveAsNotary(context, application.step)] });
}

/** What could never be registered is refused at once. */
async function receive(
  context: RegisterContext,
  draft: Step,
  values: readonly RegisterValue[],
): Promise<ApplicationState> {
  const { store, now } = context;
  const { register, record } = draft;
  const secrets = await sealValues(context, draft, values);
  const evaluator = createEvaluator(context, context.rules.current(register).rules);
  await evaluator.expect(recordsOf(draft));
  return context.inOrder(register, async () => {
    const at = { number: (await store.lastNumber(register)) + 1, time: now() };
    const step = commitStep(await evaluator.question({ ...draft, at }, []));
    const about = { register, ...at, record, step: encodeStep(step), approvals: [] };
    const decision = await evaluator.decide(step, []);
    if (decision.decision === "refuse" && !isUnsigned(decision))
      return { ...stateOf({ ...about, state: "refused", reason: decision.message }), ...outlookOf(decision) };
    await store.dropReceived(now() - longestUnsigned); // after its number is taken: none is given twice
    const application: Application = { ...about, state: "received", reason: "Nobody has signed it yet." };
    await store.putApplication(application, secrets);
    return stateOf(application);
  });
}

/** Only values whose hashes are in the step are kept: the step is what everybody signs. */
async function sealValues(context: RegisterContext, step: Step, values: readonly RegisterValue[]): Promise<Secret[]> {
  if (values.length === 0) return [];
  const secrets = await context.secrets();
  const text = JSON.stringify(step.change);
  const kept = values.map(({ salt, field, value }): [Hash, Secret] => {
    const { digest, secret } = secrets.keep({ salt: decodeBase64Url(salt), field, value });
    if (text.includes(digest)) return [digest, secret];
    throw new AttestryError("MALFORMED_STEP", `The step has no hash of the value supplied for "${field}".`);
  });
  return [...new Map(kept).values()]; // each once
}

/** @throws VERIFY_SIGNATURE, MALFORMED_KEY, NOT_FOUND, CONFLICT_EXISTS when it is already decided */
export async function approve(
  context: RegisterContext,
  register: string,
  number: number,
  given: KeptApproval,
): Promise<ApplicationState> {
  const { step: bytes } = await findOpen(context, register, number);
  const { rules } = context.rules.current(register);
  const approval = readApproval(given);
  await checkApprovals(encodeHex(sha256(bytes)), [approval], rules.page);
  const step = parseStep(bytes);
  if (step.ledger !== undefined && context.ledgers.of(register)?.canCheck(rules, sha256(bytes), approval) === false)
    throw new AttestryError(
      "POLICY_LEDGER",
      "The register's ledger cannot check that signature. Sign with a P-256 key (ES256), or with a passkey of another browser.",
      { data: { reason: "signature" } },
    );
  const state = await context.inTurn(async () => {
    const application = await findOpen(context, register, number);
    let others = application.approvals.filter(({ key }) => key !== given.key);
    if (others.length >= maxApprovals) others = await withoutStrangers(context, step, others);
    if (others.length >= maxApprovals)
      throw new AttestryError("POLICY_TOO_LARGE", `An application can have at most ${maxApprovals} signatures.`);
    return advanceAlone(context, { ...application, approvals: [...others, given] });
  }, step);
  if (state.message === awaitsLedger) {
    await context.ledgers.idle(longestWait);
    return stateOf(
      (await context.store.readApplication(register, number)) ?? (await findOpen(context, register, number)),
    );
  }
  const isAwaited = isDecided(state) && (await context.store.listWaiting(register, recordsOf(step))).length > 0;
  if (isAwaited) await context.inTurn(() => reconsiderAfter(context, step));
  return state;
}

/** Anybody can sign, so strangers must not crowd out the parties: their signatures are dropped first. */
async function withoutStrangers(
  { store, rules }: RegisterContext,
  step: Step,
  approvals: readonly KeptApproval[],
): Promise<KeptApproval[]> {
  const { register, applicant, change } = step;
  const records = await store.readRecords(register, recordsOf(step));
  const officials = Object.values(rules.current(register).rules.officials).flat();
  const concerned = new Set([applicant, ...officials, ...records.flatMap((record) => [...partiesOn(record)])]);
  const named = JSON.stringify(change);
  const parties = partiesOf(approvals);
  return approvals.filter((_, at) => concerned.has(parties[at] ?? "") || named.includes(parties[at] ?? ""));
}

/** An officer refuses the application, with a reason. @throws NOT_FOUND, CONFLICT_EXISTS when it is already decided */
export function refuse(
  context: RegisterContext,
  register: string,
  number: number,
  reason: string,
  announce: () => Promise<void>,
): Promise<ApplicationState> {
  return context.inTurn(async () => {
    const application = await findOpen(context, register, number);
    checkNotSent(context, application);
    await announce();
    return end(context, application, reason);
  });
}

/** Whatever is decided here, the ledger may already have the step, or may still accept it. @throws CONFLICT_EXISTS */
function checkNotSent({ ledgers, now }: RegisterContext, { register, number, reason }: Application): void {
  if (reason !== awaitsLedger) return;
  const end = ledgers.endsFrom(register, number);
  if (end !== undefined && now() >= end) return;
  const message =
    end === undefined
      ? `Application ${number} is being sent to the register's ledger, and cannot be withdrawn. Apply for a step that undoes it.`
      : `The ledger refuses application ${number} now, but could still accept it until ${isoTime(end)}. Try again after that.`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}

/**
 * Ends the application. Only within `RegisterContext.inTurn`.
 * @throws CONFLICT_EXISTS while it is being sent to a ledger
 */
export async function end(
  context: RegisterContext,
  application: Application,
  reason: string,
): Promise<ApplicationState> {
  checkNotSent(context, application);
  const refused: Application = { ...application, state: "refused", reason };
  await context.store.putApplication(refused);
  await reconsiderAfter(context, parseStep(application.step));
  return stateOf(refused);
}

/** @throws NOT_FOUND, CONFLICT_EXISTS when it is already decided */
export async function findOpen({ store }: RegisterContext, register: string, number: number): Promise<Application> {
  const application = await store.readApplication(register, number);
  if (application === undefined)
    throw new AttestryError("NOT_FOUND", `There is no application ${number} in the register "${register}".`);
  if (application.state === "registered" || application.state === "refused") {
    const why = application.state === "refused" ? `refused: ${application.reason}` : "registered.";
    throw new AttestryError("CONFLICT_EXISTS", `Application ${number} was already decided. It was ${why}`);
  }
  return application;
}
