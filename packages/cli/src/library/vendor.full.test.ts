// Tests the library with a token in place of a key, and with bytes in place of paths.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { parseProofFile } from "@attestry/core";
import { paper } from "../../../registers/test-kit/counter.ts";
import { toOutputPattern } from "../../test-kit/follow-page.ts";
import { run, runJson, startNotary, startSuite, temporaryHome } from "../../test-kit/program.ts";
import { loadKey, notarize, revoke, seal, verifyFile, vouch } from "./index.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const user = { server: notary.url, data: join(home, "user") };
const { token } = (await runJson(["token", "add", "Permits", "--role", "issuer", ...notaryArgs], { home })).values[0];
const signers = { token: { ...user, token }, key: { ...user, key: await loadKey(undefined, { data: notary.data }) } };
const reason = "issued in error";
const passphrase = "correct horse battery staple 9";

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
    assert.equal((await verifyFile(first, user)).verdict, "superseded");
    await assert.rejects(notarize(third, claims), { code: "POLICY_NUMBER_TAKEN" });
    await notarize(third, { ...claims, addPage: true });
    await revoke(replacement.proof, { ...options, reason });
    assert.equal((await verifyFile(second, { ...user, proof: replacement.proof })).verdict, "revoked");
  });

  test(`with a ${name}, a replacement ends each entry of the file under its record number`, async () => {
    const bytes = Buffer.from(`${name}, sent twice`);
    const claims = { ...options, subject: `${name}-twice` };
    const [first, second] = [await notarize(bytes, claims), await notarize(bytes, claims)];
    const supersedes = { proof: second.proof, reason };
    await notarize(Buffer.from(`${name}, new`), { ...claims, supersedes });
    const results = [first, second].map(({ proof }) => verifyFile(bytes, { ...user, proof }));
    assert.deepEqual(
      (await Promise.all(results)).map(({ verdict }) => verdict),
      ["superseded", "superseded"],
    );
  });

  test(`with a ${name}, a call signs the options as they were when it was made`, async () => {
    const reused = { ...options, subject: "" };
    const subjects = [`${name}-a`, `${name}-b`];
    const calls = subjects.map((subject) => notarize(Buffer.from(subject), Object.assign(reused, { subject })));
    assert.deepEqual(
      (await Promise.all(calls)).map(({ proof }) => parseProofFile(proof).statement.subject),
      subjects,
    );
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

test("a voucher has the changes as they were when the call was made", async (t) => {
  const send = t.mock.method(globalThis, "fetch", async () => new Response("{}"));
  const values = { owner: "Ana" };
  const changes = [{ table: "deeds", key: 42, values }];
  const call = vouch(changes, { guard: notary.url, token: "token" });
  values.owner = "Ben";
  changes.length = 0;
  await call;
  assert.deepEqual(JSON.parse(String(send.mock.calls[0]?.arguments[1]?.body)).changes, [
    { table: "deeds", key: 42, values: { owner: "Ana" } },
  ]);
});

test("replacing or storing a file by its path also ends the earlier file's other entries", async () => {
  const replacers = {
    library: (path: string, proof: string) =>
      notarize(path, { ...signers.key, data: notary.data, store: true, supersedes: { proof, reason } }),
    command: (path: string, proof: string) =>
      run(["notarize", path, "--supersedes", proof, "--reason", reason, ...notaryArgs], { home }),
  };
  for (const [name, replace] of Object.entries(replacers)) {
    const [earlier, later] = [join(home, `${name}-1.txt`), join(home, `${name}-2.txt`)];
    for (const path of [earlier, later]) writeFileSync(path, path);
    const copy = await notarize(readFileSync(earlier), { ...signers.key, type: "text/csv" });
    await replace(later, (await notarize(earlier, signers.key)).proof);
    assert.equal((await verifyFile(earlier, { ...user, proof: copy.proof })).verdict, "superseded", name);
  }
});

test("a proof from a trial's notary does not count as registered at another one", async (t) => {
  const trial = await startNotary(t, temporaryHome(t), ["--no-ledger"]);
  const publicKey = join(notary.data, "keys", "issuer.pem");
  const issuer = parseProofFile((await notarize(Buffer.from("name"), signers.key)).proof).statement.issuer;
  await run(["issuer", "add", "--key", publicKey, "--name", issuer, "--server", trial.url, "--data", trial.data], {
    home,
  });
  const path = join(home, "tried.pdf");
  writeFileSync(path, await paper("tried"));
  await notarize(path, { ...signers.key, server: trial.url });
  await seal(path, { ...signers.key, server: trial.url });

  for (const options of Object.values(signers)) {
    await assert.rejects(notarize(path, options), { code: "CONFLICT_EXISTS", message: /another server/ });
    await assert.rejects(seal(path, options), { code: "CONFLICT_EXISTS" });
  }
  assert.match((await run(["notarize", path, ...notaryArgs], { home })).stderr, /another server/);
  const folder = join(home, "watched");
  mkdirSync(folder);
  writeFileSync(join(folder, "scan.txt"), "scan");
  const watchAt = ({ url }: { url: string }, ...args: string[]) =>
    run(["watch", folder, "--once", "--settle", "1", "--server", url, "--data", notary.data, ...args], { home });
  assert.equal((await watchAt(trial)).code, 0);
  assert.match((await watchAt(notary)).stderr, /another server/);
  await run(["key", "new", "--data", join(home, "new")], { home, env: { ATTESTRY_PASSPHRASE: passphrase } });
  writeFileSync(join(home, "passphrase"), passphrase);
  const newKeyArgs = ["--key", join(home, "new", "keys", "issuer.pem"), "--passphrase-file", join(home, "passphrase")];
  assert.match((await watchAt(notary, ...newKeyArgs)).stderr, /another server.*--force to attestry notarize/);
  assert.deepEqual(await watchAt(trial).then(({ code, stdout }) => [code, stdout]), [
    0,
    "There is no file to notarize.\n",
  ]);
  const { out } = await seal(path, { ...signers.key, force: true });
  assert.equal((await verifyFile(out, { ...user, data: notary.data })).standing.state, "in_force");
});

test("repeated calls and the search for copies outlast a rate limit, and a proof that differs needs no notary", async (t) => {
  const path = join(home, "swept.txt");
  writeFileSync(path, "swept");
  await notarize(path, signers.token);
  const bytes = Buffer.from("limited");
  const claims = { ...signers.key, subject: "limited" };
  const [first, second] = [await notarize(bytes, claims), await notarize(bytes, claims)];
  const send = fetch;
  const requests: string[] = [];
  t.mock.method(globalThis, "fetch", async (url: URL, init: RequestInit) => {
    const kind = /v1\/status|relatesTo/.exec(String(url))?.[0];
    const isFirst = kind !== undefined && !requests.includes(kind);
    requests.push(kind ?? "other");
    return isFirst ? new Response(null, { status: 429 }) : send(url, init);
  });
  // No earlier test has asked at this address.
  const options = { ...signers.token, server: notary.url.replace("127.0.0.1", "localhost") };
  await assert.rejects(notarize(path, { ...options, subject: "other" }), { code: "CONFLICT_EXISTS" });
  assert.equal(requests.length, 0);
  const results = await Promise.all([1, 2, 3].map(() => notarize(path, options)));
  assert.ok(results.every(({ status }) => status === "already"));
  assert.deepEqual(requests, ["v1/status", "v1/status"]);

  await notarize(Buffer.from("limited, new"), { ...claims, supersedes: { proof: second.proof, reason } });
  assert.ok(requests.includes("relatesTo"));
  assert.equal((await verifyFile(bytes, { ...user, proof: first.proof })).verdict, "superseded");
});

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
  for (const wrong of [{ force: true }, { addPage: true }, { out: home }, { issuer: "Other" }])
    await assert.rejects(notarize(bytes, { ...signers.token, ...wrong }), { code: "USAGE" });
  await assert.rejects(revoke(bytes, { ...signers.token, reason }), /is not a proof or a sealed PDF/);
});

test("the manual's example runs unchanged", async (t) => {
  const example = readFileSync(join(import.meta.dirname, "../../../../examples/vendor.js"), "utf8");
  const library = JSON.stringify(new URL("./index.ts", import.meta.url).href);
  writeFileSync(join(home, "vendor.mjs"), example.replace('"attestry"', library));
  for (const name of ["permit.pdf", "permit-2.pdf"]) writeFileSync(join(home, name), await paper(`example ${name}`));
  rmSync(join(home, "permit.pdf.proof"), { force: true });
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
    [true, "revoked"],
  );
});

test("the curl commands of the vendors' guide run unchanged", async (t) => {
  const guide = readFileSync(join(import.meta.dirname, "../../../../docs/develop/vendors.md"), "utf8");
  const [text = ""] = guide.replaceAll(/^ {3}/gm, "").split("## Revoke a file");
  const blocksOf = (language: string): string =>
    Array.from(text.matchAll(new RegExp(`^\`{3}${language}\\n(.*?)^\`{3}`, "gms")), ([, block]) => block).join("");
  const folder = temporaryHome(t);
  for (const name of ["permit.pdf", "permit-2.pdf"]) writeFileSync(join(folder, name), await paper(`guide ${name}`));
  writeFileSync(join(folder, "hearing.mp4"), randomBytes(3_000_000));
  const added = await runJson(["token", "add", "Guide", "--role", "issuer", ...notaryArgs], { home });

  // Each answer ends a line, as it does on a terminal.
  const script = `curl() { command curl --silent --fail-with-body "$@" && echo; }\n${blocksOf("sh")}`;
  const env = { PATH: process.env["PATH"], ATTESTRY_SERVER: notary.url, ATTESTRY_TOKEN: added.values[0].token };
  const { stdout } = await promisify(execFile)("sh", ["-ec", script], { cwd: folder, env });

  const shown = stdout.replaceAll("\r", "").replaceAll(/"entry":\d+/g, '"entry":8');
  assert.match(shown, toOutputPattern(blocksOf("text")));
  assert.equal(shown.match(/"isReliable":true/g)?.length, 2);
  assert.match(shown, /"size":3000000,"subject":"2026-18",.*"contentType":"video\/mp4"/);
  assert.deepEqual(readFileSync(join(folder, "copy.pdf")), readFileSync(join(folder, "permit.pdf")));
});
