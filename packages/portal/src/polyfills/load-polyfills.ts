/** Gives the page and its workers the polyfills. A browser that needs none downloads none. */
import { toTrustedScriptUrl } from "../trusted-url.ts";
import polyfilledWorkerUrl from "./polyfilled-worker.ts?worker&url";
// Built as a worker is, so that the page and its workers share one download.
import polyfillsUrl from "./polyfills.ts?worker&url";

/** Every browser got these two after the other built-ins in `polyfills.ts`. */
const needsPolyfills = !("Temporal" in globalThis && "fromBase64" in Uint8Array);

/** Call it before loading a page's code. */
export async function loadPolyfills(): Promise<void> {
  if (needsPolyfills) await import(/* @vite-ignore */ polyfillsUrl);
}

/** Starts a module as a worker, after the polyfills. */
export function createWorker(url: string): Worker {
  if (!needsPolyfills) return new Worker(toTrustedScriptUrl(url), { type: "module" });
  const name = JSON.stringify([polyfillsUrl, url]);
  return new Worker(toTrustedScriptUrl(polyfilledWorkerUrl), { type: "module", name });
}
