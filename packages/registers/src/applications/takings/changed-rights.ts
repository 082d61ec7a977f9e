/** Tells the redo of a wrong column or file, which changes most titles alike, from a change that picks out a few. */

import type { OldRecord } from "@attestry/core/client";
import { wordsOf } from "../../fields/search-words.ts";

/** How much each part of a title has changed. The parts are "holders", "parcels", and each kind of entry. */
export type RightChanges = ReadonlyMap<string, number>;

const [same, reworded, replaced] = [0, 1, 2];

interface Right {
  readonly part: string;
  readonly name?: string | undefined;
  readonly terms?: unknown;
}

const listRights = ({ holders, parcels = [], entries = [] }: OldRecord): Right[] => [
  ...holders.map(({ name, key, share, joint }) => ({ part: "holders", name: key ?? name, terms: [share, !joint] })),
  ...parcels.map(({ number }) => ({ part: "parcels", name: number })),
  ...entries.map(({ kind, name, key, ...terms }, position) => ({
    part: kind,
    name: key ?? name,
    terms: [terms, terms.amount && position], // a debt's position is its rank
  })),
];

export function compareRights(before: OldRecord, after: OldRecord): RightChanges {
  const [oldRights, newRights] = [listRights(before), listRights(after)];
  const parts = new Set([...oldRights, ...newRights].map(({ part }) => part));
  const within = (rights: Right[], part: string): Right[] => rights.filter((right) => right.part === part);

  return new Map(parts.values().map((part) => [part, gradeChange(within(oldRights, part), within(newRights, part))]));
}

/** Case, punctuation and the order of a name's words do not count. A name that keeps one of its words is only reworded. */
function gradeChange(before: readonly Right[], after: readonly Right[]): number {
  const wordsIn = ({ name = "" }: Right): string[] => wordsOf(name).sort();
  const describe = (rights: readonly Right[]): string =>
    String(rights.map((right) => JSON.stringify([wordsIn(right), right.terms])).sort());
  if (describe(before) === describe(after)) return same;

  const newWords = new Set(after.flatMap(wordsIn));
  const keepsEverybody = before.every((right) => wordsIn(right).some((word) => newWords.has(word)));
  return keepsEverybody && before.length === after.length ? reworded : replaced;
}

/**
 * Whether most titles get other owners, or else each part's greatest change is made to most titles.
 * @param titles undefined for a title that stays canceled
 */
export function changesTitlesAlike(titles: readonly (RightChanges | undefined)[]): boolean {
  const isCommon = (part: string, grade: number): boolean =>
    2 * titles.filter((changes) => (changes?.get(part) ?? same) >= grade).length > titles.length;
  if (isCommon("holders", replaced)) return true;
  if (titles.includes(undefined)) return false;

  const greatest = new Map<string, number>();
  for (const [part, grade] of titles.flatMap((changes = new Map()) => [...changes]))
    greatest.set(part, Math.max(grade, greatest.get(part) ?? same));
  return greatest.entries().every(([part, grade]) => isCommon(part, grade));
}
