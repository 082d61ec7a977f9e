/** The entry with which a successor log names its predecessor (docs/format/backup.md). */
import type { LogStore } from "../storage/log-store.ts";
import { findEntries } from "./search.ts";

export const successionKind = {
  subject: "predecessor",
  contentType: "application/vnd.attestry.succession+json",
} as const;

/** How many of its entries the log took over from a predecessor. @param own names of the notary's own keys */
export async function inheritedSize(store: LogStore, own: readonly string[]): Promise<number> {
  const size = (await store.readHead())?.size ?? 0;
  const { subject, contentType } = successionKind;
  let inherited = 0;
  for (const issuer of own)
    for (let below: number | undefined = size; below !== undefined; ) {
      const { entries, next } = await findEntries(store, below, { subject, issuer, limit: 100 });
      for (const { index, statement } of entries)
        if (statement.contentType === contentType) inherited = Math.max(inherited, index);
      below = next;
    }
  return inherited;
}
