/**
 * Made-up titles, each computed from its position. As in a real register, a few names and words are very
 * common, and most are rare.
 */
import { hash } from "node:crypto";
import type { OldRecord } from "@attestry/core/client";

const splitWords = (words: string): string[] => words.split(" ");
const commonSurnames = splitWords("Smith Johnson Williams Brown Jones Garcia Miller Davis Rodriguez Martinez");
const givenNames = splitWords(
  "James Mary Robert Patricia John Jennifer Michael Linda David Christian William Ana José Wei",
);
const syllables = splitWords(
  "an ber cal dor el fin gar hol is jan kel lor man nor os per ros sten tal ul ver win yar zel",
);
const streetKinds = splitWords("Lane Lane Street Street Road Avenue Court");

/** This owner holds one title in a hundred. */
const largeOwner = "City of Millbrook";
/** This surname is on one title in 50,000, and shares a prefix with the most common surname. */
const rareSurname = "Smiley";

/** A pseudo-random number below `limit`, the same in every run. */
function randomBelow(seed: string, limit: number): number {
  return Number.parseInt(hash("sha256", seed).slice(0, 8), 16) % limit;
}

const pick = (words: readonly string[], seed: string): string => words[randomBelow(seed, words.length)] ?? "";

function randomWord(seed: string, length: number): string {
  const word = Array.from({ length }, (_, index) => pick(syllables, `${seed} ${index}`)).join("");
  return word.charAt(0).toUpperCase() + word.slice(1);
}

/** One person in a hundred has each of the common surnames. */
const surnameOf = (seed: string): string => commonSurnames[randomBelow(seed, 100)] ?? randomWord(seed, 3);
const nameOf = (seed: string, surname = surnameOf(seed)): string => `${pick(givenNames, `given ${seed}`)} ${surname}`;

export interface Title extends OldRecord {
  readonly holders: readonly [{ readonly name: string; readonly share: readonly [1, 1] }];
  readonly parcels: readonly [{ readonly number: string; readonly area: number }];
  readonly fields: Readonly<Record<"address" | "outline", string>>;
}

export function titleOf(index: number): Title {
  const digits = String(index).padStart(8, "0");
  const person = nameOf(`holder ${index}`, index % 50_000 === 4321 ? rareSurname : undefined);
  const address = `${1 + randomBelow(`house ${index}`, 999)} ${randomWord(`street ${index >> 6}`, 2)} ${pick(streetKinds, `kind ${index >> 6}`)}`;
  return {
    number: `T${digits.slice(1)}`,
    holders: [{ name: index % 100 === 50 ? largeOwner : person, share: [1, 1] }],
    parcels: [{ number: digits.replace(/(..)(...)(...)/, "$1-$2-$3"), area: 500 }],
    fields: { address, outline: outlineOf(index) },
  };
}

/** Lots of about 25 by 33 m, a thousand in a row. */
function outlineOf(index: number): string {
  const corners = [
    [0, 0],
    [1, 0],
    [1, 1],
    [0, 1],
    [0, 0],
  ] as const;
  const column = index % 1000;
  const row = Math.floor(index / 1000);
  const ring = corners.map(([x, y]) => [(-750_000 + 3 * (column + x)) / 1e4, (400_000 + 3 * (row + y)) / 1e4]);
  return JSON.stringify({ type: "Polygon", coordinates: [ring] });
}
