import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdirSync, realpathSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { zipSync } from "fflate";
import { craftZip, withZip64End } from "../../../../../packages/core/test-kit/crafted-zip.ts";
import { temporaryFolder } from "../../../../../packages/server/test-kit/notary.ts";
import { type ExportFiles, writeExport } from "../../../test-kit/server/feeds.ts";
import { openExportFolder } from "./export-folder.ts";

function open(t: TestContext, files: ExportFiles) {
  const folder = realpathSync(temporaryFolder(t));
  writeExport(folder, files);
  const source = openExportFolder(folder, { isTable: (path) => path === "table.csv" });
  const read = async (path: string) => Buffer.concat(await Array.fromAsync(source.read(path)));
  return { folder, source, read, paths: [...source.listFiles()].sort() };
}

test("an archive's files are read as if it were unpacked in place, but replace no ordinary file", async (t) => {
  const large = randomBytes(700_000);
  const { source, read, paths } = open(t, {
    "images/a.zip": zipSync({
      "1.tif": large,
      "2.tif": Buffer.from("packed"),
      "in.zip": Buffer.of(1),
      "__MACOSX/._1": Buffer.of(),
    }),
    "images/2.tif": "ordinary",
    "night.zip": withZip64End(
      craftZip([
        { name: "night/pad", content: large },
        { name: "night/table.csv", content: "rows" },
      ]),
    ),
  });
  assert.deepEqual(paths, [
    "images/1.tif",
    "images/2.tif",
    "images/a.zip",
    "images/in.zip",
    "night.zip",
    "pad",
    "table.csv",
  ]);
  assert.deepEqual(await read("images/1.tif"), large);
  assert.equal((await source.describe("images/1.tif"))?.size, large.length);
  assert.equal(String(await read("images/2.tif")), "ordinary");
  assert.equal(String(await read("table.csv")), "rows");
  assert.deepEqual(source.listUnread(), [{ path: "images/in.zip", code: "archive_unsupported", size: 1 }]);
});

const refused: Record<string, readonly [bytes: Uint8Array, code: string]> = {
  "cut short": [craftZip([{ name: "a", content: "a" }]).subarray(0, 60), "archive_damaged"],
  "a path that leads out": [craftZip([{ name: "../a" }]), "archive_ambiguous"],
  "a repeated name": [craftZip([{ name: "a" }, { name: "A" }]), "archive_ambiguous"],
  "shared bytes": [
    craftZip([
      { name: "a", content: "a" },
      { name: "b", content: "a", localOffset: 0 },
    ]),
    "archive_ambiguous",
  ],
  "a link": [craftZip([{ name: "a", attributes: 0o120000 * 0x10000 }]), "archive_ambiguous"],
  "a password": [craftZip([{ name: "a", flags: 1 }]), "archive_unsupported"],
  "too much content": [craftZip([{ name: "a", method: 8, length: 600_000_000 }]), "archive_limit"],
};

for (const [title, [bytes, code]] of Object.entries(refused))
  test(`an archive is named and not read: ${title}`, (t) => {
    const { source, paths } = open(t, { "a.zip": bytes });
    assert.deepEqual(paths, ["a.zip"]);
    assert.deepEqual(source.listUnread(), [{ path: "a.zip", code, size: bytes.length }]);
  });

test("a file that is not what its archive's directory says cannot be read", async (t) => {
  const members = [
    { name: "longer", content: "a", method: 8, data: deflateRawSync(Buffer.alloc(5_000_000)) },
    { name: "garbled", content: "a", method: 8, data: Buffer.of(0xff, 0xff) },
    { name: "altered", content: "a", data: Buffer.from("b") },
    { name: "renamed", content: "a", local: { name: "another" } },
  ];
  const { source, read } = open(t, { "a.zip": craftZip(members) });
  assert.deepEqual(source.listUnread(), []);
  for (const { name } of members) {
    assert.equal(await source.describe(name), undefined, name);
    await assert.rejects(read(name), { code: "USAGE_FILE" });
  }
});

test("a folder that cannot be read is named, and passed over", {
  skip: process.platform !== "linux" && "needs names of any bytes",
}, (t) => {
  const { folder, source } = open(t, { a: "" });
  // Permissions would not stop a test that runs as root.
  mkdirSync(Buffer.concat([Buffer.from(`${folder}/`), Buffer.of(0xff)]));
  assert.deepEqual([...source.listFiles()], ["a"]);
  assert.deepEqual(source.listUnread(), [{ path: "\ufffd", code: "folder_unreadable" }]);
});
