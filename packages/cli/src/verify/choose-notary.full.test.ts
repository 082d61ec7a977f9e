/** Whom a verifier asks when no server is named. Every address here is on the loopback. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { parseTrustFile } from "@attestry/core";
import { settingsFileName } from "@attestry/platform/internal/settings-schema";
import { encodeAddresses } from "../../../core/src/trust/notary-addresses.ts";
import { testZip } from "../../../core/test-kit/containers.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { serve } from "../../test-kit/http.ts";
import { type Json, run, runJson, startSuite } from "../../test-kit/program.ts";
import { verifyFile } from "../library/verify.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const attestry = async (line: string, ...more: string[]): Promise<Json> =>
  (await runJson([...line.split(" "), ...more], { home })).values[0];
const readJson = (name: string): Json => JSON.parse(readFileSync(at(name), "utf8"));

for (const name of ["permit", "deed"]) writeFileSync(at(name), `a ${name}`);
await attestry("notarize permit deed", ...notaryArgs);
const made = await attestry("trust new", ...notaryArgs);
const proofBeforeRevocation = readFileSync(at("permit.proof"));
await attestry("revoke permit --reason withdrawn", ...notaryArgs);
writeFileSync(at("permit.proof"), proofBeforeRevocation);

/** Writes the notary's trust file with another address, or with none. */
function writeTrustFile(name: string, url: string | undefined): string {
  const registers = url === undefined ? undefined : [encodeAddresses([{ origin: notary.origin, url }])];
  writeFileSync(at(name), JSON.stringify({ ...readJson("trust.json"), registers }));
  return name;
}

/** A server that is no notary, and keeps the headers of what it was asked. */
async function startListener(t: TestContext, answer = () => new Response("", { status: 503 })) {
  const requests: object[] = [];
  const url = await serve(t, (_path, _body, headers) => {
    requests.push(headers);
    return answer();
  });
  return { url, requests };
}

/** A data folder whose own notary is at that address, as at a bank that runs one. */
function createOwnFolder(name: string, url: string): string[] {
  mkdirSync(at(name));
  writeFileSync(at(`${name}/${settingsFileName}`), `port: ${new URL(url).port}\n`);
  return ["--data", name];
}

test("the command and the library ask the notary that the trust file names, and say so", async () => {
  assert.deepEqual(made.notaries, [`${notary.url} answers for ${notary.origin}`]);
  const report = await attestry("verify permit --trust trust.json");
  assert.equal(report.verdict, "revoked");
  assert.deepEqual(report.asked, { url: notary.url, source: "trust_file" });
  const oneFile = await run(["verify", "deed", "--trust", "trust.json"], { home });
  assert.match(oneFile.stdout, new RegExp(`asked +${notary.url}, which the trust file names`));
  const twoFiles = await run(["verify", "deed", "permit", "--trust", "trust.json"], { home });
  assert.match(twoFiles.stdout, new RegExp(`Asked ${notary.url}, which the trust file names`));
  const trust = parseTrustFile(readFileSync(at("trust.json"), "utf8"));
  const fromLibrary = await verifyFile(at("permit"), { trust, data: at("empty") });
  assert.equal(fromLibrary.verdict, "revoked");
  assert.deepEqual(fromLibrary.asked, report.asked);
});

test("a named server and --offline come before the trust file's address", async (t) => {
  const listener = await startListener(t);
  const args = ["verify", "permit", "--trust", writeTrustFile("elsewhere.json", listener.url)];
  const byOption = await attestry(args.join(" "), "--server", notary.url);
  assert.deepEqual(byOption.asked, { url: notary.url, source: "named" });
  const byVariable = await runJson(args, { home, env: { ATTESTRY_SERVER: notary.url } });
  assert.equal(byVariable.values[0].verdict, "revoked");
  assert.equal((await attestry(args.join(" "), "--offline")).asked, undefined);
  assert.deepEqual(listener.requests, []);
});

test("the verifier's own notary is asked only if the trust file has no address, and the cure is named", async (t) => {
  const own = await startListener(t);
  const ownFolder = createOwnFolder("bank", own.url);
  assert.equal((await attestry("verify permit --trust trust.json", ...ownFolder)).verdict, "revoked");
  assert.deepEqual(own.requests, []);
  const report = await attestry("verify permit --trust", writeTrustFile("released.json", undefined), ...ownFolder);
  assert.deepEqual(report.asked, { url: own.url, source: "default" });
  assert.match(report.summary, /The trust file names no server.* current trust file.*--server/);
});

test("a token is never sent to the trust file's address", async (t) => {
  const [listed, own] = [await startListener(t), await startListener(t)];
  writeFileSync(at("token"), "a-secret");
  const trust = writeTrustFile("listed.json", listed.url);
  const report = await attestry(`verify deed --trust ${trust} --token-file token`, ...createOwnFolder("own", own.url));
  assert.deepEqual(listed.requests, []);
  assert.match(report.summary, new RegExp(`only to a server that you name.*--server ${listed.url}`));
  await runJson(["verify", "deed", "--trust", trust], { home, env: { ATTESTRY_TOKEN: "a-secret" } });
  assert.notEqual(listed.requests.length, 0);
  assert.doesNotMatch(JSON.stringify(listed.requests), /a-secret/);
});

test("a redirect is not followed", async (t) => {
  const target = await startListener(t);
  const moved = await startListener(t, () => Response.redirect(`${target.url}/v1/status`, 307));
  const report = await attestry("verify deed --trust", writeTrustFile("moved.json", moved.url));
  assert.equal(report.unanswered, true);
  assert.deepEqual(target.requests, []);
});

test("with several agencies in one trust file, each file is asked about at its own notary", async (t) => {
  const other = await startTestServer(t);
  await attestry(`trust new --from trust.json --out both.json --server ${other.url}`);
  await attestry(`trust new --from both.json --out again.json --server ${other.url}`);
  assert.deepEqual(readJson("again.json"), readJson("both.json"));
  const listener = await startListener(t);
  const addresses = [
    { origin: other.notary.origin, url: listener.url },
    { origin: notary.origin, url: notary.url },
  ];
  writeFileSync(at("down.json"), JSON.stringify({ ...readJson("both.json"), registers: [encodeAddresses(addresses)] }));

  assert.equal((await attestry("verify permit --trust down.json")).verdict, "revoked");
  assert.deepEqual(listener.requests, [], "the other agency learns nothing of a file with a proof");
  writeFileSync(at("bare"), "a permit");
  assert.equal((await attestry("verify bare --trust both.json")).verdict, "revoked");
  writeFileSync(at("papers.zip"), testZip([["permit", "a permit"]]));
  assert.equal((await attestry("verify papers.zip --trust down.json")).verdict, "revoked");
  writeFileSync(at("unknown"), "never registered");
  assert.equal((await attestry("verify unknown --trust both.json")).verdict, "not_found");
  assert.equal((await attestry("verify unknown --trust down.json")).verdict, "incomplete");
});

test("a successor answers for its predecessor, wherever that was", async () => {
  const { logs } = readJson("trust.json");
  const registers = [encodeAddresses([{ origin: "predecessor", url: "http://127.0.0.1:1" }])];
  writeFileSync(at("earlier.json"), JSON.stringify({ logs: [{ ...logs[0], origin: "predecessor" }], registers }));
  const { notaries } = await attestry("trust new --from earlier.json --out next.json", ...notaryArgs);
  assert.deepEqual(notaries, [`${notary.url} answers for predecessor`, `${notary.url} answers for ${notary.origin}`]);
});

test("a trust file gets the public address, unless that is plain http", async (t) => {
  const secure = await startTestServer(t, { publicUrl: "https://records.example.gov" });
  const { notaries } = await attestry(`trust new --out public.json --server ${secure.url}`);
  assert.match(notaries[0], /^https:\/\/records\.example\.gov answers for /);
  const plain = await startTestServer(t, { publicUrl: "http://records.example.gov" });
  const withoutAddress = await attestry(`trust new --out plain.json --server ${plain.url}`);
  assert.deepEqual(withoutAddress.notaries, []);
  assert.match(withoutAddress.leftOut[0], /URL is left out.*https/);
});
