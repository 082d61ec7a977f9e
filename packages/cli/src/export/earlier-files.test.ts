import assert from "node:assert/strict";
import { globSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { temporaryHome } from "../../test-kit/program.ts";
import { sortOutEarlierFiles } from "./earlier-files.ts";

const record = "registers/land/records/aa/7.json";
const about = "vault/files/01/01.about.json";
const image = "vault/files/01/01.tif";

function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

test("an earlier file is kept until the notary hands it out again, or says that it is erased", (t) => {
  const root = temporaryHome(t);
  const runWith = (...listed: string[]) => sortOutEarlierFiles(root, (path) => listed.includes(path));
  const listFiles = (): string[] =>
    globSync("**/*.*", { cwd: root })
      .map((path) => path.replaceAll("\\", "/"))
      .sort();
  writeFiles(root, { [record]: "record", [about]: "about", [image]: "image" });
  for (const _twice of [1, 2]) assert.deepEqual(runWith(), { removedCount: 0, keptCount: 3 });

  writeFiles(root, { [record]: "repaired", [about]: "repaired" });
  runWith(record, about, image);
  assert.deepEqual(listFiles(), [`earlier/${image}`, record, about], "the image's download has failed");

  assert.deepEqual(runWith(record, about), { removedCount: 1, keptCount: 0 });
  assert.deepEqual(listFiles(), [record, about]);
});
