import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { temporaryFolder } from "../../../../../packages/files/test-kit/folder.ts";
import type { TableLayout } from "../catalogue/table-layout.ts";
import { withFileHashes } from "./hash-files.ts";

const root = realpathSync(temporaryFolder({ after }));
const [folder, link] = [join(root, "scans"), join(root, "link")];
mkdirSync(join(folder, "1999"), { recursive: true });
mkdirSync(join(root, "scans-private"));
const large = Buffer.alloc(200_000, "deed");
writeFileSync(join(folder, "1999", "deed.tif"), large);
writeFileSync(join(folder, "..dots"), "dots");
writeFileSync(join(root, "scans-private", "secret"), "secret");
symlinkSync(folder, link);
symlinkSync(join(folder, "..dots"), join(folder, "inner"));
symlinkSync(join(root, "scans-private"), join(folder, "outer"));

const layoutOf = (...fileColumns: TableLayout["fileColumns"]): TableLayout => ({ fileColumns }) as TableLayout;

for (const [what, name, expected] of [
  ["a file in a subfolder is hashed whole", "1999/deed.tif", hash("sha256", large)],
  ["a name from Windows is found", "1999\\deed.tif", hash("sha256", large)],
  ["a name may begin with two dots", "..dots", hash("sha256", "dots")],
  ["a link within the folder is followed", "inner", hash("sha256", "dots")],
  ["an absolute name may use the folder's real path", join(folder, "..dots"), hash("sha256", "dots")],
  ["an absolute name may use the path that was configured", join(link, "..dots"), hash("sha256", "dots")],
  ["null names no file", null, null],
  ["the empty text names no file", "", null],
  ["a file that is gone is missing", "gone.tif", "missing"],
  ["a folder is not read", "1999", "unreadable"],
  ["a name with a zero byte is not read", "a\0b", "unreadable"],
  ["a name that the system refuses is not read", "a".repeat(300), "unreadable"],
  ["a file beside the folder is not read", "../scans-private/secret", "unreadable"],
  ["an absolute name outside the folder is not read", join(root, "scans-private", "secret"), "unreadable"],
  ["a link that leaves the folder is not followed", "outer/secret", "unreadable"],
  ["a name outside the folder does not tell whether its file exists", "../scans-private/gone", "unreadable"],
] as const)
  test(what, async () => {
    assert.deepEqual(await withFileHashes(layoutOf({ at: 1, folder: link }), ["1", name]), ["1", name, expected]);
  });

test("each column's file is looked up in its own folder, and a folder that is gone makes no file missing", async () => {
  const layout = layoutOf({ at: 0, folder: join(root, "unmounted") }, { at: 1, folder });
  assert.deepEqual((await withFileHashes(layout, ["..dots", "..dots"])).slice(2), [
    "unreadable",
    hash("sha256", "dots"),
  ]);
});

test("an empty mount point makes no file missing", async () => {
  const mountPoint = join(root, "mount-point");
  mkdirSync(mountPoint);
  assert.deepEqual(await withFileHashes(layoutOf({ at: 0, folder: mountPoint }), ["1.tif"]), ["1.tif", "unreadable"]);
});

test("a scan that is stopped does not report its file as unreadable", async () => {
  await assert.rejects(withFileHashes(layoutOf({ at: 0, folder }), ["..dots"], AbortSignal.abort()), {
    name: "AbortError",
  });
});
