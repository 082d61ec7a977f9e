/** Choices that follow from a seed. */
import { hash } from "node:crypto";

export interface Dice {
  /** A whole number from 0 up to, and without, the bound. */
  below(bound: number): number;
  /** Undefined for an empty list. */
  pick<T>(items: readonly T[]): T | undefined;
}

export function createDice(seed: string): Dice {
  let count = 0;
  const below = (bound: number): number => hash("sha256", `${seed} ${count++}`, "buffer").readUInt32BE() % bound;
  return { below, pick: (items) => items[below(Math.max(items.length, 1))] };
}
