import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as library from "../../packages/cli/src/library/index.ts";
import { buildLibraryPage } from "./library-page.ts";
import { codeTourPath, updateLineCounts } from "./reading-list.ts";
import { buildReferencePages } from "./reference-pages.ts";

test("the generated pages of the manual are current", async () => {
  for (const [path, text] of await buildReferencePages())
    assert.ok(readFileSync(path, "utf8") === text, `${path} is out of date: run npm run docs`);
});

test("the code tour's counts of lines are within a tenth of today's", () => {
  const page = readFileSync(codeTourPath, "utf8");
  const countsIn = (text: string) => (text.match(/\d+,\d00/g) ?? []).map((count) => Number(count.replace(",", "")));
  const stated = countsIn(page);
  // Each stated count is set to a wrong one first, so that a count which the update misses fails too.
  const current = countsIn(updateLineCounts(page.replace(/\d+,\d00/g, "999,000")));
  assert.equal(current.length, 9);
  for (const [position, count] of current.entries())
    assert.ok(
      Math.abs(count - (stated[position] ?? 0)) < count / 10,
      `${stated[position]} is now ${count}: run npm run docs`,
    );
});

test("the library's reference misses no export and no option", () => {
  const page = buildLibraryPage();
  for (const name of Object.keys(library)) assert.match(page, new RegExp(`^### ${name}$|\`${name}\``, "m"), name);
  const types = readFileSync(new URL("../../packages/cli/src/library/types.ts", import.meta.url), "utf8");
  for (const [, about = "", name = ""] of types.matchAll(/^ {2}\/\*\* (.+) \*\/\n {2}readonly (\w+\??):/gm))
    assert.ok(
      page.split("\n").some((row) => row.startsWith(`| \`${name}\` |`) && row.endsWith(`${about} |`)),
      name,
    );
});
