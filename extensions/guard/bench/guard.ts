/**
 * Times a guard's scans of a ten-column table, run as whole commands, against a program that only reads the rows with
 * the same driver. The source is PostgreSQL.
 *
 * A scan computes about fifteen hashes for each row, and starts that work only after reading the table.
 */
import { readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Bench, type Figure, measureSeconds } from "../../../bench/figure.ts";
import { type CommandCost, measureCommand } from "../../../bench/measure-command.ts";
import { startNotary } from "../../../bench/notary-process.ts";
import { startPostgres } from "../../../packages/platform/test-kit/postgres/server.ts";
import { drivers } from "../src/commands/source-drivers.ts";
import { openSnapshot } from "../src/scanner/sources/open-snapshot.ts";

interface GuardBench extends AsyncDisposable {
  readonly data: string;
  readonly source: { readonly source: string; readonly passwordFile: string };
  runSql(text: string): Promise<unknown>;
  /** Finishes the database's background work after a table is loaded, so that it does not compete with the scan. */
  finishMaintenance(): Promise<unknown>;
  guard(...args: string[]): Promise<CommandCost>;
  addGuard(...args: string[]): Promise<CommandCost>;
}

async function openGuardBench(folder: string): Promise<GuardBench | undefined> {
  const server = await startPostgres();
  if (server === undefined) {
    console.error("bench: the guard is left out, since no PostgreSQL is installed");
    return undefined;
  }

  const url = new URL(await server.createDatabase());
  const passwordFile = join(folder, "guard.password");
  writeFileSync(passwordFile, url.password);
  url.password = "";

  const data = join(folder, "guard");
  const notary = await startNotary(data, ["--no-ledger"]);
  const guard: GuardBench["guard"] = (...args) =>
    measureCommand(["guard", ...args, "--server", notary.url, "--data", data]);
  return {
    data,
    source: { source: url.href, passwordFile },
    runSql: (text) => server.sql(url.href, `SET ROLE ${url.username}; ${text}`),
    finishMaintenance: () => server.sql(url.href, "VACUUM ANALYZE").then(() => server.sql(url.href, "CHECKPOINT")),
    guard,
    addGuard: (...args) => guard("add", ...args, "--source", url.href, "--password-file", passwordFile),
    async [Symbol.asyncDispose]() {
      await notary.stop();
      await server.stop();
      rmSync(data, { recursive: true, force: true });
    },
  };
}

function createTableSql(name: string, rows: number): string {
  return `CREATE TABLE ${name} (id integer PRIMARY KEY, parcel text, owner text, street text, town text, price numeric(12, 2),
      area double precision, signed timestamptz DEFAULT '2020-02-01 10:00:00+00', book integer, note text);
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${rows})
    INSERT INTO ${name} (id, parcel, owner, street, town, price, area, book, note)
    SELECT i, '02-022-' || i, 'Owner of the parcel ' || i, i % 9000 || ' Orchard Street', 'Town ' || i % 40, i * 1.25,
      i / 7.0, i % 500, 'Subject to the easement that is recorded under the number ' || i FROM n`;
}

async function readAllRows(source: GuardBench["source"], name: string, scratchFolder: string): Promise<void> {
  const snapshot = await openSnapshot(
    { ...source, tables: [] },
    (tables) => tables.filter((candidate) => candidate.name === name),
    drivers,
    scratchFolder,
  );
  for (const table of snapshot.tables) for await (const _ of snapshot.readRows(table, 2000));
  await snapshot.close();
}

function sumFileSizes(folder: string): number {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);
}

/**
 * Scans a million rows. To show how a scan scales, it also scans a tenth as many (with `--quick`) or ten times as many
 * (without it, which needs 15 GB of disk).
 */
export const benchGuard: Bench = async ({ folder, quick }) => {
  await using bench = await openGuardBench(folder);
  if (bench === undefined) return [];

  const { data, source, runSql, finishMaintenance, guard, addGuard } = bench;
  async function measureFirstScan(name: string, rows: number): Promise<CommandCost & { readSeconds: number }> {
    await runSql(createTableSql(name, rows));
    await finishMaintenance();
    const readSeconds = await measureSeconds(() => readAllRows(source, name, folder));
    await addGuard(name, "--table", name);
    return { ...(await guard("scan", name)), readSeconds };
  }

  const rows = 1_000_000;
  const millionRowScan = await measureFirstScan("deeds", rows);
  const diskBytes = sumFileSizes(join(data, "guards", "deeds"));
  await runSql("UPDATE deeds SET owner = 'A buyer' WHERE id % 1000 = 0");
  const secondScan = await guard("scan", "deeds");
  const proof = join(folder, "row.json");
  await guard("prove", "deeds", "deeds", "4711", "--out", proof);
  await measureCommand(["verify", proof, "--offline", "--data", data]);
  const comparisonScan = await measureFirstScan("others", quick ? rows / 10 : rows * 10);
  const [small, large] = quick ? [comparisonScan, millionRowScan] : [millionRowScan, comparisonScan];
  const limit = { name: "only reading the rows", value: rows / millionRowScan.readSeconds };
  const tenfoldName = `guard: first scan of ${quick ? "a million" : "ten million"} rows`;
  const atMost = (value: number): NonNullable<Figure["target"]> => ({ of: "value", atMost: value });
  return [
    {
      name: "guard: first scan of a million rows of ten columns, PostgreSQL",
      row: "first guard scan of a million PostgreSQL rows with ten columns",
      value: rows / millionRowScan.time,
      unit: "rows/s",
      limit,
      target: { of: "value", atLeast: 30_000 },
    },
    {
      name: "guard: the same, by the command's processor time",
      value: rows / millionRowScan.processor,
      unit: "rows/s",
    },
    { name: "guard: its memory", value: millionRowScan.peakMegabytes, unit: "MB", target: atMost(300) },
    {
      name: "guard: next scan, a thousand rows changed",
      value: rows / secondScan.time,
      unit: "rows/s",
      limit,
    },
    { name: "guard: its memory, next scan", value: secondScan.peakMegabytes, unit: "MB", target: atMost(300) },
    {
      name: `${tenfoldName}, time`,
      value: large.time,
      unit: "s",
      limit: { name: "a tenth of them", value: small.time },
      target: { of: "ratio", atMost: 12 },
    },
    {
      name: `${tenfoldName}, memory`,
      value: large.peakMegabytes,
      unit: "MB",
      limit: { name: "a tenth of them", value: small.peakMegabytes },
      target: { of: "ratio", atMost: 1.2 },
    },
    {
      name: "guard: its disk",
      row: "a guarded row of ten columns, on the guard's disk",
      value: diskBytes / rows / 1000,
      unit: "kB",
    },
    {
      name: "guard: the proof of a row, all columns",
      value: statSync(proof).size / 1000,
      unit: "kB",
      target: atMost(20),
    },
  ];
};
