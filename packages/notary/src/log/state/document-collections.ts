/**
 * Collections of documents: each row has the bytes whose hash is one of the notary's events, and that event's entry. Its
 * other columns follow from those two.
 */

import { equalBytes, type Statement, sha256 } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { differingColumns } from "@attestry/platform/internal/sql";
import type { NotaryState } from "../map/notary-state.ts";
import { type Collection, type CollectionDeclaration, type CollectionSources, memoizeBySources } from "./collection.ts";
import { findRows, findTablesWith, rowKeyOf } from "./stored-rows.ts";

interface DocumentRow {
  readonly entry: number;
}

export interface DocumentDeclaration<Row extends DocumentRow> extends Omit<CollectionDeclaration<Row>, "describeRow"> {
  readonly contentType: string;
  /** What the documents are called: "step". */
  readonly noun: string;
  /** Whatever the row has in place of the bytes, if it was edited. */
  bodyOf(row: Row): unknown;
  toRow(body: Uint8Array, entry: number): Row;
}

export interface DocumentSources extends CollectionSources {
  /** Whether bytes with this hash wait for their row, as while the notary writes, or after a crash. */
  isPending(digest: Uint8Array): Promise<boolean>;
}

/** The statement of that entry, if it is the notary's event of that type. @throws FATAL_CORRUPT if it is damaged */
async function findEvent(
  notaryState: NotaryState,
  index: unknown,
  contentType: string,
): Promise<Statement | undefined> {
  if (typeof index !== "number" || !Number.isInteger(index)) return undefined;
  const entry = await notaryState.log.readEntry(index).catch(fallbackIf(hasCode("MALFORMED_REQUEST"), undefined));
  return entry?.statement.contentType === contentType && (await notaryState.isValidEvent(entry))
    ? entry.statement
    : undefined;
}

/** Checked reading of a document: whether that entry is the notary's event about these bytes. @throws as `findEvent` */
export async function isLogged(
  notaryState: NotaryState,
  index: number,
  contentType: string,
  bytes: Uint8Array,
): Promise<boolean> {
  const event = await findEvent(notaryState, index, contentType);
  return event !== undefined && bytes instanceof Uint8Array && equalBytes(event.digest, sha256(bytes));
}

/** Makes the collections together, since one pass over the log finds the missing documents of all. */
export function defineDocumentCollections(
  declarations: readonly DocumentDeclaration<DocumentRow>[],
): Collection<DocumentRow, DocumentSources>[] {
  const findCandidateEntries = memoizeBySources(async ({ notaryState }: CollectionSources) => {
    const indexesByType = new Map(declarations.map(({ contentType }) => [contentType, [] as number[]]));
    for await (const { from, entries } of notaryState.log.scan(0))
      for (const [offset, entry] of entries.entries()) {
        const bytes = Buffer.from(entry.buffer, entry.byteOffset, entry.length);
        for (const [contentType, indexes] of indexesByType)
          if (bytes.includes(contentType)) indexes.push(from + offset);
      }
    return indexesByType;
  });
  return declarations.map((declaration) => collectionOf(declaration, findCandidateEntries));
}

function collectionOf(
  declaration: DocumentDeclaration<DocumentRow>,
  findCandidateEntries: (sources: CollectionSources) => Promise<ReadonlyMap<string, readonly number[]>>,
): Collection<DocumentRow, DocumentSources> {
  const { contentType, noun } = declaration;
  const namedDeclaration = {
    ...declaration,
    describeRow: ({ entry }: Partial<DocumentRow>) => `the ${noun} of entry ${entry}`,
  };
  const matchedEntries = memoizeBySources((_: CollectionSources) => new Set<number>());

  /**
   * Returns the event at that index, or `damaged` if the entry cannot be read. The log's own audit reports such an
   * entry.
   */
  const eventAt = (index: unknown, { notaryState }: CollectionSources): Promise<Statement | "damaged" | undefined> =>
    findEvent(notaryState, index, contentType).catch(fallbackIf(hasCode("FATAL_CORRUPT"), "damaged" as const));

  function buildRowFromCopies(
    copies: readonly object[],
    entry: number,
    { digest }: Statement,
  ): DocumentRow | undefined {
    const bodies = copies.map((copy) => declaration.bodyOf(copy as DocumentRow));
    const body = bodies.find((candidate) => candidate instanceof Uint8Array && equalBytes(sha256(candidate), digest));
    return body === undefined ? undefined : declaration.toRow(body as Uint8Array, entry);
  }

  async function findRow(
    entry: number,
    event: Statement,
    sources: CollectionSources,
  ): Promise<DocumentRow | undefined> {
    const copies: object[] = [];
    for (const tables of [sources.tablesOf, sources.backupTablesOf])
      copies.push(
        ...(await findRows(await findTablesWith(tables, declaration), { ...declaration, key: ["entry"] }, { entry })),
      );
    return buildRowFromCopies(copies, entry, event);
  }

  return {
    ...namedDeclaration,
    trust: "logged",
    locationOf: ({ entry }) => ({ entry: Number(entry) }),
    async precheck(rows, sources) {
      const results: boolean[] = [];
      for (const stored of rows) {
        const event = await eventAt(stored.entry, sources);
        const row = typeof event === "object" ? buildRowFromCopies([stored], stored.entry, event) : undefined;
        results.push(row !== undefined && differingColumns(stored, row).length === 0);
        if (results.at(-1)) matchedEntries(sources).add(stored.entry);
      }
      return results;
    },
    async *requiredRows(sources) {
      for (const entry of (await findCandidateEntries(sources)).get(contentType) ?? []) {
        const event = matchedEntries(sources).has(entry) ? undefined : await eventAt(entry, sources);
        if (typeof event === "object") yield (await findRow(entry, event, sources)) ?? { entry };
      }
    },
    async getExpectation(target, { stored, backup }, sources) {
      let mayBeNeeded = true; // until it is known which entry the row's bytes belong to
      // If the row's `entry` column was edited, the backup still has the right value.
      for (const entry of [target.entry, backup?.entry].filter((candidate) => candidate !== undefined)) {
        const event = await eventAt(entry, sources);
        if (event === "damaged") return { status: "any" };
        if (event === undefined) continue;
        const { subject } = event;
        const row = await findRow(entry, event, sources);
        const identity = { name: `the ${noun} of entry ${entry} (${subject})`, at: { subject } };
        if (row === undefined) {
          if (stored === undefined && (await sources.isPending(event.digest))) return { status: "any" };
          const finding = stored && ({ problem: "changed", description: "does not have the hash in the log" } as const);
          const missingData = `entry ${entry} of the log, about ${subject} (Its ${noun} is missing.)`;
          return { status: "lost", ...identity, finding, missingData };
        }
        if (differingColumns(row, rowKeyOf(declaration, target)).length === 0)
          return { status: "present", row, ...identity };
        mayBeNeeded = false;
      }
      return { status: "absent", mayBeNeeded };
    },
  };
}
