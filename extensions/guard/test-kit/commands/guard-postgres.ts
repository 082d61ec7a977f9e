/** A database for a guard on a real PostgreSQL, with a login that has only the privileges that it needs. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { loadAddOn } from "@attestry/platform/internal/add-ons";
import type { PostgresForTests } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { guardOf, type TestGuard } from "./guard.ts";

export type Client = import("pg").Client;

export interface Agency {
  readonly guard: TestGuard;
  /** The options that name the database, for a role that may only read. */
  readonly source: string[];
  /** The URL with which the database's owner connects. */
  readonly url: string;
  /** The password of the guard's role. */
  readonly password: string;
  /** Runs each text as the superuser, in a transaction of its own. @returns the last query's first value */
  sql(...texts: string[]): Promise<unknown>;
}

/** Makes a database with these statements, and a guard and a role of that name. */
export type MakeAgency = (t: TestContext, name: string, ...statements: string[]) => Promise<Agency>;

export function agenciesOn(postgres: PostgresForTests, home: string, notaryArgs: readonly string[]): MakeAgency {
  return async (t, name, ...statements) => {
    const server = await postgres.server();
    const url = await server.createDatabase();
    let session: Client | undefined;
    async function sql(...texts: string[]): Promise<unknown> {
      let value: unknown;
      for (const text of texts) {
        session ??= (await connect(url)).on("end", () => {
          session = undefined;
        });
        value = (await session.query({ text, rowMode: "array" })).rows?.[0]?.[0];
        if (/^SET /.test(text)) await session.query("RESET ALL");
      }
      return value;
    }
    t.after(() => session?.end());
    const password = `p@ss/%41 ${name}`;
    await sql("ALTER SYSTEM SET max_slot_wal_keep_size = '1GB'", "SELECT pg_reload_conf()", ...statements);
    await sql(
      `CREATE ROLE ${name} LOGIN REPLICATION PASSWORD '${password}'; GRANT SELECT ON ALL TABLES IN SCHEMA public TO ${name}`,
    );
    writeFileSync(join(home, `${name}.password`), `${password}\n`);
    const address = `postgres://${name}@127.0.0.1:${server.port}${new URL(url).pathname}`;
    const source = ["--source", address, "--password-file", `${name}.password`];
    return { guard: guardOf(name, home, notaryArgs), source, url, password, sql };
  };
}

/** Connects as the superuser, or as `user`. */
export async function connect(url: string, user = "admin"): Promise<Client> {
  const client = new (loadAddOn<typeof import("pg")>("postgres", "pg").Client)(url.replace(/\/\/\w+:/, `//${user}:`));
  await client.on("error", () => {}).connect();
  return client;
}
