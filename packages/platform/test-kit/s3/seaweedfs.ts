/** A real S3 server for tests and the drill: SeaweedFS in one process, on loopback only. */
import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { closeSync, existsSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { pause } from "@attestry/core/retry";
import { AwsClient } from "aws4fetch";
import { findPort } from "../../../network/src/free-ports.ts";

/** Where `.ci/tools` installs it, or on the path. */
export const weedPath: string | undefined = [
  join(import.meta.dirname, "../../../../.nodes/seaweedfs/bin"),
  ...(process.env["PATH"] ?? "").split(delimiter),
]
  .map((folder) => join(folder, "weed"))
  .find(existsSync);

export const seaweedWanted = "needs SeaweedFS: micromamba create -y -p .nodes/seaweedfs -c conda-forge seaweedfs";

export interface Seaweed {
  readonly port: number;
  readonly env: Readonly<Record<"AWS_ENDPOINT_URL" | "AWS_ACCESS_KEY_ID" | "AWS_SECRET_ACCESS_KEY", string>>;
  /** Sends a signed request, as an administrator's tool would. @throws unless it succeeds */
  ask(method: string, path: string, body?: string, headers?: Readonly<Record<string, string>>): Promise<string>;
  /** With Object Lock, and so with versions, if `lockDays` is given; 0 sets no default retention. */
  addBucket(name: string, lockDays?: number): Promise<void>;
  /** Kills the server with SIGKILL. */
  kill(): Promise<void>;
  /** Starts the server again, on the same ports and files. */
  restart(): Promise<void>;
}

const parts = ["s3", "master", "volume", "filer"];

/** @param folder for its data and its log */
export async function startSeaweed(folder: string): Promise<Seaweed> {
  const accessKeyId = "notary";
  const secretAccessKey = randomBytes(20).toString("hex");
  const credentials = [{ accessKey: accessKeyId, secretKey: secretAccessKey }];
  const identities = [{ name: "notary", credentials, actions: ["Admin", "Read", "Write", "List"] }];
  writeFileSync(join(folder, "identities.json"), JSON.stringify({ identities }), { mode: 0o600 });
  const ports = await Promise.all(Array.from({ length: 8 }, findPort));
  const port = ports[0] ?? 0;
  const endpoint = `http://127.0.0.1:${port}`;
  const args = [
    ...["-logtostderr", "server", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-dir=.", "-filer", "-s3"],
    ...parts.flatMap((part, at) => [`-${part}.port=${ports[2 * at]}`, `-${part}.port.grpc=${ports[2 * at + 1]}`]),
    ...["-master.peers=none", "-master.telemetry=false", "-master.volumeSizeLimitMB=64"],
    ...["-volume.max=1000", "-volume.minFreeSpace=100MiB", "-filer.localSocket=filer.sock"],
    ...["-s3.port.iceberg=0", "-s3.localSocket=s3.sock", "-s3.config=identities.json"],
  ];
  const env = { HOME: folder, TMPDIR: folder, WEED_MASTER_VOLUME_GROWTH_COPY_1: "1" };
  const client = new AwsClient({ accessKeyId, secretAccessKey, service: "s3", region: "us-east-1", retries: 0 });
  const ask: Seaweed["ask"] = async (method, path, body, headers = {}) => {
    const response = await client.fetch(`${endpoint}/${path}`, { method, body: body ?? null, headers });
    const text = await response.text();
    if (!response.ok) throw new Error(`SeaweedFS answered ${method} /${path} with ${response.status}: ${text}`);
    return text;
  };
  let child: ChildProcess | undefined;
  const isRunning = (): boolean => child?.exitCode === null && child.signalCode === null;
  const end = (): void => void child?.kill("SIGKILL");

  async function kill(): Promise<void> {
    process.off("exit", end);
    if (child === undefined || !isRunning()) return;
    end();
    await once(child, "exit");
    // SeaweedFS always creates these sockets in /tmp.
    for (const [at, part] of parts.entries())
      rmSync(`/tmp/seaweedfs-${part}-grpc-${ports[2 * at + 1]}.sock`, { force: true });
  }

  async function restart(): Promise<void> {
    if (weedPath === undefined) throw new Error(seaweedWanted);
    const log = openSync(join(folder, "weed.log"), "a");
    child = spawn(weedPath, args, { cwd: folder, env, stdio: ["ignore", log, log] });
    closeSync(log);
    process.once("exit", end);
    // The server is ready only when it can store a file: its S3 port answers before the volumes have joined.
    const stores = async (): Promise<unknown> => {
      await ask("HEAD", "ready").catch(() => ask("PUT", "ready"));
      return ask("PUT", "ready/file", "x".repeat(5000));
    };
    for (const deadline = Date.now() + 120_000; isRunning() && Date.now() < deadline; await pause(200))
      if (
        await stores().then(
          () => true,
          () => false,
        )
      )
        return;
    await kill();
    throw new Error(`SeaweedFS did not start:\n${readFileSync(join(folder, "weed.log"), "utf8").slice(-2000)}`);
  }

  await restart();
  return {
    port,
    env: { AWS_ENDPOINT_URL: endpoint, AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey },
    ask,
    kill,
    restart,
    async addBucket(name, lockDays) {
      await ask("PUT", name, undefined, lockDays === undefined ? {} : { "x-amz-bucket-object-lock-enabled": "true" });
      if (!lockDays) return;
      const rule = `<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>${lockDays}</Days></DefaultRetention></Rule>`;
      const enabled = "<ObjectLockEnabled>Enabled</ObjectLockEnabled>";
      const space = 'xmlns="http://s3.amazonaws.com/doc/2006-03-01/"';
      await ask(
        "PUT",
        `${name}?object-lock`,
        `<ObjectLockConfiguration ${space}>${enabled}${rule}</ObjectLockConfiguration>`,
      );
    },
  };
}
