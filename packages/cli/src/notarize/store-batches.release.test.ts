// `notarize --store` on folders of small files, with the real binary and a real notary.
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, request as sendRequest } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeUtf8, isAttestryError, sha256 } from "@attestry/core";
import { createNotaryClient, createVaultClient } from "@attestry/core/client";
import { toStorageError } from "../../../platform/src/db/sqlite/folder-lock-and-errors.ts";
import { type Problem, toProblem } from "../../../platform/src/http/problem.ts";
import { run, runJson, start, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const tokenFile = join(notary.data, "admin.token");
const contact = { url: notary.url, token: readFileSync(tokenFile, "utf8").trim() };
const vault = createVaultClient(contact);
const attestry = (...args: string[]) => run([...args, ...notaryArgs], { home });
const attestryJson = (...args: string[]) => runJson([...args, ...notaryArgs], { home });

/** Each file's content is its path. */
function writeFolder(name: string, count: number): string[] {
  mkdirSync(join(home, name));
  const paths = Array.from({ length: count }, (_, index) => join(name, `${index}.txt`));
  for (const path of paths) writeFileSync(join(home, path), path);
  return paths;
}

const listObjects = async (path: string) => (await vault.find({ hash: sha256(encodeUtf8(path)) })).objects;

/** @param onBatch called when the notary has answered a batch of files. It may return a problem to answer with instead. */
async function startProxy(t: TestContext, onBatch?: () => Problem | undefined) {
  const paths: string[] = [];
  const server = createServer((request, response) => {
    const { url = "", method, headers } = request;
    paths.push(url);
    const forwarded = sendRequest(notary.url + url, { method, headers }, (answer) => {
      const problem = url === "/v1/uploads/batch" ? onBatch?.() : undefined;
      if (problem === undefined) return void answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
      answer.resume();
      response.writeHead(problem.status, { "content-type": "application/problem+json" }).end(JSON.stringify(problem));
    });
    request.pipe(forwarded.on("error", () => response.destroy()));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { paths, args: ["--server", url, "--data", notary.data, "--token-file", tokenFile] };
}

test("a folder takes few requests, and its revoked and erased files affect no other", async (t) => {
  const [revoked = "", erased = "", ...others] = writeFolder("scans", 60);
  await attestry("notarize", revoked, "--out", "earlier");
  await attestry("revoke", "earlier/0.txt.proof", "--reason", "fraud");
  const { values } = await attestryJson("notarize", erased, "--store", "--out", "earlier");
  await vault.erase(values[0].object, "order 12", "sealed");

  const proxy = await startProxy(t);
  const stored = await runJson(["notarize", "scans", "--store", ...proxy.args], { home });
  const results = new Map(stored.values.map((result) => [result.file, result]));
  assert.deepEqual([stored.code, results.get(revoked).status, results.get(erased).status], [0, "withdrawn", "erased"]);
  assert.ok(proxy.paths.length < others.length, `${proxy.paths.length} requests`);
  for (const path of others) {
    const { object, index } = results.get(path);
    assert.deepEqual(
      (await listObjects(path)).map(({ id, entryIndex }) => [id, entryIndex]),
      [[object, index]],
    );
    assert.equal(join("scans", (await vault.label(object)).file?.name ?? ""), path);
  }

  const file = { content: encodeUtf8(erased), entryIndex: values[0].index, file: { name: "1.txt" } };
  const [refusal] = await vault.storeBatch({ files: [file], purpose: "storing" });
  assert.equal(isAttestryError(refusal) && refusal.code, "POLICY_ERASED");
});

test("a run that is killed before it hears an answer leaves one entry and one object for each file", async (t) => {
  const paths = writeFolder("killed", 20);
  const proxy = await startProxy(t, () => void child.kill("SIGKILL"));
  const args = ["notarize", "killed", "--store", ...proxy.args];
  const child = start(args, { home });
  await once(child, "exit");
  assert.ok(!paths.some((path) => existsSync(join(home, `${path}.proof`))));

  assert.equal((await run(args, { home })).code, 0);
  for (const path of paths) {
    const { entries } = await createNotaryClient(contact).find({ digest: sha256(encodeUtf8(path)) });
    assert.deepEqual([entries.length, (await listObjects(path)).length], [1, 1], path);
  }
  assert.equal((await attestry("verify", "killed")).code, 0);
});

test("simultaneous and repeated runs store one object for each file, small or large", async (t) => {
  const paths = writeFolder("twice", 20);
  const large = new Uint8Array(300_000);
  writeFileSync(join(home, "twice/large.bin"), large);
  // Another address has another journal, as another computer would.
  const proxy = await startProxy(t);
  const store = (out: string, args: readonly string[]) => run(["notarize", "--store", "--out", out, ...args], { home });
  const runs = await Promise.all([store("first", ["twice", ...notaryArgs]), store("second", ["twice", ...proxy.args])]);
  runs.push(await store("third", ["twice", ...notaryArgs]));

  assert.deepEqual(
    runs.map(({ code }) => code),
    [0, 0, 0],
  );
  for (const path of paths) assert.equal((await listObjects(path)).length, 1, path);
  assert.equal((await vault.find({ hash: sha256(large) })).objects.length, 1);
});

test("a full disk at the server is named at once, and the run goes on when there is room", async (t) => {
  writeFolder("full", 3);
  const full = toStorageError(Object.assign(new Error("full"), { code: "ERR_SQLITE_ERROR", errcode: 13 }));
  const problems = [toProblem(full)];
  const proxy = await startProxy(t, () => problems.pop());
  const { code, stderr } = await run(["notarize", "full", "--store", ...proxy.args], { home });
  assert.match(stderr, /Trying again.*The server's disk is full/);
  assert.equal(code, 0);
});

test("vault get saves a revoked or replaced file, says so without a check mark, and exits as verify does", async () => {
  const [revoked = "", replaced = "", current = ""] = writeFolder("permits", 3);
  await attestry("notarize", revoked, replaced, "--store");
  await attestry("revoke", revoked, "--reason", "fraud");
  await attestry("notarize", current, "--store", "--supersedes", `${replaced}.proof`, "--reason", "corrected");

  const expected = [
    [revoked, 1, /REVOKED.*fraud/s],
    [replaced, 1, /REPLACED.*corrected/s],
    [current, 0, /✓/],
  ] as const;
  for (const [path, exitCode, text] of expected) {
    const { code, stdout } = await attestry("vault", "get", path, "--out", `${path}.copy`, "--purpose", "request 88");
    assert.match(stdout, text);
    assert.deepEqual([code, stdout.includes("✓")], [exitCode, exitCode === 0]);
    assert.equal(readFileSync(join(home, `${path}.copy`), "utf8"), path);
  }
});
