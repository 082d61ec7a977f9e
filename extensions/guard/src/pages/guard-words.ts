/** The type of the dictionary of the page `guards`. */
import type { words as en } from "../words/en/guards.ts";

export type GuardWords = typeof en;
