/**
 * Accepts court orders. An order lists changes to records and is signed by the court alone. The notary applies for the
 * changes immediately. Until the court ends the order, it replaces the approval of the parties who lose rights.
 */

import { AttestryError, encodeBase64Url, encodeHex, sha256 } from "@attestry/core";
import type { CourtOrder, RegisterValue } from "@attestry/core/client";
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
import { findStorageFault } from "../../fields/field-faults.ts";
import type { StoredApproval, StoredOrder } from "../../store/register-store.ts";
import { withoutRemovedOfficials } from "../../store/state/agreed-rules.ts";
import type { RegisterApplication } from "../../store/state/application-state.ts";
import type { ReadContext, RegisterContext } from "../../store/state/register-context.ts";
import { requireRecord } from "../../store/state/register-context.ts";
import { type ApplicationOutcome, reevaluatePending } from "../advance-application.ts";
import { applyAsNotary, checkNotCorrection } from "../application-actions.ts";
import { listOrdersOn, stateOfOrder } from "../orders-in-force.ts";

export interface NewOrder {
  /** From `encodeOrder`. */
  readonly order: Uint8Array;
  readonly approvals: readonly StoredApproval[];
  /** Steps to apply for now, each as for `lodgeApplication`; applicant, version and rules are filled in here. */
  readonly applications: readonly { readonly step: Uint8Array; readonly values: readonly RegisterValue[] }[];
}

/**
 * Resubmitting an order changes nothing except the steps that it applies for.
 * @throws MALFORMED_STEP, NOT_FOUND, VERIFY_SIGNATURE, POLICY_FORBIDDEN when no court has signed it, CONFLICT_EXISTS
 * when another order has its number
 */
export function acceptCourtOrder(
  context: RegisterContext,
  register: string,
  newOrder: NewOrder,
): Promise<[CourtOrder, ApplicationOutcome[]]> {
  return context.transact(async (tx) => {
    const { reader, now } = tx;
    const { rules } = await tx.beginRegister(register);
    const order = parseOrder(newOrder.order);
    if (order.register !== register)
      throw new AttestryError("MALFORMED_STEP", `The order is about the register "${order.register}".`);
    const fault = findStorageFault([order.number], []);
    if (fault !== undefined) throw new AttestryError("MALFORMED_STEP", `The order is refused: ${fault}.`);
    await checkSignedByCourt(tx, rules, encodeHex(sha256(newOrder.order)), newOrder.approvals);
    const drafts = newOrder.applications.map(({ step, values }) => ({ step: parseDraftStep(step, order), values }));
    // Checked before the order is stored, since storing uses up its number.
    for (const { step } of drafts) {
      const opensRecord = rules.steps[step.name]?.from.includes("none") === true;
      if (!opensRecord) await requireRecord(tx, register, step.record);
    }
    const existingOrder = await reader.readOrder(register, order.number);
    if (existingOrder !== undefined && encodeHex(sha256(existingOrder.body)) !== encodeHex(sha256(newOrder.order)))
      throw new AttestryError("CONFLICT_EXISTS", `There is another order with the number ${order.number}.`);
    const { number } = order;
    const orderFields = { register, number, body: newOrder.order, approvals: newOrder.approvals };
    let storedOrder: StoredOrder = existingOrder ?? { ...orderFields, time: now(), ended: undefined, applications: [] };
    await tx.putOrder(storedOrder);
    const applications: ApplicationOutcome[] = [];
    for (const { step, values } of drafts) {
      // An order is carried out only once.
      const earlier = (await readApplicationsOf(tx, storedOrder)).find(
        (application) => application.state !== "refused" && changeKeyOf(application.step) === changeKeyOf(step),
      );
      if (earlier !== undefined) {
        applications.push({ application: earlier });
        continue;
      }
      const version = (await reader.readRecord(register, step.record))?.version ?? 0;
      const outcome = await applyAsNotary(tx, { ...step, rules: rules.hash, version }, values);
      storedOrder = { ...storedOrder, applications: [...storedOrder.applications, outcome.application.number] };
      await tx.putOrder(storedOrder);
      applications.push(outcome);
    }
    return [await describeOrder(tx, storedOrder), applications];
  });
}

/** The applications that were made under the order, oldest first. */
async function readApplicationsOf({ reader }: ReadContext, order: StoredOrder): Promise<RegisterApplication[]> {
  const applications = order.applications.map((number) => reader.readApplication(order.register, number));
  return (await Promise.all(applications)).filter((application) => application !== undefined);
}

/** Equal for two steps that make the same change to the same record. */
const changeKeyOf = ({ change, record }: Step): string => `${changeHash(change)} ${record}`;

/** @throws NOT_FOUND */
export async function readOrder(context: ReadContext, register: string, number: string): Promise<CourtOrder> {
  return describeOrder(context, await requireOrder(context, register, number));
}

/**
 * What the order has asked for and is not registered: for each change, its newest application. On a ledger, that may be
 * refused long after the court has had its answer.
 * @throws NOT_FOUND
 */
export async function listUnregisteredApplications(
  context: ReadContext,
  register: string,
  number: string,
): Promise<RegisterApplication[]> {
  const applications = await readApplicationsOf(context, await requireOrder(context, register, number));
  const newestByChange = new Map(applications.map((application) => [changeKeyOf(application.step), application]));
  const unregistered = [...newestByChange.values()].filter(({ state }) => state !== "registered");
  // Somebody else may have applied for the same change, and so carried the order out.
  const isCarriedOut = await Promise.all(
    unregistered.map(async ({ record, step }) => {
      const { reliances = [] } = (await context.reader.readRecord(register, record)) ?? {};
      return reliances.some(({ order, change }) => order === number && change === changeHash(step.change));
    }),
  );
  return unregistered.filter((_, index) => !isCarriedOut[index]);
}

/**
 * The court ends its order. Changes made under it remain, since somebody may have bought in good faith meanwhile.
 * @throws NOT_FOUND, VERIFY_SIGNATURE, POLICY_FORBIDDEN
 */
export function endOrder(
  context: RegisterContext,
  register: string,
  number: string,
  { reason, signed }: { readonly reason: string; readonly signed: StoredApproval },
): Promise<CourtOrder> {
  return context.transact(async (tx) => {
    const storedOrder = await requireOrder(tx, register, number);
    const { rules } = tx.ruleBook.current(register);
    await checkSignedByCourt(
      tx,
      rules,
      answerHash({ kind: "withdrawal", about: encodeHex(sha256(storedOrder.body)), reason }),
      [signed],
    );
    const endedOrder: StoredOrder = { ...storedOrder, ended: storedOrder.ended ?? reason };
    await tx.putOrder(endedOrder);
    await reevaluatePending(tx, register, parseOrder(storedOrder.body).records);
    return describeOrder(tx, endedOrder);
  });
}

async function checkSignedByCourt(
  context: ReadContext,
  rules: Rules,
  hash: string,
  approvals: readonly StoredApproval[],
): Promise<void> {
  const parties = await checkApprovals(hash, approvals.map(readApproval), rules.page);
  const { officials } = await withoutRemovedOfficials(context, rules);
  if (parties.some((party) => officials["court"]?.includes(party))) return;
  const message = `No signer of this order holds the position "court" in the register "${rules.register}".`;
  throw new AttestryError("POLICY_FORBIDDEN", message);
}

function parseDraftStep(bytes: Uint8Array, { register, records, changes }: Order): Step {
  const step = parseStep(bytes);
  checkNotCorrection(step);
  if (step.register === register && records.includes(step.record) && changes.includes(changeHash(step.change)))
    return step;
  throw new AttestryError("MALFORMED_STEP", `The order does not ask for this change to ${step.record}.`);
}

async function requireOrder({ reader }: ReadContext, register: string, number: string): Promise<StoredOrder> {
  const storedOrder = await reader.readOrder(register, number);
  if (storedOrder !== undefined) return storedOrder;
  throw orderNotFoundError(register, number);
}

export function orderNotFoundError(register: string, number: string): AttestryError {
  return new AttestryError("NOT_FOUND", `The register "${register}" has no order ${number}.`);
}

async function describeOrder(context: ReadContext, storedOrder: StoredOrder): Promise<CourtOrder> {
  const { register, number, ended } = storedOrder;
  const { records, until } = parseOrder(storedOrder.body);
  const affectedRecords = new Set<string>();
  for (const state of await context.reader.readRecords(register, records)) {
    const endedOrders = fallenOrders(state, await listOrdersOn(context, register, state.number));
    if (endedOrders.some(({ order }) => order === number)) affectedRecords.add(state.number);
  }
  return {
    number,
    hash: encodeHex(sha256(storedOrder.body)),
    order: encodeBase64Url(storedOrder.body),
    state: await stateOfOrder(context, storedOrder),
    records,
    ...(until !== undefined && { until: new Date(until * 1000).toISOString() }),
    ...(ended !== undefined && { reason: ended }),
    resting: records.filter((record) => affectedRecords.has(record)),
    applications: [],
  };
}
