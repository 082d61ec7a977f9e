import type { Bench, Figure } from "../../../bench/figure.ts";
import type { CommandCost } from "../../../bench/measure-command.ts";
import { openGuardBench } from "./guard.ts";

function createTableSql(number: number): string {
  return `CREATE TABLE small_${number} (id integer PRIMARY KEY, code text, name text, since integer);
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20)
    INSERT INTO small_${number} SELECT i, 'C' || i, 'Name ' || i, 2000 + i FROM n`;
}

export const benchGuardTables: Bench = async ({ folder }) => {
  await using bench = await openGuardBench(folder);
  if (bench === undefined) return [];

  const { runSql, finishMaintenance, guard, addGuard } = bench;
  let tableCount = 0;
  async function measureScans(tables: number): Promise<CommandCost[]> {
    for (; tableCount < tables; tableCount += 50)
      await runSql(Array.from({ length: 50 }, (_, index) => createTableSql(tableCount + index)).join(";"));
    await finishMaintenance();
    await addGuard(`of-${tables}`, "--all");
    return [await guard("scan", `of-${tables}`), await guard("scan", `of-${tables}`)];
  }

  const smallCosts = await measureScans(100);
  const largeCosts = await measureScans(1000);
  return ["first", "next"].flatMap((scanName, index) =>
    (["time", "processor"] as const).map(
      (cost): Figure => ({
        name: `guard: ${scanName} scan of 1,000 tables of 20 rows, PostgreSQL${cost === "time" ? "" : ", processor time"}`,
        value: (largeCosts[index] as CommandCost)[cost],
        unit: "s",
        target: { of: "ratio", atMost: 12 },
        limit: { name: "100 of them", value: (smallCosts[index] as CommandCost)[cost] },
      }),
    ),
  );
};
