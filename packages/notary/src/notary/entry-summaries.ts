/** Entries as the HTTP API lists them, and as the rules for versions read them. */
import type { EntrySummary } from "@attestry/core/client";
import type { EntrySource } from "@attestry/core/internal/versions";
import { toEntryJson } from "../log/entry-json.ts";
import { type FoundEntry, findAllEntries } from "../log/find-entries.ts";
import type { Notary } from "./notary.ts";

type EntryReader = Pick<Notary, "find" | "statusesOf" | "entry">;

export function createEntrySource(notary: EntryReader): EntrySource {
  return {
    list: async (query, limit) => summarizeEntries(notary, await findAllEntries(notary, query, limit)),
    readStatement: async (index) => (await notary.entry(index)).statement,
  };
}

export async function summarizeEntries(
  notary: Pick<Notary, "statusesOf">,
  entries: readonly FoundEntry[],
): Promise<EntrySummary[]> {
  const statuses = await notary.statusesOf(entries);
  return entries.map((entry, position) => ({
    ...toEntryJson(entry),
    status: statuses[position] ?? "unknown",
    inForce: statuses[position] === "in_force",
  }));
}
