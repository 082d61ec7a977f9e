/**
 * An imported record can vanish only from exports that have covered it. No step says that they have, so each night
 * keeps the numbers of the records that it has found in the target, and that were not followed before.
 */
import type { StoredNight } from "../store/feed-store.ts";
import { createRemoval, type NightContext } from "./night-context.ts";

/** Returns the night's `foundPages`. */
export async function saveFound(context: NightContext, night: string): Promise<number | undefined> {
  const { definition, target, store, scratch } = context;
  if (definition.mapping.scope !== "full" || target.listImportedNumbers === undefined) return undefined;
  let page = 0;
  for (const numbers of scratch.readPages<string>("found")) await store.putListPage(`found ${night}`, page++, numbers);
  return page;
}

/** For a night without a cache. If a list is lost, every imported record is followed, so that deleting it hides nothing. */
export async function followFound(context: NightContext, nights: readonly StoredNight[]): Promise<void> {
  const { target, store, scratch } = context;
  for (const { id, foundPages = 0 } of nights)
    for (let page = 0; page < foundPages; page++) {
      const numbers = await store.readListPage<string>(`found ${id}`, page);
      if (numbers === undefined) {
        for await (const number of target.listImportedNumbers?.() ?? []) scratch.follow(number, "");
        return;
      }
      const comparisons = await target.compare(numbers.map((number) => createRemoval(context, number).item));
      for (const [index, number] of numbers.entries())
        if (comparisons[index]?.kind === "different") scratch.follow(number, "");
    }
}
