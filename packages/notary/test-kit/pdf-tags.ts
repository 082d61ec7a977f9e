/** What a screen reader can get from a PDF, as Poppler and qpdf read the file. They share no code with our writer. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export const noTagReader: string | false =
  ["pdfinfo", "qpdf"].some((program) => spawnSync(program, ["--help"]).error !== undefined) &&
  "needs pdfinfo and qpdf: apt-get install poppler-utils qpdf";

export interface PdfTags {
  readonly isTagged: boolean;
  readonly language: string | undefined;
  /** Only if viewers are told to show it in place of the file's name. */
  readonly title: string | undefined;
  /** The tags in their order, with their text. */
  readonly outline: string;
  /** Each place where a page draws something that is neither in the tree of tags nor marked as decoration. */
  readonly untagged: readonly string[];
  /** The alternative text of each figure; empty if it has none. */
  readonly figures: readonly string[];
}

type Dictionary = Readonly<Record<string, unknown>>;
interface QpdfJson {
  readonly pages: readonly { readonly object: string; readonly contents: readonly string[] }[];
  readonly qpdf: readonly [unknown, Record<string, { value?: Dictionary; stream?: { data: string } }>];
}

const paintingOperators = new Set("Tj TJ ' \" Do sh BI S s f F f* B B* b b*".split(" "));

function readWithQpdf(pdf: Uint8Array): QpdfJson {
  const folder = mkdtempSync(join(tmpdir(), "tags-"));
  try {
    writeFileSync(join(folder, "paper.pdf"), pdf);
    const options = ["--json=2", "--json-key=pages", "--json-key=qpdf", "--json-stream-data=inline"];
    return JSON.parse(String(execFileSync("qpdf", [...options, join(folder, "paper.pdf")], { maxBuffer: 2 ** 28 })));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export function readTags(pdf: Uint8Array): PdfTags {
  const { pages, qpdf } = readWithQpdf(pdf);
  const objects = qpdf[1];
  const resolve = (value: unknown): Dictionary =>
    (typeof value === "string" ? objects[`obj:${value}`]?.value : (value as Dictionary | undefined)) ?? {};
  const listOf = (value: unknown): unknown[] => (Array.isArray(resolve(value)) ? [resolve(value)].flat() : [value]);
  const textOf = (value: unknown): string | undefined => {
    const text = String(objects[`obj:${value}`]?.value ?? value);
    return text.startsWith("u:") ? text.slice(2) : undefined;
  };
  const trailer = objects["trailer"]?.value ?? {};
  const catalog = resolve(trailer["/Root"]);
  const root = resolve(catalog["/StructTreeRoot"]);
  const parents = listOf(resolve(root["/ParentTree"])["/Nums"]);

  // Content counts as tagged only if the tree leads to it, and the page leads back to the same element.
  const taggedContent = new Set<string>();
  const figures: string[] = [];
  function visit(reference: unknown): void {
    const element = resolve(reference);
    if (element["/S"] === "/Figure") figures.push(textOf(element["/Alt"]) ?? "");
    for (const kid of listOf(element["/K"] ?? [])) {
      if (typeof kid !== "number" && "/S" in resolve(kid)) visit(kid);
      const id = typeof kid === "number" ? kid : resolve(kid)["/MCID"];
      const page = resolve(kid)["/Pg"] ?? element["/Pg"];
      const owners = listOf(parents[parents.indexOf(resolve(page)["/StructParents"]) + 1]);
      if (typeof id === "number" && owners[id] === reference) taggedContent.add(`${page} ${id}`);
    }
  }
  visit(root);

  const untagged = pages.flatMap(({ object, contents }, index) => {
    const content = contents.map((stream) => atob(objects[`obj:${stream}`]?.stream?.data ?? "")).join("\n");
    const faults = findUntagged(content, (id) => taggedContent.has(`${object} ${id}`));
    return faults.map((fault) => `page ${index + 1}: ${fault}`);
  });
  const showsTitle = resolve(catalog["/ViewerPreferences"])["/DisplayDocTitle"] === true;
  return {
    isTagged: resolve(catalog["/MarkInfo"])["/Marked"] === true && taggedContent.size > 0,
    language: textOf(catalog["/Lang"]),
    title: showsTitle ? textOf(resolve(trailer["/Info"])["/Title"]) : undefined,
    outline: String(execFileSync("pdfinfo", ["-struct-text", "-"], { input: pdf })),
    untagged,
    figures,
  };
}

/** What docs/reference/accessibility.md says of every paper. Returns its tags as one line. */
export function checkTags(pdf: Uint8Array): string {
  const { outline, title, figures, ...tags } = readTags(pdf);
  assert.deepEqual(tags, { isTagged: true, language: "en", untagged: [] });
  assert.ok(!figures.includes(""), "each figure has an alternative text");
  assert.match(title ?? "", /\w, \w/);
  return outline.replaceAll(/\s+/g, " ");
}

/** Enough of a content stream's syntax for the files of the tests. */
function findUntagged(content: string, isInTree: (id: number) => boolean): string[] {
  const tokens = content.match(/\((?:\\.|[^\\)])*\)|\/?[^\s()<>[\]/]+/gs) ?? [];
  const faults = new Set<string>();
  const openMarks: boolean[] = [];
  let isAccountedFor = false;
  for (const [index, token] of tokens.entries()) {
    if (token === "/Artifact") isAccountedFor = true;
    else if (token === "/MCID") isAccountedFor = isInTree(Number(tokens[index + 1]));
    else if (token === "BMC" || token === "BDC") {
      openMarks.push(isAccountedFor);
      isAccountedFor = false;
    } else if (token === "EMC") openMarks.pop();
    else if (paintingOperators.has(token) && !openMarks.includes(true)) faults.add(token);
  }
  return [...faults, ...(openMarks.length > 0 ? ["a mark is not closed"] : [])];
}
