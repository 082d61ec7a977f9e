/**
 * Checks the registers' rows against the log; no row is used without passing through here. An item is returned only if
 * it matches its fact in the log. A row is written after its entry, so a difference counts as a mismatch only if it
 * remains after the running writes have finished.
 */
import type { AttestryError } from "@attestry/core";
import type { Fact, OwnState, Proved } from "../../log/map/own-state.ts";
import type { ItemKind, ItemValues, RegisterStore } from "../store.ts";
import type { Blinding } from "./blinding.ts";
import { fits, type ItemId, isNothing, nameOf, type RegisterData, storedItem } from "./facts.ts";

/** An item as the log has it now. */
export interface ProvedItem<K extends ItemKind = ItemKind> {
  readonly fact: Fact;
  /** Undefined if it does not exist, or is an empty list. */
  readonly value: Proved<ItemValues[K]> | undefined;
}

/** All methods throw UNAVAILABLE_STORAGE, FATAL_CORRUPT. */
export interface Prover {
  readonly state: OwnState;
  /**
   * Returns the items in the order of the ids. An item that does not match the log is reported, and replaced by an
   * error.
   */
  check<K extends ItemKind>(
    kind: K,
    register: string,
    ids: readonly string[],
  ): Promise<(ProvedItem<K> | AttestryError)[]>;
  /**
   * Returns the items in the order of the ids.
   * @throws UNAVAILABLE_MISMATCH if one of them does not match the log
   */
  items<K extends ItemKind>(kind: K, register: string, ids: readonly string[]): Promise<ProvedItem<K>[]>;
  /**
   * The values of the items that exist and match the log, for searches and lists. The others are reported, and left
   * out.
   */
  fitting<K extends ItemKind>(kind: K, register: string, ids: readonly string[]): Promise<Proved<ItemValues[K]>[]>;
  facts(names: readonly string[]): Promise<Fact[]>;
  /**
   * Checks rows against what was read from the log earlier. If the check fails, repeats it after the running writes
   * have finished.
   * @param check resolves to undefined if the rows do not match
   */
  confirm<T>(item: RegisterData, check: () => Promise<T | undefined>): Promise<T>;
  /** Resolves when everything that is in the log by now has its rows. */
  settled(): Promise<void>;
  /** Reports a mismatch, and returns the error with which the request is refused. */
  refusal(item: RegisterData): AttestryError;
}

export interface ProverParts {
  readonly store: Pick<RegisterStore, "readItems">;
  readonly state: OwnState;
  readonly blinding: Pick<Blinding, "find">;
  readonly settled: Prover["settled"];
}

/**
 * The items that a transaction has read and written, by the facts' names. Its writes build on exactly these versions.
 */
export type ReadSet = Map<string, ProvedItem>;

/**
 * @param seen The read set of a transaction, during which no other notary writes. Without it, each read asks for the
 * newest head.
 */
export function createProver({ store, state, blinding, settled }: ProverParts, seen?: ReadSet): Prover {
  const { mismatches, refresh } = state.log;

  async function facts(names: readonly string[]): Promise<Fact[]> {
    if (names.length === 0) return [];
    if (seen === undefined) await refresh();
    const found = await blinding.find();
    return found?.read(names) ?? names.map((name) => ({ name, version: 0, value: undefined, index: undefined }));
  }

  function accept<K extends ItemKind>(item: ItemId<K>, fact: Fact, stored: ItemValues[K] | undefined): ProvedItem<K> {
    const proved = { fact, value: isNothing(fact) ? undefined : (stored as Proved<ItemValues[K]>) };
    seen?.set(fact.name, proved as ProvedItem);
    if (fact.version > 0) mismatches.clear(storedItem(item));
    return proved;
  }

  /**
   * Rechecks an item whose row did not match. It waits for running writes, and reads the row and then the fact. If they
   * still differ although the fact has no new version, the row was edited.
   */
  async function checkAgain<K extends ItemKind>(item: ItemId<K>, first: Fact): Promise<ProvedItem<K> | AttestryError> {
    for (let before = first; ; ) {
      await settled();
      const stored = (await store.readItems(item.kind, item.register, [item.id])).get(item.id);
      await refresh();
      const [fact = before] = await facts([before.name]);
      if (isNothing(fact) || fits(fact, stored)) return accept(item, fact, stored);
      if (fact.version === before.version) return mismatches.report(storedItem(item));
      before = fact;
    }
  }

  /** Rows that have no fact in the log are not read. */
  async function check<K extends ItemKind>(
    kind: K,
    register: string,
    ids: readonly string[],
  ): Promise<(ProvedItem<K> | AttestryError)[]> {
    const items = ids.map((id) => ({ kind, register, id }));
    const stated = await facts(items.map(nameOf));
    const existing = ids.filter((_, at) => !isNothing(stated[at] as Fact));
    const rows = await store.readItems(kind, register, existing);
    const checked: (ProvedItem<K> | AttestryError)[] = [];
    for (const [at, item] of items.entries()) {
      const [fact, stored] = [stated[at] as Fact, rows.get(item.id)];
      checked.push(fits(fact, stored) ? accept(item, fact, stored) : await checkAgain(item, fact));
    }
    return checked;
  }

  return {
    state,
    check,
    facts,
    settled,
    items: async (...query) =>
      (await check(...query)).map((one) => {
        if (one instanceof Error) throw one;
        return one;
      }),
    fitting: async (...query) =>
      (await check(...query)).flatMap((one) => (one instanceof Error || one.value === undefined ? [] : [one.value])),
    async confirm(item, attempt) {
      const found = (await attempt()) ?? (await settled().then(attempt));
      if (found === undefined) throw mismatches.report(storedItem(item));
      mismatches.clear(storedItem(item));
      return found;
    },
    refusal: (item) => mismatches.report(storedItem(item)),
  };
}
