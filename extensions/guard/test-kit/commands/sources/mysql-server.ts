/** A real MariaDB or MySQL for tests, in a temporary folder and on a free port of loopback. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { findAddOn } from "@attestry/platform/internal/add-ons";
import { findPort } from "../../../../../packages/network/src/free-ports.ts";
import { connectMysql } from "../../../src/commands/mysql.ts";
import type { MysqlSession } from "../../../src/scanner/index.ts";

export interface TestMysql {
  readonly port: number;
  /** A new session of the administrator, which ends with the server. */
  connect(): Promise<(...statements: string[]) => Promise<string[][]>>;
}

export interface MysqlForTests {
  /** Why tests cannot run here. */
  readonly skip: string | undefined;
  /** It is started on first use, and removed when the file's tests are done. */
  server(): Promise<TestMysql>;
}

export function mysqlForTests(kind: "MariaDB" | "MySQL", settings: readonly string[] = []): MysqlForTests {
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), "/usr/sbin"];
  const ofConda = fileURLToPath(new URL("../../../../../.nodes/mysql/bin/mysqld", import.meta.url));
  const program = (kind === "MySQL" ? [ofConda] : folders.map((one) => join(one, "mariadbd"))).find(existsSync);
  const opened = new AsyncDisposableStack();
  after(() => opened.disposeAsync());
  let starting: Promise<TestMysql> | undefined;
  return {
    skip: program && findAddOn("mysql", "mysql2") ? undefined : `needs ${kind} and its add-on: run .ci/tools`,
    server: () => (starting ??= start(program as string, settings, opened)),
  };
}

async function start(program: string, settings: readonly string[], opened: AsyncDisposableStack): Promise<TestMysql> {
  const folder = mkdtempSync(join(tmpdir(), "attestry-mysql-"));
  opened.defer(() => rmSync(folder, { recursive: true, force: true }));
  const common = ["--no-defaults", `--datadir=${folder}/data`, `--user=${userInfo().username}`, `--tmpdir=${folder}`];
  const small = ["--innodb-buffer-pool-size=16M", "--innodb-flush-log-at-trx-commit=0", "--performance-schema=OFF"];
  const isMaria = program.endsWith("mariadbd");
  const installer = join(dirname(program), "../bin/mariadb-install-db");
  if (isMaria) await promisify(execFile)(installer, [...common, "--auth-root-authentication-method=normal"]);
  else await promisify(execFile)(program, [...common, ...small, "--initialize-insecure"]);
  const port = await findPort();
  const place = ["--bind-address=127.0.0.1", `--port=${port}`, `--socket=${folder}/socket`, "--skip-log-bin"];
  const child = spawn(program, [...common, ...small, ...place, ...(isMaria ? [] : ["--mysqlx=OFF"]), ...settings], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  const ended = once(child, "exit");
  opened.defer(async () => void (child.kill("SIGKILL") && (await ended)));
  let said = "";
  await new Promise<void>((resolve, reject) => {
    child.stderr.on("data", (piece) => {
      said += piece;
      if (said.includes("ready for connections")) resolve();
    });
    ended.then(() => reject(new Error(said)), reject);
  });
  return {
    port,
    async connect() {
      const address = `mysql://root@localhost/mysql?host=${folder}/socket`;
      const session: MysqlSession = await connectMysql(address, { connect: 60_000, request: 600_000 });
      opened.defer(session.close);
      return async (...statements) => {
        let rows: (readonly unknown[])[] = [];
        for (const text of statements) rows = await Array.fromAsync(session.stream(text));
        return rows.map((row) => row.map(String));
      };
    },
  };
}
