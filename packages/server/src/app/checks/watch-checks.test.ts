import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { secondsPerDay } from "@attestry/core/internal/units";
import { Registry } from "prom-client";
import { createTestGate } from "../../../../notary/test-kit/task-gate.ts";
import { toIsoTime } from "../../../../platform/src/system/iso-time.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { checkExpiry } from "./expiry.ts";
import { type CheckResult, toCheckItem } from "./finding.ts";
import { type CheckWatchDeps, watchChecks } from "./watch-checks.ts";

/** Notaries with one clock and one mailbox, whose checks find what the test says. */
function createOffice(t: TestContext) {
  const lines: string[] = [];
  const clock = { now: 2_000_000_000 };
  function start(findings: Record<string, CheckResult>, deps: Partial<CheckWatchDeps> = {}) {
    const watch = watchChecks({
      runList: async () => Object.entries(findings).map(([check, finding]) => toCheckItem(check, finding)),
      notices: {
        listChannels: () => ["mail"],
        formatTime: () => "",
        send: async ({ line }) => void lines.push(line.trim()),
      },
      path: join(temporaryFolder(t), "told.json"),
      gate: createTestGate(),
      registry: new Registry(),
      now: () => clock.now,
      logger: { warn() {}, error() {} },
      ...deps,
    });
    t.after(watch.close);
    return watch;
  }
  /** What is told in that many runs of each watch. */
  async function told(runs: number, ...watches: ReturnType<typeof start>[]): Promise<string[]> {
    for (let run = 0; run < runs; run++) for (const watch of watches) await watch.run();
    return lines.splice(0);
  }
  return { clock, start, told };
}

const low: CheckResult = { code: "disk-low", about: "/data", freeMegabytes: 900 };
const free: CheckResult = { code: "disk-free", about: "/data", freeMegabytes: 90_000 };

test("a warning is told once, also across a restart, and so is its end; one that passes at once is not", async (t) => {
  const { start, told } = createOffice(t);
  const [findings, path] = [{ disk: low }, join(temporaryFolder(t), "told.json")];
  const first = start(findings, { path });
  assert.deepEqual(await told(1, first), []);
  findings.disk = free;
  assert.deepEqual(await told(3, first), []);
  findings.disk = low;
  assert.deepEqual(await told(5, first), ["/data has 0.9 GB free."]);
  const second = start(findings, { path });
  assert.deepEqual(await told(3, second), []);
  findings.disk = { code: "not-checked", problem: "no answer" };
  assert.deepEqual(await told(3, second), [], "what is not known is not over");
  findings.disk = free;
  assert.deepEqual(await told(5, second), ["Resolved: /data has 0.9 GB free. Now: /data has 90.0 GB free."]);
});

test("an overdue anchor is over when a newer one is final, not when a restart begins the wait anew", async (t) => {
  const { start, told } = createOffice(t);
  const path = join(temporaryFolder(t), "told.json");
  const overdue: CheckResult = { code: "anchors-overdue", about: "l", count: 5, problem: "Late." };
  assert.deepEqual(await told(2, start({ anchors: overdue }, { path })), ["l: Late."]);
  const findings: Record<string, CheckResult> = { anchors: { code: "anchors-final", about: "l", count: 5 } };
  const restarted = start(findings, { path });
  assert.deepEqual(await told(3, restarted), []);
  findings["anchors"] = { code: "anchors-final", about: "l", count: 6 };
  assert.deepEqual(await told(3, restarted), ["Resolved: l: Late. Now: l covers the log up to size 6."]);
});

test("a deadline is told again as it nears, and a failure daily; what is not set up only once", async (t) => {
  const { clock, start, told } = createOffice(t);
  const expiresAt = clock.now + 40 * secondsPerDay;
  const findings: Record<string, CheckResult> = { witnesses: { code: "witness-missing" } };
  const watch = start(findings);
  assert.equal((await told(2, watch)).length, 1);
  const daysLeft = [];
  for (let left = 40; left >= -2; left--, clock.now += secondsPerDay) {
    findings["pdf"] = checkExpiry("pdf", expiresAt, clock.now);
    for (const line of await told(2, watch))
      if (line.includes(toIsoTime(expiresAt).slice(0, 10))) daysLeft.push(left);
      else assert.fail(line);
  }
  assert.deepEqual(daysLeft, [29, 14, 7, 3, 1, 0, -1, -2]);
});

test("a warning is kept until there is somebody to tell, and the metrics have it meanwhile", async (t) => {
  const { start } = createOffice(t);
  const [channels, sent, registry] = [[] as "mail"[], [] as unknown[], new Registry()];
  const notices = { listChannels: () => channels, formatTime: String, send: async (it: unknown) => void sent.push(it) };
  const watch = start({ disk: { ...low, code: "disk-full" } }, { notices, registry });
  await watch.run().then(watch.run);
  assert.match(await registry.metrics(), /^attestry_check_level\{check="disk"\} 3$/m);
  assert.deepEqual([watch.hasFailure(), sent.length], [true, 0]);
  channels.push("mail");
  await watch.run().then(watch.run);
  assert.equal(sent.length, 1);
});

test("the notaries of a database tell each thing once, whoever leads", async (t) => {
  const { start, told } = createOffice(t);
  const [stored, published] = [new Map<string, unknown>(), new Map<string, () => unknown>()];
  let leader = "a";
  const depsOf = (host: string) =>
    ({
      host,
      gate: createTestGate([], () => leader === host),
      peers: {
        notes: {
          read: async (name: string) => stored.get(name),
          write: async (name: string, value: unknown) => void stored.set(name, value),
        },
        publish: (_topic: string, read: () => unknown) => published.set(host, read),
        readPublished: () => [...published].filter(([name]) => name !== host).map(([, read]) => read()),
        status: () => ({ leader: { name: leader } }),
      },
    }) as unknown as Partial<CheckWatchDeps>;
  const admins: CheckResult = { code: "admins-one" };
  const a = start({ admins, disk: free, "backup-disk": free }, depsOf("a"));
  const ofB: Record<string, CheckResult> = { admins, disk: low, "backup-disk": low };
  const b = start(ofB, depsOf("b"));
  assert.deepEqual(await told(4, b, a), ["There is only one administrator.", "On b: /data has 0.9 GB free."]);
  const backupDisks = (await b.list()).filter(({ check }) => check === "backup-disk").map(({ code }) => code);
  assert.deepEqual(backupDisks, [free.code], "only the leader makes backups");
  published.delete("b");
  assert.deepEqual(await told(4, a), [], "a notary that has stopped has mended nothing");
  leader = "b";
  ofB["backup-disk"] = free;
  assert.deepEqual(await told(4, b), []);
});

test("the outside service is pinged, unless a failure cannot be told; its secret is never shown", async (t) => {
  const { start } = createOffice(t);
  let [pings, status] = [0, 200];
  const service = createServer((_request, response) => response.writeHead(status).end(String(++pings)));
  await once(service.listen(0, "127.0.0.1"), "listening");
  t.after(() => service.close().closeAllConnections());
  const findings: Record<string, CheckResult> = { disk: { ...low, code: "disk-full" } };
  const watch = start(findings, { pingUrl: `http://127.0.0.1:${(service.address() as AddressInfo).port}/s3cret` });
  await watch.run();
  assert.deepEqual([pings, (await watch.list()).at(-1)?.code], [1, "ping-answered"]);
  status = 404;
  await watch.run();
  assert.equal((await watch.list()).at(-1)?.code, "ping-failed");
  assert.doesNotMatch(JSON.stringify(await watch.list()), /s3cret/);
  findings["notices"] = { code: "notices-stuck" };
  await watch.run();
  assert.deepEqual([pings, (await watch.list()).at(-1)?.code], [2, "ping-failed"]);
  status = 200;
  findings["notices"] = { code: "notices-on" };
  await watch.run();
  findings["notices"] = { code: "notices-stuck" };
  await watch.run();
  assert.deepEqual(
    [pings, (await watch.list()).at(-1)?.check],
    [3, "notices"],
    "a ping that is held back is not green",
  );

  for (const condition of ["serve-only", "retired", "isolated"] as const) {
    const pingUrl = `http://127.0.0.1:${(service.address() as AddressInfo).port}/s3cret`;
    await start({}, { pingUrl, gate: createTestGate([condition]) }).run();
    assert.equal(pings, 3, `a copy that is ${condition} must not hide the silence of the office's notary`);
  }

  const overTls = start({}, { pingUrl: `https://127.0.0.1:${(service.address() as AddressInfo).port}/s3cret` });
  await overTls.run();
  assert.match((await overTls.list()).at(-1)?.message ?? "", /failed: it was reached, and TLS failed/);
});
