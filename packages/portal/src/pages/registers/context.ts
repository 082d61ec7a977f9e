/** What the parts of the registers' pages are given. */
import type { words as application } from "../../words/en/register-application.ts";
import type { words } from "../../words/en/registers.ts";
import type { People } from "./people.ts";
import type { Terms } from "./terms.ts";

export type RegisterWords = typeof words;
export type ApplicationWords = typeof application;

/** What it takes to speak of records: words for what rule files name, and who is who. */
export interface DisplayContext {
  readonly terms: Terms;
  readonly people: People;
}
