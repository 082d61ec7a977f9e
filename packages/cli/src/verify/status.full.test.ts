import assert from "node:assert/strict";
import { copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeUtf8, sha256, signStatement } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { mapRootKind } from "@attestry/core/map";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { run, runJson } from "../../test-kit/program.ts";

test("status proofs verify offline; a false map root is detected; a notary that is behind says unknown", async (t) => {
  const home = temporaryFolder(t);
  const server = await startTestServer(t);
  const at = ["--server", server.url, "--data", server.data];
  const json = async (...args: string[]) => (await runJson(args, { home })).values.at(-1);
  const verify = (file: string, ...more: string[]) => json("verify", file, "--data", server.data, ...more);
  for (const name of ["a", "b"]) writeFileSync(join(home, name), name);
  await run(["notarize", "a", "b", ...at], { home });
  copyFileSync(join(home, "b.proof"), join(home, "kept"));
  await run(["revoke", "b", "--reason", "error", ...at], { home });
  copyFileSync(join(home, "kept"), join(home, "b.proof"));

  await run(["trust", "new", "--server", server.url, "--out", "trust.json"], { home });
  const trust = JSON.parse(readFileSync(join(home, "trust.json"), "utf8"));
  writeFileSync(join(home, "trust.json"), JSON.stringify({ ...trust, maxStatusAge: 3600 }));
  assert.equal((await verify("a", "--trust", "trust.json", "--offline")).verdict, "incomplete");
  const { verdict, currentAsOf } = await verify("a", "--trust", "trust.json", "--server", server.url);
  assert.deepEqual([verdict, typeof currentAsOf], ["verified", "string"]);

  const refreshed = await json("proof", "refresh", "b", "a", "--max-age", "3600", ...at);
  assert.deepEqual([refreshed.changed, refreshed.currentAsOf], [true, currentAsOf]);
  assert.equal((await json("proof", "refresh", "a", "--max-age", "3600", ...at)).changed, false);
  assert.equal((await verify("a", "--trust", "trust.json", "--offline")).currentAsOf, currentAsOf);
  assert.equal((await verify("b", "--offline")).verdict, "revoked");
  assert.match((await run(["proof", "refresh", "b", ...at], { home })).stdout, /The record is revoked\./);
  const text = await run(["verify", "a", "--offline", "--data", server.data], { home });
  assert.match(text.stdout, /^✓ a: verified, current as of 20\d\d-\d\d-\d\d \d\d:\d\d:\d\d UTC\. /);

  const absence = (register: string, record: string, ...more: string[]) =>
    json("proof", "absence", register, record, "--data", server.data, ...more).then((told) => told.verdict);
  assert.equal(await absence("land", "9", "--server", server.url, "--out", "none"), "verified");
  assert.equal(await absence("land", "9", "--proof", "none"), "verified");
  assert.equal(await absence("land", "9", "--proof", "a"), "invalid");
  assert.equal(await absence("births", "9", "--server", server.url), "incomplete");

  writeFileSync(join(home, "titles.csv"), "number,holder,share\n1,Ana Moreau,1\n");
  await run(["register", "import", "land", "titles.csv", ...at], { home });
  assert.equal(await absence("land", "1", "--server", server.url), "exists");

  const monitor = () => json("monitor", server.url, "--state", "state.json");
  const first = await monitor();
  assert.deepEqual([first.verdict, first.map.roots > 0], ["consistent", true]);
  rmSync(join(home, "state.json.map")); // as after an upgrade from a version without the map
  assert.deepEqual((await monitor()).map, first.map);

  // Register a false root, that of an empty map, which would hide the revocation.
  const { notary } = server;
  await notary.issuers.addKey(notary.receiptKey);
  const { size, rootHash, time } = notary.status.head;
  const about = { after: { origin: notary.origin, size, rootHash }, mapRoot: { ownKeys: [], registers: [] } };
  const claims = { ...mapRootKind, ...about, issuer: notary.receiptKeyUri, issuedAt: time };
  const root = await signStatement({ ...claims, digest: sha256(encodeUtf8("")) }, notary.signForLedger);
  await notary.register([root], { isSignedHere: true });
  const alarm = await monitor();
  const kinds = alarm.findings.map(({ kind, index }: { kind: string; index: number }) => [kind, index]);
  assert.deepEqual([alarm.verdict, kinds, alarm.map.roots], ["alarm", [["map", size]], 1]);
  const audit = await run(["audit", "--data", server.data], { home });
  assert.deepEqual(audit.stdout.match(/Entry \d+ states a root of the map/g), [
    `Entry ${size} states a root of the map`,
  ]);

  const statusAt = ({ url }: { url: string }) => createRegisterClient({ url }).versionStatus("land", "1", 1);
  assert.equal((await statusAt(server)).standing, "current");
  await server.close();
  const behind = await statusAt(await startTestServer(t, { data: server.data, serveOnly: true }));
  assert.deepEqual([behind.standing, typeof behind.behind], ["unknown", "string"]);
});
