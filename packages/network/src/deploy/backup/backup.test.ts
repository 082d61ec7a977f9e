/** The backup scripts run for real on folders, beside stand-ins for systemctl, docker and a cluster's API. */
import assert from "node:assert/strict";
import { execFile, execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { json } from "node:stream/consumers";
import { after, test } from "node:test";
import { promisify } from "node:util";
import { parseAllDocuments } from "yaml";
import type { Schema } from "../../../test-kit/arm.ts";
import { describeBesu } from "../../quorum/besu-deployment.ts";
import { createPlan } from "../../read-plan.ts";
import { generateAzureFiles } from "../azure/azure-files.ts";
import { generateComposeFiles } from "../compose.ts";
import { generateKubernetesFiles } from "../kubernetes.ts";
import { toYaml } from "../machines.ts";
import { generateSystemdFiles } from "../systemd.ts";
import { backupMetrics } from "./backup-alerts.ts";
import { backupTimeOf, copyMinutes } from "./backup-schedule.ts";
import { backupStateFolder } from "./backup-script.ts";

const home = mkdtempSync(join(tmpdir(), "attestry backups-"));
after(() => rmSync(home, { recursive: true, force: true }));

function describe(domain?: string) {
  const members = ["county", "court", "police", "state"];
  const plan = createPlan({ kind: "quorum", members, regions: ["usgovtexas"], domain });
  const cards = plan.members.map(({ name, nodes }) => ({
    name,
    account: "",
    nodes: nodes.map((node) => ({ name: node.name, validator: "", id: "33" })),
  }));
  return { plan, deployment: describeBesu({ plan, cards, genesis: {} }) };
}

const { deployment } = describe("invalid");
const [systemd, compose, kubernetes] = [generateSystemdFiles, generateComposeFiles, generateKubernetesFiles].map(
  (make) => make(deployment).files,
);
const objects: Schema[] = parseAllDocuments(String(kubernetes?.["court/ledger.yaml"])).map((one) => one.toJS());

function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text, { mode: 0o755 });
}

test("no two nodes have the same backup slot, and a node keeps its slot when others join or leave", () => {
  const nodes = Array.from({ length: 50 }, (_, at) => ({ name: `member-${at}-1` }));
  const times = nodes.map(({ name }) => backupTimeOf(nodes, name)).map(({ hour, minute }) => 60 * hour + minute);
  for (const [at, time] of times.entries()) {
    for (const other of times.slice(at + 1))
      assert.ok(Math.min(Math.abs(time - other), 1440 - Math.abs(time - other)) > copyMinutes);
  }
  const { hour, minute } = backupTimeOf(deployment.nodes, "court-1");
  assert.deepEqual(backupTimeOf([...deployment.nodes.slice(1), ...nodes.slice(4)], "court-1"), { hour, minute });

  const onAzure = describe();
  const template = String(generateAzureFiles(onAzure.deployment, onAzure.plan, {}).files["court/mainTemplate.json"]);
  const timers = [
    systemd?.["court/court-1/ledger-backup.timer"],
    compose?.["court/court-1.invalid/ledger-backup.timer"],
    template,
  ];
  for (const text of timers) assert.match(String(text), new RegExp(`OnCalendar=\\S+ 0?${hour}:0?${minute}:00 UTC`));
  assert.equal(objects.find(({ kind }) => kind === "CronJob").spec.schedule, `${minute} ${hour} * * *`);
  for (const text of [systemd?.["court/court-1/install.sh"], template])
    assert.match(String(text), /sh \S*schedule\.sh/);
  assert.match(String(systemd?.["court/court-1/ledger-backup.service"]), /^ExecStopPost=.* --resume$/m);
});

const snapshots = new Map<string, Schema>();
const server = createServer(async (request, response) => {
  const { pathname, searchParams } = new URL(request.url ?? "", "http://127.0.0.1");
  const [, name] =
    /^\/apis\/snapshot\.storage\.k8s\.io\/v1\/namespaces\/ledger\/volumesnapshots(?:\/(.+))?$/.exec(pathname) ??
    assert.fail(pathname);
  if (request.headers.authorization !== "Bearer granted") return void response.writeHead(403).end();
  if (request.method === "POST") {
    const made: Schema = await json(request);
    snapshots.set(made.metadata.name, { ...made, status: { readyToUse: true } });
  }
  if (request.method === "DELETE") snapshots.delete(name ?? "");
  const selected = ({ metadata }: Schema) =>
    searchParams.get("labelSelector") === `ledger-backup=${metadata.labels["ledger-backup"]}`;
  response.end(JSON.stringify(snapshots.get(name ?? "") ?? { items: [...snapshots.values()].filter(selected) }));
});
await once(server.listen(0, "127.0.0.1"), "listening");
after(() => server.close());
const { port } = server.address() as AddressInfo;

const standIns = {
  // Starting a unit that runs does nothing. A Besu that starts changes its files at once.
  systemctl: `case $1 in is-active) [ -z "$STOPPED" ]; exit;; start) ! grep -qx start "$ROOT/calls" || exit 0;; esac
    echo "$1" >> "$ROOT/calls"; [ "$1" != start ] || eval "$AFTER_START"`,
  docker: `case $2 in ps) [ -n "$STOPPED" ] || echo 1;; cp) exec tar -c -C "$ROOT/lib" besu;; up) echo start >> "$ROOT/calls";; *) echo "$2" >> "$ROOT/calls";; esac`,
  sync: '[ -z "$KILLED" ] || case $1 in *.part) kill -KILL "$PPID";; esac',
  df: 'printf "Filesystem\\ndisk 0 0 $FREE\\n"',
};

const scripts = {
  systemd: systemd?.["court/court-1/backup.sh"],
  compose: compose?.["court/court-1.invalid/backup.sh"],
};
const manual = readFileSync(join(import.meta.dirname, "../../../../../docs/trust/networks.md"), "utf8");
const [, restoring = ""] = /### Restore a node.*?```sh\n(.*?)```/s.exec(manual) ?? [];
const notLinux = process.platform !== "linux" && "the scripts are for Linux";

for (const [target, script] of Object.entries(scripts)) {
  test(`${target}: daily backups contain the data, are retained for a week, and a failed one does no harm`, {
    skip: notLinux,
  }, async () => {
    const root = join(home, target);
    for (const [name, text] of Object.entries(standIns)) write(join(root, "bin", name), `#!/bin/sh\n${text}\n`);
    write(join(root, "lib/besu/chain"), "blocks");
    for (const folder of ["metrics", "state"]) mkdirSync(join(root, folder));
    const byHand = "court-1-20200101T000000Z.tar";
    const week = [1, 2, 3, 4, 5, 6, 7].map((day) => `court-1-daily-2020010${day}T000000Z.tar`);
    for (const name of [byHand, ...week]) write(join(root, "to", name), "");
    const list = (folder: string): string[] => readdirSync(join(root, folder)).sort();
    const run = async (words: string[], variables = {}, away = "nobody") => {
      const here = String(script)
        .replace("/var/lib/prometheus/node-exporter", "$ROOT/metrics")
        .replace(backupStateFolder, "$ROOT/state")
        .replace("court-1 /var/lib\n", 'court-1 "$ROOT/lib"\n')
        .replace(/(\w+)-1\.invalid\/30303/g, (_, member) => `127.0.0.1/${member === away ? 0 : port}`);
      write(join(root, "backup.sh"), here);
      write(join(root, "calls"), "");
      const env = { PATH: `${root}/bin:${process.env["PATH"]}`, ROOT: root, FREE: "9000000000", ...variables };
      const ran = promisify(execFile)("sh", ["backup.sh", ...words], { cwd: root, env });
      const error = await ran.then(
        () => "",
        ({ stderr }) => `failed: ${stderr}`,
      );
      return `${readFileSync(join(root, "calls"), "utf8").replaceAll("\n", " ")}${error}`;
    };
    const daily = ["--daily", "to"];

    assert.match(await run(daily, {}, "police"), /^failed: .* others do not answer: 127.0.0.1/);
    assert.match(await run(daily, { STOPPED: "yes" }), /^failed: .* does not run/);
    assert.match(await run(daily, { FREE: "1000" }), /^failed: .* less than 2 GiB/);
    assert.match(await run(daily, { FREE: String(2 * 2 ** 20 + 2) }), /^stop start failed: .*was not copied/s);
    assert.equal(await run(daily, { KILLED: "yes" }), target === "systemd" ? "stop start failed: " : "stop failed: ");
    assert.equal(await run(["--resume"]), "start ");
    assert.equal(await run(["--resume"]), "", "it starts no node that the operator has stopped");
    const lock = openSync(join(root, "state"), "r");
    execFileSync("flock", ["0"], { stdio: [lock] });
    assert.match(await run(["to"]), /^failed: .* another one runs/);
    closeSync(lock);
    assert.deepEqual([list("to"), list("metrics")], [[byHand, ...week], [`${backupMetrics.started}.prom`]]);

    assert.equal(await run(daily), "stop start ");
    assert.deepEqual(list("to").slice(0, -1), [byHand, ...week.slice(1)]);
    const newest = join(root, "to", list("to").at(-1) ?? "");
    write(join(root, "lib/besu/chain"), "damaged");
    write(join(root, "lib/besu/newer"), "");
    const env = { PATH: `${root}/bin:${process.env["PATH"]}`, ROOT: root, ARCHIVE: newest };
    execFileSync("sh", ["-ec", restoring.replaceAll("/var/lib", '"$ROOT"/lib')], { env });
    assert.deepEqual([list("lib/besu"), readFileSync(join(root, "lib/besu/chain"), "utf8")], [["chain"], "blocks"]);
    const told = readFileSync(join(root, "metrics", `${backupMetrics.succeeded}.prom`), "utf8");
    assert.match(told, new RegExp(`^${backupMetrics.succeeded}\\{node="court-1"\\} \\d{10}\\n$`));

    assert.equal(await run(["to"], {}, "police"), "stop start ", "by hand the operator decides");
    assert.equal(list("to").length, 9);
    if (target !== "systemd") return;

    // Besu runs again while the archive is written, and the archive has the files from when Besu was stopped.
    write(join(root, "lib/besu/database/1.sst"), "table");
    const AFTER_START = `cd "$ROOT"; ! test -s second/*.part || exit 9; echo later >> lib/besu/chain; rm lib/besu/database/1.sst`;
    mkdirSync(join(root, "second"));
    assert.equal(await run(["second"], { AFTER_START }), "stop start ");
    const archived = (folder: string, ...names: string[]): string =>
      execFileSync("tar", ["-xOf", join(root, folder, list(folder)[0] ?? ""), ...names], { encoding: "utf8" });
    assert.deepEqual([archived("second", "besu/chain"), archived("second", "besu/database")], ["blocks", "table"]);
    assert.deepEqual([list("lib"), list("lib/besu/database")], [["besu", "besu.damaged"], []]);

    // Hard links cannot reach another disk, so there Besu waits for the archive.
    write(join(root, "bin/cp"), "#!/bin/sh\nexit 1\n");
    mkdirSync(join(root, "third"));
    assert.equal(await run(["third"], { AFTER_START: 'test -s "$ROOT"/third/*.tar' }), "stop start ");
    assert.equal(archived("third", "besu/chain"), "blockslater\n");
  });
}

test("kubernetes: the job takes a snapshot, and deletes its own snapshots after a week", async () => {
  const account = join(home, "account");
  const { data } = objects.find((one) => one.data?.["snapshot.mjs"] !== undefined);
  const script = data["snapshot.mjs"]
    .replace(/"\/var\/run\/\S+"/, JSON.stringify(`${account}/`))
    .replace("https:", "http:");
  write(join(home, "snapshot.mjs"), script);
  write(join(account, "namespace"), "ledger");
  const keep = (name: string, labels: object, readyToUse = true) =>
    snapshots.set(name, { metadata: { name, labels }, status: { readyToUse } });
  keep("by-hand", {});
  for (const day of [1, 2, 3, 4, 5, 6, 7, 8])
    keep(`court-1-daily-2020010${day}`, { "ledger-backup": "court-1" }, day < 8);
  const { args } = objects.find(({ kind }) => kind === "CronJob").spec.jobTemplate.spec.template.spec.containers[0];
  const run = (token: string) => {
    write(join(account, "token"), token);
    const env = { KUBERNETES_SERVICE_HOST: "127.0.0.1", KUBERNETES_SERVICE_PORT: String(port) };
    return promisify(execFile)(process.execPath, [join(home, "snapshot.mjs"), ...args], { env });
  };
  await assert.rejects(run("refused"), /answers 403/);
  await run("granted");
  const week = [2, 3, 4, 5, 6, 7].map((day) => `court-1-daily-2020010${day}`);
  assert.deepEqual([...snapshots.keys()].slice(0, -1), ["by-hand", ...week]);
  assert.equal([...snapshots.values()].at(-1).spec.source.persistentVolumeClaimName, "data-court-1-0");
});

test("Prometheus alerts on a failed, stale or missing backup, but not on a node that is stopped for its backup", {
  skip: spawnSync("promtool", ["--version"]).error !== undefined && "promtool is not installed",
}, () => {
  write(join(home, "rules.yml"), String(systemd?.["court/court-1/monitoring/rules.yml"]));
  const series = (name: string, values: string) => ({ series: `${name}{node="court-1"}`, values });
  const { started, succeeded } = backupMetrics;
  const firing = (eval_time: string, ...names: string[]) => ({
    expr: 'count by (alertname) (ALERTS{alertstate="firing",node="court-1"})',
    eval_time,
    exp_samples: names.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
  });
  const cases = [
    [[series(started, "0x400"), series(succeeded, "60x400")], [firing("24h"), firing("27h", "LedgerBackupStale")]],
    [[series(started, "90x400"), series(succeeded, "60x400")], [firing("30m"), firing("2h", "LedgerBackupFailed")]],
    [[series(started, "0x400")], [firing("2h", "LedgerBackupFailed")]],
    [[], [firing("24h"), firing("27h", "LedgerBackupMissing")]],
    [[series(started, "0x9"), { series: 'up{job="ledger",node="court-1"}', values: "0x9" }], [firing("20m"), firing("35m", "LedgerNodeDown")]],
  ]; // biome-ignore format: a table
  const tests = cases.map(([input_series, promql_expr_test]) => ({ interval: "5m", input_series, promql_expr_test }));
  write(join(home, "alerts.yml"), toYaml({ rule_files: ["rules.yml"], evaluation_interval: "5m", tests }));
  const { status, stdout, stderr } = spawnSync("promtool", ["test", "rules", "alerts.yml"], {
    cwd: home,
    encoding: "utf8",
  });
  assert.equal(status, 0, stdout + stderr);
});
