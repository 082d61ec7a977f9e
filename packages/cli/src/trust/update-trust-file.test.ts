/** A bank whose trust file requires a witness that the office no longer names. */
import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, encodeUtf8, sha256, thumbprintUri } from "@attestry/core";
import { testWitness } from "../../../core/test-kit/log.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { run } from "../../test-kit/program.ts";

test("the verdict names the dropped witness, and only the announced fingerprint replaces the file", async (t) => {
  const home = temporaryFolder(t);
  const office = await startTestServer(t, { registers: [] });
  const { entries } = await office.batch([await office.issuer.statement({ digest: sha256(encodeUtf8("deed")) })]);
  writeFileSync(join(home, "deed.txt"), "deed");
  writeFileSync(join(home, "deed.txt.proof"), await office.notary.proofFile(Number(entries[0]?.get("index"))));
  const published = await (await office.fetch("/trust.json")).text();
  const fingerprint = encodeHex(sha256(encodeUtf8(published)));
  const path = join(home, "trust.json");
  const own = { ...JSON.parse(published), witnesses: [testWitness("birch.example", 0).verifierKey.text], quorum: 1 };
  const attestry = async (...args: string[]) => JSON.parse((await run([...args, "--json"], { home })).stdout);
  const verify = (...args: string[]) => attestry("verify", "deed.txt", "--trust", path, ...args);
  const update = (typed: string) => attestry("trust", "update", path, "--fingerprint", typed, "--server", office.url);

  writeFileSync(path, JSON.stringify(own));
  const { verdict, outdatedTrust } = await verify("--server", office.url);
  assert.equal(verdict, "incomplete");
  assert.equal(outdatedTrust.fingerprint, fingerprint);
  assert.deepEqual(outdatedTrust.differences[0], { subject: "witness", change: "dropped", name: "birch.example" });
  assert.equal((await verify("--offline")).outdatedTrust, undefined);
  assert.equal((await update("0".repeat(64))).error.code, "VERIFY_UNTRUSTED");
  assert.equal((await update(fingerprint.slice(0, 8))).error.code, "USAGE");
  writeFileSync(`${path}.proof`, "as in a court package");
  assert.equal((await update(fingerprint)).error?.code, "CONFLICT_EXISTS");
  const { stdout } = await run(["verify", "deed.txt", "--trust", path, "--server", office.url], { home });
  assert.match(stdout, /attestry trust update COPY /);
  rmSync(`${path}.proof`);
  assert.equal(readFileSync(path, "utf8"), JSON.stringify(own));

  const { previous } = await update(`SHA-256 ${fingerprint.toUpperCase().replace(/.{8}/g, "$& ")}`);
  assert.equal(readFileSync(path, "utf8"), published);
  assert.equal(readFileSync(previous, "utf8"), JSON.stringify(own));
  assert.equal((await verify("--server", office.url)).verdict, "verified");
  assert.equal((await update(fingerprint)).previous, undefined);

  writeFileSync(path, JSON.stringify({ ...own, issuers: [] }));
  assert.deepEqual((await update(fingerprint)).keptRules, ["issuers"]);
  const stricter = await verify("--server", office.url);
  assert.equal(stricter.verdict, "untrusted");
  assert.equal(stricter.outdatedTrust, undefined, "the bank's own rules are no difference");

  const [log] = own.logs;
  const laterKeys = { ...log, receiptKeys: [thumbprintUri(sha256(encodeUtf8("made after the backup")))] };
  const stolen = { ...log, stolenSince: "2026-01-01T00:00:00Z" };
  for (const logs of [[log, { ...log, origin: "another.example" }], [log, laterKeys], [stolen]]) {
    writeFileSync(path, JSON.stringify({ ...own, logs }));
    assert.equal((await update(fingerprint)).error?.code, "CONFLICT_EXISTS");
  }

  const announced = JSON.stringify({ logs: [stolen, laterKeys] });
  writeFileSync(join(home, "announced.json"), announced);
  const fromFile = ["trust", "update", path, "--from", "announced.json", "--fingerprint"];
  assert.equal((await attestry(...fromFile, fingerprint)).error.code, "VERIFY_UNTRUSTED");
  await attestry(...fromFile, encodeHex(sha256(encodeUtf8(announced))));
  assert.equal(readFileSync(path, "utf8"), announced);
});
