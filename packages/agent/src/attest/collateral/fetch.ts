/** Fetches and caches collateral. An offline device uses the cached copy, which is valid for some weeks. */

import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { writeAtomicallySync } from "@attestry/files";
import { type Fetch, type Fetched, unavailable } from "../reading.ts";

/** Cache lifetime in milliseconds. */
const freshFor = 12 * 3600 * 1000;
/** Milliseconds. Short, because the start of a recording waits for the download. */
const timeout = 5000;
const maxBytes = 1024 * 1024;
/** Milliseconds until an unresponsive server is asked again, so that the next recording need not wait too. */
const retryDelay = 600_000;

export function openCollateralCache(folder: string): Fetch {
  const silent = new Map<string, number>();
  return async (url, header = "") => {
    const { origin } = new URL(url);
    const path = join(folder, createHash("sha256").update(`${url}\n${header}`).digest("hex"));
    const cached = read(path);
    const isFresh = cached !== undefined && Date.now() - cached.time < freshFor && Date.now() >= cached.time;
    if (isFresh || (cached !== undefined && performance.now() < (silent.get(origin) ?? 0))) return cached;
    try {
      const fetched = await fetchOnce(url, header);
      write(path, fetched);
      return fetched;
    } catch (error) {
      silent.set(origin, performance.now() + retryDelay);
      if (cached !== undefined) return cached;
      const { message, cause } = error as Error & { cause?: Error };
      throw unavailable(`Collateral cannot be fetched from ${origin}: ${cause?.message ?? message}.`, error);
    }
  };
}

async function fetchOnce(url: string, header: string): Promise<Fetched> {
  const response = await fetch(url, { signal: AbortSignal.timeout(timeout), redirect: "error" });
  const bytes = new Uint8Array(await response.arrayBuffer());
  if (!response.ok) throw new Error(`status ${response.status}`);
  if (bytes.length > maxBytes) throw new Error("the response is too long");
  return { bytes, header: header === "" ? "" : decodeURIComponent(response.headers.get(header) ?? "") };
}

function read(path: string): (Fetched & { readonly time: number }) | undefined {
  try {
    const { bytes, header } = JSON.parse(readFileSync(path, "utf8")) as { bytes: string; header: string };
    return { bytes: new Uint8Array(Buffer.from(bytes, "base64")), header, time: statSync(path).mtimeMs };
  } catch {
    return undefined;
  }
}

/** If caching fails, the collateral is fetched again next time. */
function write(path: string, { bytes, header }: Fetched): void {
  try {
    const text = JSON.stringify({ bytes: Buffer.from(bytes).toString("base64"), header });
    writeAtomicallySync(path, text, { folderMode: 0o700 });
  } catch {}
}
