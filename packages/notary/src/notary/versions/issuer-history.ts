/** What the rules for versions read: an issuer's earlier entries, from indexes that no database row can change. */
import { equalBytes } from "@attestry/core";
import type { FoundEntry } from "../../log/find-entries.ts";
import { type DigestIndex, digestIndexKeyOf, subjectIndexKeyOf } from "../../log/map/digest-index.ts";
import type { ProvedEntries } from "../../log/proved-entries.ts";

/** Every list is newest first. */
export interface IssuerHistory {
  listByDigest(issuer: string, digest: Uint8Array): AsyncIterable<FoundEntry>;
  listBySubject(issuer: string, subject: string): AsyncIterable<FoundEntry>;
  /** The issuer's statements that revoke or replace the entries with these leaf hashes. */
  listEndings(issuer: string, targets: readonly Uint8Array[]): Promise<FoundEntry[]>;
}

export interface HistorySources {
  readonly digestIndex: DigestIndex;
  readonly entries: Pick<ProvedEntries, "read" | "findRelated">;
}

/** The first entry usually decides, so few are looked up at a time. */
const pageLength = 16;

/** @param size the size of the log that is searched */
export function createIssuerHistory({ digestIndex, entries }: HistorySources, size: number): IssuerHistory {
  const readEntries = new Map<number, Promise<FoundEntry>>();
  const read = (index: number): Promise<FoundEntry> => readEntries.getOrInsertComputed(index, entries.read);

  /** Keys are short and may collide, so `isMatch` compares the full values. */
  async function* list(key: Uint8Array, isMatch: (entry: FoundEntry) => boolean): AsyncGenerator<FoundEntry> {
    for (let to = size; to > 0;) {
      const indexes = await digestIndex.lookUp(key, { from: 0, to, limit: pageLength });
      for (const index of indexes) {
        const entry = await read(index);
        if (isMatch(entry)) yield entry;
      }
      to = indexes[pageLength - 1] ?? 0;
    }
  }

  return {
    listByDigest: (issuer, digest) =>
      list(
        digestIndexKeyOf(digest, issuer),
        ({ statement }) => statement.issuer === issuer && equalBytes(statement.digest, digest),
      ),
    listBySubject: (issuer, subject) =>
      list(
        subjectIndexKeyOf(subject, issuer),
        ({ statement }) => statement.issuer === issuer && statement.subject === subject,
      ),
    async listEndings(issuer, targets) {
      const indexes = await Promise.all(targets.map((target) => entries.findRelated(target, issuer)));
      return Array.fromAsync(indexes.flat(), read);
    },
  };
}
