/** Tells the redo of a wrong column or file, which changes most titles alike, from a change that picks out a few. */

import type { OldRecord } from "@attestry/core/client";
import { wordsOf } from "../../fields/search-words.ts";

/** How much each part of a title has changed. The parts are "holders", "parcels", and each kind of entry. */
export type RightChanges = ReadonlyMap<string, number>;

const [same, reworded, otherTerms, replaced] = [0, 1, 2, 3];

const maxAddedWords = 2;
/** How far the other titles may outnumber the changed ones early in an import, where some rows are right by chance. */
const maxShortfall = 2;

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

/** Pairs each old right with the closest new one. */
function gradeChange(before: readonly Right[], after: readonly Right[]): number {
  if (before.length !== after.length) return replaced;

  const unpaired = [...after];
  const grades = before.map((old) => {
    const candidates = unpaired.map((right) => gradeRight(old, right));
    const closest = Math.min(...candidates);
    unpaired.splice(candidates.indexOf(closest), 1);
    return closest;
  });
  return Math.max(...grades);
}

function gradeRight(before: Right, after: Right): number {
  const hasSameTerms = JSON.stringify(before.terms) === JSON.stringify(after.terms);
  return Math.max(gradeName(before.name, after.name), hasSameTerms ? same : otherTerms);
}

/** Case, punctuation, spaces between letters and the order of words do not count. A reworded name only gains or loses words. */
function gradeName(before = "", after = ""): number {
  const [shorter = [], longer = []] = [before, after].map(wordsOf).sort((a, b) => a.length - b.length);
  const unspaced = (words: string[]): string => words.join(" ").replace(/(?<=\p{L}) (?=\p{L})/gu, "");
  if (unspaced(shorter) === unspaced(longer) || String(shorter.toSorted()) === String(longer.toSorted())) return same;

  const isContained = shorter.length > 0 && shorter.every((word) => longer.includes(word));
  return isContained && longer.length - shorter.length <= maxAddedWords ? reworded : replaced;
}

/**
 * Whether most titles get other owners, or else each part's greatest change is made to most titles. Titles that were
 * imported later cannot outvote earlier ones, since anybody who imports can name the same source.
 * @param titles in the order of their import; undefined for a title that stays canceled
 */
export function changesTitlesAlike(titles: readonly (RightChanges | undefined)[]): boolean {
  function isCommon(part: string, grade: number): boolean {
    let lead = 0;
    for (const changes of titles) {
      lead += (changes?.get(part) ?? same) >= grade ? 1 : -1;
      if (lead < -maxShortfall) return false;
    }
    return lead > 0;
  }
  if (isCommon("holders", replaced)) return true;
  if (titles.includes(undefined)) return false;

  const greatest = new Map<string, number>();
  for (const [part, grade] of titles.flatMap((changes = new Map()) => [...changes]))
    greatest.set(part, Math.max(grade, greatest.get(part) ?? same));
  return greatest.entries().every(([part, grade]) => isCommon(part, grade));
}
