// Tests the library with a token in place of a key, and with bytes in place of paths.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { paper } from "../../../server/test-kit/registers/counter.ts";
import { runJson, startSuite } from "../../test-kit/program.ts";
import { loadKey, notarize, revoke, seal, verifyFile } from "./index.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const user = { server: notary.url, data: join(home, "user") };
const { token } = (await runJson(["token", "add", "Permits", "--role", "issuer", ...notaryArgs], { home })).values[0];
const signers = { token: { ...user, token }, key: { ...user, key: await loadKey(undefined, { data: notary.data }) } };
const reason = "issued in error";

for (const [name, options] of Object.entries(signers)) {
  test(`with a ${name}, bytes are notarized, replaced, verified and revoked`, async () => {
    const [first, second, third] = [1, 2, 3].map((number) => Buffer.from(`${name} ${number}`)) as [
      Buffer,
      Buffer,
      Buffer,
    ];
    const claims = { ...options, subject: name };
    const { proof } = await notarize(first, claims);
    assert.equal((await verifyFile(first, { ...user, proof })).standing.state, "in_force");
    assert.equal((await verifyFile(second, { ...user, proof })).verdict, "altered");
    const replacement = await notarize(second, { ...claims, supersedes: { proof, reason } });
    assert.equal(replacement.otherContent, undefined);
    assert.equal((await verifyFile(first, user)).verdict, "superseded");
    assert.equal((await notarize(third, claims)).otherContent?.entries[0]?.index, replacement.index);
    await revoke(replacement.proof, { ...options, reason });
    assert.equal((await verifyFile(second, { ...user, proof: replacement.proof })).verdict, "revoked");
  });

  test(`with a ${name}, a PDF's bytes are sealed, and revoked by the sealed copy`, async () => {
    const { pdf } = await seal(await paper(name), options);
    assert.equal((await verifyFile(pdf, user)).verdict, "verified");
    await assert.rejects(seal(pdf, options), { code: "CONFLICT_EXISTS" });
    await assert.rejects(seal(Buffer.from("no PDF"), options), { code: "USAGE_FILE" });
    await revoke(pdf, { ...options, reason });
    assert.equal((await verifyFile(pdf, user)).verdict, "revoked");
  });
}

test("with a token, a file is notarized and sealed only once, and a changed one is refused", async () => {
  const path = join(home, "permit.pdf");
  writeFileSync(path, await paper("permit"));
  assert.equal((await notarize(path, signers.token)).status, "notarized");
  assert.equal((await notarize(path, signers.token)).status, "already");
  assert.equal((await seal(path, signers.token)).status, "sealed");
  const { status, out } = await seal(path, signers.token);
  assert.equal(status, "already");
  assert.equal((await verifyFile(out, signers.token)).statement?.issuer, "Permits");
  await revoke(out, { ...signers.token, reason });
  assert.equal((await verifyFile(path, user)).verdict, "revoked");
  writeFileSync(path, "changed");
  await assert.rejects(notarize(path, signers.token), { code: "VERIFY_DIGEST" });
});

test("a token revokes nobody else's entry, and options that would be ignored are refused", async () => {
  const bytes = Buffer.from("the clerk's");
  const { proof } = await notarize(bytes, signers.key);
  await assert.rejects(revoke(proof, { ...signers.token, reason }), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(notarize(bytes, { ...user, token: "wrong" }), { code: "POLICY_UNAUTHORISED" });
  for (const wrong of [{ store: true }, { out: home }, { issuer: "Other" }])
    await assert.rejects(notarize(bytes, { ...signers.token, ...wrong }), { code: "USAGE" });
  await assert.rejects(revoke(bytes, { ...signers.token, reason }), /is not a proof/);
});

test("the manual's example runs unchanged", async (t) => {
  const example = readFileSync(join(import.meta.dirname, "../../../../examples/vendor.js"), "utf8");
  const library = JSON.stringify(new URL("./index.ts", import.meta.url).href);
  writeFileSync(join(home, "vendor.mjs"), example.replace('"attestry"', library));
  writeFileSync(join(home, "permit.pdf"), await paper("example"));
  const [folder, environment] = [process.cwd(), process.env];
  t.after(() => {
    process.chdir(folder);
    process.env = environment;
  });
  process.chdir(home);
  process.env = { ...environment, ATTESTRY_SERVER: notary.url, ATTESTRY_DATA: user.data, ATTESTRY_TOKEN: token };
  const log = t.mock.method(console, "log", () => {});
  await import(pathToFileURL(join(home, "vendor.mjs")).href);
  assert.deepEqual(
    log.mock.calls.flatMap((call) => call.arguments),
    ["in_force", "revoked"],
  );
});
