import assert from "node:assert/strict";
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { inspect } from "node:util";
import * as core from "@attestry/core";
import { createKeyFile } from "@attestry/server/keys";
import { daysAgo } from "../../../registers/test-kit/vital.ts";
import { run, runJson, startSuite } from "../../test-kit/program.ts";
import * as library from "./index.ts";

const { applyForStep, approveStep, loadKey, notarize, readApplication, readRecord, verifyFile } = library;
const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
/** A user who has no token. */
const user = { server: notary.url, data: join(home, "user") };
const clerk = await loadKey(undefined, { data: notary.data });

function file(name: string, content: string = name): string {
  writeFileSync(join(home, name), content);
  return join(home, name);
}

async function newKey(name: string): Promise<core.Signer> {
  await createKeyFile(join(home, `${name}.pem`));
  return loadKey(join(home, `${name}.pem`));
}

test("the package has every name that the guides and examples import from it", () => {
  const root = join(import.meta.dirname, "../../../..");
  const paths = globSync(["docs/**/*.md", "examples/*.js", "examples/contract/scripts/*.js"], { cwd: root });
  const text = paths.map((path) => readFileSync(join(root, path), "utf8")).join("\n");
  const imports = text.matchAll(/^import \{ (.+) \} from "(?:attestry|@attestry\/core)";$/gm);
  const names = new Set([...imports].flatMap(([, list = ""]) => list.split(", ")));
  assert.ok(names.size > 10, `only ${names.size} names were found`);
  assert.deepEqual(names.difference(new Set(Object.keys(library))), new Set());
});

test("a folder gets a manifest, which reveals that a file was removed together with its proof", async () => {
  const folder = join(home, "case");
  mkdirSync(folder);
  const [kept, lost] = [file("case/a.txt"), file("case/b.txt")];
  const options = { ...user, key: clerk, subject: "2026-1187" };
  assert.equal((await library.verifyFolder(folder, user)).verdict, "not_found");
  const { manifest, files } = await library.notarizeFolder(folder, options);
  assert.deepEqual([manifest.status, files.map(({ path }) => path)], ["notarized", [kept, lost]]);
  assert.equal((await library.verifyFolder(folder, user)).verdict, "verified");

  for (const path of [lost, `${lost}.proof`]) rmSync(path);
  const after = await library.verifyFolder(folder, user);
  assert.deepEqual([after.verdict, after.files[0]?.manifest?.missing], ["altered", ["b.txt"]]);
  await assert.rejects(library.notarizeFolder(folder, options), /b\.txt is missing/);
  await library.notarizeFolder(folder, { ...options, reason: "exhibit returned" });
  assert.equal((await library.verifyFolder(folder, user)).verdict, "verified");
  rmSync(manifest.path);
  assert.equal((await library.verifyFolder(folder, user)).verdict, "not_found");
});

test("a file is notarized once, and its verdict changes when it is superseded or altered", async () => {
  const deed = file("deed.txt");
  const options = { ...user, key: clerk, subject: "4711" };
  const first = await notarize(deed, options);
  assert.deepEqual([first.status, first.proof], ["notarized", `${deed}.proof`]);
  assert.equal((await notarize(deed, options)).status, "already");
  const { verdict, statement, entry, unanswered } = await verifyFile(deed, user);
  assert.deepEqual(
    [verdict, statement?.subject, entry?.index, unanswered],
    ["verified", "4711", first.index, undefined],
  );
  assert.equal((await verifyFile(file("copy.txt", "deed.txt"), user)).verdict, "verified");
  assert.equal((await verifyFile(file("unknown.txt"), user)).verdict, "not_found");
  assert.equal((await verifyFile(deed, { ...user, trust: core.emptyTrust })).verdict, "untrusted");

  await notarize(file("corrected.txt"), { ...options, supersedes: { proof: first.proof, reason: "a typing error" } });
  assert.equal((await verifyFile(deed, user)).verdict, "superseded");
  assert.equal((await verifyFile(deed, { ...user, offline: true })).verdict, "verified");

  writeFileSync(deed, "another price");
  assert.equal((await verifyFile(deed, user)).verdict, "altered");
  await assert.rejects(notarize(deed, options), { code: "VERIFY_DIGEST" });
  assert.equal((await notarize(deed, { ...options, force: true, addPage: true })).status, "notarized");
});

test("verifyFile takes a proof in base64, as the HTTP API returns it", async () => {
  const permit = file("base64.txt");
  await notarize(permit, { ...user, key: clerk });
  const text = readFileSync(`${permit}.proof`, "base64");

  for (const proof of [text, Buffer.from(text)]) {
    assert.equal((await verifyFile(readFileSync(permit), { ...user, proof })).verdict, "verified");
    assert.equal((await verifyFile(Buffer.from("another"), { ...user, proof })).verdict, "altered");
  }
  await assert.rejects(verifyFile(permit, { ...user, proof: "0ops" }), { code: "USAGE_FILE" });
});

test("storing needs a token with the role creator, and the vault returns the file", async () => {
  const video = file("video.bin");
  await assert.rejects(notarize(video, { ...user, key: clerk, store: true }), { code: "POLICY_UNAUTHORISED" });
  assert.equal(existsSync(`${video}.proof`), false);
  const { values } = await runJson(["token", "add", "camera", "--role", "creator", ...notaryArgs], { home });
  const { object = "" } = await notarize(video, { ...user, key: clerk, store: true, token: values[0].token });
  const got = await run(["vault", "get", object, "--out", "back.bin", "--purpose", "test", ...notaryArgs], { home });
  assert.equal(readFileSync(join(home, "back.bin"), "utf8"), "video.bin", got.stderr);
});

test("in a closed register, parties apply, read and approve with their keys alone", async () => {
  const [declarant, mother, stranger] = await Promise.all([newKey("clerk"), newKey("mother"), newKey("stranger")]);
  const officer = await newKey("officer");
  await run(["register", "appoint", "births", "clerk=clerk.pem", "officer=officer.pem", ...notaryArgs], { home });
  const set = { name: "Ana Diaz", "date-of-birth": daysAgo(30) };
  const birth = { ...user, key: declarant, set, add: "entitled", to: mother };
  const declared = await applyForStep("births", "B1", "declare", birth);
  assert.equal(declared.state, "registered", declared.message);
  assert.ok(declared.changes.includes("sets name: Ana Diaz"));

  const applied = await applyForStep("births", "B1", "register", { ...user, key: declarant });
  assert.equal(applied.state, "waiting", applied.message);
  await assert.rejects(readApplication("births", applied.application, { ...user, key: stranger }));
  await assert.rejects(readRecord("births", "B1", user), { code: "NOT_FOUND" });
  const shown = await readApplication("births", applied.application, { ...user, key: officer });
  // The signature covers the step that the caller passes in, so it fails if the application with that number has
  // another step.
  await assert.rejects(approveStep({ ...shown, step: declared.step }, { ...user, key: officer }));
  assert.equal((await approveStep(shown, { ...user, key: officer })).state, "registered");
  assert.equal((await readRecord("births", "B1", { ...user, key: mother })).version, 2);
});

test("each mistake is an error that says how to fix it", async () => {
  const locked = join(home, "locked.pem");
  await createKeyFile(locked, { passphrase: "correct horse" });
  const [paper, key] = [file("paper.txt"), await newKey("newcomer")];
  const mistakes: [() => Promise<unknown>, code: string, hint: RegExp][] = [
    [() => loadKey(join(home, "none.pem")), "NOT_FOUND", /attestry key new --out/],
    [() => loadKey(locked), "USAGE_PASSPHRASE", /option passphrase/],
    [() => notarize(paper, undefined as never), "USAGE", /loadKey/],
    [() => notarize(paper, { ...user, key: "key.pem" as never }), "USAGE", /loadKey/],
    [() => notarize(paper, { ...user, key }), "POLICY_ISSUER_UNKNOWN", /attestry issuer add --key/],
    [() => notarize(paper, { ...user, key, stor: true } as never), "USAGE", /no option "stor".*store/],
    [() => notarize(paper, { ...user, key, recordClass: "deeds" }), "USAGE", /store: true/],
    [() => notarize(home, { ...user, key }), "USAGE_FILE", /each file/],
    [() => verifyFile(join(home, "none.txt"), user), "USAGE_FILE", /does not exist/],
    [() => verifyFile(paper, { ...user, trust: { logs: [] } as never }), "USAGE", /parseTrustFile/],
    [() => applyForStep("land", 4711 as never, "transfer", { ...user, key }), "USAGE", /string/],
    [() => applyForStep("land", "1", "sell", { ...user, key }), "USAGE", /It has .*transfer/],
    [() => applyForStep("land", "1", "transfer", { ...user, key, instrument: paper as never }), "USAGE", /string\[\]/],
    [() => applyForStep("land", "1", "correct", { ...user, key, set: { "a=b": "c" } }), "USAGE", /without "="/],
    [() => approveStep(17 as never, { ...user, key }), "USAGE", /readApplication/],
    [() => verifyFile(paper, Promise.resolve(user) as never), "USAGE", /await/],
    [() => applyForStep("land", "1", "correct", { ...user, key, set: new Map() as never }), "USAGE", /Map/],
  ];
  for (const [call, code, message] of mistakes) await assert.rejects(call, { code, message }, String(call));
  assert.ok(await loadKey(locked, { passphrase: "correct horse" }));
});

test("a secret that is given in the wrong form is not repeated in the error", async () => {
  const pem = readFileSync(join(notary.data, "keys", "issuer.pem"), "utf8");
  const secret = pem.split("PRIVATE KEY-----\n")[1]?.slice(0, 64) ?? "";
  const step = { ...user, key: clerk };
  const calls = [
    () => loadKey(pem),
    () => notarize(file("secret.txt"), { ...step, chain: pem }),
    () => notarize(file("secret.txt"), { ...user, token: `Your token:\n  ${secret}\n` }),
    () => applyForStep("births", "B2", "declare", { ...step, add: "entitled", to: pem }),
    () => applyForStep("land", "1", "split", { ...step, holds: { "1a": pem } }),
  ];
  for (const call of calls)
    await assert.rejects(
      call,
      (error: core.AttestryError) => error.code === "USAGE" && !inspect(error).includes(secret),
      String(call),
    );
});
