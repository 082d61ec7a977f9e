/**
 * Everyday work in a large office, compared with a small one. The notary runs in this process, without HTTP, so that no
 * fixed cost hides a growth. `--quick` uses a hundredth of the cases, with caches of a hundredth of the largest one's size,
 * and a twentieth of the names.
 */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { testPdf } from "../packages/core/test-kit/pdf.ts";
import type { PublicMailMessage } from "../packages/notary/src/access/notices/notice-channels.ts";
import { limitCachesForTest } from "../packages/platform/src/system/bounded-cache.ts";
import { anonymousViewer } from "../packages/registers/src/records/audience/viewer.ts";
import { defaultStrangerLimits } from "../packages/registers/src/store/state/stranger-quota.ts";
import { inventName } from "../packages/registers/test-kit/name-pairs.ts";
import { clerk } from "../packages/registers/test-kit/open-counter.ts";
import { startBaseServices } from "../packages/server/src/app/start-base-services.ts";
import { startFeatures } from "../packages/server/src/app/start-features.ts";
import { type Bench, type Figure, formatFigure, measureTime, median } from "./figure.ts";
import { padMap } from "./pad-map.ts";

const target = { of: "ratio", atMost: 1.5 } as const;
const caseTarget = { of: "ratio", atMost: 1.3 } as const;
const actor = { who: "bench", purpose: "measuring" };

async function openOffice(data: string, stack: AsyncDisposableStack) {
  const strangerLimits = {
    ...defaultStrangerLimits,
    dailyListedBytes: 1e12,
    dailyListedBytesPerNetwork: 1e12,
    dailyMailsPerNetwork: 1e6,
    maxWebhooks: 1e6,
  };
  const options = { data, registers: [clerk.register], strangerLimits };
  const base = await startBaseServices(options, stack, () => true);
  const linksByAddress = new Map<string, string>();
  async function send(letter: PublicMailMessage): Promise<void> {
    const link = /#confirm=([\w:-]+)/.exec(JSON.stringify(letter))?.[1];
    if (link !== undefined) linksByAddress.set(letter.to, link);
  }
  const notices = { ...base.notices, publicMail: { isEnabled: () => true, send } };
  const { registers, vault } = await startFeatures(options, { ...base, notices }, stack, { reportProgress() {} });
  if (registers === undefined || vault === undefined) throw new Error("The notary has no registers, or no vault.");
  const counter = registers.createCounter(vault);
  stack.defer(counter.close);
  return { registers, vault, counter, linksByAddress };
}

type Task = () => Promise<unknown>;

/** Processor milliseconds for each task: the median of rounds in which the two take turns. */
async function compare(name: string, large: Task, smallName: string, small: Task, count: number): Promise<Figure> {
  async function measure(task: Task): Promise<number> {
    const { cpuSeconds } = await measureTime(() => Array.fromAsync({ length: count }, () => task()));
    return (1000 * cpuSeconds) / count;
  }
  const rounds = await Array.fromAsync({ length: 9 }, async () => ({
    large: await measure(large),
    small: await measure(small),
  }));
  const limit = { name: smallName, value: median(rounds.map(({ small }) => small)) };
  return {
    name: `${name}: processor time`,
    value: median(rounds.map(({ large }) => large)),
    unit: "ms",
    limit,
    target,
  };
}

/** Concurrent calls share their signed heads and transactions, which makes filling several times cheaper. */
async function repeatConcurrently(count: number, task: (position: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  async function work(): Promise<void> {
    while (next < count) await task(next++);
  }
  await Promise.all(Array.from({ length: 200 }, work));
}

export const benchCases: Bench = async (options) => [
  ...(await measureFilledOffices(options)),
  await measurePaddedMaps(options.folder),
];

/** The map has lists of all cases, so its size matters most for a new case. */
async function measurePaddedMaps(folder: string): Promise<Figure> {
  await using stack = new AsyncDisposableStack();
  let serial = 0;

  async function openMakeCase(data: string, resources: AsyncDisposableStack): Promise<Task> {
    const { vault } = await openOffice(data, resources);
    return () => vault.setCase(`CR ${serial++}`, undefined, actor);
  }

  async function prepare(caseCount: number): Promise<Task> {
    const data = join(folder, `padded-${caseCount}`);
    {
      await using firstStart = new AsyncDisposableStack();
      await repeatConcurrently(40, await openMakeCase(data, firstStart));
    }
    await padMap(data, caseCount);
    return openMakeCase(data, stack);
  }

  const row = "create a case, with the map padded to the size of 200,000 cases";
  // The index of case numbers is saved with every 32nd case.
  const figure = await compare(row, await prepare(200_000), "2,000 cases", await prepare(2000), 32);
  return { ...figure, row: `${row}, processor time`, target: caseTarget };
}

const measureFilledOffices: Bench = async ({ folder, quick }) => {
  await using stack = new AsyncDisposableStack();
  if (quick) stack.use(limitCachesForTest(200));

  async function fill(caseCount: number) {
    const { vault, counter } = await openOffice(join(folder, `cases-${caseCount}`), stack);
    const exhibits: { readonly id: string; readonly number: string }[] = [];
    for (let group = 0; group < 20; group++) {
      const numberOf = (position: number): string => `CR ${group}/${position}`;
      await repeatConcurrently(caseCount / 20, (position) => vault.setCase(numberOf(position), undefined, actor));
      const number = numberOf(0);
      await counter.uploadScan(clerk, testPdf(number));
      const { id } = (await vault.find({ limit: 1 })).objects[0] ?? { id: "" };
      await vault.addCase(id, number, actor);
      exhibits.push({ id, number });
    }
    let turn = 0;
    const next = () => exhibits[turn++ % exhibits.length] as (typeof exhibits)[number];
    return {
      makeCase: () => vault.setCase(`New ${turn++}`, undefined, actor),
      async listCases() {
        let count = 0;
        for await (const _ of vault.iterateCases()) if (++count === 20) break;
      },
      openExhibit: () => vault.readExhibit(next().id),
      async openCase() {
        const { number } = next();
        await vault.readLabel((await vault.findCase(number))?.id ?? "");
        await vault.find({ case: number, limit: 50 });
      },
    };
  }

  const largeCount = quick ? 2000 : 200_000;
  const small = await fill(largeCount / 100);
  const large = await fill(largeCount);
  const size = `with ${formatFigure(largeCount)} cases`;
  const smallName = "a hundredth of the cases";
  return [
    await compare(`an exhibit, ${size}`, large.openExhibit, smallName, small.openExhibit, 100),
    await compare(`a case's page, ${size}`, large.openCase, smallName, small.openCase, 100),
    await compare(`the 20 newest cases, ${size}`, large.listCases, smallName, small.listCases, 10),
    { ...(await compare(`making a case, ${size}`, large.makeCase, smallName, small.makeCase, 32)), target: caseTarget },
  ];
};

/** As in a county, a few names are frequent: the commonest surname is about one in a hundred. */
function createName(): string {
  const pick = (count: number): number => Math.floor(count * (randomBytes(4).readUInt32BE() / 2 ** 32) ** 2);
  return `${inventName(pick(10_000))}, ${inventName(10_000 + pick(1000))}`;
}

export const benchAlerts: Bench = async ({ folder, quick }) => {
  await using stack = new AsyncDisposableStack();
  const alertCount = quick ? 5000 : 100_000;
  const protectedCount = alertCount / 20;
  let serial = 0;

  async function fill(name: string, isLarge: boolean): Promise<Task> {
    const { registers, counter, linksByAddress } = await openOffice(join(folder, name), stack);
    async function record(isProtected: boolean): Promise<void> {
      const { scan } = await counter.uploadScan(clerk, testPdf(`Deed ${++serial}`));
      const lines = [
        { role: "grantor", name: createName(), isProtected },
        { role: "grantee", name: createName() },
      ];
      // A name that happens to be like a protected one is refused after all the work, and then recorded as public.
      const instrument = { scan, values: { kind: "deed" }, lines };
      await counter.recordInstrument(clerk, instrument).catch((error: unknown) => {
        if (!String(error).includes("is like what is protected")) throw error;
        return counter.recordInstrument(clerk, { ...instrument, publicNames: lines.map((line) => line.name) });
      });
    }
    for (let made = 0; isLarge && made < protectedCount; made++) await record(true);
    await repeatConcurrently(isLarge ? alertCount : 0, async (position) => {
      const address = `${position}@example.org`;
      const request = { address, language: "en", name: createName() } as const;
      await registers.mailAlerts.request(clerk.register, request, anonymousViewer);
      await registers.mailAlerts.confirm(linksByAddress.get(address) ?? "");
      linksByAddress.delete(address);
    });
    return () => record(false);
  }

  const small = await fill("alerts-none", false);
  const large = await fill("alerts-many", true);
  const size = `${formatFigure(alertCount)} alerts and ${formatFigure(protectedCount)} protected names`;
  const { cpuSeconds } = await measureTime(large);
  return [
    {
      ...(await compare(`storing and recording a deed, with ${size}`, large, "without alerts", small, 10)),
      row: `record a deed, with ${size}, processor time`,
    },
    { name: "the first recording, which reads all alerts: processor time", value: cpuSeconds, unit: "s" },
  ];
};
