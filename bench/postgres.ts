/**
 * Compares the registration rates of one notary on SQLite, one on PostgreSQL, and two that share a PostgreSQL database.
 */
import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { startPostgres } from "../packages/platform/test-kit/postgres/server.ts";
import { type Bench, measureSeconds, median } from "./figure.ts";
import { loadLocalSigner, makeStatements, type RunningNotary, startNotary } from "./notary-process.ts";
import { registerBatches } from "./registration.ts";

export const benchPostgres: Bench = async ({ folder, quick }) => {
  const server = await startPostgres();
  if (server === undefined) {
    console.error("bench: postgres is left out, since no PostgreSQL is installed (Debian: apt-get install postgresql)");
    return [];
  }
  const notaries: RunningNotary[] = [];
  try {
    const databaseArgs = ["--no-ledger", "--database", await server.createDatabase()];
    const dataFolderOf = (name: string): string => join(folder, `postgres-${name}`);
    const start = async (name: string, extraArgs: readonly string[]): Promise<RunningNotary> => {
      const notary = await startNotary(dataFolderOf(name), extraArgs);
      notaries.push(notary);
      return notary;
    };
    const sqlite = await start("none", ["--no-ledger"]);
    const first = await start("one", databaseArgs);
    mkdirSync(dataFolderOf("two"), { mode: 0o700 });
    cpSync(join(dataFolderOf("one"), "keys"), join(dataFolderOf("two"), "keys"), { recursive: true });
    const second = await start("two", databaseArgs);
    return await measure(
      sqlite,
      [first, second],
      { embedded: dataFolderOf("none"), shared: dataFolderOf("one") },
      quick,
    );
  } finally {
    for (const notary of notaries) await notary.stop();
    await server.stop();
  }
};

async function measure(
  sqlite: RunningNotary,
  [first, second]: readonly [RunningNotary, RunningNotary],
  data: { readonly embedded: string; readonly shared: string },
  quick: boolean,
) {
  const count = 512 * (quick ? 20 : 60);
  const embeddedSigner = loadLocalSigner(data.embedded);
  const sharedSigner = loadLocalSigner(data.shared);
  for (const notary of [first, second]) await registerBatches(notary, await makeStatements(sharedSigner, 512 * 4)); // warm-up
  await registerBatches(sqlite, await makeStatements(embeddedSigner, 512 * 4));
  const rates = { sqlite: [] as number[], oneNotary: [] as number[], twoNotaries: [] as number[] };
  for (let round = 0; round < (quick ? 2 : 5); round++) {
    // The setups are measured in turn, so that changes in the machine's speed affect all of them alike.
    rates.sqlite.push(await registerBatches(sqlite, await makeStatements(embeddedSigner, count)));
    rates.oneNotary.push(await registerBatches(first, await makeStatements(sharedSigner, count)));
    const halves = [
      await makeStatements(sharedSigner, count / 2),
      await makeStatements(sharedSigner, count / 2),
    ] as const;
    const time = await measureSeconds(() =>
      Promise.all([registerBatches(first, halves[0]), registerBatches(second, halves[1])]),
    );
    rates.twoNotaries.push(count / time);
  }
  const limit = { name: "on SQLite", value: median(rates.sqlite) };
  return [
    {
      name: "registration on PostgreSQL, one notary",
      row: "register batches on PostgreSQL",
      value: median(rates.oneNotary),
      unit: "/s",
      limit,
    },
    {
      name: "registration on PostgreSQL, two notaries",
      row: "the same, with two servers on one machine",
      value: median(rates.twoNotaries),
      unit: "/s",
      limit,
    },
  ];
}
