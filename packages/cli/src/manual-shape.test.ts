/** Keeps the manual short: the budgets in words, and the shape that all guides share. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

const root = join(import.meta.dirname, "../../..");
const read = (page: string) => readFileSync(join(root, page), "utf8");
const countWords = (page: string) => read(page).trim().split(/\s+/).length;
const readProse = (page: string) => read(page).replace(/^ *```.*?^ *```/gms, "");

const guides = globSync("docs/{start,files,registers,set-up,operate,trust,develop}/*.md", { cwd: root });

for (const [page, budget] of Object.entries({ "README.md": 900, "CHANGELOG.md": 2000, "SECURITY.md": 600 })) {
  test(`${page} has at most ${budget} words`, () => {
    assert.ok(countWords(page) <= budget, `it has ${countWords(page)}`);
  });
}

test("the guides have at most 35,000 words, and none has more than 1,600", () => {
  const total = guides.reduce((sum, page) => sum + countWords(page), 0);
  assert.ok(guides.length > 30 && total <= 35_000, `${guides.length} guides have ${total} words`);
  assert.deepEqual(
    guides.filter((page) => countWords(page) > 1600),
    [],
  );
});

test("no guide names a version of Attestry", () => {
  const versions = new Set(read("CHANGELOG.md").match(/(?<=^## )[\d.]+$/gm));
  const listVersions = (page: string) =>
    (readProse(page).match(/\d+(\.\d+)+/g) ?? []).filter((number) => versions.has(number));

  assert.ok(versions.has("0.6.0"));
  assert.deepEqual(
    guides.filter((page) => listVersions(page).length > 0),
    [],
  );
});

test("a guide has numbered steps, and ends with a link to the reference", () => {
  const taskGuides = guides.filter((page) => !/[\\/]start[\\/]/.test(page));
  const hasSteps = (page: string) => /^(#+ )?1\. /m.test(readProse(page));
  const endsWithLink = (page: string) =>
    /\]\(\.\.\/(reference|upgrade)\//.test(read(page).trim().split("\n\n").at(-1) ?? "");

  assert.deepEqual(
    taskGuides.filter((page) => !hasSteps(page) || !endsWithLink(page)),
    [],
  );
});
