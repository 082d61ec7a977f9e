/**
 * The enclave's bundled program, run as its manifest says and by Gramine's rules (Documentation/manifest-syntax.rst): the
 * manifest's command line, only the variables that it names, signals only if it allows them, and the stand-in's system.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { before, describe, test } from "node:test";
import { pause } from "@attestry/core/retry";
import { gramineFolder, intelService, serve } from "../../packages/agent/test-kit/platforms.ts";
import { runJson, startSuite } from "../../packages/cli/test-kit/program.ts";
import { testPlatform } from "../../packages/core/test-kit/intel-platform.ts";
import { framesOf, videoOf } from "../../packages/core/test-kit/video.ts";
import { bundleRecorder } from "./bundle-recorder.ts";
import { buildStandIn } from "./stand-in.ts";

const { suite, home, notary } = await startSuite(["--no-ledger"]);
const admin = ["--server", notary.url, "--data", notary.data];
const manifest = readFileSync(join(import.meta.dirname, "attestry.manifest.template"), "utf8");
const standIn = buildStandIn(home);
for (const [, folder = ""] of manifest.matchAll(/uri = "file:(app|sealed|sources|recordings)"/g))
  mkdirSync(join(home, folder));
await bundleRecorder(join(home, "app"));
writeFileSync(join(home, "app/ca.pem"), "");
const platform = await testPlatform("sgx", Math.floor(Date.now() / 1000) - 3600);
const { path } = gramineFolder(suite, (data) => platform.quote({ code: new Uint8Array(32).fill(6), data }));
const intel = await intelService(suite, platform);

function start(config: object, host: Readonly<Record<string, string>> = {}) {
  writeFileSync(join(home, "recorder.json"), JSON.stringify({ server: notary.url, out: "recordings", ...config }));
  const mounted = (value: string): string => value.replace(/^\/(?=app|sealed|recorder)/, `${home}/`);
  const [, ...argv] = [...(/loader\.argv = \[([^\]]*)/.exec(manifest)?.[1] ?? "").matchAll(/"(.*?)"/g)];
  const variables = [...manifest.matchAll(/^loader\.env\.(?!LD_)(\w+) = (?:"(.*)"|\{ passthrough = true \})/gm)];
  const env = Object.fromEntries(variables.map(([, name = "", value]) => [name, value ? mounted(value) : host[name]]));
  const args = [...argv.map(([, one = ""]) => mounted(one)), "--attest-from", path, "--collateral", intel.url];
  const child = spawn(process.execPath, args, { env: { ...env, ...standIn.env } });
  suite.after(() => void child.kill("SIGKILL"));
  const output = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const) child[name].on("data", (text) => (output[name] += text));
  const ended = once(child, "close").then(([code]) => ({ code, ...output }));
  async function until(condition: () => unknown): Promise<void> {
    for (const deadline = performance.now() + 60_000; !(await condition()); await pause(100))
      assert.ok(
        performance.now() < deadline && (child.exitCode ?? child.signalCode) === null,
        `${condition}\n${output.stdout}${output.stderr}`,
      );
  }
  const says = (pattern: RegExp): Promise<void> => until(() => pattern.test(output.stdout + output.stderr));
  return {
    output,
    ended,
    until,
    says,
    async readStatus(page = ""): Promise<string> {
      await says(/Device status: /);
      return (await fetch(new URL(page, /Device status: (\S+)/.exec(output.stderr)?.[1]))).text();
    },
    async stop(): Promise<void> {
      child.kill(/^sys\.enable_sigterm_injection = true$/m.test(manifest) ? "SIGTERM" : "SIGKILL");
      assert.equal((await ended).code, 0, output.stderr);
    },
    async cutPower(): Promise<void> {
      child.kill("SIGKILL");
      await ended;
    },
  };
}

const verify = async (...args: string[]) => (await runJson(["verify", ...args, ...admin], { home })).values[0];

/** A source that is a folder of its own below `sources`. */
function createDock(name: string, segment?: string) {
  const folder = join(home, "sources", name);
  mkdirSync(folder);
  return {
    config: { health: "127.0.0.1:0", sources: [{ name, source: `sources/${name}`, segment, store: true }] },
    pathOf: (file: string): string => join(folder, file),
    verdictOf: async (file: string): Promise<string> =>
      (await verify(join(folder, file), "--proof", "recordings")).verdict,
  };
}

async function countSignedBytes(recorder: ReturnType<typeof start>): Promise<number> {
  return Number(/^attestry_recorder_bytes_total\S* (\d+)/m.exec(await recorder.readStatus("metrics"))?.[1]);
}

/** Appends the bytes again and again, as a camera does, until the recorder has signed a few segments. */
function feed(recorder: ReturnType<typeof start>, file: string, bytes: Uint8Array | string): Promise<void> {
  return recorder.until(async () => {
    appendFileSync(file, bytes);
    return (await countSignedBytes(recorder)) > 4000;
  });
}

test("the manifest turns on the recovery of sealed files, and allows no other process", () => {
  assert.match(manifest, /type = "encrypted".*enable_recovery = true/);
  assert.match(manifest, /^sys\.disallow_subprocesses = true$/m);
});

describe("the enclave", { skip: standIn.skip }, () => {
  const idle = { sources: [{ name: "dock", source: "sources" }] };

  before(async () => {
    const { code } = (await runJson(["devices", "add", "gate-1", ...admin], { home })).values[0];
    const enrolled = await start(idle, { ATTESTRY_ENROLL: code }).ended;
    assert.match(enrolled.stdout, /This device is gate-1/, enrolled.stderr);
  });

  test("checks its hardware", async () => {
    const tried = await start(idle, { ATTESTRY_DOCTOR: "1" }).ended;
    assert.deepEqual([tried.code, tried.stderr], [1, ""]);
    const failed = JSON.parse(tried.stdout).checks.filter(({ result }: { result: string }) => result !== "pass");
    assert.deepEqual([failed.length, failed[0].check], [1, "root"], "the stand-in's root is not Intel's");
  });

  test("refuses paths in its sealed folder", async () => {
    const sealedKey = { sources: [{ name: "key", source: "sources/../sealed/keys", store: true }] };
    for (const config of [sealedKey, { ...idle, out: "sealed" }]) {
      const refused = await start(config).ended;
      assert.match(refused.stderr, /the enclave records feeds|In the enclave, "out" must be/);
      assert.equal(refused.code, 2);
    }
  });

  test("records a feed, through a full disk, and keeps its queue sealed", async () => {
    const bus = await serve(suite, () => ({ body: `position ${bus.asked.length}` }));
    const recorder = start({ health: "127.0.0.1:0", sources: [{ name: "bus", source: bus.url, every: "1s" }] });
    await recorder.until(() => bus.asked.length >= 2);
    writeFileSync(join(home, "recordings/.full"), "");
    await recorder
      .says(/The disk is full|Nothing can be recorded/)
      .finally(() => rmSync(join(home, "recordings/.full")));
    assert.match(await recorder.readStatus(), /The disk is full.*Free disk space\D*unknown/s);
    assert.doesNotMatch(await recorder.readStatus("metrics"), /^attestry_recorder_disk_free_bytes/m);
    await recorder.stop();
    const file = readdirSync(join(home, "recordings")).find((name) => /^bus-.*\.proof$/.test(name)) ?? "";
    const { verdict, statement, checks } = await verify(join("recordings", file.replace(/\.proof$/, "")));
    assert.deepEqual([verdict, statement.issuer], ["verified", "gate-1"]);
    assert.match(JSON.stringify(checks), /claims the measurement (06){32}/);
    const hasQueue = (folder: string): boolean => existsSync(join(home, folder, ".bus.spool"));
    assert.deepEqual([hasQueue("sealed"), hasQueue("recordings")], [true, false]);
  });

  test("signs a stream as it grows, to its end, and uploads all of it at the next start", async () => {
    const { config, pathOf, verdictOf } = createDock("gate", "1k");
    const stream = videoOf(framesOf(12), "transport");
    writeFileSync(pathOf("gate.ts"), stream.subarray(0, 1880));
    const recorder = start(config);
    await recorder.says(/Recording new files/);
    const nullPacket = Buffer.from("471fff10".padEnd(2 * 188, "f"), "hex");
    await feed(recorder, pathOf("gate.ts"), Buffer.alloc(10 * 188, nullPacket));
    appendFileSync(pathOf("gate.ts"), stream.subarray(1880));
    await recorder.until(async () => (await countSignedBytes(recorder)) > statSync(pathOf("gate.ts")).size - 2048);
    await recorder.stop();
    assert.equal(await verdictOf("gate.ts"), "verified");
    const next = start(config);
    await next.says(/gate\.ts is stored on the server/);
    await next.stop();
  });

  test("signs and uploads a file that it first saw empty, and one that replaces it at the same size", async () => {
    const { config, pathOf, verdictOf } = createDock("card");
    writeFileSync(pathOf("card.mp4"), "");
    const recorder = start(config);
    await recorder.says(/card\.mp4 is skipped: it is empty/);
    for (const [seed, done] of [
      [1, /card\.mp4 is stored on the server/],
      [2, /(is stored on the server.*){2}/s],
    ] as const) {
      writeFileSync(pathOf("card.mp4"), videoOf(framesOf(4, seed)));
      await recorder.says(done);
      assert.equal(await verdictOf("card.mp4"), "verified");
    }
    await recorder.stop();
    assert.doesNotMatch(recorder.output.stderr, /cut short|damaged/);
  });

  test("signs the whole of a file that grew before, during and after a power cut", async () => {
    const { config, pathOf, verdictOf } = createDock("meter", "1k");
    const lines = "reading 1234\n".repeat(100);
    writeFileSync(pathOf("meter.log"), lines);
    const first = start(config);
    await first.says(/Recording new files/);
    await feed(first, pathOf("meter.log"), lines);
    await first.cutPower();
    appendFileSync(pathOf("meter.log"), "while it was off\n");
    const downloads = intel.asked.length;
    const second = start(config);
    await second.says(/Recording new files/);
    appendFileSync(pathOf("meter.log"), "after the start\n");
    await second.says(/meter\.log\.proof\.1/);
    await second.stop();
    assert.equal(await verdictOf("meter.log"), "verified");
    assert.equal(intel.asked.length, downloads, "the cached collateral is still fresh");
  });

  test("keeps the earlier proof of a single file that has other content at the next start", async () => {
    const config = { sources: [{ name: "note", source: "sources/note.txt" }] };
    for (const text of ["first", "second"]) {
      writeFileSync(join(home, "sources/note.txt"), text);
      const { code, stderr } = await start(config).ended;
      assert.equal(code, 0, stderr);
    }
    assert.equal((await verify("sources/note.txt", "--proof", "recordings/note.txt.proof.1")).verdict, "verified");
    assert.ok(existsSync(join(home, "recordings/note.txt.proof")));
  });

  test("loses no queued recording in the guide's steps for a firmware update", async () => {
    const dock = createDock("yard");
    const van = await serve(suite, () => ({ body: `position ${van.asked.length}` }));
    const withVan = (source: object) => ({
      ...dock.config,
      sources: [...dock.config.sources, { name: "van", store: true, ...source }],
    });
    const config = withVan({ source: van.url, every: "1s" });
    const running = start(config);
    await running.until(() => van.asked.length >= 3);
    await running.stop();
    writeFileSync(dock.pathOf("before.mp4"), videoOf(framesOf(4, 3)));

    mkdirSync(join(home, "sources/empty"));
    const draining = start(withVan({ source: "sources/empty" }));
    const queueMetrics = /^attestry_recorder_(waiting_segments|files_waiting|uploads_waiting)\b.*/gm;
    await draining.until(async () => {
      const lines = (await draining.readStatus("metrics")).match(queueMetrics) ?? [];
      return lines.length === 5 && lines.every((line) => line.endsWith(" 0"));
    });
    await draining.stop();
    assert.doesNotMatch(draining.output.stderr, /not stored yet|left for the next start/);

    await runJson(["devices", "revoke", "gate-1", "--reason", "firmware update", ...admin], { home });
    const added = await runJson(["devices", "add", "gate-1", "--max-silence", "15min", ...admin], { home });
    renameSync(dock.pathOf("before.mp4"), join(home, "before.mp4"));
    renameSync(join(home, "sealed"), join(home, "sealed.old"));
    mkdirSync(join(home, "sealed"));
    assert.equal((await start(config, { ATTESTRY_ENROLL: added.values[0].code }).ended).code, 0);
    const vanFile = readdirSync(join(home, "recordings")).find((name) => /^van-.*(?<!proof)$/.test(name));
    const stored = JSON.stringify((await runJson(["vault", "list", ...admin], { home })).values);
    for (const name of [`"${vanFile}"`, '"yard/before.mp4"']) assert.ok(stored.includes(name), `${name} in ${stored}`);
    assert.equal((await verify("before.mp4", "--proof", "recordings")).verdict, "verified");

    const updated = start(config);
    writeFileSync(dock.pathOf("after.mp4"), videoOf(framesOf(4, 4)));
    await updated.says(/after\.mp4 is stored on the server/);
    await updated.stop();
    assert.equal(await dock.verdictOf("after.mp4"), "verified");
  });
});
