/** A real PgBouncer in front of a test's PostgreSQL. Apart from its mode and size, it has its default settings. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { TestContext } from "node:test";
import { findPort } from "../../../network/src/free-ports.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { unprivilegedUser } from "./server.ts";

const pgbouncer = [...(process.env["PATH"] ?? "").split(delimiter), "/usr/sbin"]
  .map((folder) => join(folder, "pgbouncer"))
  .find((path) => existsSync(path));

/** Why tests through PgBouncer cannot run here. */
export const pgbouncerWanted: string | undefined = pgbouncer
  ? undefined
  : "needs PgBouncer (Debian: apt-get install pgbouncer)";

interface PoolOptions {
  readonly mode: "session" | "transaction";
  /** How many connections to the server the address's user may have. */
  readonly size: number;
  readonly password: string;
}

/** Starts PgBouncer for the user of `address`. @returns the address through it */
export async function startPgBouncer(
  t: TestContext,
  address: string,
  { mode, size, password }: PoolOptions,
): Promise<string> {
  const folder = temporaryFolder(t);
  const url = new URL(address);
  const port = await findPort();
  chmodSync(folder, 0o755);
  writeFileSync(join(folder, "users"), `"${url.username}" "${password}"\n`, { mode: 0o644 });
  const settings = [
    `[databases]\n* = host=127.0.0.1 port=${url.port}\n[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = ${port}`,
    `unix_socket_dir =\nauth_type = scram-sha-256\nauth_file = ${join(folder, "users")}`,
    `pool_mode = ${mode}\ndefault_pool_size = ${size}\n`,
  ];
  writeFileSync(join(folder, "pool.ini"), settings.join("\n"), { mode: 0o644 });
  const child = spawn(pgbouncer as string, [join(folder, "pool.ini")], {
    ...unprivilegedUser(),
    stdio: ["ignore", "ignore", "pipe"],
  });
  const ended = once(child, "exit");
  t.after(() => (child.kill("SIGKILL") ? ended : undefined));
  let printed = "";
  await new Promise<void>((resolve, reject) => {
    ended.then(() => reject(new Error(`PgBouncer did not start: ${printed}`)), reject);
    child.stderr.on("data", (piece) => {
      printed = (printed + piece).slice(-5000);
      if (printed.includes("process up")) resolve();
    });
  });
  url.port = String(port);
  return url.href;
}
