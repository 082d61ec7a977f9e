import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startTestServer } from "../../server/test-kit/notary.ts";
import { buildIfNeeded, distFolder } from "../build.ts";
import { filesPath, type ManualNode, type ManualPage, pageHref, sectionsOf } from "./pages/manual/manual-content.ts";

function attributesOf(content: ManualNode, name: string): string[] {
  if (typeof content === "string") return [];
  const [, attributes, ...children] = content;
  return [attributes[name] ?? [], ...children.map((child) => attributesOf(child, name))].flat();
}

test("the portal builds, and a notary serves its page with every file that the page names", async (t) => {
  await buildIfNeeded();
  const server = await startTestServer(t, { portal: distFolder });
  const page = await (await server.fetch("/", { headers: { accept: "text/html" } })).text();
  const files = [...page.matchAll(/(?:src|href)="(\/[^"]+)"/g)].map(([, path = ""]) => path);
  assert.ok(files.some((path) => path.endsWith(".js")) && files.some((path) => path.endsWith(".css")), page);
  for (const path of [...files, "/sw.js"]) assert.equal((await server.fetch(path)).status, 200, path);
  const compressed = await server.fetch("/sw.js", { headers: { "accept-encoding": "br" } });
  assert.equal(compressed.headers.get("content-encoding"), "br");
  const cached = await (await server.fetch("/sw.js")).text();
  const readers = globSync("assets/*.{js,wasm}", { cwd: distFolder }).filter((path) =>
    /gpkg_contents|EPSG:2272"|\+proj=|sharedStrings|sqlite3_|SQLite format|FPDF_LoadPage|ZXing/.test(
      readFileSync(join(distFolder, path), "latin1"),
    ),
  );
  assert.ok(readers.length > 3);
  assert.deepEqual(
    readers.filter((path) => cached.includes(path)),
    [],
    "only those who need them load the readers of imports and of QR codes",
  );

  await t.test(
    "the notary also serves the whole manual, whose links lead to its pages, headings and pictures",
    async () => {
      const pages = (await (await server.fetch(`${filesPath}/pages.json`)).json()) as ManualPage[];
      assert.ok(pages.length >= globSync("**/*.md", { cwd: join(import.meta.dirname, "../../../docs") }).length);
      const places = new Set(pages.flatMap((one) => sectionsOf(one).map(({ anchor }) => pageHref(one.name, anchor))));
      const named = (name: string): string[] =>
        pages.flatMap(({ blocks }) => blocks.flatMap((one) => attributesOf(one, name)));
      const links = [...named("href"), ...named("src")].filter((href) => href.startsWith("/"));
      const pictures = new Set(links.filter((href) => href.startsWith(filesPath)));
      assert.ok(links.length > 300 && pictures.size > 0, `only ${links.length} links and ${pictures.size} pictures`);
      assert.deepEqual(
        links.filter((href) => !places.has(href) && !pictures.has(href)),
        [],
      );
      for (const path of pictures)
        assert.match((await server.fetch(path)).headers.get("content-type") ?? "", /^image\//, path);
      assert.ok(!(await (await server.fetch("/sw.js")).text()).includes(filesPath), "it is loaded only when asked for");
    },
  );
});
