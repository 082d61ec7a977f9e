import assert from "node:assert/strict";
import { test } from "node:test";
import { createFileMatcher, sortNaturally } from "@attestry/intake/feed";
import { openScratchDatabase } from "../sources/scratch-database.ts";
import { createFileIndex, fileIndexTables, hasCellAfterWildcard } from "./file-index.ts";

const needsFragments = (template: string): boolean =>
  hasCellAfterWildcard({ tables: [{ file: "index.csv", files: [template] }] });

/** Each template with the path of a document's file, in which # stands for its number. */
const layouts = {
  "images/{1}.tif": "images/#.tif",
  "images/{1}_*.tif": "images/#_p1.tif",
  "*/{1}.tif": "2026-12/#.tif",
  "*_{1}.tif": "DEED_#.TIF",
  "**{1}.tif": "or#.tif",
  "images/*/*/{1}/*.tif": "images/2026/12/#/0001.tif",
  "*{1}*": "scan000#0001.tif",
  "*\\official records of the county {1} as recorded*.tif": "a/Official Records of the County # as recorded 1.tif",
  "*📄{1}*.pdf": "año📄#.pdf",
};

for (const [template, path] of Object.entries(layouts))
  test(`finding ${template} reads no more for each document of a larger export`, () => {
    function countReads(count: number): number {
      using database = openScratchDatabase(fileIndexTables);
      const index = createFileIndex(database, needsFragments(template));
      const numbers = Array.from({ length: count }, (_, position) => String(2_026_700_000 + position));
      for (const number of numbers) index.add(path.replace("#", number));
      for (const number of numbers)
        assert.deepEqual(index.find(template.replace("{1}", number)), [path.replace("#", number)]);
      return index.readCount / count;
    }
    const [small, large] = [countReads(50), countReads(400)];
    assert.ok(large <= 1.25 * small, `${small} rows for each of 50 documents, and ${large} for each of 400`);
  });

test("both kinds of index find exactly the files that match, in the order of their pages", () => {
  const pages = Array.from({ length: 70 }, (_, page) => `b/17_${page}.tif`);
  const paths = [...pages, "17.tif", "a/17.tif", "a/117.tif", "a/17.tiff", "a/b/17.tif", "a/17-17-17.tif"];
  for (const hasFragments of [true, false]) {
    using database = openScratchDatabase(fileIndexTables);
    const index = createFileIndex(database, hasFragments);
    for (const path of [...paths, "A/17.TIF"]) index.add(path);
    for (const pattern of ["*", "*/*", "*/17.tif", "*/*17.tif", "*/*17*", "*/17_*.tif", "./A\\17.tif", "*/18.tif"])
      assert.deepEqual(index.find(pattern), sortNaturally(paths.filter(createFileMatcher(pattern))), pattern);
  }
});
