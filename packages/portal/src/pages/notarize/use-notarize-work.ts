/** Connects the page to the tab's work, and keeps the displayed list up to date. */
import { useLayoutEffect, useState } from "preact/hooks";
import type { ItemListState } from "./item-list.ts";
import { getOrStartWork, type NotarizeWork, type NotarizeWorkContext } from "./notarize-work.ts";

export interface NotarizeWorkView
  extends ItemListState,
    Pick<
      NotarizeWork,
      "vault" | "add" | "decideDuplicates" | "answerRefusals" | "clearFinished" | "discardUnfinished"
    > {}

export function useNotarizeWork(context: NotarizeWorkContext): NotarizeWorkView {
  const work = getOrStartWork(context); // obtained while rendering, so that it exists as soon as a file can be dropped
  const [state, setState] = useState<ItemListState>({ items: [], duplicateNames: [] });
  useLayoutEffect(() => work.subscribe(setState), [work]);
  return {
    ...state,
    vault: work.vault,
    add: work.add,
    decideDuplicates: work.decideDuplicates,
    answerRefusals: work.answerRefusals,
    clearFinished: work.clearFinished,
    discardUnfinished: work.discardUnfinished,
  };
}
