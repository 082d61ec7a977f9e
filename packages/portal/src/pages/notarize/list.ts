/**
 * The items, in the order of their arrival. Subscribers are notified only a few times a second, even for hundreds of
 * files.
 */
import { setOpenFiles } from "../../work.ts";
import type { Item, SendBlocker } from "./item.ts";
import { type ItemStatus, itemStatus } from "./item-status.ts";

/** The contents of the list. */
export interface ListState {
  /** Oldest first. */
  readonly items: readonly Item[];
  readonly trouble?: SendBlocker | undefined;
  /** Names of the most recently dropped files that were already in the list. */
  readonly listed: readonly string[];
}

export interface List {
  /** Initializes the list, including items from earlier visits. */
  begin(entries: readonly Item[]): void;
  /** Adds or updates an item; undefined removes it. */
  show(id: number, item: Item | undefined): void;
  setTrouble(trouble: SendBlocker | undefined): void;
  setListed(names: readonly string[]): void;
  readonly items: readonly Item[];
  /** Removes the items that have one of these statuses, and returns them. */
  take(...statuses: readonly ItemStatus[]): Item[];
  /** Calls back with the state, now and after each change. @returns a function that unsubscribes */
  watch(listen: (state: ListState) => void): () => void;
  close(): void;
}

export function createList(): List {
  let items = new Map<number, Item>();
  let trouble: SendBlocker | undefined;
  let listed: readonly string[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  let closed = false;
  const listeners = new Set<(state: ListState) => void>();
  const state = (): ListState => ({ items: [...items.values()], trouble, listed });
  const tell = (): void => {
    clearTimeout(timer);
    timer = undefined;
    const now = state();
    setOpenFiles(now.items.filter((item) => itemStatus(item) === "under way").length);
    for (const listen of listeners) listen(now);
  };
  const tellSoon = (): void => {
    if (!closed) timer ??= setTimeout(tell, 100);
  };
  return {
    begin(entries) {
      items = new Map([...entries.map((entry) => [entry.id, entry] as const), ...items]);
      tellSoon();
    },
    show(id, item) {
      if (item === undefined) items.delete(id);
      else items.set(id, item);
      tellSoon();
    },
    setTrouble(now) {
      trouble = now;
      tellSoon();
    },
    setListed(names) {
      listed = names;
      tellSoon();
    },
    get items() {
      return [...items.values()];
    },
    take(...statuses) {
      const taken = [...items.values()].filter((item) => statuses.includes(itemStatus(item)));
      for (const { id } of taken) items.delete(id);
      tell();
      return taken;
    },
    watch(listen) {
      listeners.add(listen);
      listen(state());
      return () => void listeners.delete(listen);
    },
    close() {
      closed = true;
      clearTimeout(timer);
      setOpenFiles(0);
    },
  };
}
