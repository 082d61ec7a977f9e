/**
 * Measures importing and querying a register of a million titles over HTTP, as the command line and the portal do. A
 * register of births beside it has a tenth as many records. Only what is missing is imported, so with `--keep=DIR` the
 * next run takes minutes, and an interrupted one continues.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createRegisterClient, type OldRecord, type RegisterClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { dataFolder } from "../packages/platform/src/folder/data-folder.ts";
import { startPostgres } from "../packages/platform/test-kit/postgres/server.ts";
import { type Bench, type Figure, measureSeconds, median, percentile } from "./figure.ts";
import { peakMegabytes, startNotary } from "./notary-process.ts";
import { type Birth, birthOf, largeOwner, rareSurname, type Title, titleOf } from "./register-records.ts";

const batchSize = 2000;
/** How many times each query is run, for a different record each time. */
const queryCount = 100;

export const benchRegisterSize: Bench = ({ folder, quick }) => {
  const count = quick ? 100_000 : 1_000_000;
  return benchRegister(join(folder, `register-size-${count}`), `register of ${count} records`, count);
};

export const benchRegisterSizeOnPostgres: Bench = async ({ folder, quick }) => {
  const server = await startPostgres();
  if (server === undefined) {
    console.error(
      "bench: registers on PostgreSQL are left out, since none is installed (Debian: apt-get install postgresql)",
    );
    return [];
  }
  try {
    const count = quick ? 20_000 : 100_000;
    const data = join(folder, "register-size-postgres");
    const name = `register of ${count} records on PostgreSQL`;
    return await benchRegister(data, name, count, await server.createDatabase());
  } finally {
    await server.stop();
  }
};

/** The notary is started again after the import, so that the memory of the queries is measured apart. */
async function benchRegister(data: string, name: string, count: number, database?: string): Promise<Figure[]> {
  async function withNotary(
    maxMegabytes: number,
    measure: (client: RegisterClient) => Promise<Figure[]>,
    phase: string,
  ) {
    const notary = await startNotary(data, [
      "--no-ledger",
      ...(database === undefined ? [] : ["--database", database]),
    ]);
    try {
      const token = readFileSync(dataFolder(data).adminToken, "utf8").trim();
      const figures = await measure(createRegisterClient({ url: notary.url, token, timeout: 600_000 }));
      const value = peakMegabytes(notary.pid);
      const target = { of: "value", atMost: maxMegabytes } as const;
      return figures.length === 0 ? [] : [...figures, { name: `most memory ${phase}`, value, unit: "MB", target }];
    } finally {
      await notary.stop();
    }
  }
  const importBoth = async (client: RegisterClient): Promise<Figure[]> => [
    ...(await importMissing(client, "births", count / 10, birthOf)),
    ...(await importMissing(client, "land", count, titleOf)),
  ];
  const queryBoth = async (client: RegisterClient): Promise<Figure[]> => [
    ...(await queryTitles(client, count)),
    ...(await queryBirths(client, count / 10)),
  ];
  const figures = [
    ...(await withNotary(500, importBoth, "during the import")),
    ...(await withNotary(400, queryBoth, "during the queries, with the index of words")),
  ];
  return figures.map((figure) => ({ ...figure, name: `${name}: ${figure.name}` }));
}

async function importMissing(
  client: RegisterClient,
  register: string,
  count: number,
  recordOf: (index: number) => OldRecord,
): Promise<Figure[]> {
  const storedCount = (await client.registers()).find((item) => item.name === register)?.records ?? 0;
  if (storedCount >= count) return [];
  const time = await measureSeconds(async () => {
    for (let from = storedCount; from < count; from += batchSize) {
      const records = Array.from({ length: Math.min(batchSize, count - from) }, (_, index) => recordOf(from + index));
      const { imported } = await client.importRecords(register, { records });
      if (imported !== records.length) throw new Error(`only ${imported} records were imported`);
    }
  });
  return [
    {
      name: `import of ${count - storedCount} into ${register}`,
      value: (count - storedCount) / time,
      unit: "records/s",
    },
  ];
}

async function queryTitles(client: RegisterClient, count: number): Promise<Figure[]> {
  const timeQuery = createQueryTimer(count, titleOf);
  const expectHits = (textOf: (title: Title) => string) => (title: Title) =>
    hasOnlyMatchingHits(client, "land", textOf(title));
  const expectTitle = (textOf: (title: Title) => string) => async (title: Title) =>
    (await client.search("land", textOf(title))).some(({ number }) => number === title.number);
  const expectNoHits = (text: string) => async () => (await client.search("land", text)).length === 0;
  const holderNameOf = ({ holders }: Title): string => holders[0].name;
  const parcelNumberOf = ({ parcels }: Title): string => parcels[0].number;
  return [
    ...(await buildIndex(client, "land")),
    ...(await timeQuery(
      "a record's page",
      async ({ number }) => (await client.record("land", number)).number === number,
    )),
    ...(await timeQuery("the index map", async ({ number }) => (await client.neighbours("land", number)).length >= 3)),
    ...(await timeQuery(
      "search by number",
      expectTitle(({ number }) => number),
    )),
    ...(await timeQuery(
      "search by the beginning of a parcel's number",
      expectTitle((title) => parcelNumberOf(title).slice(0, -1)),
    )),
    ...(await timeQuery(
      "search by a parcel's number without dashes",
      expectTitle((title) => parcelNumberOf(title).replaceAll("-", "")),
    )),
    ...(await timeQuery("search by a holder's whole name", expectHits(holderNameOf))),
    ...(await timeQuery(
      "search by the name of who holds 1 % of the titles",
      expectHits(() => largeOwner),
    )),
    ...(await timeQuery(
      "search by a holder's surname",
      expectHits((title) => holderNameOf(title).replace(/.* /, "")),
    )),
    ...(await timeQuery(
      "search by the most common surname",
      expectHits(() => "Smith"),
    )),
    ...(await timeQuery(
      "search by a rare surname that begins like it",
      expectHits(() => rareSurname),
    )),
    ...(await timeQuery("search by that common surname, with an initial that nobody has", expectNoHits("Q. Smith"))),
    ...(await timeQuery(
      "search by house number and street",
      expectTitle(({ fields }) => fields.address.replace(/ \w+$/, "")),
    )),
    ...(await timeQuery(
      "search by the most common word",
      expectHits(() => "Lane"),
    )),
    ...(await timeQuery("search by common words that no record has together", expectNoHits("Lane Street"))),
  ];
}

async function queryBirths(client: RegisterClient, count: number): Promise<Figure[]> {
  const timeQuery = createQueryTimer(count, birthOf);
  const expectHits = (textOf: (fields: Birth["fields"]) => string) => (birth: Birth) =>
    hasOnlyMatchingHits(client, "births", textOf(birth.fields));
  const isFoundByDate = async ({ number, fields }: Birth): Promise<boolean> => {
    const dateText = fields["date-of-birth"].split("-").reverse().join("/");
    return (await client.search("births", dateText)).some((hit) => hit.number === number);
  };
  return [
    ...(await buildIndex(client, "births")),
    ...(await timeQuery(
      `search among ${count} births by the child's name`,
      expectHits(({ name }) => name),
    )),
    ...(await timeQuery(
      `search among ${count} births by the mother's name`,
      expectHits(({ mother }) => mother),
    )),
    ...(await timeQuery(`search among ${count} births by date`, isFoundByDate)),
  ];
}

/** Whether the search finds records, and each of them contains the last word of the search text. */
async function hasOnlyMatchingHits(client: RegisterClient, register: string, text: string): Promise<boolean> {
  const hits = await client.search(register, text);
  return hits.length > 0 && hits.every((item) => JSON.stringify(item).includes(text.replace(/.* /, "")));
}

/** Searches until the answer is no longer incomplete. The first search starts the building of the index. */
async function buildIndex(client: RegisterClient, register: string): Promise<Figure[]> {
  const times: number[] = [];
  const value = await measureSeconds(async () => {
    for (let isIncomplete = true; isIncomplete; await pause(250)) {
      const start = performance.now();
      isIncomplete = (await client.lookUp(register, "Smith")).incomplete === true;
      times.push(performance.now() - start);
    }
  });
  return [
    { name: `building the index of words of ${register}`, value, unit: "s" },
    { name: "a search meanwhile, which says that it is incomplete, median", value: median(times), unit: "ms" },
  ];
}

/** Returns a function that times a query. Its argument `runAndCheck` runs the query once and checks the result. */
function createQueryTimer<R extends OldRecord>(count: number, recordOf: (index: number) => R) {
  return async (name: string, runAndCheck: (record: R) => Promise<boolean>): Promise<Figure[]> => {
    const times: number[] = [];
    for (let index = 0; index < queryCount; index++) {
      const record = recordOf((index * 104_729) % count);
      const start = performance.now();
      if (!(await runAndCheck(record))) throw new Error(`${name}: a wrong answer about ${record.number}`);
      times.push(performance.now() - start);
    }
    return [
      { name: `${name}, median`, value: median(times), unit: "ms", target: { of: "value", atMost: 100 } },
      { name: `${name}, p95`, value: percentile(times, 0.95), unit: "ms" },
    ];
  };
}
