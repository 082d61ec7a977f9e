/**
 * The rest of the vault reads the catalogue's rows only through this module. An object is returned only if its row
 * matches its events in the log; otherwise that object alone is refused with UNAVAILABLE_MISMATCH.
 */
import { type AttestryError, equalBytes, parseCustodyEvent, sha256 } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { createCollectionStore } from "@attestry/notary/internal/collections";
import type { Proved } from "@attestry/notary/internal/map";
import type { Tables } from "@attestry/platform/internal/db";
import { countRows } from "@attestry/platform/internal/sql";
import type { Catalogue, ObjectQuery, StoredObject } from "../catalogue/catalogue.ts";
import { parseObjectRow, toObjectRow } from "../catalogue/catalogue-rows.ts";
import type { CustodyRecord } from "../custody-record.ts";
import { findStatedIndexes } from "./custody-facts.ts";
import { type CustodyHistories, createCustodyHistories, createEventFinder } from "./custody-history.ts";
import { type DerivedVaultState, deriveVaultState, type VaultSources } from "./derived-state.ts";
import { objectCollection as objectRows } from "./object-collection.ts";

export type ProvedObject = Proved<StoredObject>;

/** The catalogue as the rest of the vault sees it: without the methods that return unchecked objects. */
export type CatalogueWriter = Omit<
  Catalogue,
  "tables" | "readObject" | "findObjects" | "listObjects" | "scanEvents" | "readUpload"
>;

export interface ProvedObjectPage {
  /** Newest first. */
  readonly objects: readonly ProvedObject[];
  /** The errors for the rows that were left out of the page. */
  readonly refusals: readonly AttestryError[];
  /** `beforeStoredIndex` for the next page, if there may be one. */
  readonly next: number | undefined;
}

export interface ObjectReader extends Pick<DerivedVaultState, "mayBePending"> {
  readonly histories: CustodyHistories;
  /** Undefined when there is none. An event counts once it is in the log, also if it is not in the row yet. */
  readObject(id: string): Promise<ProvedObject | undefined>;
  find(query: ObjectQuery): Promise<ProvedObjectPage>;
  /** The first object that was stored, according to a row that is not checked. */
  suggestOldest(): Promise<Pick<StoredObject, "id" | "storedIndex"> | undefined>;
  /** It counts rows, so it only suggests that something was erased. */
  countErased(): Promise<number>;
  /** The object's events, oldest first. @param firstSequence the events before it are left out */
  readEvents(object: ProvedObject, firstSequence?: number): Promise<CustodyRecord[]>;
  /** Whether the ciphertext under that id belongs to an object that is not erased. */
  isCiphertextInUse(storageId: string): Promise<boolean>;
  /** Reports an object whose stored data does not match the log, and returns the error to refuse it with. */
  reportMismatch(id: string, kind?: "content" | "label" | "upload"): AttestryError;
  /** As `Vault.isDamaged`. */
  isDamaged(id: string): boolean;
}

export interface ObjectReaderDeps {
  readonly catalogue: Catalogue;
  readonly issuer: Pick<NotaryIssuer, "notaryState" | "isSealed">;
}

export function createObjectReader({ catalogue, issuer }: ObjectReaderDeps): ObjectReader {
  const histories = createCustodyHistories(issuer, createEventFinder(catalogue));
  const reportMismatch: ObjectReader["reportMismatch"] = (id, part) =>
    issuer.notaryState.log.mismatches.report({ part: "vault", kind: part ?? "object", id });
  const subjectAt = async (index: number): Promise<string> =>
    (await issuer.notaryState.log.readEntry(index)).statement.subject;

  const sources: VaultSources = {
    liveState: { catalogue, histories },
    tablesOf: async <DB>() => catalogue.tables as unknown as Tables<DB>,
    hasValidSeal: issuer.isSealed,
    get notaryState() {
      return issuer.notaryState;
    },
  };
  const store = createCollectionStore(objectRows, sources);

  async function readObject(id: string): Promise<ProvedObject | undefined> {
    const row = await store.read({ id });
    return row && (parseObjectRow(row) as ProvedObject);
  }

  return {
    histories,
    readObject,
    reportMismatch,
    isDamaged: (id) => issuer.notaryState.log.mismatches.has({ part: "vault", kind: "content", id }),
    async suggestOldest() {
      const [row] = await catalogue.scanEvents(-1, 1);
      return row && { id: row.objectId, storedIndex: row.entryIndex };
    },
    countErased: () => countRows(catalogue.tables, "vault_object", { state: "erased" }),
    mayBePending: async (event) => (await deriveVaultState(sources)).mayBePending(event),

    async find(query) {
      const rows = await catalogue.findObjects(query);
      const objects: ProvedObject[] = [];
      const refusals: AttestryError[] = [];
      for (const storedObject of rows) {
        const { row, refusal } = await store.check(toObjectRow(storedObject));
        const provedObject = row && (parseObjectRow(row) as ProvedObject);
        if (refusal !== undefined) refusals.push(refusal);
        else if (provedObject !== undefined && matchesQuery(provedObject, query)) objects.push(provedObject);
      }
      return { objects, refusals, next: rows.length < query.limit ? undefined : rows.at(-1)?.storedIndex };
    },

    async readEvents({ id, subject, events: eventCount }, firstSequence = 0) {
      const entries = (await histories.readObject(subject, id))?.entryIndexes.slice(0, eventCount) ?? [];
      const rows = new Map((await catalogue.readEvents(id)).map(({ sequence, event }) => [sequence, event]));
      const records: CustodyRecord[] = [];
      for (const [sequence, entryIndex] of entries.entries()) {
        if (sequence < firstSequence) continue;
        const bytes = rows.get(sequence);
        const { statement } = await issuer.notaryState.log.readEntry(entryIndex);
        if (bytes === undefined || !equalBytes(sha256(bytes), statement.digest)) throw reportMismatch(id);
        records.push({ event: parseCustodyEvent(bytes), bytes, entryIndex });
      }
      return records;
    },

    async isCiphertextInUse(storageId) {
      await issuer.notaryState.log.refresh();
      const statedIndexes = await findStatedIndexes(issuer.notaryState, storageId);
      if (statedIndexes.storage === undefined)
        return statedIndexes.object === undefined && (await readObject(storageId))?.state === "whole";
      const objects = [...(await histories.readComplete(await subjectAt(statedIndexes.storage))).values()];
      return objects.some(({ facts }) => facts.storedIndex === statedIndexes.storage && facts.state === "whole");
    },
  };
}

/** Checks the object against the query, since a database index may have been tampered with too. */
export function matchesQuery(object: StoredObject, { contentHash, subject, recordClass, state }: ObjectQuery): boolean {
  return (
    equalBytes(contentHash ?? object.contentHash, object.contentHash) &&
    (subject ?? object.subject) === object.subject &&
    (recordClass ?? object.recordClass) === object.recordClass &&
    (state ?? object.state) === object.state
  );
}
