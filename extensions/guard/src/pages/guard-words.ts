/** The type of the dictionary of the page `guards`. */
import type { GuardState } from "@attestry/core/client";
import type { words as en } from "../words/en/guards.ts";

export type GuardWords = typeof en;

export interface GuardProps {
  readonly words: GuardWords;
  readonly guard: GuardState;
}
