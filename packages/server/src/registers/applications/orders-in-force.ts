/** Submitted court orders, as input to the rules engine. */
import {
  changeHash,
  courtRegister,
  parseOrder,
  type RegisteredOrder,
  readApproval,
  type SealedOrder,
  type Step,
} from "@attestry/core/register";
import type { KeptOrder, RegisterStore } from "../store.ts";
import { partiesOf } from "./approvals.ts";

type Store = Pick<RegisterStore, "listOrders" | "readRecord">;

/** An order's status. A court that keeps its register of orders here also stays and ends them there. */
export async function stateOfOrder(store: Store, { number, ended }: KeptOrder): Promise<SealedOrder["state"]> {
  if (ended !== undefined) return "ended";
  const state = (await store.readRecord(courtRegister, number))?.state;
  return state === "stayed" || state === "ended" ? state : "in force";
}

/** All orders that name the record. */
export async function ordersOn(store: Store, register: string, record: string): Promise<SealedOrder[]> {
  const orders = (await store.listOrders(register, record)).map(async (kept) => ({
    order: parseOrder(kept.body),
    approvals: partiesOf(kept.approvals),
    state: await stateOfOrder(store, kept),
  }));
  return Promise.all(orders);
}

/** The orders in force that require exactly this change; they are registered with the step. */
export async function ordersBehind(store: Store, { register, record, change }: Step): Promise<RegisteredOrder[]> {
  const kept = await store.listOrders(register, record);
  if (kept.length === 0) return [];
  const wanted = changeHash(change);
  const orders = kept.map(async (one) => {
    const order = parseOrder(one.body);
    const isBehind = order.changes.includes(wanted) && (await stateOfOrder(store, one)) === "in force";
    return isBehind ? [{ order, approvals: one.approvals.map(readApproval) }] : [];
  });
  return (await Promise.all(orders)).flat();
}
