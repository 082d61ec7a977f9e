/** Shared by the mirror tests: an in-memory `MirrorStore`, and static web servers. */
import { readFile } from "node:fs/promises";
import { extname, join } from "node:path";
import type { MirrorStore } from "@attestry/core/mirror";
import { serve } from "./http.ts";
import type { Scope } from "./program.ts";

export interface MemoryStore extends MirrorStore {
  readonly files: Map<string, Uint8Array>;
}

export function memoryStore(from: Iterable<[string, Uint8Array]> = []): MemoryStore {
  const files = new Map(from);
  return {
    files,
    put: async (name, bytes) => void files.set(name, bytes),
    get: async (name) => files.get(name),
    list: async (folder) => [...files.keys()].filter((name) => name.startsWith(`${folder}/`)),
    isEmpty: async () => files.size === 0,
    remove: async (name) => void files.delete(name),
  };
}

const subPath = "/below/a/path/";
const notFound = (): Response => new Response("<h1>Not Found</h1>", { status: 404 });

/** The address for `fetchFrom`. Nothing is ever sent there. */
export const mirrorUrl: string = `https://mirror.invalid${subPath}`;

/** A `fetch` that answers with the store's files, without a network. */
export function fetchFrom(store: Pick<MirrorStore, "get">): typeof fetch {
  return async (url) => {
    const bytes = await store.get(String(url).replace(mirrorUrl, ""));
    return bytes === undefined ? notFound() : new Response(bytes as BodyInit);
  };
}

/** Only the content types that browsers require. */
const types: Readonly<Record<string, string>> = { ".css": "text/css", ".html": "text/html", ".js": "text/javascript" };

/** Serves a folder over HTTP under `subPath`, and returns the folder's URL. */
export async function serveFolder(t: Scope, folder: string, onMissing?: (path: string) => void): Promise<string> {
  const origin = await serve(t, async (path) => {
    const name = path.replace(/\/(\?.*)?$/, "/index.html").slice(subPath.length);
    const bytes = path.startsWith(subPath) && (await readFile(join(folder, name)).catch(() => undefined));
    if (bytes) return new Response(bytes, { headers: { "content-type": types[extname(name)] ?? "text/plain" } });
    onMissing?.(path);
    return notFound();
  });
  return origin + subPath;
}
