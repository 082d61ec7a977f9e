/**
 * A register of a million records, asked over HTTP as the portal and the command line ask. The records are copies of a thousand that were
 * imported: reading checks no signature, so they need none of their own.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { pino } from "pino";
import { openNotaryIssuer } from "../packages/server/src/access/notary-issuer.ts";
import { createDataFolder, type DataFolder, dataFolder } from "../packages/server/src/folder/data-folder.ts";
import { createNotary } from "../packages/server/src/notary/create-notary.ts";
import { openRegisters } from "../packages/server/src/registers/open.ts";
import { startPostgres, type TestPostgres } from "../packages/server/test-kit/postgres/server.ts";
import { type Bench, type Figure, median, percentile } from "./figure.ts";
import { startNotary } from "./notary.ts";

const imported = 1000;
/** Times that each question is asked, about another record each time. */
const asked = 200;

export const benchRegisterSize: Bench = async ({ folder, quick }) => {
  const count = quick ? 100_000 : 1_000_000;
  const data = join(folder, "register-size");
  const paths = createDataFolder(data);
  await importSome(paths);
  copyRecords(paths.registers, count / imported);
  const figures = await askAll(data, `register of ${count} records`, count);
  const server = await startPostgres();
  if (server === undefined) {
    console.error(
      "bench: registers on PostgreSQL are left out, since none is installed (Debian: apt-get install postgresql)",
    );
    return figures;
  }
  try {
    const database = await server.createDatabase();
    const shared = join(folder, "register-size-postgres");
    await importSome(createDataFolder(shared), database);
    await copyRows(server, database, count / imported);
    return [...figures, ...(await askAll(shared, `register of ${count} records on PostgreSQL`, count, database))];
  } finally {
    await server.stop();
  }
};

async function askAll(data: string, name: string, count: number, database?: string): Promise<Figure[]> {
  const notary = await startNotary(data, ["--no-ledger", ...(database === undefined ? [] : ["--database", database])]);
  try {
    const token = readFileSync(dataFolder(data).adminToken, "utf8").trim();
    const ask = (what: string, path: (record: string) => string): Promise<Figure[]> =>
      benchQuestion(`${name}: ${what}`, count, async (record) => {
        const url = `${notary.url}/v1/registers/land${path(record)}`;
        const answer = await fetch(url, { headers: { authorization: `Bearer ${token}` } });
        if (!answer.ok || !(await answer.text()).includes(record)) throw new Error(`${url} was not answered`);
      });
    return [
      ...(await ask("a record's page", (record) => `/records/${record}`)),
      ...(await ask("search by number", (record) => `/search?q=${record}`)),
      ...(await ask("search by the beginning of a parcel's number", (record) => `/search?q=P-${record.slice(0, -1)}`)),
      ...(await ask(
        "search by a holder's name",
        (record) => `/records?holder=Holder+${Number(record.slice(1)) % imported}`,
      )),
    ];
  } finally {
    await notary.stop();
  }
}

async function importSome(paths: DataFolder, database?: string): Promise<void> {
  const notary = await createNotary({ data: paths.folder, ...(database === undefined ? {} : { database }) });
  const now = (): number => Math.floor(Date.now() / 1000);
  const issuer = await openNotaryIssuer({ notary, path: paths.custodyKey, now });
  const logger = pino({ level: "silent" });
  const registers = await openRegisters({ folder: paths, database, notary, issuer, now, logger });
  const records = Array.from({ length: imported }, (_, at) => ({
    number: numberOf(at),
    holders: [{ name: `Holder ${at}`, share: [1, 1] as const }],
    parcels: [{ number: `P-${numberOf(at)}`, area: 500 }],
    fields: { place: `Mill Lane ${at}` },
  }));
  await registers.importRecords("land", { records });
  await registers.close();
  await notary.close();
}

function numberOf(at: number): string {
  return `T${String(at).padStart(7, "0")}`;
}

/** Each copy has a number, parcel, step and entry of its own; the last step by its entry stays the one that made its record. */
function copyRecords(path: string, times: number): void {
  const database = new DatabaseSync(path);
  const copies = `WITH RECURSIVE copy (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copy WHERE n < ${times - 1})`;
  const copied = `printf('T%07d', substr(record, 2) + n * ${imported})`;
  database.exec(`PRAGMA synchronous = OFF; PRAGMA cache_size = -500000; BEGIN;
    ${copies} INSERT INTO records SELECT register, ${copied}, replace(state, record, ${copied}) FROM copy, records;
    ${copies} INSERT INTO found_by SELECT register, replace(key, record, ${copied}), ${copied} FROM copy, found_by;
    ${copies} INSERT INTO touched SELECT register, ${copied}, number + n * ${imported} FROM copy, touched;
    ${copies} INSERT INTO steps SELECT register, number + n * ${imported}, step, entry - n * ${2 * imported} FROM copy, steps;
    COMMIT`);
  database.close();
}

/** As `copyRecords`, in PostgreSQL. */
async function copyRows(server: TestPostgres, database: string, times: number): Promise<void> {
  const copied = `('T' || lpad((substr(record, 2)::int + n * ${imported})::text, 7, '0'))`;
  const copies = `generate_series(1, ${times - 1}) AS copy (n)`;
  await server.sql(
    database,
    `SET search_path = attestry; SET synchronous_commit = off;
    INSERT INTO register_record SELECT register, ${copied}, since, replace(state, record, ${copied}) FROM register_record, ${copies};
    INSERT INTO register_found_by SELECT register, replace(key, record, ${copied}), ${copied} FROM register_found_by, ${copies};
    INSERT INTO register_touched SELECT register, ${copied}, number + n * ${imported} FROM register_touched, ${copies};
    INSERT INTO register_step SELECT register, number + n * ${imported}, step, entry - n * ${2 * imported} FROM register_step, ${copies};
    ANALYZE`,
  );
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
