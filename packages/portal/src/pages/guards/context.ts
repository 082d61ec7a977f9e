/** The context shared by all components of the page `guards`. */
import { useShell } from "../../shell.ts";
import type { words as en } from "../../words/en/guards.ts";

export type GuardWords = typeof en;

export function useNumber(): (value: number) => string {
  const { language } = useShell();
  return (value) => value.toLocaleString(language);
}
