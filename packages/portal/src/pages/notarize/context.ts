/** The context shared by all components of the page `notarize`. */
import type { words as en } from "../../words/en/notarize.ts";

export type NotarizeWords = typeof en;
