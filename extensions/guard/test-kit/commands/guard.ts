/** A guard for tests, run through the program. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type Json, runJson } from "../../../../packages/cli/test-kit/program.ts";

export interface TestGuard {
  /** Runs `attestry guard COMMAND NAME …`. Returns its exit code and its JSON values, the first also as `value`. */
  call(command: string, ...args: string[]): Promise<{ code: number | null; value: Json; values: Json[] }>;
  /** Adds the guard and runs its first scan. @returns what `add` printed */
  begin(...args: string[]): Promise<Json>;
  /** Scans. @returns the result, with `said`: each alarm as "REASONS TABLE KEY COLUMNS", sorted */
  scan(): Promise<Json>;
  /** Runs the command, and asserts that it fails with that exit code and message. */
  fails(code: number, message: RegExp, command: string, ...args: string[]): Promise<void>;
}

/** Options of `guard add`, for a test that shows what one other rule does by itself. */
export const withoutDefaultRules = ["--allow", "*:delete", "--allow", "*:replace-files"];

export function describeAlarm({ reasons, table, key, kind, columns }: Json): string {
  const what = kind === undefined || kind === "changed" ? columns.join() : kind;
  return [reasons.join("+"), table, key, what].filter(Boolean).join(" ");
}

export function guardOf(name: string, home: string, notaryArgs: readonly string[]): TestGuard {
  const call: TestGuard["call"] = async (command, ...args) => {
    const { code, values } = await runJson(["guard", command, name, ...args, ...notaryArgs], { home });
    return { code, values, value: values[0] };
  };
  async function scan(): Promise<Json> {
    const { code, value } = await call("scan");
    assert.equal(code, value.alarms?.length > 0 ? 1 : value.hasRules ? 0 : 3, JSON.stringify(value));
    return { ...value, said: value.alarms.map(describeAlarm).sort() };
  }
  return {
    call,
    scan,
    async begin(...args) {
      const { code, value } = await call("add", ...args);
      assert.equal(code, 0, JSON.stringify(value));
      assert.deepEqual((await scan()).said, []);
      return value;
    },
    async fails(code, message, command, ...args) {
      const ran = await call(command, ...args);
      assert.match(ran.value.error?.message ?? JSON.stringify(ran.value), message);
      assert.equal(ran.code, code);
    },
  };
}

export interface SqliteKit {
  /** Runs SQL statements on a database file in the home folder. */
  sql(file: string, text: string): void;
  /** Creates NAME.db with that many deeds, and returns the command-line options that name it. */
  deeds(name: string, count: number): string[];
  /** The verdict of `verify --offline` on a row's proof. */
  verdictOf(row: Json): Promise<Json>;
  /** Parses row.json. */
  readRow(): Json;
}

/** @param data the folder with the log's pinned keys */
export function sqliteIn(home: string, data: string): SqliteKit {
  function sql(file: string, text: string): void {
    const db = new DatabaseSync(join(home, file));
    db.exec(`PRAGMA synchronous = OFF; ${text}`);
    db.close();
  }

  function deeds(name: string, count: number): string[] {
    sql(
      `${name}.db`,
      `CREATE TABLE deeds (id INTEGER PRIMARY KEY, owner TEXT, price TEXT, status TEXT);
     WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})
     INSERT INTO deeds SELECT i, 'owner ' || i, 'price ' || i, iif(i = 7, 'closed', NULL) FROM n`,
    );
    return ["--source", `sqlite:${name}.db`, "--table", "deeds"];
  }

  async function verdictOf(row: Json): Promise<Json> {
    writeFileSync(join(home, "shown"), JSON.stringify(row));
    return (await runJson(["verify", "shown", "--offline", "--data", data], { home })).values[0];
  }

  const readRow = (): Json => JSON.parse(readFileSync(join(home, "row.json"), "utf8"));
  return { sql, deeds, verdictOf, readRow };
}
