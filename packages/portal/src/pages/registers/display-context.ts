/** The context of the register pages' parts. */
import type { words as application } from "../../words/en/register-application.ts";
import type { words as correction } from "../../words/en/register-correction.ts";
import type { words as importing } from "../../words/en/register-import.ts";
import type { words } from "../../words/en/registers.ts";
import type { People } from "./people.ts";
import type { Terms } from "./terms.ts";

export type RegisterWords = typeof words;
export type CorrectionWords = typeof correction;
export type ImportWords = typeof importing;
export type ApplicationWords = typeof application;

/** The context for describing records: terms for the names in rule files, and the people involved. */
export interface DisplayContext {
  readonly terms: Terms;
  readonly people: People;
}
