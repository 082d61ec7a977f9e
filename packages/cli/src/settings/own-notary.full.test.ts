// A data folder's own notary is the default server, and the only one that gets the folder's admin.token.
import assert from "node:assert/strict";
import { once } from "node:events";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { findOwnNotary, matchOwnNotary } from "@attestry/platform/internal/own-notary";
import { listBackupFiles } from "../../../server/src/app/backup/backup-files.ts";
import { serve } from "../../test-kit/http.ts";
import { startLosingProxy } from "../../test-kit/lost/proxy.ts";
import { run, runJson, startNotary, startSuite, temporaryHome } from "../../test-kit/program.ts";
import { loadKey, notarize, verifyFile } from "../library/index.ts";
import { findTokenOptions, requiredTokenOptions } from "./administrator-token.ts";

const { suite, home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const { url, data } = notary;
const foreign = await serve(suite, () => new Response(null, { status: 401 }));

test("the running notary is the default of the command and the library, and does not count as named", async () => {
  assert.equal(findOwnNotary(data), url);
  const file = join(home, "deed");
  writeFileSync(file, "deed");
  await notarize(file, { data, key: await loadKey(undefined, { data }), store: true });
  assert.equal((await run(["token", "list", "--data", data], { home })).code, 0);
  const { values } = await runJson(["verify", file, "--data", data], { home });
  assert.deepEqual(values[0].asked, { url, source: "default" });
  assert.deepEqual((await verifyFile(file, { data })).asked, { url, source: "default" });
});

test("a look at the status of a notary on another machine takes no token from the environment", async (t) => {
  const { env } = process;
  process.env = { ...env, ATTESTRY_TOKEN: "exported", ATTESTRY_DATA: data };
  t.after(() => {
    process.env = env;
  });
  const server = "https://other.invalid";
  assert.deepEqual(await findTokenOptions({ server }), {});
  for (const choice of [{ server, data }, { server: url }])
    assert.deepEqual(await findTokenOptions(choice), { token: "exported" });
});

test("a key or a token that is given in place of its file is not repeated in the error", async () => {
  const pem = readFileSync(join(data, "keys", "issuer.pem"), "utf8");
  const keyLine = pem.split("PRIVATE KEY-----\n")[1]?.slice(0, 64) ?? "";
  const token = `atk_${"s".repeat(43)}`;
  for (const args of [
    ["notarize", "deed", "--key", pem],
    ["notarize", "deed", "--key", ...pem.trim().split(/\s/)],
    ["token", "list", "--token-file", token],
    ["token", "list", "--token-file", `Your token:\n  ${token}`],
  ]) {
    const { code, stdout, stderr } = await run([...args, ...notaryArgs], { home });
    assert.deepEqual([code, stdout], [2, ""]);
    assert.match(stderr, /path of its file/);
    assert.ok(!stderr.includes(keyLine) && !stderr.includes(token));
  }
});

test("localhost needs no further option", async () => {
  const server = url.replace("127.0.0.1", "localhost");
  const { code, stderr } = await run(["token", "list", "--data", data, "--server", server], { home });
  assert.equal(code, 0, stderr);
});

test("when another server needs a token, the error has the own notary's address and the remedy", async () => {
  for (const command of ["token list", "register show births 1"]) {
    const { code, stderr } = await run([...command.split(" "), "--data", data, "--server", foreign], { home });
    assert.equal(code, 2);
    assert.match(stderr, new RegExp(`was not sent to ${foreign}: .* is at ${url}\\. .*--token-file`));
  }
});

test("the folder's key signs in to its own log only at its own notary, unless the user names a credential", async (t) => {
  const standIn = await startLosingProxy(t, url);
  const neighbor = await startNotary(t, temporaryHome(t), ["--no-ledger"]);
  const listMine = (server: string, more: string[] = [], env = {}) =>
    run(["register", "mine", "land", "--data", data, "--server", server, ...more], { home, env });
  const traffic = standIn.watch();
  const refused = await listMine(standIn.url);
  assert.equal(refused.code, 2);
  assert.match(refused.stderr, /claims the log of .* --key/);
  assert.ok(traffic.requests.every(({ headers }) => headers["x-attestry-pass"] === undefined));
  const atHome = await listMine(url);
  for (const result of [
    await listMine(neighbor.url),
    await listMine(standIn.url, ["--key", join(data, "keys/issuer.pem")]),
    await listMine(standIn.url, [], { ATTESTRY_TOKEN: readFileSync(join(data, "admin.token"), "utf8") }),
  ])
    assert.equal(result.code, atHome.code, result.stderr);
  assert.notEqual(atHome.code, 2, atHome.stderr);
});

test("a damaged lock counts as no note, and the next start replaces it", async (t) => {
  const otherHome = temporaryHome(t);
  const first = await startNotary(t, otherHome, ["--no-ledger"]);
  await first.stop();
  writeFileSync(join(first.data, "address.lock"), "not a lock");
  assert.equal(findOwnNotary(first.data), undefined);
  const second = await startNotary(t, otherHome, ["--no-ledger"]);
  assert.equal(findOwnNotary(first.data), second.url);
});

test("the note is not backed up, and a copy of it is not believed", async (t) => {
  const copy = temporaryHome(t);
  for (const name of ["address.json", "address.lock"]) {
    assert.ok(!listBackupFiles(data).includes(name), name);
    copyFileSync(join(data, name), join(copy, name));
  }
  assert.equal(findOwnNotary(copy), undefined);
  assert.equal(await matchOwnNotary(copy, url), undefined);
});

test("of a stopped notary's settings, only a public HTTPS address counts", async (t) => {
  const folder = temporaryHome(t);
  const match = (publicUrl: string, server = publicUrl): Promise<string | undefined> => {
    writeFileSync(join(folder, "settings.yaml"), `publicUrl: ${publicUrl}\n`);
    return matchOwnNotary(folder, server);
  };
  assert.equal(await match("https://kent.example"), "https://kent.example");
  assert.equal(await match("https://kent.example", "https://ottawa.example"), undefined);
  assert.equal(await match("https://kent.example", "http://127.0.0.1:8080"), undefined);
  assert.equal(await match("http://kent.example"), undefined);
  assert.equal(await match("https://localhost"), undefined);
});

test("a device's token goes only to the address at which it was enrolled", async () => {
  const { values } = await runJson(["devices", "add", "camera", ...notaryArgs], { home });
  await run(["devices", "enroll", values[0].code, "--server", url, "--data", "camera"], { home });
  writeFileSync(join(home, "trip.log"), "trip");
  const record = "record trip.log --name trip --out . --store --data camera --server".split(" ");
  const { code, stderr } = await run([...record, foreign], { home });
  assert.equal(code, 2);
  assert.match(stderr, new RegExp(`was enrolled at ${url}\\. .*device\\.server`));
  assert.equal((await run([...record, url.replace("127.0.0.1", "localhost")], { home })).code, 0);
});

test("a notary that cannot write its note starts, and takes a named token", async (t) => {
  const otherHome = temporaryHome(t);
  mkdirSync(join(otherHome, "notary", "address.json"), { recursive: true, mode: 0o700 });
  const other = await startNotary(t, otherHome, ["--no-ledger"]);
  assert.equal(findOwnNotary(other.data), undefined);
  const env = { ATTESTRY_TOKEN: readFileSync(join(other.data, "admin.token"), "utf8") };
  assert.equal((await run(["token", "list", "--server", other.url], { home, env })).code, 0);
});

test("whoever takes the port of a killed notary gets no token, even from a client that ran before", async (t) => {
  const client = createAccessClient({ url, ...requiredTokenOptions({ server: url, data }) });
  await client.listTokens();
  await notary.kill();
  const received: (string | undefined)[] = [];
  const successor = createServer(({ headers }, response) => {
    received.push(headers.authorization);
    response.writeHead(401, { connection: "close" }).end();
  });
  await once(successor.listen(Number(new URL(url).port), "127.0.0.1"), "listening");
  t.after(() => void successor.close());
  assert.equal(findOwnNotary(data), undefined);
  await assert.rejects(client.listTokens(), { code: "UNAVAILABLE_SERVER", message: /was not sent .*attestry up/ });
  await run(["register", "show", "land", "1", ...notaryArgs], { home });
  assert.deepEqual(new Set(received), new Set([undefined]));
});
