/** The codes of an audit's findings and limits, each with the parameters that its words name. */
import type {
  englishFields,
  englishFindings,
  englishItems,
  englishLimits,
  englishPhrases,
  englishValues,
} from "./en.ts";

type NamesIn<Template> = Template extends `${string}{${infer Name}}${infer Rest}` ? Name | NamesIn<Rest> : never;
type ParamsOf<Template> = { readonly [Name in NamesIn<Template>]: string | number };
type Params = Readonly<Record<string, string | number>>;
type Findings = typeof englishFindings;

/** What an audit has found, as a code with its parameters. A code without parameters has no `params`. */
export type CodedAuditFinding = {
  [Code in keyof Findings]: [NamesIn<Findings[Code]>] extends [never]
    ? { readonly code: Code }
    : { readonly code: Code; readonly params: ParamsOf<Findings[Code]> };
}[keyof Findings];

export type AuditLimitCode = keyof typeof englishLimits;
export type LimitParams<Code extends AuditLimitCode> = ParamsOf<(typeof englishLimits)[Code]>;

/** Something that an audit did not or cannot check. */
export interface AuditLimit {
  readonly code: AuditLimitCode;
  readonly params: Params;
  /** In English. */
  readonly message: string;
}

/** A part of a record that can differ from the log. */
export type AuditField = keyof typeof englishFields;

type Translated<Table> = { readonly [Key in keyof Table]: string };

export interface AuditWords {
  readonly findings: Translated<Findings>;
  readonly limits: Translated<typeof englishLimits>;
  readonly items: Translated<typeof englishItems>;
  readonly fields: Translated<typeof englishFields>;
  readonly values: Translated<typeof englishValues>;
  readonly phrases: Translated<typeof englishPhrases>;
}

/** Replaces each `{name}`. A value that itself has braces stays as it is. */
export function fillTemplate(template: string, params: Readonly<Record<string, unknown>> = {}): string {
  return template.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(params[name] ?? "?"));
}
