/** Collects the changes of items for the next entries of the log, each as the next version of its fact. */
import type { StatedFact } from "@attestry/core/map";
import type { FactStore } from "../map/notary-state.ts";
import { digestOf, factNameOf, type ItemId } from "./item-facts.ts";
import type { ItemKind, ItemProver, ProvedItem, ReadSet } from "./item-prover.ts";

/** An item's next value. */
export type ItemValueChange<Values, K extends ItemKind<Values> = ItemKind<Values>> = {
  [EachKind in K]: ItemId<EachKind> & { readonly value: Values[EachKind] };
}[K];

/** The changes of one entry. */
export interface DraftedChanges<Values> {
  readonly changes: readonly ItemValueChange<Values>[];
  readonly facts: readonly StatedFact[];
}

export interface ItemDraft<Values> {
  /** Reads the items that the transaction has not read yet. @throws as `ItemProver.readItems` */
  load(kind: ItemKind<Values>, register: string, ids: Iterable<string>): Promise<void>;
  /** A loaded item, with the changes so far. */
  get<K extends ItemKind<Values>>(item: ItemId<K>): Values[K] | undefined;
  /** Changes a loaded item, unless it already has that value. @throws as `ItemStorage.checkFits` */
  set<K extends ItemKind<Values>>(item: ItemId<K>, value: Values[K]): void;
  /** Adds a fact that has no rows. */
  addFact(fact: Parameters<FactStore["nextVersion"]>[0], value: Uint8Array): void;
  /** The changes since the last call. */
  takeChanges(): DraftedChanges<Values>;
  /** Applies the changes to the transaction's read set, so that later writes build on them. Call it once they are logged. */
  commit(): void;
}

/** How a feature stores its items. */
export interface ItemStorage<Values> {
  /** Whether a change of the item must be stored with its entry. */
  hasOwnRows(item: ItemId<ItemKind<Values>>): boolean;
  /** @throws as `checkItemFits` */
  checkFits<K extends ItemKind<Values>>(item: ItemId<K>, value: Values[K], previousValue: Values[K] | undefined): void;
}

export function createDraft<Values>(
  prover: ItemProver<Values>,
  readSet: ReadSet,
  facts: FactStore,
  { hasOwnRows, checkFits }: ItemStorage<Values>,
): ItemDraft<Values> {
  const changedItems: ReadSet = new Map();
  let pending: { changes: ItemValueChange<Values>[]; facts: StatedFact[] } = { changes: [], facts: [] };

  function getLoaded<K extends ItemKind<Values>>(item: ItemId<K>): ProvedItem<Values[K]> {
    const found = changedItems.get(factNameOf(item)) ?? readSet.get(factNameOf(item));
    if (found === undefined) throw new TypeError(`${factNameOf(item)} is not loaded`);
    return found as ProvedItem<Values[K]>;
  }

  return {
    async load(kind, register, ids) {
      const unreadIds = [...new Set(ids)].filter((id) => !readSet.has(factNameOf({ kind, register, id })));
      await prover.readItems(kind, register, unreadIds);
    },
    get: (item) => getLoaded(item).value,
    set<K extends ItemKind<Values>>(item: ItemId<K>, value: Values[K]) {
      const { fact, value: previousValue } = getLoaded(item);
      const digest = digestOf(value);
      if (Buffer.compare(digest, fact.value ?? digestOf(undefined)) === 0) return;
      checkFits(item, value, previousValue);
      pending.facts.push(facts.nextVersion(fact, digest));
      if (hasOwnRows(item)) pending.changes.push({ ...item, value } as ItemValueChange<Values>);
      const next = { ...fact, version: fact.version + 1, value: digest };
      changedItems.set(fact.name, { fact: next, value } as ProvedItem);
    },
    addFact: (fact, value) => void pending.facts.push(facts.nextVersion(fact, value)),
    takeChanges() {
      const drained = pending;
      pending = { changes: [], facts: [] };
      return drained;
    },
    commit() {
      for (const [name, item] of changedItems) readSet.set(name, item);
    },
  };
}
