/** Courts' orders on titles, and the register of a court's own orders. */
import assert from "node:assert/strict";
import { type Change, changeHash, encodeStep, orderHash } from "@attestry/core/register";
import { openCourt } from "../../../../registers/test-kit/court.ts";
import { answer, clientOf } from "../../../../registers/test-kit/register.ts";
import { randomHash } from "../../http/programs.ts";
import { uncounted } from "../count-reads.ts";
import type { GrowingOffice, Work } from "../growing-office.ts";
import { importTitle } from "./applications.ts";

const change: readonly Change[] = [{ verb: "add", kind: "freeze" }];

export async function prepareCourtWork(office: GrowingOffice): Promise<Work> {
  const { anybody, judge } = office.land;
  async function freezeTitle() {
    const record = await uncounted(() => importTitle(office));
    const number = String(office.newNumber());
    const order = { number, register: "land", records: [record], changes: [changeHash(change)], lifts: [] };
    const step = encodeStep({
      register: "land",
      rules: "0".repeat(64),
      record,
      version: 0,
      name: "freeze",
      change,
      instruments: [randomHash()],
      applicant: judge.party,
      at: { number: 0, time: 0 },
    });
    const approvals = [await judge.sign(orderHash(order))];
    assert.equal((await anybody.order("land", { order, approvals, steps: [{ step }] })).state, "in force");
    return order;
  }
  const oldOrder = await freezeTitle();
  const court = await openCourt(office.server, undefined, office.server.token);
  await court.enter("PO-1");
  return {
    filling: { "freeze a title by a court's order": freezeTitle },
    others: {
      "read a court's order": () => clientOf(office.server, judge).readOrder("land", oldOrder.number),
      async "withdraw a court's order"() {
        const order = await uncounted(freezeTitle);
        await anybody.endOrder("land", order.number, await answer(judge, "withdrawal", orderHash(order), "Set aside"));
      },
      "get the certified copy of an order": () => court.issueCopy("PO-1"),
    },
  };
}
