/** The entry with which a successor log names its predecessor (docs/format/backup.md). */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { findEntries } from "./find-entries.ts";
import type { LogStore } from "./store/log-store.ts";

export const successionKind = {
  subject: "predecessor",
  contentType: "application/vnd.attestry.succession+json",
} as const;

/**
 * How many entries the log took over from a predecessor.
 * @param ownKeyNames The names of the notary's own keys.
 */
export async function readInheritedSize(store: LogStore, ownKeyNames: readonly string[]): Promise<number> {
  return (await listSuccessions(store, ownKeyNames)).at(-1)?.index ?? 0;
}

/** Lists the entries that name a predecessor log, oldest first. @param ownKeyNames names of the notary's own keys */
export async function listSuccessions(
  store: LogStore,
  ownKeyNames: readonly string[],
): Promise<{ readonly index: number; readonly digest: Uint8Array }[]> {
  const size = (await store.readHead())?.size ?? 0;
  const { subject, contentType } = successionKind;
  const successions = [];
  for (const issuer of ownKeyNames)
    for (let cursor: number | undefined = size; cursor !== undefined;) {
      const { entries, next } = await findEntries(store, cursor, { subject, issuer, limit: 100 });
      for (const { index, statement } of entries)
        if (statement.contentType === contentType) successions.push({ index, digest: statement.digest });
      cursor = next;
    }
  return successions.sort((a, b) => a.index - b.index);
}

/** SHA-256 of a predecessor's `heads.db`, in hexadecimal. @throws the system's errors */
export async function hashHeadsFile(path: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  return hash.digest("hex");
}
