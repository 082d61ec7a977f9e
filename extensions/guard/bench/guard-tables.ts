/** Times a guard's scans of a whole database of small tables, to show that ten times as many cost ten times as much. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Bench, Figure } from "../../../bench/figure.ts";
import { type CommandCost, measureCommand } from "../../../bench/measure-command.ts";
import { startNotary } from "../../../bench/notary-process.ts";
import { openBenchDatabase } from "./guard.ts";

function createTableSql(number: number): string {
  return `CREATE TABLE small_${number} (id integer PRIMARY KEY, code text, name text, since integer);
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20)
    INSERT INTO small_${number} SELECT i, 'C' || i, 'Name ' || i, 2000 + i FROM n`;
}

export const benchGuardTables: Bench = async ({ folder }) => {
  const data = join(folder, "guard-tables");
  const notary = await startNotary(data, ["--no-ledger"]);
  const database = await openBenchDatabase(folder);
  const guard = (...args: string[]): Promise<CommandCost> =>
    measureCommand(["guard", ...args, "--server", notary.url, "--data", data]);
  const passwordArgs = database.passwordFile === undefined ? [] : ["--password-file", database.passwordFile];
  let tableCount = 0;
  async function measureScans(tables: number): Promise<CommandCost[]> {
    for (; tableCount < tables; tableCount += 50)
      await database.runSql(Array.from({ length: 50 }, (_, index) => createTableSql(tableCount + index)).join(";"));
    await database.finishMaintenance();
    await guard("add", `of-${tables}`, "--source", database.sourceUrl, ...passwordArgs, "--all");
    return [await guard("scan", `of-${tables}`), await guard("scan", `of-${tables}`)];
  }
  try {
    const smallCosts = await measureScans(100);
    const largeCosts = await measureScans(1000);
    return ["first", "next"].flatMap((scanName, index) =>
      (["time", "processor"] as const).map(
        (cost): Figure => ({
          name: `guard: ${scanName} scan of 1,000 tables of 20 rows, ${database.kind}${cost === "time" ? "" : ", processor time"}`,
          value: (largeCosts[index] as CommandCost)[cost],
          unit: "s",
          target: { of: "ratio", atMost: 12 },
          limit: { name: "100 of them", value: (smallCosts[index] as CommandCost)[cost] },
        }),
      ),
    );
  } finally {
    await notary.stop();
    await database.stop();
    rmSync(data, { recursive: true, force: true });
  }
};
