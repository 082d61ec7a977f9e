/** Words for the names in rule files. Registers may have rules of their own, so unknown names are shown unchanged. */
import type { terms } from "../../words/en/register-terms.ts";

export type Terms = typeof terms;

/** The display text for a name from a rule file, such as "lift-stay". */
export function say(words: Readonly<Record<string, string>>, name: string): string {
  if (Object.hasOwn(words, name)) return words[name] as string;
  return name.charAt(0).toUpperCase() + name.slice(1).replaceAll("-", " ");
}

/** Why an application was refused: the translation of the refusal's code, or else the notary's own message. */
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

interface RegisterWording {
  readonly terms: Terms;
  /** Texts that replace the default ones on the pages of one register, keyed by the register's name. */
  readonly byRegister?: Readonly<Record<string, object>>;
}

/** A page's texts with that register's replacements applied, so that a birth is not described like a sale. */
export function inRegister<Words extends RegisterWording>(words: Words, register: string): Words {
  const own = (all: Readonly<Record<string, object>> = {}): object =>
    (Object.hasOwn(all, register) && all[register]) || {};
  return overlay(words, { ...own(words.byRegister), terms: own(words.terms.byRegister) });
}

function overlay<T extends object>(usual: T, own: object): T {
  const members = Object.entries(own).map(([name, value]: [string, unknown]) => {
    const isTable = typeof value === "object" && value !== null;
    return [name, isTable ? overlay((usual as Record<string, object>)[name] ?? {}, value) : value];
  });
  return { ...usual, ...Object.fromEntries(members) };
}

/** A field's value, translated if it is one of the choices in the shipped rules. */
export function sayValue({ choices }: Terms, value: string | undefined): string | undefined {
  return value !== undefined && Object.hasOwn(choices, value) ? say(choices, value) : value;
}
