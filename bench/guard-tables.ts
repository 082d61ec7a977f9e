/** Times a guard's scans of a whole database of small tables, to show that ten times as many cost ten times as much. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Bench, Figure } from "./figure.ts";
import { type Cost, measure, openSource } from "./guard.ts";
import { startNotary } from "./notary.ts";

function tableOf(number: number): string {
  return `CREATE TABLE small_${number} (id integer PRIMARY KEY, code text, name text, since integer);
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20)
    INSERT INTO small_${number} SELECT i, 'C' || i, 'Name ' || i, 2000 + i FROM n`;
}

export const benchGuardTables: Bench = async ({ folder }) => {
  const data = join(folder, "guard-tables");
  const [notary, from] = [await startNotary(data, ["--no-ledger"]), await openSource(folder)];
  const guard = (...args: string[]): Promise<Cost> =>
    measure(["guard", ...args, "--server", notary.url, "--data", data]);
  const login = from.passwordFile === undefined ? [] : ["--password-file", from.passwordFile];
  let made = 0;
  async function scans(tables: number): Promise<Cost[]> {
    for (; made < tables; made += 50)
      await from.sql(Array.from({ length: 50 }, (_, at) => tableOf(made + at)).join(";"));
    await from.settle();
    await guard("add", `of-${tables}`, "--source", from.source, ...login, "--all");
    return [await guard("scan", `of-${tables}`), await guard("scan", `of-${tables}`)];
  }
  try {
    const [few, many] = [await scans(100), await scans(1000)];
    return ["first", "next"].flatMap((which, at) =>
      (["time", "processor"] as const).map(
        (cost): Figure => ({
          name: `guard: ${which} scan of 1,000 tables of 20 rows, ${from.kind}${cost === "time" ? "" : ", processor time"}`,
          ...{ value: (many[at] as Cost)[cost], unit: "s", target: { of: "ratio", atMost: 12 } },
          limit: { name: "100 of them", value: (few[at] as Cost)[cost] },
        }),
      ),
    );
  } finally {
    await notary.stop();
    await from.stop();
    rmSync(data, { recursive: true, force: true });
  }
};
