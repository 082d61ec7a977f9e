/**
 * A real PostgreSQL for tests, in a temporary folder and on a free port of loopback, syncing to the disk as it does by
 * default. If none is installed, tests are skipped with a message that says what to install.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { chownSync, existsSync, globSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { after } from "node:test";
import pg from "pg";
import { findPort } from "../../../network/src/free-ports.ts";
import { waitUntil } from "./until.ts";

export interface TestPostgres {
  readonly port: number;
  /** The password of all roles that this helper creates. */
  readonly password: string;
  /** Makes a database and gives its address, for the role that owns it. */
  createDatabase(): Promise<string>;
  /** Runs statements as the superuser, in the database of an address. */
  sql(url: string, text: string): Promise<unknown[][]>;
  /** The whole server dies at once, as in a power cut; `start` brings it back. */
  kill(): Promise<void>;
  start(): Promise<void>;
  /** Stops the server cleanly, lets `edit` change its files, recomputes their checksums, and starts it again. */
  whileStopped(edit: () => void): Promise<void>;
  /** The folder with its programs. */
  readonly binaries: string;
}

export interface PostgresForTests {
  /** Why tests cannot run here. */
  readonly skip: string | undefined;
  /** The server of this test file. It is started on first use, and removed when the file's tests are done. */
  server(): Promise<TestPostgres>;
}

/** The skip message for machines without PostgreSQL. */
export const postgresMissingMessage =
  "needs PostgreSQL 13 or newer: install it (Debian: apt-get install postgresql) or put its bin folder on PATH";

export function postgresForTests(settings: readonly string[] = []): PostgresForTests {
  const binaries = findBinaries();
  let starting: Promise<RunningPostgres> | undefined;
  after(async () => {
    await (await starting)?.stop();
  });
  return {
    skip: binaries === undefined ? postgresMissingMessage : undefined,
    async server(): Promise<TestPostgres> {
      if (binaries === undefined) throw new Error(postgresMissingMessage);
      starting ??= startServer(binaries, settings);
      return starting;
    },
  };
}

/** A server for use outside tests, which the caller must stop; undefined if PostgreSQL is not installed. */
export async function startPostgres(): Promise<RunningPostgres | undefined> {
  const binaries = findBinaries();
  return binaries === undefined ? undefined : startServer(binaries, []);
}

/** The folder with `postgres` and `initdb`: from PATH, or Debian's folder for the newest version. */
export function findBinaries(): string | undefined {
  const debian = globSync("/usr/lib/postgresql/*/bin").sort((a, b) => version(b) - version(a));
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), ...debian];
  const found = folders.find((folder) => ["postgres", "initdb"].every((name) => existsSync(join(folder, name))));
  return found && dirname(realpathSync(join(found, "postgres")));
}

function version(folder: string): number {
  return Number(folder.split("/").at(-2));
}

export interface RunningPostgres extends TestPostgres {
  stop(): Promise<void>;
  /** Adds a standby server that replicates this one. */
  addStandby(): Promise<Standby>;
}

export interface Standby extends RunningPostgres {
  /** Stops replication to the standby, so that it lags behind. */
  cutOff(): Promise<void>;
  /** Promotes the standby to a primary, with the data that it has received. */
  promote(): Promise<void>;
}

interface Cluster {
  readonly binaries: string;
  /** Holds `data`, and is removed in the end. */
  readonly folder: string;
  readonly user: { uid: number; gid: number } | undefined;
  readonly password: string;
  readonly settings: readonly string[];
}

async function startServer(binaries: string, settings: readonly string[]): Promise<RunningPostgres> {
  const user = unprivilegedUser();
  const folder = makeFolder(user);
  const password = randomBytes(12).toString("hex");
  const passwordFile = join(folder, "password");
  writeFileSync(passwordFile, password);
  if (user !== undefined) chownSync(passwordFile, user.uid, user.gid);
  const flags = ["--no-sync", "-E", "UTF8", "--locale=C", "-U", "admin", "-A", "scram-sha-256", "--data-checksums"];
  execFileSync(join(binaries, "initdb"), ["-D", join(folder, "data"), ...flags, `--pwfile=${passwordFile}`], {
    ...user,
    stdio: "pipe",
  });
  return run({ binaries, folder, user, password, settings });
}

function makeFolder(user: Cluster["user"]): string {
  const folder = mkdtempSync(join(tmpdir(), "attestry-postgres-"));
  if (user !== undefined) chownSync(folder, user.uid, user.gid);
  return folder;
}

async function startStandby(cluster: Cluster, primary: number): Promise<Standby> {
  const { binaries, user, password } = cluster;
  const folder = makeFolder(user);
  const from = ["-h", "127.0.0.1", "-p", String(primary), "-U", "admin", "--checkpoint=fast", "--no-sync"];
  execFileSync(join(binaries, "pg_basebackup"), [...from, "-D", join(folder, "data"), "--write-recovery-conf"], {
    ...user,
    env: { ...process.env, PGPASSWORD: password },
    stdio: "pipe",
  });
  const server = await run({ ...cluster, folder });
  const ask = (text: string): Promise<unknown[][]> => server.sql("postgres://x/postgres", text);
  const isReceiving = async (): Promise<boolean> =>
    (await ask("SELECT status FROM pg_stat_wal_receiver"))[0]?.[0] === "streaming";
  await waitUntil(isReceiving);
  return {
    ...server,
    async cutOff(): Promise<void> {
      await ask("ALTER SYSTEM SET primary_conninfo = ''");
      await ask("SELECT pg_reload_conf()");
      await waitUntil(async () => !(await isReceiving()));
    },
    async promote(): Promise<void> {
      await ask("SELECT pg_promote()");
    },
  };
}

async function run(cluster: Cluster): Promise<RunningPostgres> {
  const { binaries, folder, user, password, settings } = cluster;
  const data = join(folder, "data");
  const port = await findPort();
  const options = ["listen_addresses=127.0.0.1", "unix_socket_directories=", ...settings];
  let child: ChildProcess;
  let databases = 0;

  async function start(): Promise<void> {
    const args = ["-D", data, "-p", String(port), ...options.flatMap((option) => ["-c", option])];
    child = spawn(join(binaries, "postgres"), args, { ...user, stdio: ["ignore", "ignore", "pipe"] });
    await untilReady(child);
  }

  async function end(signal: NodeJS.Signals): Promise<void> {
    if (child.exitCode !== null || child.signalCode !== null) return;
    child.kill(signal);
    await once(child, "exit");
  }

  function abandon(): void {
    child.kill("SIGQUIT");
    rmSync(folder, { recursive: true, force: true });
  }

  async function sql(url: string, text: string): Promise<unknown[][]> {
    const { pathname } = new URL(url);
    const client = new pg.Client({ host: "127.0.0.1", port, user: "admin", password, database: pathname.slice(1) });
    client.on("error", () => {});
    await client.connect();
    try {
      return (await client.query({ text, rowMode: "array" })).rows;
    } finally {
      await client.end();
    }
  }

  await start();
  process.once("exit", abandon);
  return {
    port,
    password,
    sql,
    start,
    binaries,
    async whileStopped(edit): Promise<void> {
      await end("SIGINT");
      edit();
      for (const change of ["--disable", "--enable"])
        execFileSync(join(binaries, "pg_checksums"), [change, "--no-sync", "-D", data], { ...user, stdio: "pipe" });
      await start();
    },
    async createDatabase(): Promise<string> {
      const name = `test${databases++}`;
      await sql("postgres://x/postgres", `CREATE ROLE ${name} LOGIN PASSWORD '${password}'`);
      await sql("postgres://x/postgres", `CREATE DATABASE ${name} OWNER ${name}`);
      return `postgres://${name}:${password}@127.0.0.1:${port}/${name}`;
    },
    addStandby: () => startStandby(cluster, port),
    // An immediate shutdown makes no checkpoint, so the next start recovers as after a crash.
    kill: () => end("SIGQUIT"),
    async stop(): Promise<void> {
      process.off("exit", abandon);
      await end("SIGINT");
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** The user to run PostgreSQL as, since it refuses to run as root. Undefined if this process is not root. */
export function unprivilegedUser(): { uid: number; gid: number } | undefined {
  if (process.getuid?.() !== 0) return undefined;
  const id = (flag: string, name: string): number => Number(execFileSync("id", [flag, name], { stdio: "pipe" }));
  for (const name of ["postgres", "nobody"]) {
    try {
      return { uid: id("-u", name), gid: id("-g", name) };
    } catch {}
  }
  return { uid: 65_534, gid: 65_534 };
}

function untilReady(child: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    let output = "";
    child.once("exit", () => reject(new Error(`PostgreSQL did not start: ${output}`)));
    child.stderr?.on("data", (chunk) => {
      output = (output + chunk).slice(-10_000);
      if (/ready to accept (read.only )?connections/.test(output)) resolve();
    });
  });
}
