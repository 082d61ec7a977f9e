/**
 * Mixes forgeries with every kind of ALTER, the upkeep of partitions and ordinary work, on a real PostgreSQL. Each
 * forgery is named or, if it was undone, falls in a gap; no other row is accused; and the application never fails.
 * Only beside a narrower type, or a column that was dropped for another, may rows be listed as not checked.
 * ATTESTRY_TEST_SEED repeats the order of a run.
 */

import assert from "node:assert/strict";
import { hash, randomUUID } from "node:crypto";
import { type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import type { Output } from "../../../../packages/cli/src/terminal/output.ts";
import { startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { sampleCases } from "../../../../packages/core/test-kit/runs.ts";
import { pgbouncerWanted, startPgBouncer } from "../../../../packages/platform/test-kit/postgres/pgbouncer.ts";
import { postgresForTests } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { withoutDefaultRules } from "../../test-kit/commands/guard.ts";
import { type Forgery, forgeries, newModel, schema, upkeep } from "../../test-kit/commands/guard-moves.ts";
import { agenciesOn, connect } from "../../test-kit/commands/guard-postgres.ts";
import { type Alarm, scanGuard } from "../scanner/index.ts";
import { loadIssuer, withGuard } from "./guard-options.ts";

const postgres = postgresForTests([
  "wal_level=logical",
  "wal_writer_delay=10ms",
  "autovacuum=off",
  "fsync=off",
  "timezone=UTC", // in the machine's own zone, a date that becomes a moment might not be checked
]);
const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const agency = agenciesOn(postgres, home, notaryArgs);
const seed = process.env["ATTESTRY_TEST_SEED"] ?? randomUUID().slice(0, 8);

const setUps = [true, false].flatMap((isStreamed) => [false, true].map((isPooled) => ({ isStreamed, isPooled })));

for (const { isStreamed, isPooled } of sampleCases(setUps, 1)) {
  const title = `${isStreamed ? "with" : "without"} the stream, ${isPooled ? "through PgBouncer" : "directly"}`;
  const skip = postgres.skip ?? (isPooled ? pgbouncerWanted : undefined) ?? false;
  test(`${title} (ATTESTRY_TEST_SEED=${seed})`, { skip }, (t) => play(t, isStreamed, isPooled));
}

async function play(t: TestContext, isStreamed: boolean, isPooled: boolean): Promise<void> {
  const name = `seeded_${+isStreamed}${+isPooled}`;
  let drawn = 0;
  const random = (below: number): number =>
    Number.parseInt(hash("sha256", `${seed} ${name} ${drawn++}`).slice(0, 8), 16) % below;
  const { guard, source, password, sql } = await agency(t, name, schema);
  // The application has the guard's login, so a pool gives both the same connections.
  await sql(`GRANT ALL ON ALL TABLES IN SCHEMA public TO ${name}; ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO ${name};
    GRANT USAGE ON SCHEMA other TO ${name}; ALTER ROLE ${name} BYPASSRLS`);
  const direct = source[1] as string;
  const address = isPooled ? await startPgBouncer(t, direct, { mode: "transaction", size: 2, password }) : direct;
  const application = await connect(address.replace("@", `:${encodeURIComponent(password)}@`), name);
  t.after(() => application.end());
  const model = newModel();
  async function work(): Promise<void> {
    const id = 1000 + ++model.serial;
    await application.query(`UPDATE ${model.table} SET owner = 'buyer ${id}', updated_at = now() WHERE id = ${1 + (id % 60)};
      INSERT INTO ${model.table} (id, ${model.price}) VALUES (${id}, 5); DELETE FROM ${model.table} WHERE id = ${id - 7};
      INSERT INTO fees VALUES (${id}, 0, 5); INSERT INTO audit VALUES ('sold')`);
  }

  const add = [
    ...source.with(1, address),
    "--all",
    "--ignore",
    "*.updated_at",
    ...(isStreamed ? ["--stream", "guard"] : []),
  ];
  await guard.fails(2, /no table deds/, "add", ...add, "--table", "deds");
  const rules = ["deeds:fixed:price", "deeds:fixed:signed", "fees:fixed:paid", "audit:append-only"];
  await guard.begin(...add, ...withoutDefaultRules, ...rules.flatMap((rule) => ["--rule", rule]));
  const options = { server: notary.url, data: notary.data };
  const issuer = await loadIssuer(options, { note: () => {} } as unknown as Output);

  async function step(kind: "scan" | "stream"): Promise<readonly Alarm[]> {
    let [alarms, isOver]: [readonly Alarm[], boolean] = [[], false];
    const scanning = withGuard(options, name, (opened) =>
      scanGuard(
        opened,
        issuer,
        { kind, accept: { tables: "all", by: "Ruth Chen", throughScan: Infinity } },
        (result) => {
          alarms = result.alarms.filter(({ reasons }) => !reasons.includes("rows-accepted"));
        },
      ),
    ).finally(() => {
      isOver = true;
    });
    async function keepWorking(): Promise<void> {
      for (; !isOver; await sleep(50)) await work();
    }
    await Promise.all([scanning, keepWorking()]);
    return alarms;
  }

  const moves = [...upkeep, ...forgeries.filter(({ isUndone }) => isStreamed || !isUndone)];
  while (moves.length > 0) {
    const [done, forged]: [string[], [Forgery, string][]] = [[], []];
    for (let count = 1 + random(5); count > 0 && moves.length > 0; count--) {
      const [move] = moves.splice(random(moves.length), 1) as [(typeof moves)[number]];
      const id = ++model.forged;
      const statements = [typeof move === "function" ? move(model) : move.make(model, id)].flat();
      if (typeof move !== "function") forged.push([move, move.table === "fees" ? `["${id}","0"]` : String(id)]);
      done.push(...statements);
      await sql(...statements);
      await work();
    }
    // A table without a key is not in the stream, so only a scan can name its forgery.
    const kind = isStreamed && random(2) === 0 && !forged.some(([{ table }]) => table === "audit") ? "stream" : "scan";
    const alarms = await step(kind);
    const told = `seed ${seed}, ${kind} after:\n${done.join(";\n")}\n${alarms.map((alarm) => JSON.stringify(alarm)).join("\n")}`;
    // Alarms have the name that the table has now.
    const present = ({ table }: Forgery): string => (table === "deeds" ? model.table : table);
    const names = ({ table, key }: Alarm, [forgery, id]: [Forgery, string]): boolean =>
      table === present(forgery) && key !== null && (key === id || table === "audit");
    for (const one of forged) {
      const isGap = ({ table, reasons }: Alarm): boolean =>
        /^gap-/.test(reasons.join()) && [null, present(one[0])].includes(table as never);
      assert.ok(
        alarms.some((alarm) => names(alarm, one) || (one[0].isUndone && isGap(alarm))),
        `${one[1]} was missed: ${told}`,
      );
    }
    const mayLoseValues = done.some((statement) => /DROP old|TYPE (bigint|numeric\(12, 2\))$/.test(statement));
    for (const alarm of alarms) {
      if (mayLoseValues && alarm.reasons.includes("not-checked")) continue;
      assert.ok(alarm.key === null || forged.some((one) => names(alarm, one)), `${alarm.key} is accused: ${told}`);
      assert.doesNotMatch(alarm.reasons.join(), /^(table-(missing|unreadable)|key-changed)/, told);
    }
  }
  assert.deepEqual(await step("scan"), [], `seed ${seed}`);
  await guard.call("release");
  await work();
}
