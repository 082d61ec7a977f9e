import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { findCycles } from "./import-cycles.ts";
import { findOrderFault } from "./package-order.ts";
import { type ImportEdge, listOwnImports, readSpecifiersByFile } from "./read-imports.ts";

/** Returns the folder of a package with these sources. */
function writePackage(t: TestContext, sources: Record<string, string>, packageName = "vault"): string {
  const root = mkdtempSync(join(tmpdir(), "attestry-structure-"));
  t.after(() => rmSync(root, { recursive: true }));
  for (const [name, text] of Object.entries(sources)) {
    const path = join(root, "packages", packageName, "src", name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  return join(root, "packages", packageName);
}

/** Each pair is the importing file, a space and the imported one. */
function importsOf(...pairs: string[]): ImportEdge[] {
  return pairs.map((pair) => pair.split(" ")).map(([from = "", to = ""]) => ({ from, to }));
}

function circlesOf(...pairs: string[]): string[] {
  return findCycles(importsOf(...pairs)).map((circle) => String(circle.map(({ from }) => from).sort()));
}

test("every form of import is read, but no comment, other package or test", (t) => {
  const folder = writePackage(t, {
    "a/one.ts": `
      import type { A } from "../type.ts";
      import "./effect.ts";
      import { join } from "node:path";
      export * from "./all.ts";
      export type { B } from "./named.ts";
      export const later = () => import("./later.ts");
      export type C = import("./inline.ts").C;
      // import "./comment.ts";`,
    "a/one.test.ts": `import "../b/two.ts";`,
  });
  assert.deepEqual(
    listOwnImports(readSpecifiersByFile(join(folder, "src"))).map(({ to }) => to),
    ["type.ts", "a/effect.ts", "a/all.ts", "a/named.ts", "a/later.ts", "a/inline.ts"],
  );
});

test("a cycle of folders is found at any depth and length, even if no files form one", () => {
  assert.deepEqual(circlesOf("a/1 b/1", "b/2 a/2"), ["a/,b/"]);
  assert.deepEqual(circlesOf("a/x/1 b/1", "b/2 c/1", "c/2 a/y/1"), ["a/,b/,c/"]);
  assert.deepEqual(circlesOf("a/x/1 a/y/1", "a/y/2 a/x/2"), ["a/x/,a/y/"]);
  assert.deepEqual(circlesOf("a/1 b/1", "b/1 c/1", "a/1 c/1"), []);
});

test("a parent folder may list the drivers of an interface, but the interface may not import a driver", () => {
  assert.deepEqual(circlesOf("drivers evm/driver", "evm/driver port"), []);
  assert.deepEqual(circlesOf("port evm/types", "evm/driver port"), ["evm/,port"]);
});

const orderCases: [file: string, specifier: string, fault: RegExp | undefined][] = [
  ["packages/vault/src/a.ts", "@attestry/notary/internal/log", undefined],
  ["packages/vault/src/a.ts", "@attestry/registers/internal/store", /too high/],
  ["packages/vault/src/a.ts", "@attestry/server", /too high/],
  ["packages/vault/src/a/b.ts", "../../package.json", undefined],
  ["packages/vault/src/a/b.ts", "../../../notary/src/log/admission.ts", /reaches into another package/],
  ["packages/vault/src/a.ts", "../test-kit/steps.ts", /test kit/],
  ["packages/vault/src/a.ts", "attestry", /too high/],
  ["extensions/feeds/src/server/a.ts", "../commands/b.ts", /too high/],
  ["extensions/feeds/src/commands/a.ts", "../server/b.ts", undefined],
  ["packages/server/src/extensions.ts", "@attestry/feeds/internal/server", undefined],
  ["packages/server/src/app/app.ts", "@attestry/feeds/internal/server", /is an extension/],
  ["packages/vault/src/extensions.ts", "@attestry/feeds/internal/server", /is an extension/],
  ["packages/demo/src/a.ts", "@attestry/guard/internal/server", undefined],
  ["extensions/feeds/src/commands/a.ts", "@attestry/guard/internal/server", /is an extension/],
  ["extensions/feeds/src/commands/a.ts", "@attestry/cli/internal/commands", undefined],
  ["extensions/feeds/src/pages/a.ts", "@attestry/cli/internal/commands", /too high/],
  ["extensions/feeds/src/server/a.ts", "@attestry/evidence/internal/devices", undefined],
  ["extensions/feeds/src/server/a.ts", "@attestry/server", /too high/],
];

for (const [path, specifier, fault] of orderCases)
  test(`${path} ${fault ? "may not" : "may"} import ${specifier}`, () => {
    const [workspace = "", file = ""] = path.split("/src/");
    assert.match(findOrderFault({ workspace, file, specifier }) ?? "", fault ?? /^$/);
  });

function check(folder: string): { status: number | null; stderr: string } {
  return spawnSync(process.execPath, [join(import.meta.dirname, "main.ts"), folder], { encoding: "utf8" });
}

const downward = { "features/store.ts": `import "../log/heads.ts";` };

test("the command fails on a cycle and names its imports, and passes without one", (t) => {
  assert.equal(check(writePackage(t, downward)).status, 0);

  const upward = { "log/search.ts": `import type { A } from "../features/labels.ts";` };
  const { status, stderr } = check(writePackage(t, { ...downward, ...upward }));
  assert.equal(status, 1);
  assert.match(stderr, /vault: circle: log\/ → features\/ → log\/[\s\S]*log\/search.ts imports features\/labels.ts/);
});

test("the command fails on an import of a higher package, and on a package that has no place in the order", (t) => {
  const { status, stderr } = check(writePackage(t, { ...downward, "a.ts": `import "@attestry/server";` }));
  assert.equal(status, 1);
  assert.match(stderr, /vault: a.ts imports @attestry\/server, which is too high/);

  assert.match(check(writePackage(t, downward, "billing")).stderr, /billing is not in the order of packages/);
});

test("what extensions import from the portal may not import the list of extensions", (t) => {
  const folder = writePackage(t, { "extensions.ts": "", "menu.ts": `import "./extensions.ts";` }, "portal");
  writeFileSync(join(folder, "package.json"), JSON.stringify({ exports: { "./internal/menu": "./src/menu.ts" } }));
  assert.match(check(folder).stderr, /portal: circle: .*extensions.ts/);
});
