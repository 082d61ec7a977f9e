/** `attestry service` without a service manager: what it would do, and its steps against stand-ins. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { pretendWindows, user } from "../../../files/test-kit/windows.ts";
import { makeCertificate } from "../../test-kit/certificate.ts";
import { type Json, run, runJson, temporaryHome } from "../../test-kit/program.ts";
import { appendToLog } from "./service-log.ts";
import type { Service, ServiceStep } from "./service-manager.ts";
import { canCopyNode } from "./systemd-layout.ts";
import { planAccessSteps, serviceSid } from "./windows-access.ts";
import { createWindowsManager } from "./windows-service-manager.ts";

function office(t: TestContext, settings: string): { home: string; data: string } {
  const home = temporaryHome(t);
  mkdirSync(join(home, "data"));
  writeFileSync(join(home, "data/settings.yaml"), settings);
  writeFileSync(join(home, "pass"), "a long passphrase\n");
  return { home, data: join(home, "data") };
}

const serviceIn = (dataDir: string): Service => ({
  name: "attestry",
  role: "notary",
  dataDir,
  args: ["up", "--data", dataDir],
  passphraseFile: undefined,
  readPaths: [],
  writableFolders: [],
  missingShares: new Map(),
  tlsFiles: {},
  publicPort: undefined,
  user: undefined,
});

async function takeAll(steps: readonly ServiceStep[]): Promise<string[]> {
  const warnings: string[] = [];
  for (const { run } of steps) warnings.push(...[(await run()) ?? []].flat());
  return warnings;
}

test("a dry run shows the unit and the choice of TLS, and changes nothing", async (t) => {
  const settings =
    "publicUrl: https://notary.example.gov\ntrustProxy: 127.0.0.1\npassphraseFile: ../pass\nbackupTo: /mnt/b 100%\n";
  const { home, data } = office(t, settings);
  makeCertificate(home, "30");
  const shown = async (...more: string[]): Promise<string> => {
    const { stdout } = await run(["service", "install", "--data", "data", "--dry-run", "--json", ...more], { home });
    return (JSON.parse(stdout).steps ?? assert.fail(stdout))
      .map(({ text, content }: Json) => `${text}\n${content ?? ""}`)
      .join("");
  };
  const direct = (await shown("--tls-cert", "cert.pem", "--tls-key", "key.pem")).split("\n");
  for (const line of [
    `tlsKey: ${home}/key.pem`,
    "host: 0.0.0.0",
    "port: 443",
    "trustProxy: (removed)",
    `LoadCredential=passphrase:${home}/pass`,
    'ReadWritePaths="-/mnt/b 100%%"',
    "AmbientCapabilities=CAP_NET_BIND_SERVICE",
    "OnFailure=attestry.watch.service",
    `PathChanged=${home}/key.pem`,
  ])
    assert.ok(direct.includes(line), line);
  const copies = /^ExecStart=\/opt\/attestry\/attestry\/bin\/node .* --tls-key \/var\/lib\/attestry\.services\//m;
  if (canCopyNode) assert.match(direct.join("\n"), copies);
  assert.match(
    await shown("--caddy"),
    /notary\.example\.gov \{.*reverse_proxy 127\.0\.0\.1:8080.*^CapabilityBoundingSet=$/ms,
  );
  const witness = await shown("--witness", "--data", "w", "--caddy", "https://w.example", "--", "--name", "a $b");
  assert.match(witness, /witness --data \S+\/w --name "a \$\$b"$.*^systemctl start attestry-witness\.service$/ms);
  assert.equal(readFileSync(join(data, "settings.yaml"), "utf8"), settings);
  assert.deepEqual([existsSync(join(data, "Caddyfile")), existsSync(join(home, "w"))], [false, false]);
});

test("what could not start is refused beforehand, with its cure", async (t) => {
  const { home } = office(t, "port: 8080\n");
  for (const [args, refusal] of [
    [["--data", "nowhere"], /has no server.*attestry init/],
    [["--name", "../x"], /--name takes/],
    [["--user", "root"], /must not run as root/],
    [["--caddy"], /needs the public URL/],
    [["--caddy", "--tls-pfx", "a.pfx"], /either --caddy or/],
    [["--tls-cert", "pass"], /require each other/],
    [["--tls-pfx", "pass"], /cannot be opened/],
    [["--passphrase-file", "lost"], /lost cannot be read/],
    [["--", "--host", "0.0.0.0"], /need a passphrase/],
    [["--", "--prot", "1"], /up takes no --prot/],
    [["--", "--backup-to", "b"], /in full/],
    [["--", "--backup-to", "/mnt/a\nUser=root"], /line break/],
    [["--", "--security-log", "/etc/security.log"], /a folder of its own/],
    [["--", "--backup-to", "/etc"], /a folder of its own/],
    [["--witness", "--data", "."], /a folder of its own/],
    [["--", "--database", "postgres://a:secret@db/a"], /contains its password/],
    [["--", "--clock-is-right"], /confirms one start/],
  ] as const) {
    const { code, stderr } = await run(["service", "install", "--dry-run", "--data", "data", ...args], { home });
    assert.deepEqual([code, refusal.test(stderr)], [2, true], `${args}: ${stderr}`);
  }
  const missing = await runJson(["service", "status", "--name", "not-installed"], { home });
  assert.deepEqual([missing.code, missing.values[0].state], [1, "missing"]);
});

test("init refuses what service install would, before it writes anything", async (t) => {
  const { home } = office(t, "");
  for (const [args, refusal] of [
    [["--data", "new", "--backup-to", "data"], /Give "backupTo" a folder of its own/],
    [["--data", "new", "--security-log", "data/security.log"], /Give "securityLog" a folder of its own/],
    [["--data", "new", "--passphrase-file", "a:b"], /systemd cannot be given/],
    [["--data", "a:b"], /systemd cannot be given/],
    [["--data", "."], /Name a folder of its own/],
  ] as const) {
    const full = args.map((arg) => (arg.startsWith("--") ? arg : join(home, arg)));
    const { code, stderr } = await run(["init", "--yes", ...full], { home });
    assert.deepEqual([code, refusal.test(stderr), existsSync(join(home, "new"))], [2, true, false], stderr);
  }
});

test("on Windows the state is read in any language, and a start waits for it", async () => {
  const states = ["1  STOPPED", "2  START_PENDING", "4  RUNNING"];
  const manager = createWindowsManager(([, verb, name]) => {
    if (name === "other") return { status: 1060, output: "[SC] OpenService FEHLER 1060" };
    const state = verb === "query" && (states.length > 1 ? states.shift() : states[0]);
    return {
      status: 0,
      output: `TYP : 10  WIN32_OWN_PROCESS\r\nESTADO : ${state}\r\nCÓD_SALIDA_WIN32 : 0  (0x0)\r\n`,
    };
  });
  await manager.planStart("attestry").run();
  assert.deepEqual([manager.status("attestry").state, manager.status("other").state], ["running", "missing"]);
  states[0] = "1  STOPPED";
  assert.equal(manager.status("attestry").state, "stopped");
});

test("on Windows the service's access is read back, whatever icacls claims", async (t) => {
  // The identifier that every Windows has for this service.
  assert.equal(serviceSid("TrustedInstaller"), "S-1-5-80-956008885-3418522649-1831038044-1853292631-2271478464");
  const { data } = office(t, "");
  const system = pretendWindows(t);
  const steps = planAccessSteps(() => ({ status: 0, output: "" }), serviceIn(data));
  assert.ok(steps.some(({ description }) => description.includes(`/remove:g "*${user}"`)));
  await assert.rejects(takeAll(steps), /still has AU/);
  system.icacls = "stub";
  assert.match(String(await takeAll(steps)), /cannot be read, so it is not known/);
});

test("the log of a Windows service is rotated, and never stops it", (t) => {
  const log = join(temporaryHome(t), "service.log");
  for (const line of ["one\n", "two\n", "three\n"]) appendToLog(log, line, 6);
  assert.deepEqual([readFileSync(`${log}.1`, "utf8"), readFileSync(log, "utf8")], ["one\ntwo\n", "three\n"]);
  appendToLog(join(log, "below a file"), "lost");
});
