// Tests the files in deploy/ with the real programs that read them. Only paths, names and ports are replaced.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { randomBytes, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { existsSync, globSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { userInfo } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { parseEnv } from "node:util";
import { waitFor } from "@attestry/core/internal/every";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { findPort } from "../../../network/src/free-ports.ts";
import { makeCertificate } from "../../test-kit/certificate.ts";
import { firstLine, type Json, run, runJson, start, temporaryHome } from "../../test-kit/program.ts";

const root = join(import.meta.dirname, "../../../..");
const home = temporaryHome({ after });
const data = join(home, "data");
const securityLog = join(home, "security.log");
const kit = (name: string): string => join(root, "deploy", name);
const needs = (program: string) => ({
  skip: spawnSync("sh", ["-c", `command -v ${program}`]).status !== 0 && `needs ${program}`,
});

function read(name: string): string {
  return readFileSync(kit(name), "utf8")
    .replaceAll("/var/lib/attestry", data)
    .replaceAll("/mnt/backup/attestry", join(home, "backup"))
    .replace(/%d|\/etc\/attestry|\/var\/log\/(attestry|nginx)/g, home);
}

function write(name: string, content: string | Uint8Array): string {
  writeFileSync(join(home, name), content, { mode: 0o644 });
  return join(home, name);
}

function argumentsOf(unit: string): string[] {
  const settings = parseEnv(read("systemd/attestry.env"));
  const [, line = ""] = /^ExecStart=attestry (.*)$/m.exec(read(`systemd/${unit}.service`)) ?? [];
  return line.replace(/\$(\w+)/g, (_, name) => String(settings[name])).split(" ");
}

write("passphrase", "a long passphrase\n");
makeCertificate(home, "5");
const ca = readFileSync(join(home, "cert.pem"), "utf8");
write("cert-and-key.pem", ca + readFileSync(join(home, "key.pem"), "utf8"));
const notary = start([...argumentsOf("attestry"), "--port", "0", "--json"], { home });
after(() => notary.kill("SIGKILL"));
const { url } = JSON.parse(await firstLine(notary)) as { url: string };

/** The arguments that run each proxy in the foreground, on this machine's own address only. */
const proxies: Readonly<Record<string, (config: (name: string) => string, port: number) => string[]>> = {
  nginx(config, port) {
    const folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
      (name) => `${name}_temp_path ${home}/${name};`,
    );
    const site = config("nginx.conf").replace("listen 443", `listen 127.0.0.1:${port}`);
    const whole = `daemon off; master_process off; pid ${home}/nginx.pid; events {} http { access_log off; ${folders.join(" ")}\n${site} }`;
    return ["-e", "stderr", "-c", write("nginx.conf", whole)];
  },
  caddy(config, port) {
    const site = config("Caddyfile").replace("notary.example.gov {", `https://localhost:${port} {\nbind 127.0.0.1`);
    return [
      "run",
      "--adapter",
      "caddyfile",
      "--config",
      write("Caddyfile", `{\nadmin off\nauto_https off\n}\n${site}`),
    ];
  },
  haproxy: (config, port) => [
    "-n",
    "50",
    "-f",
    write("haproxy.cfg", config("haproxy.cfg").replace(":443", `127.0.0.1:${port}`)),
  ],
};

for (const [program, argumentsFor] of Object.entries(proxies)) {
  test(
    `${program} streams uploads of any size, hides the metrics, and names the real client`,
    needs(program),
    async (t) => {
      const port = await findPort();
      const config = (name: string): string => read(`proxy/${name}`).replace("127.0.0.1:8080", new URL(url).host);
      const proxy = spawn(program, argumentsFor(config, port), {
        env: { PATH: process.env["PATH"], HOME: home },
        stdio: "ignore",
      });
      t.after(() => proxy.kill("SIGKILL"));
      const server = `https://localhost:${port}`;
      const statusOf = async (path: string): Promise<number> => {
        const options = { ca, agent: false, headers: { "x-forwarded-for": "192.0.2.1" } };
        const [response] = await once(get(server + path, options), "response");
        return response.resume().statusCode;
      };
      await eventually(
        () => statusOf("/healthz").catch(() => 0),
        (status) => status === 200,
      );
      assert.deepEqual(await Promise.all(["/metrics", "/%6detrics", "/v1/tokens"].map(statusOf)), [403, 403, 401]);
      assert.match(readFileSync(securityLog, "utf8"), /"ip":"127\.0\.0\.1".*"\/v1\/tokens".*\n$/);

      const options = { home, env: { NODE_EXTRA_CA_CERTS: join(home, "cert.pem") } };
      const { checks } = (await runJson(["doctor", "--server", server], options)).values[0];
      const results = ["uploads", "tls"].map((name) => checks.find(({ check }: Json) => check === name)?.result);
      assert.deepEqual(results, ["pass", "pass"], JSON.stringify(checks)); // a short-lived certificate is new
      const film = write(`${program}.mp4`, randomBytes(3_000_000));
      const secrets = ["--passphrase-file", "passphrase", "--token-file", join(data, "admin.token")];
      const stored = await run(["notarize", "--store", film, "--server", server, "--data", data, ...secrets], options);
      assert.equal(stored.code, 0, stored.stderr);
    },
  );
}

test("the unit's notary backs up its changes, which the doctor and the metrics report", async () => {
  const hasIncrement = async (): Promise<boolean> => globSync("backup/increments/*/*", { cwd: home }).length > 0;
  assert.ok(await waitFor(hasIncrement, 120_000));
  assert.match(await (await fetch(`${url}/metrics`)).text(), /^attestry_backup_seconds\S* \d{10}$/m);
  const { code, stdout } = await run(["doctor", "--data", data, "--server", url, "--strict"], { home });
  assert.match(stdout, /^✓ keys .*^✓ backup .*^! witnesses [^\n]*\n +→ Pair with another agency/ms);
  assert.equal(code, 1);
});

test("logrotate rotates the security log of a running notary", needs("logrotate"), async () => {
  const user = `${userInfo().username} ${execFileSync("id", ["-gn"], { encoding: "utf8" }).trim()}`;
  const config = write("logrotate.conf", read("logrotate.conf").replace("attestry attestry", user));
  execFileSync("logrotate", ["--force", "--state", join(home, "rotated"), config]);
  await fetch(`${url}/v1/actions`);
  assert.match(readFileSync(securityLog, "utf8"), /^[^\n]*"\/v1\/actions"[^\n]*\n$/);
  assert.equal(globSync("security.log-*", { cwd: home }).length, 1);
});

test("systemd has no complaint about the units", needs("systemd-analyze"), () => {
  const units = globSync("*.service", { cwd: kit("systemd") }).map((name) =>
    write(name, read(`systemd/${name}`).replace("ExecStart=", `ExecStart=${root}/packages/cli/bin/`)),
  );
  const { status, stderr } = spawnSync("systemd-analyze", ["verify", ...units], { encoding: "utf8" });
  assert.deepEqual([status, stderr.split("\n").filter((line) => line.includes("attestry"))], [0, []]);
});

test("Compose's notary backs itself up, into the folder of the service for backups", () => {
  const [notaryService = "", backupService = ""] = read("compose.yaml").split("\n  backup:\n");
  const [volume = assert.fail()] = /"[^"]+:\/backup"/.exec(backupService) ?? [];
  assert.match(notaryService, /^ +- --backup-to=\/backup$/m);
  assert.ok(notaryService.includes(volume));
});

const validators = join(root, ".nodes/validators/bin");

test("the files for Compose fit their schema", {
  skip: !existsSync(validators) && "needs check-jsonschema: .ci/tools",
}, () => {
  const compose = ["--builtin-schema", "vendor.compose-spec", kit("compose.yaml"), kit("cluster/compose.yaml")];
  execFileSync(join(validators, "check-jsonschema"), compose);
});

test("a cluster's secrets are made once, for their owner alone, with a certificate for the balancer's name", (t) => {
  const cwd = temporaryHome(t);
  const prepare = (host: string): number | null => spawnSync(kit("cluster/prepare.sh"), [host], { cwd }).status;
  assert.deepEqual(["a'; b", "notary.example.gov", "other.example.gov"].map(prepare), [2, 0, 1]);
  const paths = globSync("**", { cwd }).filter((path) => path !== ".");
  assert.deepEqual(
    paths.filter((path) => !path.startsWith("secrets") || statSync(join(cwd, path)).mode & 0o077),
    [],
  );
  const secret = (name: string): string => readFileSync(join(cwd, "secrets", name), "utf8");
  const { ATTESTRY_DATABASE = "", OPTIONS } = parseEnv(secret("notary/settings"));
  const { password, hostname } = new URL(ATTESTRY_DATABASE);
  assert.equal(password, parseEnv(secret("database/settings"))["ATTESTRY_OWNER_PASSWORD"]);
  assert.equal(new X509Certificate(secret("notary/db-ca.pem")).checkHost(hostname), hostname);
  assert.match(String(OPTIONS), /--public-url=https:\/\/notary\.example\.gov /);
});

test("each alert fires when it should, and the dashboard's queries are valid", needs("promtool"), () => {
  execFileSync("promtool", ["check", "config", kit("prometheus/prometheus.yml")]);
  execFileSync("promtool", ["test", "rules", kit("prometheus/rules.test.yml")]);
  const { panels }: Json = JSON.parse(read("prometheus/dashboard.json"));
  const rules = panels.map(({ id, targets }: Json) => ({ record: `panel_${id}`, expr: targets[0].expr }));
  execFileSync("promtool", [
    "check",
    "rules",
    write("panels.yml", JSON.stringify({ groups: [{ name: "panels", rules }] })),
  ]);
});

test("the notary has every metric that the alerts and the dashboard use", async () => {
  const metrics = await (await fetch(`${url}/metrics`)).text();
  for (const [name] of (read("prometheus/rules.yml") + read("prometheus/dashboard.json")).matchAll(/attestry_\w+/g))
    assert.ok(metrics.includes(`# TYPE ${name.replace(/_bucket$/, "")} `), name);
  assert.match(metrics, /^attestry_disk_free_bytes\{folder="data"\} [1-9].*^attestry_ready 1$/ms);
});
