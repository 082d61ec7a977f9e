import assert from "node:assert/strict";
import { basename, join } from "node:path";
import { type TestContext, test } from "node:test";
import { craftZip } from "../../../../../packages/core/test-kit/crafted-zip.ts";
import { temporaryFolder } from "../../../../../packages/server/test-kit/notary.ts";
import { type ExportFiles, writeExport } from "../../../test-kit/server/feeds.ts";
import { findExports } from "./find-exports.ts";

function find(t: TestContext, files: ExportFiles) {
  const root = temporaryFolder(t);
  writeExport(join(root, "feed"), files);
  const found = findExports(root, "feed", { scope: "changes", tables: [{ file: "d.csv" }] }, Date.parse("2027-01-02"));
  return [...(found?.exports ?? [])];
}

test("dated folders are in the order of their days, and the others keep their places", (t) => {
  const names = ["0-backlog", "12-31-2026", "01-01-2027", "01-01-2027b", "rest"];
  const found = find(t, Object.fromEntries(names.map((name) => [`${name}/d.csv`, ""])));
  assert.deepEqual(
    found.map(({ folder }) => basename(folder)),
    names,
  );
});

test("a day's archive without its table is named, and one of images is not", (t) => {
  const [found] = find(t, {
    "daily-20261201-1.zip": craftZip([{ name: "d.csv" }]),
    "daily-20261201-2.zip": craftZip([{ name: "1.tif" }]),
    "daily-20261202-1.zip": craftZip([{ name: "renamed.csv" }]),
    "images-20261203.zip": craftZip([{ name: "2.tif" }]),
  });
  assert.deepEqual(
    found?.unread.map(({ path, code }) => `${path} ${code}`),
    ["daily-20261202-1.zip archive_unused"],
  );
});
