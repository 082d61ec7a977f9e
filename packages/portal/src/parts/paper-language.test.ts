// A checkbox decides whether a paper is translated. The papers are tested in the server's app/papers.release.test.ts.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { test } from "node:test";

const folder = new URL("../", import.meta.url);
const sources = globSync(["**/*.{ts,tsx}", "../../../extensions/*/src/pages/**/*.{ts,tsx}"], {
  cwd: folder,
  exclude: ["**/*.test.ts"],
}).map((path) => ({
  path,
  text: readFileSync(new URL(path, folder), "utf8"),
}));

test("each page that asks for a paper takes its language from the reader's own choice", () => {
  const paperRequest =
    /(client|Client\(session\))\.(extract|orderCopy|paper|previewCertificate|disclose)\(|"ownExtract"/;
  const askers = sources.filter(({ text }) => paperRequest.test(text));
  assert.ok(askers.length >= 6, "the pages were found");
  assert.deepEqual(
    askers.filter(({ text }) => !text.includes("usePaperLanguage()")).map(({ path }) => path),
    [],
  );
});

test("no link to a PDF carries the page's language", () => {
  assert.deepEqual(
    sources.filter(({ text }) => /\.pdf\?lang=\$\{(shell\.)?language/.test(text)).map(({ path }) => path),
    [],
  );
});
