// The promises about verdicts (docs/reference/promises.md), tried on random stories of documents that change hands.
// standing.full.test.ts adds the registers' documents, the portal, QR pages and the second verifier.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { basename, join } from "node:path";
import { test } from "node:test";
import * as fc from "fast-check";
import { testMail, testZip } from "../../../core/test-kit/containers.ts";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { anyOne, defineEvent, oneIn, pick, testPromises } from "../../../core/test-kit/promises.ts";
import { type Json, run, runJson, startNotary, startSuite, temporaryHome } from "../../test-kit/program.ts";
import { notarize, seal, verifyFile } from "../library/index.ts";

const { suite, home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const forger = await startNotary(suite, temporaryHome(suite), ["--no-ledger"]);
const failingServer = createServer((request) => request.destroy()).listen(0, "127.0.0.1");
await once(failingServer, "listening");
suite.after(() => void failingServer.close());

async function addIssuer(name: string, { url, data } = notary) {
  const args = ["token", "add", name, "--role", "issuer", "--server", url, "--data", data];
  return { server: url, data, token: (await runJson(args, { home })).values[0].token as string };
}
const [permits, archive, impostor] = [
  await addIssuer("Permits"),
  await addIssuer("Archive"),
  await addIssuer("Permits", forger),
];
assert.equal((await run(["trust", "new", "--out", "trust.json", ...notaryArgs], { home })).code, 0);

/** What an issuer registered, and may end. */
interface Entry {
  readonly index: number;
  hasEnded: boolean;
  /** Set if the permit office did not sign the entry, and so cannot end it. */
  readonly isByAnother?: boolean;
}

interface Document {
  readonly path: string;
  readonly bytes: Uint8Array;
  readonly proof?: Uint8Array | undefined;
  /** The entry with which the document stands or falls. */
  readonly entry: Entry;
  readonly flaw?: "changed" | "forged" | undefined;
  /** Set if the document carries its own proof, so that it can travel alone. */
  readonly isSealed?: boolean;
  /** Set if the document is an archive with a proof of its own, and only a document inside it has `entry`. */
  readonly isWrapper?: boolean;
  /** Set if the document or its proof shows, without a network, that the entry has ended. */
  readonly showsEnding?: boolean | undefined;
}

interface World {
  readonly folder: string;
  readonly documents: Document[];
  /** Each document, with each exit code with which it was checked already. */
  readonly checked: Set<string>;
}

const newName = ({ folder, documents }: World, extension: string) =>
  `${basename(folder)}-${documents.length}.${extension}`;

function addDocument(world: World, name: string, document: Omit<Document, "path">): string {
  const path = join(world.folder, name);
  writeFileSync(path, document.bytes);
  if (document.proof !== undefined) writeFileSync(`${path}.proof`, document.proof);
  world.documents.push({ ...document, path });
  return name;
}

async function post(path: string, body: object, token?: string): Promise<Json> {
  const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
  const response = await fetch(notary.url + path, { method: "POST", headers, body: JSON.stringify(body) });
  assert.ok(response.ok, await response.clone().text());
  return response.json();
}

const isSound = ({ flaw, isWrapper }: Document) => flaw === undefined && !isWrapper;
const canTravel = (document: Document) => isSound(document) && document.isSealed === true;

async function issue(world: World, { kind, isForged }: { kind: "txt" | "pdf" | "sealed"; isForged: boolean }) {
  const name = newName(world, kind === "txt" ? "txt" : "pdf");
  const original = kind === "txt" ? Buffer.from(name) : testPdf(name);
  const issuer = isForged ? impostor : permits;
  const flaw = isForged ? "forged" : undefined;
  if (kind === "sealed") {
    const { pdf, index } = await seal(original, issuer);
    addDocument(world, name, { bytes: pdf, entry: { index, hasEnded: false }, isSealed: true, flaw });
  } else {
    const { proof, index } = await notarize(original, issuer);
    addDocument(world, name, { bytes: original, proof, entry: { index, hasEnded: false }, flaw });
  }
  return `${isForged ? "forge" : "issue"} ${name} (${kind})`;
}

async function end(world: World, { choice, isReplaced }: { choice: number; isReplaced: boolean }) {
  const entry = pick(world.documents.filter(isSound), choice)?.entry;
  if (entry === undefined || entry.hasEnded || entry.isByAnother) return undefined;
  const request = { entry: entry.index, reason: "issued in error" };
  if (isReplaced) await post("/v1/supersede", { ...request, sha256: hash("sha256", `${entry.index}`) }, permits.token);
  else await post("/v1/revoke", request, permits.token);
  entry.hasEnded = true;
  return `${isReplaced ? "replace" : "revoke"} entry ${entry.index}`;
}

async function notarizeAgain(world: World, { choice, keepsProof }: { choice: number; keepsProof: boolean }) {
  const document = pick(world.documents.filter(canTravel), choice);
  if (document === undefined) return undefined;
  const { proof } = await post("/v1/notarize", { sha256: hash("sha256", document.bytes) }, archive.token);
  const copy = { ...document, proof: keepsProof ? Uint8Array.fromBase64(proof) : undefined };
  return `the archive notarizes ${basename(document.path)} as ${addDocument(world, newName(world, "pdf"), copy)}`;
}

async function downloadCertificate(world: World, { choice }: { choice: number }) {
  const entry = pick(world.documents.filter(isSound), choice)?.entry;
  if (entry === undefined) return undefined;
  const bytes = await (await fetch(`${notary.url}/v1/entries/${entry.index}/certificate.pdf`)).bytes();
  const name = addDocument(world, newName(world, "pdf"), { bytes, entry, isSealed: true, showsEnding: entry.hasEnded });
  return `download ${name}, the certificate of entry ${entry.index}`;
}

async function pack(world: World, choices: { choice: number; extension: "zip" | "eml"; isWrapper: boolean }) {
  const { choice, extension, isWrapper } = choices;
  const document = pick(world.documents.filter(canTravel), choice);
  if (document === undefined) return undefined;
  const name = newName(world, extension);
  const bytes = (extension === "zip" ? testZip : testMail)([[`${name}.pdf`, document.bytes]]);
  const proof = isWrapper ? (await notarize(bytes, archive)).proof : undefined;
  addDocument(world, name, { bytes, proof, entry: document.entry, isWrapper, showsEnding: document.showsEnding });
  return `send ${basename(document.path)} in ${name}${isWrapper ? ", with a proof" : ""}`;
}

async function refreshProof(world: World, { choice }: { choice: number }) {
  const texts = world.documents.filter((document) => isSound(document) && document.path.endsWith(".txt"));
  const document = pick(texts, choice);
  if (document === undefined) return undefined;
  const proof = await (await fetch(`${notary.url}/v1/entries/${document.entry.index}/proof`)).bytes();
  const name = addDocument(world, newName(world, "txt"), { ...document, proof, showsEnding: document.entry.hasEnded });
  return `refresh the proof of ${basename(document.path)} as ${name}`;
}

/** Lists a folder of two exhibits, and sends it as a ZIP archive without the files whose names begin with `removed`. */
async function sendFolder(world: World, { removed }: { removed: readonly string[] }) {
  const name = newName(world, "zip");
  const folder = join(world.folder, `${name}.files`);
  mkdirSync(folder);
  for (const exhibit of ["1.txt", "2.txt"]) writeFileSync(join(folder, exhibit), `${exhibit} of ${name}`);
  const { values } = await runJson(["notarize", folder, "--manifest", ...notaryArgs], { home });

  const kept = readdirSync(folder).filter((file) => !removed.some((start) => file.startsWith(start)));
  const bytes = testZip(kept.map((file) => [file, readFileSync(join(folder, file))]));
  const entry = { index: values[0].index, hasEnded: false, isByAnother: true };
  addDocument(world, name, { bytes, entry, flaw: removed.length > 0 ? "changed" : undefined });
  return `send a listed folder as ${name}, without [${removed}]`;
}

function change(world: World, { choice }: { choice: number }) {
  const texts = world.documents.filter(({ path }) => path.endsWith(".txt"));
  const document = pick(texts, choice);
  if (document === undefined) return undefined;
  const changed = { ...document, bytes: Buffer.concat([document.bytes, Buffer.from("!")]), flaw: "changed" } as const;
  return `change ${basename(document.path)} into ${addDocument(world, newName(world, "txt"), changed)}`;
}

/** The log has an entry of no bytes, as it has for the start of a recording. */
async function failDownload(world: World) {
  const { entry: index } = await post("/v1/notarize", { sha256: hash("sha256", "") }, archive.token);
  const empty = { bytes: new Uint8Array(), entry: { index, hasEnded: false }, flaw: "changed" } as const;
  return `fail to download ${addDocument(world, newName(world, "pdf"), empty)}`;
}

const events = [
  defineEvent(3, { kind: fc.constantFrom("sealed", "txt", "pdf"), isForged: oneIn(3) }, issue),
  defineEvent(3, { choice: anyOne, isReplaced: oneIn(2) }, end),
  defineEvent(2, { choice: anyOne, keepsProof: oneIn(2) }, notarizeAgain),
  defineEvent(2, { choice: anyOne }, downloadCertificate),
  defineEvent(2, { choice: anyOne, extension: fc.constantFrom("zip", "eml"), isWrapper: oneIn(2) }, pack),
  defineEvent(2, { choice: anyOne }, refreshProof),
  defineEvent(2, { removed: fc.constantFrom<string[]>([], ["2.txt"], ["2.txt", "attestry-manifest"]) }, sendFolder),
  defineEvent(1, { choice: anyOne }, change),
  defineEvent(1, {}, failDownload),
];

function expectedExitCodeOf({ flaw, entry, isWrapper }: Document): number {
  if (flaw !== undefined) return 1;
  if (!entry.hasEnded) return 0;
  return isWrapper ? 3 : 1;
}

async function checkCommand(document: Document, expected: number): Promise<void> {
  const isGenuine = document.flaw === undefined;
  const failingUrl = `http://127.0.0.1:${(failingServer.address() as AddressInfo).port}`;
  const verify = async (...args: string[]) => {
    const { code, stdout } = await run(["verify", document.path, "--data", "reader", ...args], { home });
    assert.equal(stdout.includes("✓"), code === 0, stdout);
    return code;
  };

  assert.equal(await verify("--server", notary.url), expected, "the command");
  assert.equal(await verify("--server", notary.url, "--genuine"), isGenuine ? 0 : 1, "--genuine");
  assert.notEqual(await verify("--server", failingUrl), 0, "while the server is down");
  const passesOffline = isGenuine && !document.showsEnding;
  assert.equal((await verify("--offline")) === 0, passesOffline, "offline, with pinned keys");
  assert.equal((await verify("--offline", "--trust", "trust.json")) === 0, passesOffline, "offline, with a trust file");
  for (const question of [[], ["--genuine"]])
    assert.notEqual(await verify("--offline", "--data", "stranger", ...question), 0, "with no one to vouch for it");
}

async function checkPrograms({ path, bytes, proof, flaw }: Document, isReliable: boolean): Promise<void> {
  const reader = { server: notary.url, data: join(home, "reader") };
  const answer = await verifyFile(path, reader);
  assert.partialDeepStrictEqual(answer, { isReliable, isGenuine: !flaw }, "the library");
  if (isReliable) assert.doesNotMatch(answer.summary, /Do not rely/);

  const given = { ...(proof && { proof: proof.toBase64() }) };
  const byHash = await post("/v1/verify", { sha256: hash("sha256", bytes), ...given });
  if (!isReliable) assert.ok(!byHash.isReliable && byHash.standing.state !== "in_force", "HTTP, by the hash alone");

  if (path.endsWith(".pdf") && bytes.length > 0)
    assert.equal((await post("/v1/verify/pdf", { pdf: bytes.toBase64(), ...given })).isReliable, isReliable, "HTTP");
  if (path.endsWith(".zip") && !isReliable)
    assert.ok(!(await post("/v1/verify/pdf", { pdf: bytes.toBase64(), ...given })).isReliable, "HTTP, for an archive");
  if (path.endsWith(".txt")) {
    const request = { sha256: hash("sha256", bytes), hasNoProofInside: true, ...given };
    assert.equal((await post("/v1/verify", request)).isReliable, isReliable, "HTTP, for a plain file");
  }
}

async function checkPromises({ documents, checked }: World): Promise<void> {
  for (const document of documents) {
    const expected = expectedExitCodeOf(document);
    if (checked.has(`${document.path} ${expected}`)) continue;
    checked.add(`${document.path} ${expected}`);

    try {
      await checkCommand(document, expected);
      await checkPrograms(document, expected === 0);
    } catch (cause) {
      throw new Error(`${basename(document.path)}: ${(cause as Error).message}`, { cause });
    }
  }
}

let storyCount = 0;

async function startStory(): Promise<World> {
  const world = { folder: join(home, `story${++storyCount}`), documents: [], checked: new Set<string>() };
  mkdirSync(world.folder);
  await issue(world, { kind: "sealed", isForged: false });
  return world;
}

test("exit code 0 and isReliable mean that one may rely on a document, through every interface", () =>
  testPromises<World>({ events, startStory, checkPromises, stories: 20, maxEvents: 20 }));

test("a revocation reaches an archive's entry and a certificate, and no one vouches for a forged or empty file", async () => {
  const world = await startStory();
  await notarizeAgain(world, { choice: 0, keepsProof: false });
  await downloadCertificate(world, { choice: 0 });
  await end(world, { choice: 0, isReplaced: false });
  await issue(world, { kind: "txt", isForged: true });
  await failDownload(world);
  await checkPromises(world);
});

const noPython = spawnSync("python3", ["--version"]).status !== 0 && "needs Python 3";

test("the second verifier sees the ending that a certificate prints, also inside an archive", {
  skip: noPython,
}, async () => {
  const world = await startStory();
  await downloadCertificate(world, { choice: 0 });
  await end(world, { choice: 0, isReplaced: false });
  await downloadCertificate(world, { choice: 0 });
  for (const choice of [1, 0]) await pack(world, { choice, extension: "zip", isWrapper: true });

  const program = join(import.meta.dirname, "../../../../examples/verify.py");
  const verify = ({ path }: Document) =>
    spawnSync("python3", [program, path, "--trust", join(home, "trust.json")]).status;
  assert.deepEqual(world.documents.slice(1).map(verify), [0, 1, 0, 3]);
});

test("an ending that a certificate prints counts offline, also inside an archive, and a folder must be whole", async () => {
  const world = await startStory();
  await end(world, { choice: 0, isReplaced: false });
  await downloadCertificate(world, { choice: 0 });
  await pack(world, { choice: 0, extension: "zip", isWrapper: true });
  await sendFolder(world, { removed: ["2.txt"] });
  await checkPromises(world);
});
