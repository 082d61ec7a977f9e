/**
 * Measures importing and querying a register of a million records over HTTP, as the command line and the portal do. On
 * PostgreSQL the register has a tenth as many records.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createRegisterClient } from "@attestry/core/client";
import { dataFolder } from "../packages/server/src/folder/data-folder.ts";
import { startPostgres } from "../packages/server/test-kit/postgres/server.ts";
import { type Bench, type Figure, median, percentile } from "./figure.ts";
import { type RunningNotary, residentMiB, startNotary } from "./notary.ts";

const batchLength = 2000;
/** How often each query is run, for a different record each time. */
const asked = 200;

export const benchRegisterSize: Bench = async ({ folder, quick }) => {
  const count = quick ? 100_000 : 1_000_000;
  const figures = await benchRegister(join(folder, "register-size"), `register of ${count} records`, count);
  const server = await startPostgres();
  if (server === undefined) {
    console.error(
      "bench: registers on PostgreSQL are left out, since none is installed (Debian: apt-get install postgresql)",
    );
    return figures;
  }
  try {
    const [data, name] = [join(folder, "register-size-postgres"), `register of ${count / 10} records on PostgreSQL`];
    return [...figures, ...(await benchRegister(data, name, count / 10, await server.createDatabase()))];
  } finally {
    await server.stop();
  }
};

async function benchRegister(data: string, name: string, count: number, database?: string): Promise<Figure[]> {
  const notary = await startNotary(data, ["--no-ledger", ...(database === undefined ? [] : ["--database", database])]);
  try {
    const token = readFileSync(dataFolder(data).adminToken, "utf8").trim();
    const ask = (what: string, path: (record: string) => string, expected?: string): Promise<Figure[]> =>
      benchQuestion(`${name}: ${what}`, count, async (record) => {
        const url = `${notary.url}/v1/registers/land${path(record)}`;
        const answer = await fetch(url, { headers: { authorization: `Bearer ${token}` } });
        if (!answer.ok || !(await answer.text()).includes(expected ?? record))
          throw new Error(`${url} was not answered`);
      });
    return [
      { name: `${name}: import`, value: await importAll(notary, token, count), unit: "records/s" },
      ...(await ask("a record's page", (record) => `/records/${record}`)),
      ...(await ask("the index map", (record) => `/records/${record}/map`, '"outline"')),
      ...(await ask("search by number", (record) => `/search?q=${record}`)),
      ...(await ask("search by the beginning of a parcel's number", (record) => `/search?q=P-${record.slice(0, -1)}`)),
      ...(await ask("search by a holder's name", (record) => `/records?holder=Holder+${record}`)),
      {
        name: `${name}: resident memory after all that`,
        value: (residentMiB(notary.pid) * 2 ** 20) / 1e6,
        unit: "MB",
        target: { of: "value", atMost: 400 },
      },
    ];
  } finally {
    await notary.stop();
  }
}

/** Each record has a holder, a parcel, a place and an outline. Returns records a second. */
async function importAll({ url }: RunningNotary, token: string, count: number): Promise<number> {
  const client = createRegisterClient({ url, token, timeout: 600_000 });
  const start = performance.now();
  for (let from = 0; from < count; from += batchLength) {
    const records = Array.from({ length: batchLength }, (_, at) => numberOf(from + at)).map((number) => ({
      number,
      holders: [{ name: `Holder ${number}`, share: [1, 1] as const }],
      parcels: [{ number: `P-${number}`, area: 500 }],
      fields: { place: `Mill Lane ${number}`, outline: outlineOf(Number(number.slice(1))) },
    }));
    const { imported } = await client.importRecords("land", { records });
    if (imported !== batchLength) throw new Error(`only ${imported} records were imported`);
  }
  return count / ((performance.now() - start) / 1000);
}

/** Lots of about 25 by 33 m, a thousand in a row. */
function outlineOf(at: number): string {
  const corners = [[0, 0], [1, 0], [1, 1], [0, 1], [0, 0]] as const; // biome-ignore format: one line
  const [column, row] = [at % 1000, Math.floor(at / 1000)];
  const ring = corners.map(([x, y]) => [(-750_000 + 3 * (column + x)) / 1e4, (400_000 + 3 * (row + y)) / 1e4]);
  return JSON.stringify({ type: "Polygon", coordinates: [ring] });
}

function numberOf(at: number): string {
  return `T${String(at).padStart(7, "0")}`;
}

async function benchQuestion(name: string, count: number, ask: (record: string) => Promise<void>): Promise<Figure[]> {
  const times: number[] = [];
  for (let at = 0; at < asked; at++) {
    const record = numberOf((at * 7919) % count);
    const start = performance.now();
    await ask(record);
    times.push(performance.now() - start);
  }
  return [
    { name: `${name}, median`, value: median(times), unit: "ms", target: { of: "value", atMost: 100 } },
    { name: `${name}, p99`, value: percentile(times, 0.99), unit: "ms" },
  ];
}
