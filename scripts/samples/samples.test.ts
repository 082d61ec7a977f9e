import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { v } from "@attestry/core/internal/schema";
import { testZip } from "../../packages/core/test-kit/containers.ts";
import { findSamples } from "../../packages/core/test-kit/samples.ts";
import { buildPackage } from "./build-package.ts";
import { getSamples, type SamplesDeps } from "./get-samples.ts";
import realManifest from "./manifest.json" with { type: "json" };
import { type Manifest, manifestSchema, type Sample } from "./manifest.ts";

const commit = "1".repeat(40);
const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");
const quote = { path: "quote.bin", sha256: sha256("quote") };
const vectors = {
  path: "data",
  include: ["good/"],
  sha256: sha256(`${sha256("a")}  good/a\n${sha256("b")}  good/deep/b\n`),
};
const releases = { "released/attestry-1.tgz": { commit, cachedSha256: sha256("as released") } };

const zipOf = (textByName: Record<string, string>): Uint8Array => testZip(Object.entries(textByName));

const bodyByAddress: Readonly<Record<string, string | Uint8Array>> = {
  [`/files/o/r/${commit}/quote.bin`]: "quote",
  [`/files/o/r/${commit}/carrier.txt`]: 'quote 71756f7465 "qu\\u006fte"',
  [`/files/o/r/${commit}/carrier.zip`]: zipOf({ other: "other", whole: "quote", xml: "<a>cXVvdGU=</a>" }),
  [`/archives/o/r/archive/${commit}.zip`]: zipOf({
    "r-1/data/good/deep/b": "b",
    "r-1/data/good/a": "a",
    "r-1/data/other/c": "c",
    "r-1/good/d": "d",
  }),
};

function temporaryFolder(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "attestry-"));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

async function setUp(t: TestContext, samples: Record<string, Sample>, ownReleases: Manifest["releases"] = {}) {
  const home = temporaryFolder(t);
  const folder = join(home, "samples");
  const cacheFolder = join(home, "cache");
  /** Each request, and each build. */
  const work: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    work.push(url);
    response.writeHead(url in bodyByAddress ? 200 : 404).end(bodyByAddress[url]);
  }).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const hosts = { files: `${origin}/files`, archives: `${origin}/archives` };
  const manifest = { releases: ownReleases, sources: [{ repository: "o/r", commit, license: "MIT", samples }] };
  function build(builtCommit: string, fileName: string): Uint8Array {
    work.push(fileName);
    return Buffer.from(`built from ${builtCommit}`);
  }
  return {
    folder,
    cacheFolder,
    work,
    read: (name: string): string => readFileSync(join(folder, name), "utf8"),
    /** By each sample's name: its state, or why it is missing. */
    async run(overrides: Partial<SamplesDeps> = {}): Promise<Record<string, string>> {
      const deps = { folder, cacheFolder, hosts, buildPackage: build, ...overrides };
      const results = await Array.fromAsync(getSamples(manifest, deps));
      return Object.fromEntries(results.map((one) => [one.name, one.state === "missing" ? one.problem : one.state]));
    },
  };
}

test("samples are downloaded or built once", async (t) => {
  const { run, read, work } = await setUp(t, { quote, vectors }, releases);
  assert.deepEqual(await run(), { quote: "downloaded", vectors: "downloaded", "released/attestry-1.tgz": "built" });
  assert.equal(read("quote"), "quote");
  assert.equal(read("vectors/good/deep/b"), "b");
  assert.equal(read("released/attestry-1.tgz"), `built from ${commit}`);
  assert.deepEqual(await run(), { quote: "kept", vectors: "kept", "released/attestry-1.tgz": "kept" });
  assert.equal(work.length, 3);
});

test("a sample is taken out of the file that carries it", async (t) => {
  const samples: Record<string, Sample> = {
    plain: { ...quote, path: "carrier.txt", part: { start: 0, length: 5 } },
    hex: { ...quote, path: "carrier.txt", part: { start: 6, length: 10, encoding: "hex" } },
    json: { ...quote, path: "carrier.txt", part: { start: 17, length: 12, encoding: "json" } },
    member: { ...quote, path: "carrier.zip", member: "whole" },
    base64: { ...quote, path: "carrier.zip", member: "xml", part: { start: 3, length: 8, encoding: "base64" } },
  };
  const { run, read } = await setUp(t, samples);
  await run();
  for (const name of Object.keys(samples)) assert.equal(read(name), "quote", name);
});

test("if no cache is named, a sample is downloaded", async (t) => {
  const { run } = await setUp(t, { quote });
  assert.deepEqual(await run({ cacheFolder: undefined }), { quote: "downloaded" });
});

test("with a cache, nothing is downloaded or built", async (t) => {
  const { run, read, cacheFolder, work } = await setUp(t, { quote, vectors }, releases);
  write(join(cacheFolder, "quote"), "quote");
  write(join(cacheFolder, "vectors/good/a"), "a");
  write(join(cacheFolder, "vectors/good/deep/b"), "b");
  write(join(cacheFolder, "released/attestry-1.tgz"), "as released");
  assert.deepEqual(await run(), { quote: "copied", vectors: "copied", "released/attestry-1.tgz": "copied" });
  assert.equal(read("released/attestry-1.tgz"), "as released");
  assert.deepEqual(work, []);
});

test("each sample that cannot be had is named with its cure, and leaves no file", async (t) => {
  const wrong = { ...quote, sha256: sha256("other") };
  const samples = { wrong, gone: { ...quote, path: "gone" }, cached: quote, quote };
  const { run, folder, cacheFolder } = await setUp(t, samples, releases);
  write(join(folder, "gone"), "of an earlier manifest");
  write(join(cacheFolder, "cached"), "changed");
  write(join(cacheFolder, "released/attestry-1.tgz"), "changed");
  const results = await run();
  assert.match(results["wrong"] ?? "", /quote\.bin has the SHA-256 \w+, and not \w+\. Check whether a proxy/);
  assert.match(results["gone"] ?? "", /\/gone: the server answered 404\. Check the network/);
  assert.match(results["cached"] ?? "", /has the SHA-256 .* remove it from the cache/);
  assert.match(results["released/attestry-1.tgz"] ?? "", /has the SHA-256 .* remove it from the cache/);
  assert.deepEqual(readdirSync(folder), ["quote"]);
});

test("a changed file, and a folder with a further file, are replaced", async (t) => {
  const { run, read, folder } = await setUp(t, { quote, vectors });
  await run();
  write(join(folder, "quote"), "changed");
  write(join(folder, "vectors/further"), "");
  assert.deepEqual(await run(), { quote: "downloaded", vectors: "downloaded" });
  assert.equal(read("quote"), "quote");
  assert.equal(existsSync(join(folder, "vectors/further")), false);
});

test("a release whose commit the clone lacks is refused with the cure", (t) => {
  assert.throws(() => buildPackage(temporaryFolder(t), commit, "attestry-1.tgz"), /git fetch --unshallow/);
});

test("the manifest pins each sample to a whole commit and hash", () => {
  assert.deepEqual(v.safeParse(manifestSchema, realManifest).issues, undefined);
});

test("a test that lacks one of its samples is skipped with the cure, or fails if samples are required", (t) => {
  const folder = temporaryFolder(t);
  const required = { folder, env: { ATTESTRY_TEST_SAMPLES: "required" } };
  write(join(folder, "evidence/klv/st0601.bin"), "first");
  assert.match(String(findSamples("evidence/klv", { folder, env: {} }).skip), /st0601-dynamic.* npm run samples/);
  const samples = findSamples("evidence/klv", required);
  assert.equal(samples.skip, false);
  for (const use of [samples.path, samples.list, () => samples.read("st0601.bin")])
    assert.throws(() => use(), /npm run samples/);

  write(join(folder, "evidence/klv/st0601-dynamic.bin"), "second");
  const whole = findSamples("evidence/klv", { folder, env: {} });
  assert.equal(whole.skip, false);
  assert.equal(whole.list().length, 2);
  assert.equal(Buffer.from(whole.read("st0601.bin")).toString(), "first");
});

test("a misspelled group or setting is an error, and no reason to skip", () => {
  assert.throws(() => findSamples("evidence/kl"), /no sample in evidence\/kl/);
  assert.throws(() => findSamples("evidence", { env: { ATTESTRY_TEST_SAMPLES: "1" } }), /"required" or unset/);
});
