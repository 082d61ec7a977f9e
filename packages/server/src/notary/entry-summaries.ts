/** Entries as the HTTP API lists them, and as the rules for versions read them. */
import { encodeHex } from "@attestry/core";
import type { EntrySummary } from "@attestry/core/client";
import type { EntrySource } from "@attestry/core/internal/versions";
import { type FoundEntry, findAllEntries } from "../log/find-entries.ts";
import { toIsoTime } from "../platform/system/iso-time.ts";
import type { Notary } from "./notary.ts";

export function createEntrySource(notary: Pick<Notary, "find" | "statusesOf" | "entry">): EntrySource {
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

function toEntryJson({ index, leafHash, statement, registeredAt }: FoundEntry): EntrySummary {
  const { relation, after, contentType, issuedAt, original } = statement;
  return {
    index,
    leafHash: encodeHex(leafHash),
    hash: encodeHex(statement.digest),
    issuer: statement.issuer,
    subject: statement.subject,
    ...(issuedAt === undefined ? {} : { issuedAt: toIsoTime(issuedAt) }),
    registeredAt: toIsoTime(registeredAt),
    ...(contentType === undefined ? {} : { contentType }),
    ...(relation === undefined ? {} : { relation: { ...relation, target: encodeHex(relation.target) } }),
    ...(original === undefined ? {} : { original: encodeHex(original) }),
    ...(after === undefined ? {} : { after: { ...after, rootHash: encodeHex(after.rootHash) } }),
  };
}
