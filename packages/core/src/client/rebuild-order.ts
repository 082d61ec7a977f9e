/**
 * A notary up to 0.5.0 serves an order's hash, but not its bytes. It serves the steps that it applied for under the order,
 * so the order can be put together again. The hash shows whether that is right, so nothing rests on the notary's word.
 */
import type { Order } from "../register/court-order.ts";
import type { Change } from "../register/register-step.ts";
import type { CourtOrder } from "./api-types.ts";
import type { RegisterClient } from "./register-client.ts";
import { orderWithChanges, stepOf } from "./served-steps.ts";

type ApplicationReader = Pick<RegisterClient, "application" | "applications">;

export interface RebuiltOrder {
  readonly order: Order;
  readonly changes: readonly (readonly Change[])[];
}

/** Each takes a request. */
const maxApplications = 1000;

/** Undefined for an order that lifts entries, or has a change for which it applied later or never. */
export async function rebuildOrder(
  client: ApplicationReader,
  register: string,
  answer: CourtOrder,
): Promise<RebuiltOrder | undefined> {
  // The applications that came with one order have consecutive numbers.
  let run: (readonly Change[])[] = [];
  let previous: number | undefined;
  for (const number of await listApplicationNumbers(client, register, answer.records)) {
    const { change } = stepOf(await client.application(register, number)).step;
    run = previous === number + 1 ? [change, ...run] : [change];
    previous = number;
    for (let length = 1; length <= Math.min(run.length, answer.records.length); length++) {
      const changes = run.slice(0, length);
      const order = orderWithChanges(answer, register, changes);
      if (order !== undefined) return { order, changes };
    }
  }
  return undefined;
}

/** Newest first. */
async function listApplicationNumbers(
  client: ApplicationReader,
  register: string,
  records: readonly string[],
): Promise<number[]> {
  const numbers: number[] = [];
  for (const record of records)
    for (let before: number | undefined; numbers.length < maxApplications;) {
      const { applications, next } = await client.applications(register, { record, ...(before && { before }) });
      numbers.push(...applications.map(({ application }) => application));
      if (next === undefined || applications.length === 0) break;
      before = next;
    }
  return [...new Set(numbers)].sort((a, b) => b - a);
}
