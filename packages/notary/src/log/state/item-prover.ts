/**
 * Checked reading of items, many at a time. An item is returned only if it matches its fact in the log. A row is written
 * after its entry, so a difference counts as a mismatch only if it remains after the running writes have finished.
 */
import type { AttestryError } from "@attestry/core";
import type { Fact, FactStore, NotaryState, Proved } from "../map/notary-state.ts";
import type { StoredItem } from "../map/stored-item.ts";
import { factNameOf, type ItemId, isEmptyFact, matchesFact } from "./item-facts.ts";

/** The name of a kind of item. `Values` has the type of each kind's value. */
export type ItemKind<Values> = keyof Values & string;

/** An item as the log has it now. */
export interface ProvedItem<Value = unknown> {
  readonly fact: Fact;
  /** Undefined if it does not exist, or is an empty list. */
  readonly value: Proved<Value> | undefined;
}

/** All methods throw UNAVAILABLE_STORAGE, FATAL_CORRUPT. */
export interface ItemProver<Values> {
  readonly notaryState: NotaryState;
  /**
   * Returns the items in the order of the ids. An item that does not match the log is reported, and replaced by an
   * error.
   */
  checkItems<K extends ItemKind<Values>>(
    kind: K,
    register: string,
    ids: readonly string[],
  ): Promise<(ProvedItem<Values[K]> | AttestryError)[]>;
  /**
   * Returns the items in the order of the ids.
   * @throws UNAVAILABLE_MISMATCH if one of them does not match the log
   */
  readItems<K extends ItemKind<Values>>(
    kind: K,
    register: string,
    ids: readonly string[],
  ): Promise<ProvedItem<Values[K]>[]>;
  /**
   * The values of the items that exist and match the log, for searches and lists. The others are reported, and left
   * out.
   */
  readMatchingValues<K extends ItemKind<Values>>(
    kind: K,
    register: string,
    ids: readonly string[],
  ): Promise<Proved<Values[K]>[]>;
  readFacts(names: readonly string[]): Promise<Fact[]>;
  listVersionsAfter: FactStore["listVersionsAfter"];
  /**
   * Checks rows against what was read from the log earlier. If the check fails, repeats it after the running writes
   * have finished.
   * @param check resolves to undefined if the rows do not match
   */
  confirm<T>(item: Omit<StoredItem, "part">, check: () => Promise<T | undefined>): Promise<T>;
  /** Resolves when everything that is in the log by now has its rows. */
  waitForWrites(): Promise<void>;
  /** Reports a mismatch, and returns the error with which the request is refused. */
  reportMismatch(item: Omit<StoredItem, "part">): AttestryError;
}

export interface ItemProverDeps<Values> {
  readonly notaryState: NotaryState;
  readonly waitForWrites: () => Promise<void>;
  /** The stored values by id. */
  readStoredValues<K extends ItemKind<Values>>(
    kind: K,
    register: string,
    ids: readonly string[],
  ): Promise<Map<string, Values[K]>>;
  /** Undefined while the feature has no facts. */
  findFactStore(): Promise<FactStore | undefined>;
  /** The item's name in alarms. */
  toStoredItem(item: Omit<StoredItem, "part">): StoredItem;
}

/**
 * The items that a transaction has read and written, by the facts' names. Its writes build on exactly these versions.
 */
export type ReadSet = Map<string, ProvedItem>;

/**
 * The values that one request or transaction has proved, by the facts' names. One is used again, in place of its rows,
 * only while the log's newest fact vouches for it. It must not outlive the request, or edited rows would raise no alarm.
 */
export type ProvedValues = Map<string, ProvedItem>;

export interface ReadScope {
  /**
   * The read set of a transaction, during which no other notary writes. Without it, each read fetches the newest head.
   */
  readonly readSet?: ReadSet;
  /** Without it, each read proves its rows. */
  readonly provedValues?: ProvedValues;
}

export function createItemProver<Values>(
  deps: ItemProverDeps<Values>,
  { readSet, provedValues }: ReadScope = {},
): ItemProver<Values> {
  const { notaryState, waitForWrites, readStoredValues, toStoredItem } = deps;
  const { mismatches, refresh } = notaryState.log;

  async function readFacts(names: readonly string[]): Promise<Fact[]> {
    if (names.length === 0) return [];
    if (readSet === undefined) await refresh();
    const factReader = await deps.findFactStore();
    return factReader?.read(names) ?? names.map((name) => ({ name, version: 0, value: undefined, index: undefined }));
  }

  function accept<K extends ItemKind<Values>>(
    item: ItemId<K>,
    fact: Fact,
    stored: Values[K] | undefined,
  ): ProvedItem<Values[K]> {
    const proved = { fact, value: isEmptyFact(fact) ? undefined : (stored as Proved<Values[K]>) };
    readSet?.set(fact.name, proved as ProvedItem);
    if (proved.value !== undefined) provedValues?.set(fact.name, proved as ProvedItem);
    if (fact.version > 0) mismatches.clear(toStoredItem(item));
    return proved;
  }

  /** Unlike `accept`, it clears no mismatch: the rows were not read, and may have been edited since. */
  function findProved(fact: Fact): ProvedItem | undefined {
    const proved = provedValues?.get(fact.name);
    if (proved === undefined || proved.fact.index !== fact.index) return undefined;
    readSet?.set(fact.name, proved);
    return proved;
  }

  /**
   * Rechecks an item whose row did not match. It waits for running writes, and reads the row and then the fact. If they
   * still differ although the fact has no new version, the row was edited.
   */
  async function checkAgain<K extends ItemKind<Values>>(
    item: ItemId<K>,
    initialFact: Fact,
  ): Promise<ProvedItem<Values[K]> | AttestryError> {
    for (let previousFact = initialFact; ;) {
      await waitForWrites();
      const stored = (await readStoredValues(item.kind, item.register, [item.id])).get(item.id);
      await refresh();
      const [fact = previousFact] = await readFacts([previousFact.name]);
      if (isEmptyFact(fact) || matchesFact(fact, stored)) return accept(item, fact, stored);
      if (fact.version === previousFact.version) return mismatches.report(toStoredItem(item));
      previousFact = fact;
    }
  }

  /** Rows that have no fact in the log, or whose value is proved already, are not read. */
  async function checkItems<K extends ItemKind<Values>>(
    kind: K,
    register: string,
    ids: readonly string[],
  ): Promise<(ProvedItem<Values[K]> | AttestryError)[]> {
    if (ids.length === 0) return [];
    const items = ids.map((id) => ({ kind, register, id }));
    const statedFacts = await readFacts(items.map(factNameOf));
    const provedItems = statedFacts.map(findProved) as (ProvedItem<Values[K]> | undefined)[];
    const unprovedIds = ids.filter((_, index) => !provedItems[index] && !isEmptyFact(statedFacts[index] as Fact));
    const rows = unprovedIds.length === 0 ? undefined : await readStoredValues(kind, register, unprovedIds);
    const results: (ProvedItem<Values[K]> | AttestryError)[] = [];
    for (const [index, item] of items.entries()) {
      const fact = statedFacts[index] as Fact;
      const stored = rows?.get(item.id);
      results.push(
        provedItems[index] ?? (matchesFact(fact, stored) ? accept(item, fact, stored) : await checkAgain(item, fact)),
      );
    }
    return results;
  }

  return {
    notaryState,
    checkItems,
    readFacts,
    async listVersionsAfter(fact) {
      if (readSet === undefined) await refresh();
      return (await deps.findFactStore())?.listVersionsAfter(fact) ?? [];
    },
    waitForWrites,
    readItems: async (...query) =>
      (await checkItems(...query)).map((result) => {
        if (result instanceof Error) throw result;
        return result;
      }),
    readMatchingValues: async (...query) =>
      (await checkItems(...query)).flatMap((result) =>
        result instanceof Error || result.value === undefined ? [] : [result.value],
      ),
    async confirm(item, attempt) {
      const confirmed = (await attempt()) ?? (await waitForWrites().then(attempt));
      if (confirmed === undefined) throw mismatches.report(toStoredItem(item));
      mismatches.clear(toStoredItem(item));
      return confirmed;
    },
    reportMismatch: (item) => mismatches.report(toStoredItem(item)),
  };
}
