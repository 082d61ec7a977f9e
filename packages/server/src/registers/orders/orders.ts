/**
 * Accepts court orders. An order lists changes to records and is signed by the court alone. The notary applies for the
 * changes immediately, and the order replaces the approval of those who lose by them until the court ends it.
 */
import { AttestryError, encodeHex, sha256 } from "@attestry/core";
import type { ApplicationState, CourtOrder, RegisterValue } from "@attestry/core/client";
import {
  answerHash,
  changeHash,
  checkApprovals,
  fallenOrders,
  type Order,
  parseOrder,
  parseStep,
  type Rules,
  readApproval,
  type Step,
} from "@attestry/core/register";
import { reconsider } from "../applications/advance.ts";
import { applyAsNotary } from "../applications/applications.ts";
import { readApplication } from "../applications/list.ts";
import { ordersOn, stateOfOrder } from "../applications/orders-in-force.ts";
import { noRecord, type RegisterContext } from "../state/context.ts";
import type { KeptApproval, KeptOrder } from "../store.ts";

export interface NewOrder {
  /** From `encodeOrder`. */
  readonly order: Uint8Array;
  readonly approvals: readonly KeptApproval[];
  /** Steps to apply for now, each as for `lodge`; applicant, version and rules are filled in here. */
  readonly applications: readonly { readonly step: Uint8Array; readonly values: readonly RegisterValue[] }[];
}

/**
 * Resubmitting an order changes nothing except the steps that it applies for.
 * @throws MALFORMED_STEP, NOT_FOUND, VERIFY_SIGNATURE, POLICY_FORBIDDEN when no court has signed it, CONFLICT_EXISTS
 * when another order has its number
 */
export function takeOrder(context: RegisterContext, register: string, given: NewOrder): Promise<CourtOrder> {
  return context.inTurn(async () => {
    const { store, now } = context;
    const { rules } = await context.rules.begin(register);
    const order = parseOrder(given.order);
    if (order.register !== register)
      throw new AttestryError("MALFORMED_STEP", `The order is about the register "${order.register}".`);
    await checkCourt(rules, encodeHex(sha256(given.order)), given.approvals);
    const drafts = given.applications.map(({ step, values }) => ({ step: readDraft(step, order), values }));
    // Before the order is stored, because that uses up its number.
    for (const { step } of drafts) {
      const isOpened = rules.steps[step.name]?.from.includes("none") === true;
      if (!isOpened && (await store.readRecord(register, step.record)) === undefined)
        throw noRecord(register, step.record);
    }
    const known = await store.readOrder(register, order.number);
    if (known !== undefined && encodeHex(sha256(known.body)) !== encodeHex(sha256(given.order)))
      throw new AttestryError("CONFLICT_EXISTS", `There is another order with the number ${order.number}.`);
    const { number, records } = order;
    const about = { register, number, body: given.order, approvals: given.approvals };
    let kept: KeptOrder = known ?? { ...about, time: now(), ended: undefined, applications: [] };
    await store.putOrder(kept, records);
    const applications: ApplicationState[] = [];
    for (const { step, values } of drafts) {
      const before = await findApplication(context, kept, step);
      if (before !== undefined) {
        applications.push(before);
        continue;
      }
      const version = (await store.readRecord(register, step.record))?.version ?? 0;
      const state = await applyAsNotary(context, { ...step, rules: rules.hash, version }, values);
      kept = { ...kept, applications: [...kept.applications, state.application] };
      await store.putOrder(kept, []);
      applications.push(state);
    }
    return { ...(await describeOrder(context, kept)), applications };
  });
}

/** Earlier applications under this order that were not refused: an order is carried out once. */
async function findApplication(
  context: RegisterContext,
  { register, applications }: KeptOrder,
  wanted: Step,
): Promise<ApplicationState | undefined> {
  const made = await Promise.all(applications.map((number) => context.store.readApplication(register, number)));
  const found = made.find((application) => {
    if (application === undefined || application.state === "refused") return false;
    const { record, change } = parseStep(application.step);
    return record === wanted.record && changeHash(change) === changeHash(wanted.change);
  });
  return found && readApplication(context, register, found.number, true);
}

/** @throws NOT_FOUND */
export async function readOrder(context: RegisterContext, register: string, number: string): Promise<CourtOrder> {
  return describeOrder(context, await findOrder(context, register, number));
}

/**
 * The court ends its order. Changes made under it remain, since somebody may have bought in good faith meanwhile.
 * @throws NOT_FOUND, VERIFY_SIGNATURE, POLICY_FORBIDDEN
 */
export function endOrder(
  context: RegisterContext,
  register: string,
  number: string,
  { reason, signed }: { readonly reason: string; readonly signed: KeptApproval },
): Promise<CourtOrder> {
  return context.inTurn(async () => {
    const kept = await findOrder(context, register, number);
    const { rules } = context.rules.current(register);
    await checkCourt(rules, answerHash({ kind: "withdrawal", about: encodeHex(sha256(kept.body)), reason }), [signed]);
    const ended: KeptOrder = { ...kept, ended: kept.ended ?? reason };
    await context.store.putOrder(ended, []);
    await reconsider(context, register);
    return describeOrder(context, ended);
  });
}

async function checkCourt(rules: Rules, hash: string, approvals: readonly KeptApproval[]): Promise<void> {
  const parties = await checkApprovals(hash, approvals.map(readApproval), rules.page);
  if (parties.some((party) => rules.officials["court"]?.includes(party))) return;
  const message = `Nobody who signed this is in the office "court" of the register "${rules.register}".`;
  throw new AttestryError("POLICY_FORBIDDEN", message);
}

function readDraft(bytes: Uint8Array, { register, records, changes }: Order): Step {
  const step = parseStep(bytes);
  if (step.register === register && records.includes(step.record) && changes.includes(changeHash(step.change)))
    return step;
  throw new AttestryError("MALFORMED_STEP", `The order does not ask for this step of ${step.record}.`);
}

async function findOrder({ store }: RegisterContext, register: string, number: string): Promise<KeptOrder> {
  const kept = await store.readOrder(register, number);
  if (kept !== undefined) return kept;
  throw new AttestryError("NOT_FOUND", `The register "${register}" has no order ${number}.`);
}

async function describeOrder({ store }: RegisterContext, kept: KeptOrder): Promise<CourtOrder> {
  const { register, number, ended } = kept;
  const { records, until } = parseOrder(kept.body);
  const resting = new Set<string>();
  for (const state of await store.readRecords(register, records)) {
    const fallen = fallenOrders(state, await ordersOn(store, register, state.number));
    if (fallen.some(({ order }) => order === number)) resting.add(state.number);
  }
  return {
    number,
    hash: encodeHex(sha256(kept.body)),
    state: await stateOfOrder(store, kept),
    records,
    ...(until !== undefined && { until: new Date(until * 1000).toISOString() }),
    ...(ended !== undefined && { reason: ended }),
    resting: records.filter((record) => resting.has(record)),
    applications: [],
  };
}
