/**
 * Browser requirements, tested in Node: no `node:` module is imported, and verify() works with the browsers' crypto
 * provider.
 */
// Needs a process of its own: it must load core itself, with the browsers' provider.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { test } from "node:test";
import packageJson from "../package.json" with { type: "json" };

const source = new URL("./", import.meta.url);
const web = new URL(packageJson.imports["#crypto"].default.replace("./src/", "./"), source).href;

/** Every specifier that a module imports, re-exports or imports dynamically, except in type-only imports. */
function importsOf(text: string): string[] {
  const statements = text.matchAll(/^(?:import|export)\s+(?!type\b)(?:[^;]*?\bfrom\s+)?"([^"]+)"/gm);
  const dynamic = text.matchAll(/\bimport\("([^"]+)"\)/g);
  return [...statements, ...dynamic].map(([, specifier]) => specifier ?? "");
}

/** All modules that `entry` imports, directly or indirectly, as a bundler for browsers would find them. */
function reachable(entry: string): Map<string, readonly string[]> {
  const modules = new Map<string, readonly string[]>();
  const waiting = [entry];
  for (let url = waiting.pop(); url !== undefined; url = waiting.pop()) {
    if (modules.has(url)) continue;
    const specifiers = importsOf(readFileSync(new URL(url), "utf8"));
    modules.set(url, specifiers);
    for (const specifier of specifiers) {
      if (specifier.startsWith("node:")) continue;
      if (specifier === "#crypto") waiting.push(web);
      else waiting.push(specifier.startsWith(".") ? new URL(specifier, url).href : import.meta.resolve(specifier));
    }
  }
  return modules;
}

for (const [name, path] of Object.entries(packageJson.exports)) {
  test(`the entry "${name}" imports no Node module in a browser, not even through dependencies`, () => {
    const modules = reachable(new URL(path.replace("./src/", "./"), source).href);
    if (name === ".") assert.ok(modules.has(web), "the walk has followed imports to the provider");
    for (const [url, specifiers] of modules) {
      assert.deepEqual(
        specifiers.filter((specifier) => specifier.startsWith("node:")),
        [],
        url,
      );
    }
  });
}

test("the import walk detects Node's modules where they are imported", () => {
  const specifiers = [...reachable(new URL("./crypto/node.ts", source).href).values()].flat();
  assert.ok(specifiers.includes("node:crypto"));
});

// From here on, run as in a browser: the guarantees of verify() must hold with the other provider too.
let swapped = 0;
registerHooks({
  resolve(specifier, context, next) {
    if (specifier !== "#crypto") return next(specifier, context);
    swapped += 1;
    return { url: web, shortCircuit: true };
  },
});
Reflect.deleteProperty(globalThis, "Buffer");
await import("./verify/verify.test.ts");
await import("./verify/certified.test.ts");
await import("./verify/adversaries.test.ts");

test("these tests ran with the browsers' provider, and without Buffer", () => {
  assert.equal(swapped, 1);
  assert.equal("Buffer" in globalThis, false);
});
