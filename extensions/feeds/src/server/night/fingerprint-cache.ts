/**
 * The records that a feed follows, each with the fingerprint of its last row, so that an unchanged row needs no look at
 * its record. The file counts only if the last night has logged its hash. Otherwise every row is compared again.
 *
 * A feed of changes keeps only the rows of its last export, so that a small night costs little in a large register. The
 * hash covers the feed's settings: a full export cannot tell from such a cache which records have vanished, and another
 * mapping may read a row differently.
 */
import { createHash } from "node:crypto";
import { createReadStream, createWriteStream, existsSync } from "node:fs";
import { dirname } from "node:path";
import { pipeline } from "node:stream/promises";
import { makeFolder } from "@attestry/files";
import { streamRows } from "@attestry/intake/feed";
import type { NightContext } from "./night-context.ts";

const charactersPerWrite = 64 * 1024;

/** What is cached for a row whose file was merely left out. A later export may show that the file is lost. */
export const markImageless = (fingerprint: string): string => `-${fingerprint}`;
export const isImageless = (cached: string): boolean => cached.startsWith("-");

/** Loads the cache into the scratch. Discard those rows if this returns false: the cache lacks the logged hash. */
export async function loadCache(
  path: string,
  loggedHash: string | undefined,
  { definition, scratch }: NightContext,
): Promise<boolean> {
  if (loggedHash === undefined || !existsSync(path)) return false;
  const hasher = createHash("sha256").update(definition.hash);
  const chunks = createReadStream(path)
    .on("data", (chunk) => hasher.update(chunk))
    .pause();
  for await (const rows of streamRows(chunks, { separator: "\t", hasQuotes: false }))
    for (const { cells } of rows) scratch.follow(cells[0] ?? "", cells[1] ?? "");
  return hasher.digest("hex") === loggedHash;
}

/**
 * Writes the cache, and returns its hash. A crash needs no special care: a file that was cut short has another hash,
 * and so does not count.
 */
export async function saveCache(path: string, { definition, scratch }: NightContext): Promise<string> {
  const { scope } = definition.mapping;
  if (scope === "changes") scratch.unfollowUnseen();
  const hasher = createHash("sha256").update(definition.hash);
  function* encode(): Generator<string> {
    let text = "";
    for (const [number, fingerprint] of scratch.listFollowed()) {
      text += `${number}\t${fingerprint}\n`;
      if (text.length < charactersPerWrite) continue;
      hasher.update(text);
      yield text;
      text = "";
    }
    hasher.update(text);
    yield text;
  }
  makeFolder(dirname(path), 0o700);
  await pipeline(encode(), createWriteStream(path, { mode: 0o600 }));
  return hasher.digest("hex");
}
