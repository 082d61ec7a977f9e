/** Starts three PostgreSQL servers under Patroni (configured by deploy/cluster/patroni.yml) and three etcd members. */
import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { chownSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findPort } from "../../packages/network/src/free-ports.ts";
import { unprivilegedUser } from "../../packages/platform/test-kit/postgres/server.ts";
import { type DrillContext, waitFor } from "./drill.ts";
import { fillTemplate, findProgramPath, killProcess, killProcessTree, startLogged } from "./external-programs.ts";

export interface PatroniServer {
  readonly name: string;
  readonly port: number;
  /** The port of Patroni's own API. */
  readonly apiPort: number;
  /** Whether Patroni answers 200 for this role. */
  hasRole(role: "primary" | "replica" | "synchronous"): Promise<boolean>;
  /** Kills Patroni and PostgreSQL at once, without an orderly shutdown. */
  kill(): Promise<void>;
  start(): void;
}

export interface DatabaseCluster {
  readonly servers: readonly PatroniServer[];
  /** The password of the role attestry_owner. */
  readonly password: string;
  /** Waits until the primary has a synchronous standby and one more standby, and returns the primary. */
  awaitHealthy(): Promise<PatroniServer>;
}

/** @param tls a self-signed certificate, and its key */
export async function startDatabases(
  context: DrillContext,
  tls: Record<"cert" | "key", string>,
): Promise<DatabaseCluster> {
  const etcdAddresses = await startEtcd(context);
  const password = randomBytes(16).toString("hex");
  const servers: PatroniServer[] = [];
  for (const name of ["db-1", "db-2", "db-3"]) {
    const server = await prepareServer(context, name, { etcdAddresses, password, ...tls });
    server.start();
    // The first server creates the cluster, and the others copy it.
    if (servers.push(server) === 1) await waitFor("the first database", () => server.hasRole("primary"));
  }
  const serversWithRole = async (role: Parameters<PatroniServer["hasRole"]>[0]): Promise<PatroniServer[]> =>
    (await Promise.all(servers.map(async (server) => ((await server.hasRole(role)) ? [server] : [])))).flat();
  const awaitHealthy = (): Promise<PatroniServer> =>
    waitFor("a primary with two standbys", async () => {
      const isHealthy =
        (await serversWithRole("synchronous")).length === 1 && (await serversWithRole("replica")).length === 2;
      return isHealthy && (await serversWithRole("primary"))[0];
    });
  return { servers, password, awaitHealthy };
}

/** Returns the members' addresses for clients. */
async function startEtcd({ folder, after }: DrillContext): Promise<string[]> {
  const addresses = (await Promise.all(Array.from({ length: 6 }, findPort))).map((port) => `127.0.0.1:${port}`);
  const members = [0, 1, 2].map((index) => ({
    name: `etcd-${index + 1}`,
    client: addresses[index],
    peer: addresses[index + 3],
  }));
  const cluster = members.map(({ name, peer }) => `${name}=http://${peer}`).join(",");
  for (const { name, client, peer } of members) {
    const child = startLogged(join(folder, `${name}.log`), "etcd", [
      ...[`--name=${name}`, `--data-dir=${join(folder, name)}`, `--initial-cluster=${cluster}`],
      ...[`--listen-client-urls=http://${client}`, `--advertise-client-urls=http://${client}`],
      ...[`--listen-peer-urls=http://${peer}`, `--initial-advertise-peer-urls=http://${peer}`],
      ...["--heartbeat-interval=300", "--election-timeout=3000"], // long, since all processes share one disk
    ]);
    after(() => killProcess(child));
  }
  await waitFor("etcd", async () => (await fetch(`http://${addresses[0]}/health`)).ok);
  return addresses.slice(0, 3);
}

interface ClusterConfig extends Record<"password" | "cert" | "key", string> {
  readonly etcdAddresses: readonly string[];
}

async function prepareServer(context: DrillContext, name: string, cluster: ClusterConfig): Promise<PatroniServer> {
  const [port = 0, apiPort = 0] = await Promise.all(Array.from({ length: 2 }, findPort));
  const home = join(context.folder, name);
  const user = unprivilegedUser();
  const settings = fillTemplate("patroni.yml", [
    ...cluster.etcdAddresses.map((address, index) => [`etcd-${index + 1}:2379`, address] as const),
    ["0.0.0.0:5432", `127.0.0.1:${port}`],
    ["0.0.0.0:8008", `127.0.0.1:${apiPort}`],
    ["/etc/attestry", home],
    ["/var/lib/postgresql", home],
  ]);
  const files = {
    "patroni.yml": settings,
    "database.sql": fillTemplate("database.sql", []),
    "db-ca.pem": cluster.cert,
    "db-cert.pem": cluster.cert,
    "db-key.pem": cluster.key,
  };
  mkdirSync(home, { mode: 0o700 });
  for (const [file, content] of Object.entries(files)) writeFileSync(join(home, file), content, { mode: 0o600 });
  if (user !== undefined)
    for (const file of ["", ...Object.keys(files)]) chownSync(join(home, file), user.uid, user.gid);
  const env = {
    HOME: home,
    PATRONI_NAME: name,
    PATRONI_POSTGRESQL_CONNECT_ADDRESS: `127.0.0.1:${port}`,
    PATRONI_RESTAPI_CONNECT_ADDRESS: `127.0.0.1:${apiPort}`,
    PATRONI_POSTGRESQL_BIN_DIR: findProgramPath("postgres"),
    PATRONI_SUPERUSER_PASSWORD: `superuser-${cluster.password}`,
    PATRONI_REPLICATION_PASSWORD: `replication-${cluster.password}`,
    PATRONI_RESTAPI_USERNAME: "patroni",
    PATRONI_RESTAPI_PASSWORD: `api-${cluster.password}`,
    ATTESTRY_OWNER_PASSWORD: cluster.password,
  };
  let patroni: ChildProcess | undefined;

  /** @param endPostgres is called with the pid of PostgreSQL's main process, which outlives Patroni */
  async function stopServer(endPostgres: (pid: number) => void): Promise<void> {
    const runningPatroni = patroni;
    const pidFile = join(home, "attestry/postmaster.pid");
    if (runningPatroni === undefined) return;
    patroni = undefined;
    const exited = killProcess(runningPatroni);
    const pid = existsSync(pidFile) ? Number.parseInt(readFileSync(pidFile, "utf8"), 10) : 0;
    if (pid > 0) endPostgres(pid);
    await exited;
  }

  // After SIGQUIT, PostgreSQL frees its shared memory.
  context.after(() => stopServer((pid) => process.kill(pid, "SIGQUIT")));
  return {
    name,
    port,
    apiPort,
    hasRole: (role) =>
      fetch(`http://127.0.0.1:${apiPort}/${role}`, { method: "OPTIONS" }).then(
        ({ ok }) => ok,
        () => false,
      ),
    kill: () => stopServer(killProcessTree),
    start() {
      patroni = startLogged(`${home}.log`, "patroni", ["patroni.yml"], { ...user, cwd: home, env });
    },
  };
}
