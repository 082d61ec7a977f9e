/** What decides a record's standing in a register, and where a mapping says which column has each of those things. */
import { expiredState, otherImportedStates, type Profile } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { type ColumnSource, inForceMeaning, type Mapping, notImportedMeaning, sealedMeaning } from "./mapping.ts";

/** What a register calls the things that decide a record's standing. */
export interface StandingTerms {
  /** The states that a table may name without an explanation in the mapping. */
  readonly states: readonly string[];
  /** What the mapping may say that another text means. */
  readonly meanings: readonly string[];
  /** The field with a record's last day, if records expire. */
  readonly endField: string | undefined;
  /** The field that hides a record from the public, if the rules have one. */
  readonly confidentialField: string | undefined;
  /** The kinds of entries that have a priority, such as mortgages. */
  readonly rankedKinds: readonly string[];
  /** The fields of the register's rules and profile. */
  readonly fields: readonly string[];
}

export function standingTermsOf(rules: Rules, ruleFields: readonly string[], profile?: Profile): StandingTerms {
  const otherStates = [...otherImportedStates(rules), ...(rules.expires === undefined ? [] : [expiredState])];
  const landFields = rules.held.length > 0 ? ["address", "place"] : [];
  return {
    states: [...rules.states, ...otherStates],
    meanings: [
      inForceMeaning,
      ...(rules.visibility.confidentialBy ? [sealedMeaning] : []),
      ...otherStates,
      notImportedMeaning,
    ],
    endField: rules.expires,
    confidentialField: rules.visibility.confidentialBy,
    rankedKinds: Object.keys(rules.entries).filter((kind) => rules.entries[kind]?.ranked),
    fields: [...new Set([...ruleFields, ...Object.keys(profile?.fields ?? {}), ...landFields])],
  };
}

export type StandingPart = "state" | "end" | "seal" | "rank" | "parcel";

/** The parts that a mapping for this register must state. */
export function listStandingParts(
  { entry }: { readonly entry?: unknown },
  hasHolders: boolean,
  terms: StandingTerms,
): StandingPart[] {
  const applies: Record<StandingPart, boolean> = {
    state: true,
    end: terms.endField !== undefined,
    seal: terms.confidentialField !== undefined,
    rank: entry !== undefined && terms.rankedKinds.length > 0,
    parcel: hasHolders,
  };
  return (Object.keys(applies) as StandingPart[]).filter((part) => applies[part]);
}

/** The end date and the seal are fields of the record. Each other part is a member of the mapping. */
export function fieldOfPart(part: StandingPart, terms: StandingTerms): string | undefined {
  if (part === "end") return terms.endField;
  return part === "seal" ? terms.confidentialField : undefined;
}

export function sourceOfPart(mapping: Mapping, part: StandingPart, terms: StandingTerms): ColumnSource | undefined {
  return part === "end" || part === "seal" ? mapping.fields?.[fieldOfPart(part, terms) ?? ""] : mapping[part];
}
