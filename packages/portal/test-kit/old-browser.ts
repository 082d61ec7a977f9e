/** Makes Chromium lack the built-ins that are missing from any of the oldest supported browsers. */
import type { Page } from "playwright-core";

/** Runs in a page or a worker, and only once, so that it never deletes a polyfill. */
function deleteNewBuiltIns(): void {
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

/** Reloads the page without the built-ins. Workers run no init script, so every script that is fetched deletes them. */
export async function reloadAsOldBrowser(page: Page, serverUrl: string): Promise<void> {
  const script = `(${deleteNewBuiltIns})();`;
  await page.addInitScript(script);
  await page.route("**/assets/*.js", async (route) => {
    const response = await route.fetch({ url: serverUrl + new URL(route.request().url()).pathname });
    await route.fulfill({ response, body: script + (await response.text()) });
  });
  await page.reload();
}
