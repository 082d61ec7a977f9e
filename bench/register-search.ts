/**
 * Measures a search by name in a recorder's index at two sizes, ten times apart: the first after a start, and the next.
 * One register grows from the smaller size to the larger. Only what is missing is imported, so with `--keep=DIR` the
 * next run takes seconds. ATTESTRY_BENCH_INSTRUMENTS sets the larger size.
 *
 * The first search spends two fifths of its time compiling the route's schemas.
 */
import { cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createRegisterClient, type OldRecord, type RegisterClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { dataFolder } from "../packages/platform/src/folder/data-folder.ts";
import { type Bench, type Figure, formatFigure, measureSeconds, median } from "./figure.ts";
import { peakMegabytes, processorSeconds, startNotary } from "./notary-process.ts";

const register = "instruments";
const batchSize = 4000;
const startCount = 3;
const searchCount = 30;

/** As little as an index needs, since the import takes most of the time. */
const rules = JSON.stringify({
  register,
  version: 1,
  title: "Instruments",
  states: ["recorded"],
  officials: { keeper: [], recorder: [] },
  amend: ["recorder"],
  entries: { grantor: {}, grantee: {} },
  visibility: { public: ["all"], officers: ["all"] },
  steps: { "take-over": { from: ["none"], to: "recorded", needs: ["keeper"], change: ["open", "add"] } },
});

const givenNames = "James Mary Robert Patricia John Jennifer Michael Linda David Ana".split(" ");
const syllables = "ber cal dor fin gar hol jan kel lor man".split(" ");

/** Each person is on four instruments, however large the register is. One in a hundred is called Smith. */
function nameOf(person: number): string {
  const surname = String(person)
    .padStart(6, "0")
    .replace(/\d/g, (digit) => syllables[Number(digit)] ?? "");
  return `${givenNames[person % 10]} ${person % 100 === 7 ? "Smith" : surname}`;
}

function instrumentOf(index: number): OldRecord {
  const entries = ["grantor", "grantee"].map((kind, role) => ({ kind, name: nameOf((index >> 1) + role) }));
  return { number: `I${String(index).padStart(7, "0")}`, holders: [], entries };
}

export const benchRegisterSearch: Bench = async ({ folder, quick }) => {
  const maxCount = Number(process.env["ATTESTRY_BENCH_INSTRUMENTS"] ?? (quick ? 100_000 : 1_000_000));
  const [smallData = "", largeData = ""] = [maxCount / 10, maxCount].map((count) =>
    join(folder, `register-search-${count}`),
  );
  await importMissing(smallData, maxCount / 10);
  if (!existsSync(largeData)) cpSync(smallData, largeData, { recursive: true });
  const importFigures = await importMissing(largeData, maxCount);
  const smallTimes = await measureSearches(smallData, maxCount / 10);
  const largeTimes = await measureSearches(largeData, maxCount);
  const ratioFigure = (name: string, value: number, limit: NonNullable<Figure["limit"]>): Figure => ({
    name,
    value,
    unit: "ms",
    limit,
    target: { of: "ratio", atMost: 3 },
  });
  const firstSearchFigure = (name: string, { first, second }: typeof smallTimes): Figure => ({
    name,
    value: first,
    unit: "ms",
    limit: { name: "the next", value: second },
  });
  const smallLabel = `among ${formatFigure(maxCount / 10)}`;
  return [
    ...importFigures,
    {
      ...ratioFigure(`search by a name among ${maxCount} instruments`, largeTimes.next, {
        name: smallLabel,
        value: smallTimes.next,
      }),
      row: `search by name among ${formatFigure(maxCount)} instruments`,
    },
    { name: `processor time of a search by a name among ${maxCount}`, value: largeTimes.processor, unit: "ms" },
    ratioFigure(`search by a common surname among ${maxCount}`, largeTimes.common, {
      name: smallLabel,
      value: smallTimes.common,
    }),
    firstSearchFigure(`first search after a start, ${smallLabel}`, smallTimes),
    firstSearchFigure(`first search after a start, among ${maxCount}`, largeTimes),
  ];
};

async function withNotary<T>(data: string, use: (client: RegisterClient, pid: number) => Promise<T>): Promise<T> {
  const notary = await startNotary(data, ["--no-ledger", "--audit-every", "off"]);
  try {
    const token = readFileSync(dataFolder(data).adminToken, "utf8").trim();
    return await use(createRegisterClient({ url: notary.url, token, timeout: 600_000 }), notary.pid);
  } finally {
    await notary.stop();
  }
}

function importMissing(data: string, count: number): Promise<Figure[]> {
  return withNotary(data, async (client, pid) => {
    const storedCount = (await client.registers()).find(({ name }) => name === register)?.records;
    if (storedCount === undefined) await client.proposeRules(register, rules);
    const missingCount = count - (storedCount ?? 0);
    const importSeconds = await measureSeconds(async () => {
      for (let from = storedCount ?? 0; from < count; from += batchSize) {
        const records = Array.from({ length: Math.min(batchSize, count - from) }, (_, index) =>
          instrumentOf(from + index),
        );
        const { imported, refused } = await client.importRecords(register, { records });
        if (imported !== records.length) throw new Error(`an instrument was refused: ${refused[0]?.why}`);
      }
    });
    const indexSeconds = await measureSeconds(async () => {
      while ((await client.lookUp(register, "Nobody")).incomplete) await pause(250);
    });
    const rates = { import: missingCount / importSeconds, indexing: missingCount / indexSeconds };
    if (missingCount <= 0) return [];

    const row = `peak server memory while importing ${formatFigure(count)} instruments`;
    return [
      ...Object.entries(rates).map(([phase, value]) => ({ name: `${phase} up to ${count}`, value, unit: "records/s" })),
      { name: row, row, value: peakMegabytes(pid), unit: "MB" },
    ];
  });
}

/** Medians, in milliseconds. Each search by name is for another person. */
async function measureSearches(
  data: string,
  count: number,
): Promise<Record<"first" | "second" | "next" | "common" | "processor", number>> {
  const times = { first: [], second: [], next: [], common: [], processor: [] } as Record<string, number[]>;
  let turn = 0;
  const nextName = (): string => nameOf(100 * ((++turn * 7919) % Math.floor(count / 200)) + 11);
  for (let start = 0; start < startCount; start++)
    await withNotary(data, async (client, pid) => {
      async function timeSearch(kind: string, text: string, minResults: number): Promise<void> {
        const searchStart = performance.now();
        const { records, incomplete } = await client.lookUp(register, text);
        times[kind]?.push(performance.now() - searchStart);
        if (incomplete || records.length < minResults) throw new Error(`an incomplete answer for ${text}`);
      }
      await client.registers(); // as the search page does when it opens
      for (const kind of ["first", "second"]) await timeSearch(kind, nextName(), 4);
      const startSeconds = processorSeconds(pid);
      for (let index = 0; index < searchCount; index++) await timeSearch("next", nextName(), 4);
      times["processor"]?.push((1000 * (processorSeconds(pid) - startSeconds)) / searchCount);
      for (let index = 0; index < searchCount / 3; index++)
        await timeSearch("common", "Smith", Math.min(50, count / 100));
    });
  const medianOf = (kind: string): number => median(times[kind] ?? []);
  return {
    first: medianOf("first"),
    second: medianOf("second"),
    next: medianOf("next"),
    common: medianOf("common"),
    processor: medianOf("processor"),
  };
}
