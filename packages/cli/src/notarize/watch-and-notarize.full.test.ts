import assert from "node:assert/strict";
import type { ChildProcess } from "node:child_process";
import { createHash } from "node:crypto";
import { EventEmitter, once } from "node:events";
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { describe, type TestContext, test } from "node:test";
import { type Json, run, runJson, start, startNotary, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

/** How many entries the log has of a file's content. */
async function entriesOf(file: string): Promise<number> {
  const { values } = await runJson(["find", file, "--server", notary.url], { home });
  return values[0].entries.length;
}

/** A running `attestry watch` of a new folder; `next` returns its report on the next file. */
function watch(
  t: TestContext,
  name: string,
  args: readonly string[] = notaryArgs,
): { child: ChildProcess; folder: string; next(): Promise<Json> } {
  const folder = join(home, name);
  mkdirSync(folder, { recursive: true });
  const child = start(["watch", folder, "--settle", "1", "--json", ...args], { home });
  t.after(() => child.kill("SIGKILL"));
  let out = "";
  child.stdout?.on("data", (piece) => {
    out += piece;
  });
  return {
    child,
    folder,
    async next() {
      while (!out.includes("\n")) await once(child.stdout ?? child, "data");
      const end = out.indexOf("\n");
      const line = out.slice(0, end);
      out = out.slice(end + 1);
      return JSON.parse(line);
    },
  };
}

async function stop(child: ChildProcess, signal: NodeJS.Signals = "SIGINT"): Promise<number | null> {
  const exited = once(child, "exit");
  child.kill(signal);
  await exited;
  return child.exitCode;
}

/** A proxy to a notary. It refuses connections until it is given the notary's address. */
async function startProxy(
  t: TestContext,
): Promise<{ url: string; hasRefused(times: number): Promise<void>; connectTo(target: string): void }> {
  const refusals = new EventEmitter();
  let [target, refused] = ["", 0];
  const server = createServer((client) => {
    if (target === "") {
      client.destroy();
      refused += 1;
      refusals.emit("one");
      return;
    }
    const { hostname, port } = new URL(target);
    const upstream = connect(Number(port), hostname);
    client.on("error", () => {}).on("close", () => upstream.destroy());
    upstream.on("error", () => {}).on("close", () => client.destroy());
    client.pipe(upstream).pipe(client);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => void server.close());
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async hasRefused(times) {
      while (refused < times) await once(refusals, "one");
    },
    connectTo(url) {
      target = url;
    },
  };
}

describe("watch", { concurrency: 4 }, () => {
  test("new files are notarized, in subfolders too, once each across restarts and crashes", async (t) => {
    const first = watch(t, "landing");
    const { folder } = first;
    writeFileSync(join(folder, "a.pdf"), "landing a");
    assert.deepEqual(
      { ...(await first.next()), hash: 0, index: 0 },
      {
        file: join(folder, "a.pdf"),
        status: "notarized",
        proof: join(folder, "a.pdf.proof"),
        hash: 0,
        index: 0,
      },
    );
    mkdirSync(join(folder, "in"));
    writeFileSync(join(folder, "in/b.pdf"), "landing b");
    writeFileSync(join(folder, ".hidden"), "left alone");
    assert.equal((await first.next()).file, join(folder, "in/b.pdf"));
    assert.equal(await stop(first.child), 0);
    const second = watch(t, "landing");
    writeFileSync(join(folder, "c.pdf"), "landing c");
    assert.equal((await second.next()).file, join(folder, "c.pdf"));
    await stop(second.child, "SIGKILL");
    const third = watch(t, "landing");
    writeFileSync(join(folder, "d.pdf"), "landing d");
    assert.equal((await third.next()).file, join(folder, "d.pdf"));
    assert.equal(await stop(third.child), 0);
    for (const name of ["a.pdf", "in/b.pdf", "c.pdf", "d.pdf"])
      assert.equal(await entriesOf(join(folder, name)), 1, name);
    assert.equal(existsSync(join(folder, ".hidden.proof")), false);
  });

  test("a file that is being written is notarized once it is complete", async (t) => {
    const { child, folder, next } = watch(t, "writing");
    const file = join(folder, "video.mp4");
    writeFileSync(join(folder, "before.txt"), "it watches by now");
    await next();
    let longestRest = 0;
    for (let piece = 0; piece < 8; piece++) {
      const written = performance.now();
      appendFileSync(file, Buffer.alloc(100_000, piece));
      await new Promise((resolve) => setTimeout(resolve, 300)); // the camera records in real time
      longestRest = Math.max(longestRest, performance.now() - written);
      assert.ok(!existsSync(`${file}.proof`) || longestRest >= 1000, "it had not come to rest");
    }
    const whole = createHash("sha256").update(readFileSync(file)).digest("hex");
    let { status, hash } = await next();
    while (hash !== whole) {
      assert.ok(longestRest >= 1000, "a part was taken for the whole");
      ({ status, hash } = await next());
    }
    assert.equal(status, "notarized");
    assert.equal(await stop(child), 0);
    const { code, values } = await runJson(["verify", file, ...notaryArgs], { home });
    assert.deepEqual([code, values[0].statement.hash, statSync(file).size], [0, hash, 800_000]);
  });

  test("a changed or replaced file is notarized again, and its earlier proof is kept", async (t) => {
    const { child, folder, next } = watch(t, "anew");
    const file = join(folder, "deed.pdf");
    writeFileSync(file, "first");
    assert.equal((await next()).status, "notarized");
    writeFileSync(file, "second");
    const second = await next();
    assert.equal(second.kept, `${file}.proof.1`);
    const older = join(home, "older.pdf");
    writeFileSync(older, "older");
    renameSync(older, file);
    assert.equal((await next()).kept, `${file}.proof.2`);
    assert.equal(await stop(child), 0);
  });

  test("changes made while the watch was stopped are found at the next start", async (t) => {
    const first = watch(t, "meanwhile");
    const file = join(first.folder, "deed.pdf");
    writeFileSync(file, "first");
    await first.next();
    await stop(first.child);
    writeFileSync(file, "second");
    const second = watch(t, "meanwhile");
    assert.equal((await second.next()).kept, `${file}.proof.1`);
    await stop(second.child);
  });

  test("the watch waits while the notary is unavailable", async (t) => {
    const own = join(home, "outage-home");
    mkdirSync(own);
    const other = await startNotary(t, own, ["--no-ledger"]);
    await other.stop();
    const proxy = await startProxy(t);
    const { child, folder, next } = watch(t, "outage", ["--server", proxy.url, "--data", other.data]);
    let said = "";
    child.stderr?.on("data", (piece) => {
      said += piece;
    });
    writeFileSync(join(folder, "a.pdf"), "outage");
    // JSON output does not mention outages, so two refused attempts followed by success show that it survived one.
    await proxy.hasRefused(2);
    assert.equal(existsSync(join(folder, "a.pdf.proof")), false);
    assert.equal(child.exitCode, null);
    proxy.connectTo((await startNotary(t, own, ["--no-ledger"])).url);
    assert.equal((await next()).status, "notarized");
    assert.equal(said, "");
    assert.equal(await stop(child), 0);
  });

  test("changed log keys end the watch with a remedy, and the pin stays", async (t) => {
    const homes = ["keys-before", "keys-after"].map((name) => join(home, name)) as [string, string];
    for (const one of homes) mkdirSync(join(one, "notary", "keys"), { recursive: true, mode: 0o700 });
    const first = await startNotary(t, homes[0], ["--no-ledger"]);
    const proxy = await startProxy(t);
    proxy.connectTo(first.url);
    const { child, folder, next } = watch(t, "keys", ["--server", proxy.url, "--data", first.data]);
    writeFileSync(join(folder, "a.pdf"), "before");
    assert.equal((await next()).status, "notarized");
    const pins = join(first.data, "known-logs.json");
    const noted = readFileSync(pins, "utf8");
    copyFileSync(join(first.data, "keys/issuer.pem"), join(homes[1], "notary/keys/issuer.pem"));
    const second = await startNotary(t, homes[1], ["--no-ledger", "--origin", first.origin]);
    await first.stop();
    proxy.connectTo(second.url);
    const [ended, said] = [once(child, "exit"), text(child.stderr as never)];
    writeFileSync(join(folder, "b.pdf"), "after");
    assert.equal((await next()).error.code, "VERIFY_UNTRUSTED");
    const { error } = await next();
    assert.equal(error.code, "VERIFY_UNTRUSTED");
    assert.match(
      error.message,
      /^WARNING: the keys of the log .* are not the ones pinned on .*known-logs\.json and start again\.$/,
    );
    await ended;
    assert.deepEqual([child.exitCode, await said], [1, ""]);
    assert.equal(existsSync(join(folder, "b.pdf.proof")), false);
    assert.equal(readFileSync(pins, "utf8"), noted);
  });

  test("--once ends when every file has its proof, and does nothing the second time", async () => {
    const folder = join(home, "once");
    mkdirSync(folder);
    for (let at = 0; at < 40; at++) writeFileSync(join(folder, `${at}.txt`), `once ${at}`);
    writeFileSync(join(folder, ".41.txt.part"), "a copy under way"); // names that begin with a dot are ignored
    const args = ["watch", folder, "--once", "--settle", "1", "--out", join(home, "once-proofs"), ...notaryArgs];
    const first = await runJson(args, { home });
    assert.equal(first.code, 0, first.stderr);
    assert.equal(first.values.length, 40);
    assert.equal(readdirSync(join(home, "once-proofs")).length, 40);
    const second = await runJson(args, { home });
    assert.deepEqual([second.code, second.values], [0, []]);
    assert.equal(await entriesOf(join(folder, "7.txt")), 1);
    const nobody = await run(["watch", folder, "--once", "--settle", "1", "--server", "http://127.0.0.1:9"], { home });
    assert.equal(nobody.code, 3);
  });

  test("a key that is not enrolled ends the watch with a remedy", async () => {
    const folder = join(home, "stranger");
    mkdirSync(folder);
    writeFileSync(join(folder, "a.pdf"), "stranger");
    const { code, stderr } = await run(
      ["watch", folder, "--settle", "1", "--server", notary.url, "--data", join(home, "s")],
      { home },
    );
    assert.equal(code, 2);
    assert.match(stderr, /attestry: Your key is not enrolled at the server\. .*attestry issuer add --key/);
  });
});
