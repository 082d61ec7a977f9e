/** Measures what the manual's sizing rests on: how much each kind of work adds to the log and to the map. */
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { createVaultClient } from "@attestry/core/client";
import { hashBucket, withValue } from "../packages/core/src/map/map-bucket.ts";
import { keyLength } from "../packages/core/src/map/map-tree.ts";
import { testPdf } from "../packages/core/test-kit/pdf.ts";
import { dataFolder } from "../packages/platform/src/folder/data-folder.ts";
import { startPostgres } from "../packages/platform/test-kit/postgres/server.ts";
import { officeAt, startInstruments } from "../packages/registers/test-kit/counter.ts";
import { storeExhibit } from "./exhibits.ts";
import { type Bench, type Figure, measureTime } from "./figure.ts";
import { loadLocalSigner, makeStatements, type RunningNotary, startNotary } from "./notary-process.ts";
import { registerSingles } from "./registration.ts";

const statementCount = 1000;
const exampleCount = 50;

export const benchSizes: Bench = async ({ folder }) => [
  ...(await measureLogInSqlite(join(folder, "sizes-sqlite"))),
  await measureLogInPostgres(join(folder, "sizes-postgres")),
  ...(await measureMap(join(folder, "sizes-map"))),
  await measureMapHashing(),
];

function toFigure(row: string, value: number, unit: string): Figure {
  return { name: row, row, value, unit };
}

async function withNotary<T>(
  data: string,
  args: readonly string[],
  use: (notary: RunningNotary) => Promise<T>,
): Promise<T> {
  const notary = await startNotary(data, ["--no-ledger", "--audit-every", "off", ...args]);
  try {
    return await use(notary);
  } finally {
    await notary.stop();
  }
}

/** The growth in kB for each statement. Statements are sent one at a time, as in a small agency. */
async function measureLogGrowth(
  notary: RunningNotary,
  data: string,
  readBytes: () => Promise<number>,
): Promise<number> {
  const before = await readBytes();
  await registerSingles(notary, await makeStatements(loadLocalSigner(data), statementCount), 1);
  return ((await readBytes()) - before) / statementCount / 1000;
}

function measureLogInSqlite(data: string): Promise<Figure[]> {
  async function readBytes(): Promise<number> {
    using database = new DatabaseSync(join(data, "log.db"), { readOnly: true });
    return Number(database.prepare("SELECT sum(pgsize) AS bytes FROM dbstat").get()?.["bytes"]);
  }

  return withNotary(data, [], async (notary) => {
    const checkpoint = await (await fetch(`${notary.url}/log/checkpoint`)).bytes();
    return [
      toFigure("a log entry in SQLite", await measureLogGrowth(notary, data, readBytes), "kB"),
      toFigure("a signed checkpoint", checkpoint.length / 1000, "kB"),
    ];
  });
}

async function measureLogInPostgres(data: string): Promise<Figure> {
  await using stack = new AsyncDisposableStack();
  const server = await startPostgres();
  if (server === undefined) throw new Error("PostgreSQL is not installed (Debian: apt-get install postgresql)");
  stack.defer(server.stop);
  const url = await server.createDatabase();

  const readBytes = async (): Promise<number> => {
    await server.sql(url, "VACUUM FULL");
    return Number((await server.sql(url, "SELECT pg_database_size(current_database())"))[0]?.[0]);
  };
  const growth = await withNotary(data, ["--database", url], (notary) => measureLogGrowth(notary, data, readBytes));
  return toFigure("a log entry in PostgreSQL, after vacuuming", growth, "kB");
}

interface MapSize {
  readonly entries: number;
  readonly items: number;
  readonly bytes: number;
}

type AddExample = (office: { url: string; token: string; data: string }, name: string) => Promise<unknown>;

async function measureMap(data: string): Promise<Figure[]> {
  const readToken = (): string => readFileSync(dataFolder(data).adminToken, "utf8").trim();
  const staff = await withNotary(data, [], ({ url }) => startInstruments({ url, token: readToken() }));
  const kinds: Record<string, AddExample> = {
    "a scanned deed with two names": ({ url }, name) =>
      officeAt(url, staff).record(testPdf(name), "deed", `WREN, ${name}`, `LARK, ${name}`),
    "a stored file": (office, name) => storeExhibit(office, `${name}.txt`, Buffer.from(name)),
    "a case": (office, name) => createVaultClient(office).setCase(name, {}),
  };

  /** Adds examples, and reads the map after the notary has stopped and saved it. */
  async function add(addExample: AddExample, count: number): Promise<MapSize> {
    await withNotary(data, [], async ({ url }) => {
      for (let added = 0; added < count; added++) await addExample({ url, token: readToken(), data }, createName());
    });
    return readMapSize(dataFolder(data).map);
  }

  const figures: Figure[] = [];
  for (const [kind, addExample] of Object.entries(kinds)) {
    const before = await add(addExample, 1); // the first example also adds keys and rules
    const after = await add(addExample, exampleCount);
    const growthOf = (member: keyof MapSize): number => (after[member] - before[member]) / exampleCount;
    figures.push(
      toFigure(`${kind}, in the log`, Math.round(growthOf("entries")), "entries"),
      toFigure(`${kind}, in the map`, Math.round(growthOf("items")), "items"),
      toFigure(`${kind}, in the map file`, growthOf("bytes") / 1000, "kB"),
    );
  }
  return figures;
}

function createName(): string {
  return String.fromCharCode(...randomBytes(8).map((byte) => 65 + (byte % 26)));
}

function readMapSize(path: string): MapSize {
  using database = new DatabaseSync(path, { readOnly: true });
  const entries = Number(database.prepare("SELECT size FROM saved").get()?.["size"]);

  let items = 0;
  let bytes = 0;
  for (const { leaves } of database.prepare("SELECT leaves FROM bucket").iterate()) {
    const bucket = Buffer.from(leaves as Uint8Array);
    for (let offset = 0; offset < bucket.length; offset += keyLength + 4 + bucket.readUInt32BE(offset + keyLength))
      items += 1;
    bytes += bucket.length;
  }
  return { entries, items, bytes };
}

/** Hashes one bucket that is about as full as with ten million deeds. */
async function measureMapHashing(): Promise<Figure> {
  const itemCount = 4000;
  const rounds = 100;
  let bucket: Uint8Array = new Uint8Array();
  for (let added = 0; added < itemCount; added++)
    bucket = withValue(bucket, randomBytes(keyLength).fill(0, 0, 2), randomBytes(32));

  const { cpuSeconds } = await measureTime(async () => {
    for (let round = 0; round < rounds; round++) hashBucket(bucket);
  });
  return toFigure("hashing a changed map bucket, for each item", (1e6 * cpuSeconds) / rounds / itemCount, "µs");
}
