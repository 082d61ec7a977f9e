/** Tests the manual: its links resolve, and the commands, options and files that it names exist. */
import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { test } from "node:test";
import { Command } from "commander";
import { commands } from "./program.ts";

const root = join(import.meta.dirname, "../../..");
const files = globSync(
  ["*.md", "Dockerfile", "{.ci,bench,contributing,deploy,docs,examples,extensions,packages,scripts,vectors}/**"],
  {
    cwd: root,
    exclude: (path) => ["node_modules", "dist", "out", "target", "artifacts"].includes(basename(path)),
  },
)
  .filter((file) => statSync(join(root, file)).isFile())
  .map((file) => file.replaceAll(sep, "/"));
const pages = files.filter((file) => file.endsWith(".md"));
const read = (page: string): string => readFileSync(join(root, page), "utf8");
const withoutCode = (text: string): string => text.replace(/^ *```.*?^ *```/gms, "");

/** The URL fragments of a page's headings, as GitHub generates them. */
function anchorsOf(page: string): string[] {
  const headings = [...withoutCode(read(page)).matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) => heading);
  const anchors = headings.map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
  return anchors.map((anchor, position) => {
    const earlier = anchors.slice(0, position).filter((other) => other === anchor).length;
    return earlier === 0 ? anchor : `${anchor}-${earlier}`;
  });
}

test("every link between documents leads to an existing file and heading", () => {
  for (const page of pages) {
    const links = [...withoutCode(read(page)).matchAll(/\]\(([^)\s]+)\)/g)].map(([, link = ""]) => link);
    for (const link of links.filter((one) => !/^[a-z]+:/.test(one))) {
      const [path = "", heading] = link.split("#");
      assert.notEqual(join(dirname(page), link), page, `${page} links to itself`);
      const target = path === "" ? page : join(dirname(page), path);
      assert.ok(existsSync(join(root, target)), `${page} links to ${link}, which is not there`);
      if (heading !== undefined) assert.ok(anchorsOf(target).includes(heading), `${page}: ${link} has no such heading`);
    }
  }
});

test("no row of a table stands apart from its table", () => {
  for (const page of pages)
    for (const [rows] of withoutCode(read(page)).matchAll(/(^ *\|.*\n)+/gm))
      assert.match(rows, /^.*\n *\| *:?-/, `${page} has rows without a header: ${rows}`);
});

test("every page of the manual can be reached from the README", () => {
  const seen = new Set(["README.md"]);
  for (const page of seen)
    for (const [, link = ""] of read(page).matchAll(/\]\(([^)\s#:]+\.md)(?:#[^)]*)?\)/g))
      seen.add(join(dirname(page), link));
  const lost = pages.filter((page) => !seen.has(page) && page.startsWith("docs/"));
  assert.deepEqual(lost, []);
});

test("the index names every page, except the single formats and upgrade notes", () => {
  const index = read("docs/README.md");
  const missing = globSync(["*.md", "!(format|upgrade)/*.md"], { cwd: join(root, "docs") }).filter(
    (page) => !index.includes(`](${page})`),
  );
  assert.deepEqual(missing, ["README.md"]);
});

test("the library's page shows the examples that the tests run", () => {
  for (const example of ["examples/sale.js", "examples/vendor.js"])
    assert.ok(read("docs/develop/library.md").includes(read(example)), example);
});

test("the README's three figures are those of the page on performance", () => {
  const figures = [...read("README.md").matchAll(/\| \*\*(\d.*)\*\* \|/g)].map(([, figure = ""]) => figure);
  assert.equal(figures.length, 3);
  for (const figure of figures) assert.ok(read("docs/reference/performance.md").includes(`| ${figure} |`), figure);
});

/** Files whose paths of pages are not today's. */
const filesWithOtherPaths = [
  "packages/cli/src/service/installed-unit.ts", // the first line of a stored unit
  "packages/cli/src/service/systemd-manager.test.ts", // the same
  "packages/portal/src/manual.test.ts", // invented pages
  "scripts/test/affected-tests.test.ts", // invented pages
];

test("each page and heading that a message, comment or deployment file names exists", () => {
  const missing = files
    .filter((file) => !filesWithOtherPaths.includes(file))
    .flatMap((file) => {
      const text = read(file);
      return [...text.matchAll(/(?<!\w|\w\/)(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)]
        .filter(
          ([, page = "", heading]) => !existsSync(join(root, page)) || (heading && !anchorsOf(page).includes(heading)),
        )
        .map(([name]) => `${file}: ${name}`);
    });
  assert.deepEqual(missing, []);
});

test("every package has the version that heads the upgrade notes", () => {
  const [, newest] = /^## (.+)$/m.exec(read("CHANGELOG.md")) ?? [];
  const { version } = JSON.parse(read("package.json")) as { version: string };
  assert.equal(version.replace(/-.*/, ""), newest); // 1.2.3-dev leads to 1.2.3
  for (const manifest of globSync("{packages,extensions}/*/package.json", { cwd: root }))
    assert.equal(JSON.parse(read(manifest)).version, version, manifest);
});

test("the manual's commands and options exist", async () => {
  const program = new Command("attestry");
  for (const { name, load } of commands) (await load()).configure(program.command(name));
  let checked = 0;
  for (const page of pages) {
    const text = read(page).replace(/\\\n\s*/g, "");
    for (const [, line = ""] of text.matchAll(/(?<![\w/@.+-])attestry ((?:[a-z]|--)[^`\n]*)/g)) {
      checked += checkCommand(program, line, page);
    }
  }
  assert.ok(checked > 50, `only ${checked} options were found`);
});

/** Checks that a command line's command and options exist, and returns the number of options that it checked. */
function checkCommand(program: Command, line: string, page: string): number {
  const words = line
    .replace(/\s#.*$/, "")
    .replace("--help --all", "--help")
    .split(/\s+/);
  let command = program;
  for (const word of words) {
    const next = command.commands.find((one) => one.name() === word || one.aliases().includes(word));
    if (next === undefined) break;
    command = next;
  }
  const options = words
    .flatMap((word) => /^--[a-z][a-z-]*/.exec(word)?.[0] ?? [])
    .filter((one) => one !== "--help" && one !== "--version");
  if (command === program) assert.deepEqual(options, [], `${page}: there is no command "attestry ${line}"`);
  for (const option of options) {
    assert.ok(
      command.options.some(({ long }) => long === option),
      `${page}: attestry ${command.name()} takes no ${option}`,
    );
  }
  return options.length;
}
