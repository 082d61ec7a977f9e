/** Declaring, reading, auditing and repairing stored state. */

export { auditCollections } from "../log/state/audit-collections.ts";
export {
  type Collection,
  type CollectionDeclaration,
  type CollectionSources,
  memoizeBySources,
  type RowExpectation,
  type TablesOf,
} from "../log/state/collection.ts";
export { createCollectionStore } from "../log/state/collection-store.ts";
export { isAsExpected } from "../log/state/compare-rows.ts";
export {
  createDerivedStore,
  type DerivedCollection,
  defineDerivedCollection,
  type RowChange,
  writesOf,
} from "../log/state/derived-collection.ts";
export {
  type DocumentDeclaration,
  type DocumentSources,
  defineDocumentCollections,
  isLogged,
} from "../log/state/document-collections.ts";
export {
  defineItemCollections,
  type ItemCollection,
  type ItemPage,
  type ItemSources,
  type ScannedCollections,
  unaccountedFinding,
  unproved,
  withItemScan,
  withRecheck,
} from "../log/state/item-collections.ts";
export {
  createDraft,
  type DraftedChanges,
  type ItemDraft,
  type ItemStorage,
  type ItemValueChange,
} from "../log/state/item-draft.ts";
export { digestOf, factNameOf, type ItemId, isEmptyFact, matchesFact } from "../log/state/item-facts.ts";
export {
  createItemProver,
  type ItemProver,
  type ProvedValues,
  type ReadScope,
  type ReadSet,
} from "../log/state/item-prover.ts";
export {
  checkItemFits,
  findByIds,
  type ItemDefinition,
  ownedTablesOf,
  readItems,
  writeItems,
} from "../log/state/items.ts";
export { createJournal, type JournalEntry, parseOwnStatement } from "../log/state/journal.ts";
export { openRepairTables, type RepairDeps, repairCollections } from "../log/state/repair-collections.ts";
export { createSealedStore, defineSealedCollection, type SealedCollection } from "../log/state/sealed-collection.ts";
export { createTablesOpener } from "../log/state/stored-rows.ts";
export { createWriteQueue, type WriteQueue, waitForOtherWriters } from "../log/state/write-queue.ts";
