/** Makes requests from the routes' schemas, measures requests and tasks, and compares two measurements. */
import { exchange } from "../../../registers/test-kit/probes.ts";
import { listRequests } from "../simulation/withdrawals/routes.ts";
import type { Route } from "../simulation/withdrawals/world.ts";
import { countReads, type ReadCounts } from "./count-reads.ts";
import type { GrowingOffice } from "./growing-office.ts";
import type { Targets } from "./targets.ts";

/** A page must be full at both sizes of the office. */
export const pageSize = 4;
/** About how many steps SQLite takes to return a row: 7 in a scan, and 20 by key. */
const stepsPerRow = 13;

export interface Probe {
  /** The route, and the query parameter if it has one; or the name of a task. */
  readonly name: string;
  /** Resolves to false if the notary refuses a request that was made from a schema. */
  run(): Promise<unknown>;
}

export function probesOf({ server }: GrowingOffice, { valuesFor }: Targets, route: Route): Probe[] {
  const pageParameter = route.parameters.find(({ name }) => name === "limit" || name === "most")?.name;
  const values = valuesFor(route.template);
  return listRequests(route, values).map(({ method, path, body }) => {
    const url = new URL(path, server.url);
    const name = [route.name, ...url.searchParams.keys()].join("?");
    for (const { name: required } of route.parameters.filter((one) => one.in === "query" && Object(one).required))
      if (!url.searchParams.has(required)) url.searchParams.set(required, values[required]?.[0] ?? "1");
    if (pageParameter !== undefined) url.searchParams.set(pageParameter, String(pageSize));
    const headers = { authorization: `Bearer ${server.token}`, ...(body && { "content-type": "application/json" }) };
    return { name, run: async () => (await exchange(url.href, { method, headers }, body)).status < 400 };
  });
}

/**
 * The first call may catch up with what was added. Of the next two the lesser counts, as work in the background only adds.
 * Resolves to undefined if a call is refused.
 */
export async function measure({ run }: Probe): Promise<ReadCounts | undefined> {
  let isRefused = false;
  async function runOnce(): Promise<void> {
    isRefused ||= (await run()) === false;
  }
  await runOnce();
  const first = await countReads(runOnce);
  const second = await countReads(runOnce);
  if (isRefused) return undefined;
  return first.steps < second.steps ? first : second;
}

/**
 * Undefined if nothing has grown. Otherwise it says by how much, and which query has grown most.
 * @param addedCount the number of items that each collection has gained
 */
export function describeGrowth(small: ReadCounts, large: ReadCounts, addedCount: number): string | undefined {
  // Returned rows have their own allowance, so their steps do not count again. For example, a binary search returns more rows.
  const stepsOfRows = stepsPerRow * Math.max(0, large.rows - small.rows);
  // Whoever reads each added item once exceeds these. Deeper trees and other contents of the caches do not.
  const allowedGrowth = { rows: addedCount / 2, entries: addedCount / 2, steps: addedCount * 5 + stepsOfRows };
  const measures = ["rows", "entries", "steps"] as const;
  const grownMeasures = measures.filter((unit) => large[unit] - small[unit] > allowedGrowth[unit]);
  if (grownMeasures.length === 0) return undefined;
  const growthOf = (query: string): number =>
    (large.stepsByQuery.get(query) ?? 0) - (small.stepsByQuery.get(query) ?? 0);
  const [query] = [...large.stepsByQuery.keys()].sort((a, b) => growthOf(b) - growthOf(a));
  return `${grownMeasures.map((unit) => `${small[unit]} to ${large[unit]} ${unit}`).join(", ")}: ${query}`;
}
