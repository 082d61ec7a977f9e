/**
 * Writes the manual into a built portal: all pages as one file, which the portal loads when somebody opens the manual,
 * and their pictures. The manual has its own up-to-date check, so that a changed document does not cause a rebuild of
 * the portal.
 */
import { createHash } from "node:crypto";
import { existsSync, globSync, readFileSync, statSync } from "node:fs";
import { join, posix, relative, sep } from "node:path";
import { gzipSync } from "node:zlib";
import { writeAtomicallySync } from "../files/src/index.ts";
import { filesPath, type ManualNode, type ManualPage, pageHref, textOf } from "./src/pages/manual/manual-content.ts";

const documents = ["docs/**/*.md", "*.md"];
/** A file that matches these patterns is included only if a document of the manual links to it. */
const attachments = ["docs/**/*", "contributing/*.md", "deploy/**/*", "examples/**/*", "LICENSE"];
const picture = /\.(png|svg)$/;

/** Brings the manual in `portal` up to date with the documents below `root`. */
export async function updateManual(root: string, portal: string): Promise<void> {
  const folder = join(portal, filesPath);
  const files = filesOf(root, [...documents, ...attachments]);
  const stamp = stampOf(root, files);
  const stampPath = join(folder, ".stamp");
  if (existsSync(stampPath) && readFileSync(stampPath, "utf8") === stamp) return;
  const { pages, pictures } = await render(root, new Set(files));
  const write = (name: string, content: string | Uint8Array): void =>
    writeAtomicallySync(join(folder, name), content, { folderMode: 0o777 });
  for (const path of pictures) write(path, readFileSync(join(root, path)));
  const json = JSON.stringify(pages);
  write("pages.json", json);
  write("pages.json.gz", gzipSync(json));
  write(".stamp", stamp);
}

/** The paths of the matching files, relative to `root` and with forward slashes. */
function filesOf(root: string, patterns: readonly string[]): string[] {
  return globSync(patterns, { cwd: root, withFileTypes: true, exclude: ["**/node_modules"] })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).split(sep).join("/"))
    .sort();
}

/**
 * Hashes the files' names, sizes and change times. Contents are not read, since `deploy/` may hold an operator's keys.
 */
function stampOf(root: string, files: readonly string[]): string {
  const hash = createHash("sha256");
  for (const file of files) {
    const { size, ctimeMs } = statSync(join(root, file));
    hash.update(`${file} ${size} ${ctimeMs}\0`);
  }
  return hash.digest("hex");
}

async function render(
  root: string,
  files: ReadonlySet<string>,
): Promise<{ pages: ManualPage[]; pictures: Set<string> }> {
  const { renderMarkdown } = await import("./markdown.ts");
  const wanted = new Set(filesOf(root, documents));
  const pictures = new Set<string>();

  function resolve(from: string, href: string): string | undefined {
    if (/^[a-z]+:/.test(href)) return /^(https?|mailto):/.test(href) ? href : undefined;
    const [path = "", anchor] = href.split("#");
    const target = path === "" ? from : posix.join(posix.dirname(from), path);
    const file = [target, posix.join(target, "README.md")].find((one) => files.has(one));
    if (file === undefined) return undefined; // source code, or a folder
    (picture.test(file) ? pictures : wanted).add(file);
    return picture.test(file) ? `${filesPath}/${file}` : pageHref(nameOf(file), anchor);
  }

  const pages: ManualPage[] = [];
  // The loop adds linked files to the set, and so visits them too.
  for (const file of wanted) {
    const text = readFileSync(join(root, file), "utf8");
    const markdown = file.endsWith(".md") ? text : `~~~~~~~~\n${text}\n~~~~~~~~`;
    const blocks: ManualNode[] = renderMarkdown(markdown, (href) => resolve(file, href));
    const heading = blocks.find((block) => typeof block !== "string" && block[0] === "h1");
    const title = heading === undefined ? file : textOf(heading);
    pages.push({ name: nameOf(file), title, file, blocks: blocks.filter((block) => block !== heading) });
  }
  return { pages, pictures };
}

/**
 * A page's name in the portal. It leaves out the folder, so that a guide keeps its address when it moves. Only the formats
 * keep theirs: `docs/format/README.md` becomes `format`. The upgrade notes go below `upgrade-notes`, since `upgrade` is the
 * guide. Files outside `docs/` go below `project`.
 */
function nameOf(file: string): string {
  const name = file.startsWith("docs/")
    ? file.replace(/^docs\/((?!format\/)[^/]+\/)?/, (_, folder) => (folder === "upgrade/" ? "upgrade-notes/" : ""))
    : `project/${file}`;
  return name.replace(/(^|\/)README\.md$|\.md$/, "");
}
