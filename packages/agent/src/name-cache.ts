/** Caches the name that the recorder's key is enrolled under, so that the recorder can start while offline. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { looseObject, tryParseJson, v } from "@attestry/core/internal/schema";
import { writeAtomicallySync } from "@attestry/files";

/** @param data the data folder */
export function readCachedName(data: string, server: string): string | undefined {
  const cache = readCache(data);
  return cache?.server === server ? cache.issuer : undefined;
}

/** The URL of the last server that the recorder asked for its name. */
export function readLastServer(data: string): string | undefined {
  return readCache(data)?.server;
}

function readCache(data: string): { readonly server: string; readonly issuer: string } | undefined {
  try {
    const schema = looseObject({ server: v.string(), issuer: v.string() });
    return tryParseJson(readFileSync(cachePath(data), "utf8"), schema);
  } catch {
    return undefined; // harmless: cache
  }
}

export function cacheName(data: string, server: string, issuer: string): void {
  if (readCachedName(data, server) === issuer) return;
  try {
    writeAtomicallySync(cachePath(data), `${JSON.stringify({ server, issuer })}\n`, { mode: 0o600, folderMode: 0o700 });
  } catch {
    // harmless: cache
    // A full disk must not stop registration. Statements under an outdated name are signed again once online.
  }
}

function cachePath(data: string): string {
  return join(data, "recorder.json");
}
