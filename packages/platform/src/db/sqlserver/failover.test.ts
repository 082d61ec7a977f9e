import assert from "node:assert/strict";
import { test } from "node:test";
import { retryDuringFailover } from "./failover.ts";
import { openDatabase } from "./sqlserver-database.ts";
import type { SqlServerConnection } from "./sqlserver-driver.ts";

/** A driver that contacts nothing: its logins and queries fail with the numbers in its lists, and then succeed. */
function driver(logins: number[], queries: number[] = []): () => Promise<SqlServerConnection> {
  const answer = async (failures: number[]) => {
    if (failures.length > 0) throw Object.assign(new Error("refused"), { number: failures.shift() });
    return { rows: [[12, 5, 0]], columns: [], affectedRows: 0 };
  };
  return async () => {
    await answer(logins);
    return { run: () => answer(queries), batch: () => answer([]), isOpen: true, close() {} };
  };
}

const local = "sqlserver://u:p@127.0.0.1/attestry";

test("a notary starts while Azure SQL fails over; elsewhere a missing database is reported at once", async () => {
  await (
    await openDatabase("sqlserver://u:p@county.database.windows.net/attestry", driver([40613, 4060, 40197]))
  ).close();
  await assert.rejects(openDatabase(local, driver([4060])), { code: "USAGE", message: /Create it/ });
});

test("a read survives a failover, and a write that may have happened is not repeated", async (t) => {
  const [logins, queries]: [number[], number[]] = [[], []];
  const database = await openDatabase(local, driver(logins, queries));
  t.after(() => database.close());
  queries.push(40197, 40613);
  logins.push(4060);
  assert.equal((await database.read("SELECT")).length, 1);
  queries.push(40197);
  await assert.rejects(database.query("INSERT"), { code: "UNAVAILABLE_STORAGE" });
});

test("the waiting ends when the time is up, or the database is closed", async () => {
  const options = { host: "db", timeoutMs: 50, signal: new AbortController().signal };
  await assert.rejects(retryDuringFailover(driver([40613]), options)(), {
    data: { sqlError: 40613, storage: "unreachable" },
  });
  const logins: number[] = [];
  const database = await openDatabase(local, driver(logins));
  (await database.acquire()).release(false);
  logins.push(40613);
  await Promise.all([assert.rejects(database.read("SELECT"), { code: "UNAVAILABLE_STORAGE" }), database.close()]);
});
