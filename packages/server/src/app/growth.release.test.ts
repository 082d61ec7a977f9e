// No wait grows with the office. This test fills each collection to two sizes, and counts what each route reads at both.
// It times nothing. A new route is tried here by itself. If the notary refuses that request, the route needs a task in
// `test-kit/growth/tasks/`, or a reason in `route-lists.ts`.
// Needs a process of its own: it counts every query of the process, and lowers the limit of every cache and page.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { limitCachesForTest } from "../../../platform/src/system/bounded-cache.ts";
import { limitPagesForTest } from "../../../platform/src/system/page-limits.ts";
import { prepareAllWork } from "../../test-kit/growth/all-work.ts";
import { countReads, type ReadCounts } from "../../test-kit/growth/count-reads.ts";
import { startGrowingOffice, type Tasks } from "../../test-kit/growth/growing-office.ts";
import { noteMeasuredRoutes } from "../../test-kit/growth/measured-routes.ts";
import { describeGrowth, measure, type Probe, pageSize, probesOf } from "../../test-kit/growth/probes.ts";
import { decidesAllPending, listsEverything, notMeasured, onlyByTasks } from "../../test-kit/growth/route-lists.ts";
import { addTargets, type Targets } from "../../test-kit/growth/targets.ts";
import { withHiddenRoutes } from "../../test-kit/http/routes.ts";
import { listRoutes } from "../../test-kit/simulation/withdrawals/routes.ts";

const smallSize = 8;
const largeSize = 80;
const cacheSize = 48;
/** Of the tasks that fill no collection, `npm test -- FILE` measures this many. The tier for releases measures all. */
const sampledTaskCount = 15;

interface Measurement extends Probe {
  /** Undefined if the notary has refused, or the task has failed. */
  readonly counts: ReadCounts | undefined;
}

const toProbes = (tasks: Tasks): Probe[] => Object.entries(tasks).map(([name, run]) => ({ name, run }));

test("no route reads more when the office is ten times as large", async (t) => {
  const measuredRoutes = new Set<string>();
  const [office, hiddenRoutes] = await withHiddenRoutes(() =>
    noteMeasuredRoutes(measuredRoutes, () => startGrowingOffice(t)),
  );
  const routes = listRoutes(await (await office.server.fetch("/openapi.json")).json(), hiddenRoutes);
  const { filling, others, fillBeforeRoutes } = await prepareAllWork(office);
  // Requests change their targets, so each size has its own. Both are older than all other items.
  const smallTargets = await addTargets(office);
  const largeTargets = await addTargets(office);

  const failures = new Map<string, string>();
  /** A task that fails is reported at the end, so that one run shows all of them. */
  async function attempt<T>(name: string, run: () => Promise<T>): Promise<T | undefined> {
    try {
      return await run();
    } catch (error) {
      failures.set(name, String(error));
      return undefined;
    }
  }
  async function measureAll(probes: readonly Probe[]): Promise<Measurement[]> {
    using _caches = limitCachesForTest(cacheSize);
    return await Array.fromAsync(probes, async (probe) => {
      // Only a search by words may pass over items until it gives up. Any other filter must use an index.
      using _pages = limitPagesForTest(probe.name.endsWith("?text") ? { pageSize, maxMisses: pageSize } : { pageSize });
      return { ...probe, counts: await attempt(probe.name, () => measure(probe)) };
    });
  }
  async function addItems(count: number): Promise<void> {
    const fill = ({ name, run }: Probe) => attempt(name, () => Array.fromAsync({ length: count }, () => run()));
    await Promise.all(toProbes(filling).map(fill));
  }
  const sampledTasks = sampleCases(toProbes(others), sampledTaskCount);
  const measureTasks = ({ tasks }: Targets) => measureAll([...toProbes({ ...filling, ...tasks }), ...sampledTasks]);

  await addItems(smallSize);
  // The tasks outside the sample run once, which shows the routes that they reach.
  for (const { name, run } of toProbes(others))
    if (!sampledTasks.some((task) => task.name === name)) await attempt(name, () => countReads(run));
  const smallOfTasks = await measureTasks(smallTargets);
  const taskRoutes = new Set(measuredRoutes);
  const otherRoutes = routes
    .filter(({ name, method }) => method === "GET" || !taskRoutes.has(name))
    .filter(({ name }) => !onlyByTasks.includes(name) && !notMeasured.includes(name));
  async function measureRoutes(targets: Targets): Promise<Measurement[]> {
    await fillBeforeRoutes();
    return measureAll(otherRoutes.flatMap((route) => probesOf(office, targets, route)));
  }
  const small = [...smallOfTasks, ...(await measureRoutes(smallTargets))];

  await addItems(largeSize - smallSize);
  const large = [...(await measureTasks(largeTargets)), ...(await measureRoutes(largeTargets))];

  const listed = [...listsEverything, ...decidesAllPending];
  const reachedRoutes = new Set(taskRoutes);
  const growthByName = new Map<string, string>();
  for (const [position, { name, counts: smallCounts }] of small.entries()) {
    const atLarge = large[position];
    if (smallCounts === undefined || atLarge?.counts === undefined) continue;
    reachedRoutes.add(name.replace(/\?.*/, ""));
    const growth = describeGrowth(smallCounts, atLarge.counts, largeSize - smallSize);
    if (growth === undefined) continue;
    // Work that an earlier task began in the background, such as a scan of all alerts, can outlast a measurement.
    const [again] = listed.includes(name) ? [] : await measureAll([atLarge]);
    if (again?.counts === undefined || describeGrowth(smallCounts, again.counts, largeSize - smallSize) !== undefined)
      growthByName.set(name, growth);
  }

  await t.test("each task succeeds", () => {
    assert.deepEqual(Object.fromEntries(failures), {});
  });

  await t.test("only the listed routes grow", () => {
    const unexpected = [...growthByName].filter(([name]) => !listed.includes(name));
    assert.deepEqual(Object.fromEntries(unexpected), {});
  });

  await t.test("each route that is listed as growing does grow", () => {
    const isLeftOut = (name: string): boolean => name in others && !sampledTasks.some((task) => task.name === name);
    assert.deepEqual(
      listsEverything.filter((name) => !growthByName.has(name) && !isLeftOut(name)),
      [],
    );
  });

  await t.test("each route was measured, or is listed with a reason", () => {
    const unmeasured = routes.map(({ name }) => name).filter((name) => !reachedRoutes.has(name));
    assert.deepEqual(unmeasured.sort(), notMeasured.toSorted());
  });
});
