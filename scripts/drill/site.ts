/** A whole site on loopback: the databases, S3, a ledger, and three notaries behind deploy/cluster/haproxy.cfg. */
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { createWriteStream, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setDefaultCACertificates } from "node:tls";
import {
  type CommandResult,
  type Json,
  type RunningNotary,
  run,
  startNotary,
} from "../../packages/cli/test-kit/program.ts";
import { startChain } from "../../packages/ledger/test-kit/chain.ts";
import { findPort } from "../../packages/network/src/free-ports.ts";
import { type Seaweed, startSeaweed } from "../../packages/platform/test-kit/s3/seaweedfs.ts";
import { buildIfNeeded } from "../../packages/portal/build.ts";
import { type DrillContext, logStep, waitFor } from "./drill.ts";
import { fillTemplate, findProgramPath, killProcess, startLogged } from "./external-programs.ts";
import { type DatabaseCluster, startDatabases } from "./patroni.ts";

export interface NotaryMachine {
  readonly name: string;
  /** The notary's own address, behind the load balancer. */
  readonly url: string;
  readonly dataFolder: string;
  /** Kills the notary with SIGKILL; its data folder is lost too. */
  kill(): Promise<void>;
  /** Starts a notary on an empty folder, which joins the others. */
  start(): Promise<void>;
}

export interface Site {
  /** The load balancer's URL. */
  readonly url: string;
  /** An administrator's token. */
  readonly token: string;
  readonly notaries: readonly NotaryMachine[];
  readonly databases: DatabaseCluster;
  readonly s3: Seaweed;
  /** Runs a command in the drill's folder, with the site's settings. */
  runAttestry(...args: readonly string[]): Promise<CommandResult>;
}

export async function startSite(context: DrillContext): Promise<Site> {
  const { folder } = context;
  await buildIfNeeded();
  const tls = makeCertificate(folder);
  setDefaultCACertificates([tls.cert]);
  const databases = await startDatabases(context, tls);
  mkdirSync(join(folder, "s3"), { mode: 0o700 });
  const s3 = await startSeaweed(join(folder, "s3"));
  context.after(s3.kill);
  await s3.addBucket("records", 1);
  await databases.awaitHealthy();
  logStep("three PostgreSQL servers under Patroni and etcd; a bucket with Object Lock on SeaweedFS");

  const [port = 0, databasePort = 0, ...notaryPorts] = await Promise.all(Array.from({ length: 5 }, findPort));
  startBalancer(context, databases, { port, databasePort, notaryPorts });
  const url = `https://127.0.0.1:${port}`;
  const sslParams = `sslmode=verify-full&sslrootcert=${join(folder, "cert.pem")}`;
  const env = {
    ATTESTRY_DATABASE: `postgres://attestry_owner:${databases.password}@127.0.0.1:${databasePort}/attestry?${sslParams}`,
    ATTESTRY_PASSPHRASE: randomBytes(16).toString("hex"),
    AWS_ACCESS_KEY_ID: s3.env.AWS_ACCESS_KEY_ID,
    AWS_SECRET_ACCESS_KEY: s3.env.AWS_SECRET_ACCESS_KEY,
    AWS_SESSION_TOKEN: "",
    AWS_REGION: "us-east-1",
    NODE_EXTRA_CA_CERTS: join(folder, "cert.pem"),
  };
  const runAttestry: Site["runAttestry"] = (...args) => run(args, { home: folder, env });
  const commonArgs = ["--public-url", url, "--trust-proxy", "127.0.0.1", "--audit-every", "off"];

  // The first start creates the log and its keys.
  const data = join(folder, "first/notary");
  mkdirSync(data, { recursive: true, mode: 0o700 });
  const objects = { kind: "s3", url: "s3://records/vault", endpoint: s3.env.AWS_ENDPOINT_URL };
  writeFileSync(join(data, "vault.json"), JSON.stringify({ objects }));
  const firstNotary = await startNotary(context, join(folder, "first"), [...commonArgs, "--no-ledger"], env);
  const ledgerArgs = await startLedger(context, runAttestry, firstNotary);
  await firstNotary.stop();
  const joinFile = join(folder, "notary.join");
  await jsonOutputOf(runAttestry("join", "--export", joinFile, "--data", data, "--json"));

  const notaries = notaryPorts.map((notaryPort, index) =>
    createNotaryMachine(
      context,
      `notary-${index + 1}`,
      notaryPort,
      [...commonArgs, ...ledgerArgs, "--join", joinFile],
      env,
    ),
  );
  for (const notary of notaries) await notary.start();
  await waitFor("the balancer", async () => (await fetch(`${url}/readyz`)).ok);
  logStep(`three notaries have joined behind HAProxy at ${url}, and anchor on one ledger`);
  const token = readFileSync(join(data, "admin.token"), "utf8").trim();
  return { url, token, notaries, databases, s3, runAttestry };
}

async function jsonOutputOf(pendingResult: Promise<CommandResult>): Promise<Json> {
  const { code, stdout, stderr } = await pendingResult;
  if (code !== 0) throw new Error(stdout + stderr);
  return JSON.parse(stdout);
}

/** Creates one self-signed certificate for the load balancer and the databases. */
function makeCertificate(folder: string): Record<"cert" | "key", string> {
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -keyout key.pem -out cert.pem";
  const names = ["-subj", "/CN=drill", "-addext", "subjectAltName=IP:127.0.0.1"];
  execFileSync(findProgramPath("openssl"), [...request.split(" "), ...names], { cwd: folder, stdio: "pipe" });
  const [cert = "", key = ""] = ["cert.pem", "key.pem"].map((name) => readFileSync(join(folder, name), "utf8"));
  writeFileSync(join(folder, "cert-and-key.pem"), cert + key, { mode: 0o600 });
  return { cert, key };
}

interface BalancerPorts extends Record<"port" | "databasePort", number> {
  readonly notaryPorts: readonly number[];
}

function startBalancer({ folder, after }: DrillContext, { servers }: DatabaseCluster, ports: BalancerPorts): void {
  const settings = fillTemplate("haproxy.cfg", [
    ["bind :443", `bind 127.0.0.1:${ports.port}`],
    ["bind :5432", `bind 127.0.0.1:${ports.databasePort}`],
    ...servers.map(
      ({ name, port, apiPort }) => [`${name}:5432 port 8008`, `127.0.0.1:${port} port ${apiPort}`] as const,
    ),
    ...ports.notaryPorts.map((port, index) => [`notary-${index + 1}:8080`, `127.0.0.1:${port}`] as const),
    ["/etc/attestry", folder],
    ["maxconn 4000", "maxconn 400"], // within a user's usual limit of open files
    // The test uses IP addresses only, so HAProxy needs no DNS resolver.
    ["resolvers system\n    parse-resolv-conf\n", ""],
    [" resolvers system", ""],
  ]);
  writeFileSync(join(folder, "haproxy.cfg"), settings);
  const child = startLogged(join(folder, "haproxy.log"), "haproxy", ["-db", "-f", join(folder, "haproxy.cfg")]);
  after(() => killProcess(child));
}

/**
 * Starts a chain that is independent of the notaries, and deploys the log's contract. Returns the notaries' options for
 * it.
 */
async function startLedger(
  { after }: DrillContext,
  attestry: Site["runAttestry"],
  { url, data }: RunningNotary,
): Promise<string[]> {
  const chain = await startChain(["--block-time", "1"]);
  after(chain.close);
  const { account } = await jsonOutputOf(attestry("ledger", "account", "--data", data, "--json"));
  await chain.control("anvil_setBalance", account, "0x56bc75e2d63100000"); // 100 ether
  const deploying = attestry("ledger", "deploy", "--ledger", chain.url, "--notary", url, "--data", data, "--json");
  const { contract } = await jsonOutputOf(deploying);
  return ["--ledger", chain.url, "--contract", contract, "--finality", "1", "--anchor-every", "3"];
}

function createNotaryMachine(
  context: DrillContext,
  name: string,
  port: number,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
): NotaryMachine {
  const home = join(context.folder, name);
  let runningNotary: RunningNotary | undefined;
  return {
    name,
    url: `http://127.0.0.1:${port}`,
    dataFolder: join(home, "notary"),
    async kill() {
      await runningNotary?.kill();
      rmSync(home, { recursive: true });
    },
    async start() {
      mkdirSync(home, { mode: 0o700 });
      runningNotary = await startNotary(context, home, [...args, "--port", String(port)], env);
      runningNotary.process.stderr?.pipe(createWriteStream(`${home}.log`, { flags: "a" }));
    },
  };
}
