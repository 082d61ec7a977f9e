/**
 * The addresses that releases have served still open. Each line of released-manual.txt has a page, and the headings
 * that released messages and files cite. Any other old heading may fall back to its page.
 * Before a release, run this file with ATTESTRY_TEST_UPDATE=1, which adds today's pages and citations.
 */
import assert from "node:assert/strict";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { updateManual } from "../../../manual.ts";
import { renderMarkdown } from "../../../markdown.ts";
import { filesPath, type ManualPage, pageHref, sectionsOf } from "./manual-content.ts";
import { findPlace, readAliases } from "./old-addresses.ts";

const root = join(import.meta.dirname, "../../../../..");
const releasedPath = join(root, "packages/portal/test-kit/released-manual.txt");

type Address = readonly [name: string, anchor: string];

function readReleased(): Address[] {
  const lines = readFileSync(releasedPath, "utf8").trim().split("\n");
  return lines.flatMap((line) => {
    const [path = "", ...anchors] = line.split(" ");
    return ["", ...anchors].map((anchor): Address => [path.slice("/manual/".length), anchor]);
  });
}

/** The headings that users find in messages and deployment files, such as `docs/operate/restore.md#reopen`. */
function listCitedHeadings(pages: readonly ManualPage[]): Address[] {
  const files = globSync(["{packages,extensions}/*/src/**/*.{ts,tsx,sh}", "deploy/**"], {
    cwd: root,
    withFileTypes: true,
  });
  const text = files
    .filter((file) => file.isFile() && !file.name.includes(".test."))
    .map((file) => readFileSync(join(file.parentPath, file.name), "utf8").replace(/^ *(\/\/|\/?\*).*$/gm, ""))
    .join("\n");
  return [...text.matchAll(/(docs\/[\w/.-]+\.md)#([\w-]+)/g)].flatMap(([, file, anchor = ""]) =>
    pages.filter((page) => page.file === file).map(({ name }): Address => [name, anchor]),
  );
}

function addReleased(addresses: readonly Address[]): void {
  const byPath = Map.groupBy([...readReleased(), ...addresses], ([name]) => pageHref(name));
  const lines = [...byPath].map(([path, own]) => [path, ...new Set(own.flatMap(([, anchor]) => anchor || []))]);
  const texts = lines.map((words) => `${words.join(" ")}\n`);
  writeFileSync(releasedPath, texts.sort().join(""));
}

test("the manual's addresses", async (t) => {
  const portal = temporaryFolder(t);
  await updateManual(root, portal);
  const pages: ManualPage[] = JSON.parse(readFileSync(join(portal, filesPath, "pages.json"), "utf8"));
  const aliases = readAliases(pages);
  const current = pages.flatMap((page) => sectionsOf(page).map(({ anchor }): Address => [page.name, anchor]));
  const hrefs = new Set(current.map((address) => pageHref(...address)));
  const cited = listCitedHeadings(pages);
  assert.ok(cited.length > 20, `only ${cited.length} citations were found`);
  if (process.env["ATTESTRY_TEST_UPDATE"] === "1")
    addReleased([...current.filter(([, anchor]) => anchor === ""), ...cited]);

  await t.test("each released page and cited heading is still there, or has a row in docs/moved.md", () => {
    const lost = readReleased().filter(([name, anchor]) => {
      const place = findPlace(pages, name, anchor, aliases);
      if (place === undefined || !hrefs.has(pageHref(place.page.name, place.anchor))) return true;
      return anchor !== "" && place.anchor !== anchor && !aliases.has(`${name}#${anchor}`);
    });
    assert.deepEqual(
      lost.map((address) => address.join("#")),
      [],
    );
  });

  await t.test("no row hides a page or heading of today", () => {
    assert.deepEqual(
      current.filter(([name, anchor]) => findPlace(pages, name, anchor, aliases)?.hasMoved),
      [],
    );
  });

  await t.test("the links in the product's pages lead to pages and headings of today", () => {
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

test("an old address leads to its heading's row, to the same heading, or to its page's row", () => {
  const texts = {
    moved: `| old | now |
|---|---|
| \`s3\` | [a](/manual/storage#on-s3) |
| \`s3#limits\`, \`storage#quotas\` | [b](/manual/storage#limits-of-s3) |`,
    storage: "## Limits\n## On S3\n### Buckets\n### Limits of S3",
  };
  const pages = Object.entries(texts).map(
    ([name, text]): ManualPage => ({ name, file: name, title: name, blocks: renderMarkdown(text, (href) => href) }),
  );
  for (const [name, anchor, expected] of [
    ["s3", "", "/manual/storage#on-s3"],
    ["s3", "buckets", "/manual/storage#buckets"],
    ["s3", "limits", "/manual/storage#limits-of-s3"],
    ["s3", "gone", "/manual/storage#on-s3"],
    ["storage", "quotas", "/manual/storage#limits-of-s3"],
    ["storage", "limits", "/manual/storage#limits"],
    ["nothing", "limits", undefined],
  ] as const) {
    const place = findPlace(pages, name, anchor);
    assert.equal(place && pageHref(place.page.name, place.anchor), expected, `${name}#${anchor}`);
  }
});
