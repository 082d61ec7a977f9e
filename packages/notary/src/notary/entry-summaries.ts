/** Entries as the HTTP API lists them, and as the rules for versions read them. */
import { encodeHex, type Statement } from "@attestry/core";
import type { EntrySummary } from "@attestry/core/client";
import type { EntrySource } from "@attestry/core/internal/versions";
import { toIsoTime } from "@attestry/platform/internal/system";
import { type FoundEntry, findAllEntries } from "../log/find-entries.ts";
import { digestIndexKeyOf, type WritableDigestIndex } from "../log/map/digest-index.ts";
import type { Notary } from "./notary.ts";

type EntryReader = Pick<Notary, "find" | "statusesOf" | "entry">;

/** From this many statements on, one scan of the digest index is faster than a search for each statement. */
const minScannedStatements = 16;

export function createEntrySource(notary: EntryReader): EntrySource {
  return {
    list: async (query, limit) => summarizeEntries(notary, await findAllEntries(notary, query, limit)),
    readStatement: async (index) => (await notary.entry(index)).statement,
  };
}

/**
 * A source for checking a batch of statements. A search by hash reads every block of the digest index, so the index is
 * scanned once for the whole batch, and each search begins at the newest entry that the scan found.
 * @param size the log's size; the searches for the batch's own content ignore later entries
 */
export async function createBatchSource(
  notary: EntryReader,
  digestIndex: Pick<WritableDigestIndex, "findNewest">,
  size: number,
  statements: readonly Statement[],
): Promise<EntrySource> {
  const source = createEntrySource(notary);
  if (statements.length < minScannedStatements) return source;

  const keys = statements.map(({ digest, issuer }) => digestIndexKeyOf(digest, issuer));
  const newestIndexes = await digestIndex.findNewest(keys, size);
  const newestByContent = new Map(statements.map((statement, at) => [contentIdOf(statement), newestIndexes[at]]));

  async function list(...[query, limit]: Parameters<EntrySource["list"]>): Promise<readonly EntrySummary[]> {
    const newest = query.digest && newestByContent.get(contentIdOf({ digest: query.digest, issuer: query.issuer }));
    if (newest === undefined) return source.list(query, limit);
    if (newest < 0) return [];
    return summarizeEntries(notary, await findAllEntries(notary, { ...query, beforeIndex: newest + 1 }, limit));
  }
  return { ...source, list };
}

function contentIdOf({ digest, issuer }: Pick<Statement, "digest" | "issuer">): string {
  return `${encodeHex(digest)} ${issuer}`;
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
