/** Words for the names in rule files. Registers may have rules of their own, so unknown names are shown unchanged. */
import type { terms } from "../../words/en/register-terms.ts";

export type Terms = typeof terms;

/** @param name as the rule file has it: "lift-stay" */
export function say(words: Readonly<Record<string, string>>, name: string): string {
  if (Object.hasOwn(words, name)) return words[name] as string;
  return name.charAt(0).toUpperCase() + name.slice(1).replaceAll("-", " ");
}

/** Why an application was refused: by its code in the reader's language, or else in the notary's own words. */
export function whyRefused(
  { refusals }: Terms,
  { reason = "", message }: { readonly reason?: string; readonly message: string },
): string {
  return Object.hasOwn(refusals, reason) ? refusals[reason as keyof typeof refusals] : message;
}

/** A register's name: in the reader's language if there is one, else as its rule file has it. */
export function titleOf(
  { registers }: Terms,
  { name, title }: { readonly name: string; readonly title: string },
): string {
  return Object.hasOwn(registers, name) ? say(registers, name) : title;
}
