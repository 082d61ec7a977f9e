/** Makes Chromium lack the built-ins that are missing from any of the oldest supported browsers. */
import { cpSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { temporaryFolder } from "../../server/test-kit/notary.ts";
import { builtPortal } from "./browser.ts";

/** Runs in a page or a worker, and only once, so that it never deletes a polyfill. */
export function deleteNewBuiltIns(): void {
  if ("isOldBrowser" in globalThis) return;
  Object.assign(globalThis, { isOldBrowser: true });
  const namesByOwner: readonly (readonly [owner: object, names: string])[] = [
    [Uint8Array, "fromBase64 fromHex"],
    [Uint8Array.prototype, "toBase64 toHex setFromBase64 setFromHex"],
    [Iterator.prototype, "drop every filter find flatMap forEach map reduce some take toArray"],
    [Date.prototype, "toTemporalInstant"],
    [Map.prototype, "getOrInsert getOrInsertComputed"],
    [WeakMap.prototype, "getOrInsert getOrInsertComputed"],
    [Blob.prototype, "bytes"],
    [Response.prototype, "bytes"],
    [Error, "isError"],
    [Intl, "DurationFormat"],
    [Math, "sumPrecise f16round"],
    [Promise, "try"],
    [RegExp, "escape"],
    [URL, "parse"],
    [globalThis, "Temporal Iterator Float16Array DisposableStack AsyncDisposableStack SuppressedError"],
  ];
  for (const [owner, names] of namesByOwner) for (const name of names.split(" ")) Reflect.deleteProperty(owner, name);
}

/** A copy of the built portal in which every script first deletes the built-ins. Workers run no init script. */
export async function copyPortalForOldBrowser(t: TestContext): Promise<string> {
  const folder = temporaryFolder(t);
  cpSync(await builtPortal(), folder, { recursive: true, filter: (path) => !/\.(br|gz)$/.test(path) });
  for (const path of globSync([join(folder, "sw.js"), join(folder, "assets/*.js")]))
    writeFileSync(path, `(${deleteNewBuiltIns})();${readFileSync(path, "utf8")}`);
  return folder;
}
