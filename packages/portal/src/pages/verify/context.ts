/** The context shared by all components of the page `verify`. */
import type { words as en } from "../../words/en/verify.ts";

export type VerifyWords = typeof en;
