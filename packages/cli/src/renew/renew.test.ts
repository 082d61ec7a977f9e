/** `attestry renew`, and `verify` after it. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { trustFileLogs } from "@attestry/core";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { readStatus } from "../../test-kit/anchors.ts";
import { runJson, temporaryHome } from "../../test-kit/program.ts";

test("the notary and the holder of files both renew, and proofs keep both renewals", async (t) => {
  const home = temporaryHome(t);
  const { url, data, fetch } = await startTestServer(t);
  const at = ["--server", url, "--data", data];
  const write = (name: string, text: string): void => writeFileSync(join(home, name), text);
  async function attestry(code: number, ...args: string[]) {
    const ran = await runJson(args, { home });
    assert.equal(ran.code, code, ran.stdout + ran.stderr);
    return ran.values[0];
  }
  mkdirSync(join(home, "deeds"));
  for (const name of ["deeds/a.txt", "deeds/b.txt", "secret"]) write(name, name);
  await attestry(0, "notarize", "deeds", "--store", ...at);
  const secret = ["--passphrase-file", "secret"];
  const { key } = await attestry(0, "renew", "key", "renewal.pem", ...secret);
  const roots = await (await fetch("/tsa/certificates")).text();
  write("tsa.pem", roots);
  const logs = trustFileLogs(await readStatus(url));
  const trust = (by: object): string =>
    JSON.stringify({ logs, renewals: [{ before: "2999-01-01", content: true, ...by }] });
  write("by-key.json", trust({ keys: [key] }));
  write("by-tsa.json", trust({ timeStampRoots: [roots], hash: "SHA-512" }));
  const verify = (code: number, file: string, ...more: string[]) =>
    attestry(code, "verify", "deeds/a.txt", "--trust", file, ...more);

  assert.match((await attestry(2, "renew", "files", "deeds")).error.message, /Give --key/);
  write("deeds/b.txt", "changed");
  const before = readFileSync(join(home, "deeds/b.txt.proof"));
  const own = await attestry(1, "renew", "files", "deeds", "--tsa", `${url}/tsa=tsa.pem`, "--hash", "sha-512");
  assert.deepEqual([own.renewed, own.problems[0].file], [1, "deeds/b.txt"]);
  assert.deepEqual(readFileSync(join(home, "deeds/b.txt.proof")), before);
  assert.match((await verify(3, "by-key.json", ...at)).summary, /asks for a renewal of proof and file/);

  await attestry(0, "renew", "log", "--key", "renewal.pem", "--vault", ...secret, ...at);
  await verify(0, "by-key.json", ...at);
  for (const changed of [true, false])
    assert.equal((await attestry(0, "proof", "refresh", "deeds/a.txt", "--no-status", ...at)).changed, changed);
  for (const file of ["by-key.json", "by-tsa.json"]) await verify(0, file, "--offline");
  const { renewals } = await attestry(0, "inspect", "deeds/a.txt");
  assert.deepEqual([renewals[0].keys, renewals[1].hash], [[key], "SHA-512"]);
});
