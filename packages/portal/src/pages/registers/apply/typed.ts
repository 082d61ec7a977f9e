/** Parses the codes and shares that users type. */
import type { Holder, Party, Share } from "@attestry/core/register";
import { parseCard } from "../naming/card.ts";
import type { HolderTyped, PersonTyped } from "./draft.ts";

/** The holders whose code and share are both valid. */
export function readHolders(
  typed: readonly HolderTyped[],
  partyOf = ({ code }: PersonTyped): Party | undefined => readParty(code),
): Holder[] {
  return typed.flatMap(({ person, share }) => {
    const [party, part] = [partyOf(person), readShare(share)];
    return party === undefined || part === undefined ? [] : [{ party, share: part }];
  });
}

/** The party that a person's field names; undefined if it names none. */
export function readParty(text: string): Party | undefined {
  return parseCard(text)?.party;
}

/** Parses a share such as "1/2", or "1" for the whole, and reduces it. Undefined if the text is not a share. */
export function readShare(text: string): Share | undefined {
  const [, above, below = "1"] = /^\s*(\d{1,15})\s*(?:\/\s*(\d{1,15})\s*)?$/.exec(text) ?? [];
  const [a, b] = [Number(above), Number(below)];
  return a >= 1 && a <= b ? reduce(a, b) : undefined;
}

/** Reduces a fraction to its lowest terms. */
function reduce(above: number, below: number): Share {
  const common = divisor(above, below);
  return [above / common, below / common];
}

function divisor(a: number, b: number): number {
  return b === 0 ? a : divisor(b, a % b);
}
