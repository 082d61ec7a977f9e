/** The steps under systemd, in a folder that stands for the machine. Programs are only noted. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { makeCertificate } from "../../test-kit/certificate.ts";
import { temporaryHome } from "../../test-kit/program.ts";
import { type InstallOptions, planService } from "./plan-service.ts";
import type { ProgramResult, ServiceStep } from "./service-manager.ts";
import { createSystemdManager } from "./systemd-manager.ts";
import { writableMountOf } from "./systemd-unit.ts";

function createMachine(t: TestContext, answer: (line: string) => ProgramResult | undefined = () => undefined) {
  const root = temporaryHome(t);
  const data = join(root, "data");
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  write("data/settings.yaml", "port: 8080\n");
  write("pass", "a long passphrase\n");
  mkdirSync(join(root, "etc/systemd/system"), { recursive: true });
  const calls: string[] = [];
  const manager = createSystemdManager((words) => {
    calls.push(words.join(" "));
    return answer(words.join(" ")) ?? { status: 0, output: words[0] === "id" ? "4711" : "" };
  }, root);
  const runSteps = async (steps: readonly ServiceStep[]): Promise<void> => {
    for (const { run, description } of steps) if (!/^Copy .* and .*key\.pem/.test(description)) await run(); // only root can give files away
  };
  async function install(options: InstallOptions = {}, args: string[] = []): Promise<string> {
    const up = () => import("../commands/up.ts");
    const { service } = await planService({ data, user: "notary", ...options }, args, manager, { up, witness: up });
    await runSteps(manager.planInstall(service).steps);
    return readFileSync(join(root, "etc/systemd/system/attestry.service"), "utf8");
  }
  return { root, data, calls, manager, write, install, runSteps };
}

test("a service is installed with its own Node, explains a failed start, and is removed without its data", async (t) => {
  const { root, data, manager, install, runSteps } = createMachine(t, (line) => {
    if (line.startsWith("systemctl start")) return { status: 1, output: "Job failed" };
    if (line.startsWith("journalctl"))
      return { status: 0, output: "attestry: Port 443 is in use.\nMain process exited\n" };
    return line.startsWith("systemctl show") ? { status: 0, output: "SubState=auto-restart\n" } : undefined;
  });
  const node = /^ExecStart=(\S+)/m.exec(await install())?.[1] ?? "";
  assert.ok(existsSync(node));
  await assert.rejects(manager.planStart("attestry").run(), /did not start\. Port 443 is in use\..*journalctl -u/);
  assert.equal(manager.status("attestry").state, "failed");
  await runSteps(manager.planRemoval("attestry"));
  const paths = ["opt/attestry/attestry", "etc/systemd/system/attestry.watch.service"].map((path) => join(root, path));
  assert.deepEqual(
    [manager.status("attestry").state, paths.filter(existsSync), existsSync(data)],
    ["missing", [], true],
  );
});

test("the next installation keeps the options and the passphrase's file, unless it is given others", async (t) => {
  const { root, install } = createMachine(t);
  makeCertificate(root, "30");
  const tlsArgs = ["--tls-cert", join(root, "cert.pem"), "--tls-key", join(root, "key.pem")];
  const first = await install({ passphraseFile: join(root, "pass") }, ["--origin", 'a "b" $c 100%', ...tlsArgs]);
  assert.equal(await install(), first);
  const replaced = await install({}, ["--no-ledger"]);
  assert.deepEqual([/--origin|tls/.test(replaced), replaced.includes("LoadCredential=")], [false, true]);
  assert.ok(!existsSync(join(root, "etc/systemd/system/attestry.tls.path")));
});

test("a unit from deploy/systemd is taken over with its options and backups; another by hand stays", async (t) => {
  const { root, data, calls, manager, write, install } = createMachine(t);
  const copied = readFileSync(join(import.meta.dirname, "../../../../deploy/systemd/attestry.service"), "utf8")
    .replace("/var/lib/attestry", data)
    .replace("/var/log/attestry", join(root, "log"))
    .replace("/etc/attestry/passphrase", join(root, "pass"))
    .replace(/(?<==)\/etc\/attestry\/attestry\.env/, join(root, "env"));
  write("etc/systemd/system/attestry.service", copied);
  write("etc/systemd/system/timers.target.wants/attestry-backup.timer", "");
  write("env", "NOTARY_OPTIONS=--origin a.example/log --no-ledger\nBACKUP_OPTIONS=--to s3://backups --keep 9\n");
  write("other/settings.yaml", "port: 8081\n");
  await assert.rejects(install({ data: join(root, "other") }), /runs .*data\. Name that with --data/);
  assert.throws(() => manager.planRemoval("attestry"), /copied by hand/);
  const unit = await install();
  assert.match(unit, /security\.log --origin a\.example\/log --no-ledger --backup-to s3:\/\/backups --backup-keep 9 /);
  assert.match(unit, /^LoadCredential=passphrase:.*\/pass\nEnvironmentFile=.*\/env$/m);
  assert.ok(calls.includes("systemctl disable --now attestry-backup.timer"));
  assert.equal(readFileSync(join(root, "etc/systemd/system/attestry.service.old"), "utf8"), copied);
  assert.equal(await install(), unit);

  write("etc/systemd/system/attestry.service", `[Service]\nExecStart=attestry up --data ${data}\n`);
  await assert.rejects(install(), /written by hand/);
  assert.throws(() => manager.planRemoval("attestry"), /written by hand/);
});

test("a copied unit whose first line cites docs/deploy.md is taken over too", async (t) => {
  const { data, write, install } = createMachine(t);
  const lines = ["# Set up as in docs/deploy.md.", "[Service]", `ExecStart=attestry up --data ${data} --no-ledger`];
  write("etc/systemd/system/attestry.service", lines.join("\n"));
  assert.match(await install(), /^ExecStart=.* --no-ledger/m);
});

test("a path that the account cannot use is refused while the installed service still runs", async (t) => {
  let isDenied = false;
  const { root, calls, write, install } = createMachine(t, (line) =>
    isDenied && /--reuid=notary .* test -r .*mail\.secret$/.test(line) ? { status: 1, output: "" } : undefined,
  );
  write("mail.secret", "secret");
  const mail = { server: "smtp://a.example", from: "a@a.example", to: "a@a.example", user: "a" };
  write("data/notices.json", JSON.stringify({ mail: { ...mail, passwordFile: join(root, "mail.secret") } }));
  await install();
  isDenied = true;
  await assert.rejects(install(), /user notary cannot read .*mail\.secret/);
  assert.deepEqual(
    calls.filter((line) => line.startsWith("systemctl stop")),
    [],
  );
});

test("a share is made writable from above its mount point, so that it can come and go", () => {
  const table = { mountedPaths: ["/", "/srv/disk", "/nas"], configuredPaths: ["/mnt/none/backup"] };
  const folders = ["/mnt/none/backup/attestry", "/nas/attestry", "/srv/disk/backups", "/none/backups"];
  assert.deepEqual(
    folders.map((folder) => writableMountOf(folder, "/srv/disk/data", table)),
    ["/mnt/none", ...folders.slice(1)],
  );
});
