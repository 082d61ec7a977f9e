/** Collects the changes of items for the next entries of the log, each as the next version of its fact. */
import type { StatedFact } from "@attestry/core/map";
import type { Facts } from "../../log/map/own-state.ts";
import { hasOwnRows } from "../store/items.ts";
import type { ItemChange, ItemKind, ItemValues } from "../store.ts";
import { digestOf, type ItemId, nameOf } from "./facts.ts";
import type { ProvedItem, Prover, ReadSet } from "./prover.ts";

/** The changes of one entry. */
export interface Drafted {
  readonly changes: readonly ItemChange[];
  readonly facts: readonly StatedFact[];
}

export interface Draft {
  /** Reads the items that the transaction has not read yet. @throws as `Prover.items` */
  load(kind: ItemKind, register: string, ids: Iterable<string>): Promise<void>;
  /** A loaded item, with the changes so far. */
  get<K extends ItemKind>(item: ItemId<K>): ItemValues[K] | undefined;
  /** Changes a loaded item, unless it already has that value. */
  set<K extends ItemKind>(item: ItemId<K>, value: ItemValues[K]): void;
  /** Adds a fact that has no rows. */
  state(fact: Parameters<Facts["next"]>[0], value: Uint8Array): void;
  /** The changes since the last call. */
  take(): Drafted;
  /** Applies the changes to the transaction's read set, so that later writes build on them. Call it once they are logged. */
  commit(): void;
}

export function createDraft(prover: Prover, seen: ReadSet, facts: Facts): Draft {
  const changed: ReadSet = new Map();
  let drafted: { changes: ItemChange[]; facts: StatedFact[] } = { changes: [], facts: [] };

  function loaded<K extends ItemKind>(item: ItemId<K>): ProvedItem<K> {
    const found = changed.get(nameOf(item)) ?? seen.get(nameOf(item));
    if (found === undefined) throw new TypeError(`${nameOf(item)} is not loaded`);
    return found as ProvedItem<K>;
  }

  return {
    async load(kind, register, ids) {
      const unread = [...new Set(ids)].filter((id) => !seen.has(nameOf({ kind, register, id })));
      await prover.items(kind, register, unread);
    },
    get: (item) => loaded(item).value,
    set<K extends ItemKind>(item: ItemId<K>, value: ItemValues[K]) {
      const { fact } = loaded(item);
      const digest = digestOf(value);
      if (Buffer.compare(digest, fact.value ?? digestOf(undefined)) === 0) return;
      drafted.facts.push(facts.next(fact, digest));
      if (hasOwnRows(item)) drafted.changes.push({ ...item, value } as ItemChange);
      const next = { ...fact, version: fact.version + 1, value: digest };
      changed.set(fact.name, { fact: next, value } as ProvedItem);
    },
    state: (fact, value) => void drafted.facts.push(facts.next(fact, value)),
    take() {
      const taken = drafted;
      drafted = { changes: [], facts: [] };
      return taken;
    },
    commit() {
      for (const [name, item] of changed) seen.set(name, item);
    },
  };
}
