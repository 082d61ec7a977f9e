/** The words of the page of fees and withholding. */
import type { words } from "../../../../words/en/counter-terms.ts";

export type TermsWords = typeof words;
