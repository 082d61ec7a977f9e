// No wait grows with the office. This test fills each collection to two sizes, and counts what each route reads at both.
// It times nothing. A new route is tried here by itself, and must be listed in `route-lists.ts` if it cannot be.
// Needs a process of its own: it counts every query of the process, and lowers the limit of every cache.
import assert from "node:assert/strict";
import { test } from "node:test";
import { countReads, type ReadCounts } from "../../test-kit/growth/count-reads.ts";
import { type GrowingOffice, startGrowingOffice, type Targets } from "../../test-kit/growth/growing-office.ts";
import { boundedReads, listsEverything, notCalled, notReached } from "../../test-kit/growth/route-lists.ts";
import { withHiddenRoutes } from "../../test-kit/http/routes.ts";
import { exchange } from "../../test-kit/registers/probes.ts";
import { listRequests, listRoutes } from "../../test-kit/simulation/withdrawals/routes.ts";
import type { Route } from "../../test-kit/simulation/withdrawals/world.ts";
import { limitCachesForTest } from "../platform/system/bounded-cache.ts";

const smallSize = 8;
const largeSize = 80;
const cacheSize = 48;
/** Whoever reads each added item once exceeds these. Deeper trees and other contents of the caches do not. */
const addedCount = largeSize - smallSize;
const allowedGrowth = { rows: addedCount / 2, entries: addedCount / 2, steps: addedCount * 5 };
const measures = ["rows", "entries", "steps"] as const;

interface Probe {
  /** The route, and the query parameter if it has one; or the routes of a task. */
  readonly name: string;
  /** Resolves to false if the notary refuses the request. */
  run(): Promise<unknown>;
}

function probesOf({ server }: GrowingOffice, { valuesFor }: Targets, route: Route): Probe[] {
  const pageParameter = route.parameters.find(({ name }) => name === "limit" || name === "most")?.name;
  const values = valuesFor(route.template);
  return listRequests(route, values).map(({ method, path, body }) => {
    const url = new URL(path, server.url);
    const name = [route.name, ...url.searchParams.keys()].join("?");
    for (const { name: required } of route.parameters.filter((one) => one.in === "query" && Object(one).required))
      if (!url.searchParams.has(required)) url.searchParams.set(required, values[required]?.[0] ?? "1");
    // A page must be full at both sizes.
    if (pageParameter !== undefined) url.searchParams.set(pageParameter, "4");
    const headers = { authorization: `Bearer ${server.token}`, ...(body && { "content-type": "application/json" }) };
    return { name, run: async () => (await exchange(url.href, { method, headers }, body)).status < 400 };
  });
}

function listProbes(office: GrowingOffice, routes: readonly Route[], targets: Targets): Probe[] {
  const tasks = Object.entries({ ...office.tasks, ...targets.tasks }).map(([name, run]) => ({ name, run }));
  const taskRoutes = tasks.flatMap(({ name }) => name.split(", "));
  const otherRoutes = routes.filter(({ name }) => !taskRoutes.includes(name) && !notCalled.includes(name));
  return [...otherRoutes.flatMap((route) => probesOf(office, targets, route)), ...tasks];
}

/** The first call may catch up with what was added. Of the next two the lesser counts, as work in the background only adds. */
async function measure({ run }: Probe): Promise<ReadCounts | undefined> {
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

/** Undefined if nothing has grown. Otherwise it says by how much, and which query has grown most. */
function describeGrowth(small: ReadCounts, large: ReadCounts): string | undefined {
  const grownMeasures = measures.filter((unit) => large[unit] - small[unit] > allowedGrowth[unit]);
  if (grownMeasures.length === 0) return undefined;
  const growthOf = (query: string): number =>
    (large.stepsByQuery.get(query) ?? 0) - (small.stepsByQuery.get(query) ?? 0);
  const [query] = [...large.stepsByQuery.keys()].sort((a, b) => growthOf(b) - growthOf(a));
  return `${grownMeasures.map((unit) => `${small[unit]} to ${large[unit]} ${unit}`).join(", ")}: ${query}`;
}

test("no route reads more when the office is ten times as large", async (t) => {
  const [office, hiddenRoutes] = await withHiddenRoutes(() => startGrowingOffice(t));
  const routes = listRoutes(await (await office.server.fetch("/openapi.json")).json(), hiddenRoutes);
  // Requests change their targets, so each size has its own. Both are older than all other items.
  const smallProbes = listProbes(office, routes, await office.addTargets());
  const largeProbes = listProbes(office, routes, await office.addTargets());
  async function measureAt(size: number, probes: readonly Probe[]): Promise<(ReadCounts | undefined)[]> {
    await office.fillTo(size);
    using _caches = limitCachesForTest(cacheSize);
    return await Array.fromAsync(probes, measure);
  }
  const smallCounts = await measureAt(smallSize, smallProbes);
  const largeCounts = await measureAt(largeSize, largeProbes);

  const reachedRoutes = new Set<string>();
  const growthByName = new Map<string, string>();
  for (const [position, { name }] of smallProbes.entries()) {
    const small = smallCounts[position];
    const large = largeCounts[position];
    if (small === undefined || large === undefined) continue;
    for (const route of name.split(", ")) reachedRoutes.add(route.replace(/\?.*/, ""));
    const growth = describeGrowth(small, large);
    if (growth !== undefined) growthByName.set(name, growth);
  }

  await t.test("only the listed routes grow", () => {
    const listed = [...listsEverything, ...boundedReads];
    const unexpected = [...growthByName].filter(([name]) => !listed.includes(name));
    assert.deepEqual(Object.fromEntries(unexpected), {});
  });

  await t.test("each route that is listed as growing does grow", () => {
    assert.deepEqual(
      listsEverything.filter((name) => !growthByName.has(name)),
      [],
    );
  });

  await t.test("each route was measured, or is listed with a reason", () => {
    const unmeasured = routes.map(({ name }) => name).filter((name) => !reachedRoutes.has(name));
    assert.deepEqual(unmeasured.sort(), [...notCalled, ...notReached].sort());
  });
});
