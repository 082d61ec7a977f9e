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
  truncateSync,
  writeFileSync,
} from "node:fs";
import { open } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { basename, dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { describe, type TestContext, test } from "node:test";
import { testPdf } from "../../../core/test-kit/pdf.ts";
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
    }
    const { status, hash } = await next();
    if (longestRest >= 1000) return t.skip("this machine held up the camera for longer than --settle");
    assert.equal(status, "notarized");
    assert.equal(await stop(child), 0);
    const { code, values } = await runJson(["verify", file, ...notaryArgs], { home });
    assert.deepEqual([code, values[0].statement.hash, statSync(file).size], [0, hash, 800_000]);
  });

  test("a changed file is an alarm at once and after a restart, whatever its time says", async (t) => {
    const first = watch(t, "alarm");
    const file = join(first.folder, "deed.txt");
    const older = join(home, "older.txt");
    writeFileSync(older, "price 999");
    writeFileSync(file, "price 100");
    assert.equal((await first.next()).status, "notarized");
    const proof = readFileSync(`${file}.proof`);

    renameSync(older, file);
    const { status, error } = await first.next();
    assert.deepEqual([status, error.code, await stop(first.child)], ["changed", "VERIFY_DIGEST", 1]);

    const second = start(["watch", first.folder, "--settle", "1", ...notaryArgs], { home });
    t.after(() => second.kill("SIGKILL"));
    for await (const line of createInterface(second.stderr as never))
      if (/^✗ .*deed\.txt changed since its proof.*--supersedes/.test(line)) break;
    assert.equal(await stop(second), 1);
    assert.deepEqual([await entriesOf(file), readFileSync(`${file}.proof`)], [0, proof]);
  });

  test("--replace-changed replaces the earlier version under its number, but not by an empty or earlier one", async (t) => {
    const file = join(home, "anew/deed.txt");
    mkdirSync(join(home, "anew"));
    writeFileSync(file, "first");
    await run(["notarize", file, "--subject", "D-1", ...notaryArgs], { home });
    writeFileSync(file, "second");

    const { child, next } = watch(t, "anew", ["--replace-changed", ...notaryArgs]);
    const { kept, ended } = await next();
    assert.deepEqual([kept, ended[0].subject], [`${file}.proof.1`, "D-1"]);
    for (const [content, why] of [
      ["", /it is empty/],
      ["first", /was replaced by entry/],
    ] as const) {
      writeFileSync(file, content);
      const { status, error } = await next();
      assert.deepEqual([status, why.test(error.message)], ["changed", true], error.message);
    }
    writeFileSync(file, "third");
    assert.equal((await next()).status, "notarized");
    assert.equal(await stop(child), 1);

    const { entries } = (await runJson(["find", "--subject", "D-1", "--server", notary.url], { home })).values[0];
    assert.deepEqual(entries.map(({ status }: Json) => status).sort(), ["in_force", "superseded", "superseded"]);
  });

  test("equal names in two folders that share --out are never taken for one file", async () => {
    for (const name of ["monday", "tuesday"]) {
      mkdirSync(join(home, name));
      writeFileSync(join(home, name, "scan001"), name);
    }
    const options = ["--once", "--settle", "1", "--out", "shared", ...notaryArgs];
    assert.equal((await run(["watch", "monday", ...options], { home })).code, 0);

    const { code, values } = await runJson(["watch", "tuesday", ...options], { home });
    assert.deepEqual([code, values[0].status], [1, "changed"]);
    assert.match(values[0].error.message, /another --out/);
    const replacing = await run(["watch", "tuesday", "--replace-changed", ...options], { home });
    assert.deepEqual([replacing.code, readdirSync(join(home, "shared"))], [2, ["scan001.proof"]]);
  });

  test("empty files, downloads and stalled copies are signed only when they are complete", async () => {
    const folder = join(home, "unfinished");
    const pdf = testPdf("scan");
    for (const name of ["a.pdf.part", "b.crdownload", "c.TMP", "d.pdf.download/d.pdf", ".rsync-partial/e.pdf"]) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), name);
    }
    writeFileSync(join(folder, "a.pdf"), "");
    writeFileSync(join(folder, "copy.pdf"), pdf.subarray(0, 40));
    truncateSync(join(folder, "copy.pdf"), pdf.length);
    const watchOnce = async () => {
      const { code, values } = await runJson(["watch", folder, "--once", "--settle", "1", ...notaryArgs], { home });
      return [code, ...values.map(({ file, status }) => `${basename(file)} ${status}`)];
    };
    assert.deepEqual(await watchOnce(), [2, "copy.pdf failed"]);

    renameSync(join(folder, "a.pdf.part"), join(folder, "a.pdf"));
    writeFileSync(join(folder, "copy.pdf"), pdf);
    assert.deepEqual(await watchOnce(), [0, "a.pdf notarized", "copy.pdf notarized"]);
  });

  test("a scanner that pauses with its file open is awaited", {
    skip: process.platform !== "linux" && "only Linux tells which files are open",
  }, async (t) => {
    const { child, folder, next } = watch(t, "paused");
    await using scan = await open(join(folder, "a.tif"), "w");
    await scan.write("sheet 1");
    writeFileSync(join(folder, "b.txt"), "written later");
    assert.equal((await next()).file, join(folder, "b.txt"));

    await scan.write(", sheet 2");
    await scan.close();
    assert.equal((await next()).hash, createHash("sha256").update("sheet 1, sheet 2").digest("hex"));
    assert.equal(await stop(child), 0);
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
