/** Submitted court orders, as input to the rules engine. */

import {
  changeHash,
  parseOrder,
  type RegisteredOrder,
  readApproval,
  type SealedOrder,
  type Step,
} from "@attestry/core/register";
import { hasExpired } from "../records/record-expiry.ts";
import type { StoredOrder } from "../store/register-store.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { signersOf } from "./approvals.ts";

/**
 * An order's status. If the court's register of orders is on this notary, it can stay (suspend) or end the order, and
 * the order ends with its last day there.
 */
export async function stateOfOrder(
  context: ReadContext,
  { register, number, ended }: StoredOrder,
): Promise<SealedOrder["state"]> {
  if (ended !== undefined) return "ended";
  const record = await context.reader.readRecord(context.ruleBook.current(register).rules.ordersFrom, number);
  if (record === undefined) return "in force";
  if (await hasExpired(context, record)) return "ended";
  const { state } = record;
  return state === "stayed" || state === "ended" ? state : "in force";
}

/** All orders that name the record. */
export async function listOrdersOn(context: ReadContext, register: string, record: string): Promise<SealedOrder[]> {
  const orders = (await context.reader.listOrders(register, record)).map(async (stored) => ({
    order: parseOrder(stored.body),
    approvals: signersOf(stored.approvals),
    state: await stateOfOrder(context, stored),
  }));
  return Promise.all(orders);
}

/** The orders in force that require exactly this change; they are registered with the step. */
export async function findSupportingOrders(
  context: ReadContext,
  { register, record, change }: Step,
): Promise<RegisteredOrder[]> {
  const storedOrders = await context.reader.listOrders(register, record);
  if (storedOrders.length === 0) return [];
  const expectedHash = changeHash(change);
  const orders = storedOrders.map(async (storedOrder) => {
    const order = parseOrder(storedOrder.body);
    const requiresChange =
      order.changes.includes(expectedHash) && (await stateOfOrder(context, storedOrder)) === "in force";
    return requiresChange ? [{ order, approvals: storedOrder.approvals.map(readApproval) }] : [];
  });
  return (await Promise.all(orders)).flat();
}
