// The package that staff export: what is in it, and that its bytes never change.
import assert from "node:assert/strict";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { decodeUtf8, encodeHex, encodeUtf8, parseTrustFile, sha256 } from "@attestry/core";
import { judgeContent } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { readZip } from "../../../portal/test-kit/zip.ts";
import { randomContent } from "../../../server/test-kit/http/vault.ts";
import { sampleSubtitles } from "../../../vault/test-kit/sample-vault.ts";
import { startDiscloser, unpack, wishFor } from "../../test-kit/disclosure.ts";

test("a stored message, as of a counter's scan, is named as one, and verifies by its own proof", async (t) => {
  const server = await startDiscloser(t);
  const headers = "MIME-Version: 1.0\r\nContent-Type: application/octet-stream\r\nContent-Transfer-Encoding: binary";
  const message = encodeUtf8(`Message-ID: <1@attestry.invalid>\r\n${headers}\r\n\r\n%PDF-1.7`);
  const { id, hash } = await server.store(message, { subject: `scan ${"a".repeat(64)}`, type: "message/rfc822" });
  const { key, exhibits, purpose } = wishFor([id]);
  const made = await server.sender.export({ key, exhibits, purpose });
  const zip = await (await server.ask("GET", `/v1/packages/${made.id}`)).bytes();
  const files = await unpack(zip);
  assert.deepEqual(files.get(`exhibit-001/001-${hash.slice(0, 16)}.eml`), Buffer.from(message));
  const trust = parseTrustFile(decodeUtf8(files.get("trust.json") ?? assert.fail()));
  const context = { trust, pins: { list: () => [], add() {} } };
  const { contents } = await judgeContent({ name: made.name, digest: sha256(zip), content: contentOf(zip) }, context);
  assert.ok(Array.isArray(contents));
  assert.deepEqual(
    contents.map(({ found }) => found?.answer.verdict),
    Array(files.size / 2).fill("verified"),
  );
});

test("a package has all that a court needs, verifies by itself, and has the same bytes in any range", async (t) => {
  let server = await startDiscloser(t);
  const [video, gpx, note] = [randomContent(2_200_000), sampleSubtitles(), new Uint8Array()];
  const first = await server.store(video, { subject: "unit-12/stop.mp4", type: "video/mp4" });
  const sidecar = await server.store(gpx, { subject: "unit-12/stop.gpx" });
  const second = await server.store(note, { subject: "../<script>.html", type: "text/html" });
  const { key, exhibits } = wishFor([first.id, second.id, first.id]);
  const request = { key, exhibits, purpose: "Trial of <b>Doe</b>" };
  await assert.rejects(server.sender.export({ ...request, exhibits: [sidecar.id] }), /is a part of the exhibit/);
  const made = await server.sender.export(request);
  const get = (headers = {}) => server.ask("GET", `/v1/packages/${made.id}`, { headers });
  const answer = await get();
  const zip = await answer.bytes();
  assert.equal(zip.length, made.size);
  readZip(zip); // checks each checksum

  const files = await unpack(zip);
  const text = (path: string): string => decodeUtf8(files.get(path) ?? assert.fail(`${path}: ${[...files.keys()]}`));
  const stored = ["001/001-unit-12-stop.mp4", "001/001-unit-12-stop.gpx", "002/002-script-html.bin"];
  assert.deepEqual(
    stored.map((path) => files.get(`exhibit-${path}`)),
    [video, gpx, note].map((content) => Buffer.from(content)),
  );
  for (const path of ["index.html", "declaration.html", "exhibit-001/custody-report.html"])
    assert.ok(text(path).includes(first.hash) && !/<b>|<script/.test(text(path)), path);
  assert.match(text("declaration.html"), /DRAFT, NOT SIGNED.*902\(13\).*902\(14\).*penalty of perjury/s);
  assert.ok(text("declaration.html").includes(encodeHex(sha256(files.get("trust.json") as Buffer))));
  assert.deepEqual(text("exhibit-002/custody-report.html").match(/(?<=data-action=")\w+/g), ["stored", "exported"]);
  const context = { trust: parseTrustFile(text("trust.json")), pins: { list: () => [], add() {} } };
  const { contents } = await judgeContent({ name: made.name, digest: sha256(zip), content: contentOf(zip) }, context);
  assert.ok(Array.isArray(contents) && contents.length * 2 === files.size);
  assert.deepEqual(
    contents.filter(({ found }) => found?.answer.verdict !== "verified"),
    [],
  );
  assert.equal(contents.find(({ found }) => found.answer.folder).found.answer.folder.listed, contents.length - 1);

  assert.deepEqual(
    [await server.sender.export(request), (await server.custody(first.id)).length],
    [made, 2],
    "repeated",
  );
  const other = await server.tokenFor("another", "custodian");
  assert.equal((await server.ask("GET", `/v1/packages/${made.id}`, { token: other })).status, 404);

  await server.close();
  server = await startDiscloser(t, { data: server.data });
  const at = Buffer.from(zip).indexOf(video.subarray(0, 32));
  const cuts = [
    0,
    1,
    at - 1,
    at,
    at + 2 ** 20 + 1,
    at + video.length,
    at + video.length + 1,
    zip.length - 1,
    zip.length,
  ];
  const tag = answer.headers.get("etag") ?? "";
  for (const [place, from] of cuts.slice(0, -1).entries())
    for (const to of new Set([cuts[place + 1] as number, zip.length])) {
      const part = await get({ range: `bytes=${from}-${to - 1}`, "if-range": tag });
      assert.ok(part.status === 206 && Buffer.from(await part.bytes()).equals(zip.subarray(from, to)), `${from}-${to}`);
    }
  assert.equal((await (await get({ range: "bytes=5-", "if-range": '"another"' })).bytes()).length, zip.length);
  assert.equal((await get({ range: `bytes=${zip.length}-` })).status, 416);

  await t.test("a damaged exhibit is not handed over, and nothing says that it was", async () => {
    for (const path of globSync("**/*", { cwd: server.data, withFileTypes: true })) {
      const bytes = path.isFile() && /objects/.test(path.parentPath) && readFileSync(join(path.parentPath, path.name));
      if (bytes && bytes.length > 100_000)
        writeFileSync(join(path.parentPath, path.name), bytes.fill(0, 90_000, 90_100));
    }
    await assert.rejects(server.sender.disclose(wishFor([second.id, first.id])), { code: "FATAL_CORRUPT" });
    assert.equal((await server.custody(second.id)).length, 2);
    assert.deepEqual((await server.sender.list({ exhibit: second.id })).disclosures, []);
  });
});

test("an exhibit without a title or a record number is called by its kind", async (t) => {
  const server = await startDiscloser(t);
  const video = await server.store(randomContent(30), { subject: "ni:///sha-256;AAAA", type: "video/mp4" });
  const scan = await server.store(randomContent(30), { subject: `scan ${"ab".repeat(32)}` });
  const { key, exhibits } = wishFor([video.id, scan.id]);
  const { id } = await server.sender.export({ key, exhibits, purpose: "Trial" });
  const files = await unpack(await (await server.ask("GET", `/v1/packages/${id}`)).bytes());
  for (const path of ["index.html", "declaration.html", "exhibit-001/custody-report.html", "exhibits.json"])
    assert.doesNotMatch(decodeUtf8(files.get(path) as Buffer), /ni:\/\/\/|ababab/, path);
  assert.match(
    decodeUtf8(files.get("index.html") as Buffer),
    /<bdi>Video without a title \(.*<bdi>Scanned document \(/s,
  );
});
