/** The product's pages link only to pages and headings that the manual has. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { updateManual } from "../../../manual.ts";
import { filesPath, type ManualPage, pageHref, sectionsOf } from "./manual-content.ts";

const root = join(import.meta.dirname, "../../../../..");

test("the manual's addresses", async (t) => {
  const portal = temporaryFolder(t);
  await updateManual(root, portal);
  const pages: ManualPage[] = JSON.parse(readFileSync(join(portal, filesPath, "pages.json"), "utf8"));
  const hrefs = new Set(pages.flatMap((page) => sectionsOf(page).map(({ anchor }) => pageHref(page.name, anchor))));

  await t.test("the links in the product's pages lead to existing pages and headings", () => {
    const sources = globSync(
      [
        "{packages,extensions}/*/src/**/*.tsx",
        "{packages,extensions}/*/src/**/way-to-begin.ts",
        "packages/server/src/app/routes/*-routes.ts",
      ],
      { cwd: root },
    );
    const links = sources.flatMap(
      (file) => readFileSync(join(root, file), "utf8").match(/(?<=")\/manual[^"*]*(?=")/g) ?? [],
    );
    assert.ok(links.length > 20, `only ${links.length} links were found`);
    assert.deepEqual(
      links.filter((href) => !hrefs.has(href)),
      [],
    );
  });

  await t.test("no two pages have one name", () => {
    const names = pages.map(({ name }) => name);
    assert.deepEqual(
      names.filter((name, position) => names.indexOf(name) !== position),
      [],
    );
  });
});
