/** Words for the names in rule files. They come from each register's profile; a name that it lacks is shown as it is. */

import type { AttestryError } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import {
  canceledState,
  correctionNameOf,
  correctionReasonField,
  isCanceledRecord,
  type LocalizedText,
  localize,
  type Profile,
  type ProfileTerm,
  parseStepName,
  profileLabelOf,
} from "@attestry/core/internal/register";
import { currentLanguage } from "../../language.ts";
import type { Route } from "../../page-props.ts";
import { formatIsoDate } from "../../parts/time.tsx";
import { loadProfiles, profileOf } from "../../profiles.ts";
import type { terms } from "../../words/en/register-terms.ts";
import { readRoute } from "./register-hrefs.ts";

export type Terms = typeof terms;

/** The display text for a name from a rule file, such as "lift-stay". */
export function formatTerm(labels: Readonly<Record<string, string>>, name: string): string {
  if (Object.hasOwn(labels, name)) return labels[name] as string;
  if (name === correctionReasonField) return profileLabelOf(undefined, "fields", name, currentLanguage());
  if (["feed", "correction"].includes(parseStepName(name).origin))
    return profileLabelOf(undefined, "steps", name, currentLanguage());
  return name.charAt(0).toUpperCase() + name.slice(1).replaceAll("-", " ");
}

/** Why an application was refused: the translation of the refusal's code, or else the notary's own message. */
export function describeRefusal(
  { refusals }: Terms,
  { reason = "", message }: { readonly reason?: string; readonly message: string },
): string {
  return Object.hasOwn(refusals, reason) ? refusals[reason as keyof typeof refusals] : message;
}

/** A profile's text in the reader's language. */
export const localizeText = (text: LocalizedText | undefined): string | undefined => localize(text, currentLanguage());

/** The register's own words for why it has refused the dates, or for its question about them. */
export function comparisonTextOf(error: AttestryError | undefined): string | undefined {
  return error?.data["comparisons"] === undefined ? undefined : localizeText(error.data["text"] as LocalizedText);
}

/** A register's name: as its profile has it, or else its rule file. */
export function registerTitleOf({ name, title }: { readonly name: string; readonly title: string }): string {
  return localizeText(profileOf(name)?.title) ?? title;
}

/** The words of a page whose address names a register. */
export async function loadWords<Words extends object>(words: Words, route: Route): Promise<Words> {
  const [profile] = await loadProfiles([readRoute(route).register]);
  return withProfile(words, profile);
}

/** A page's texts with that register's words, so that a birth is not described like a sale. */
export function withRegisterTerms<Words extends { readonly terms: Terms }>(words: Words, register: string): Words {
  return withProfile(words, profileOf(register));
}

export function withProfile<Words extends object>(words: Words, profile: Profile | undefined): Words {
  if (profile === undefined) return words;
  const localizeAll = (texts: Readonly<Record<string, LocalizedText | undefined>>): object =>
    Object.fromEntries(Object.entries(texts).flatMap(([name, text]) => (text ? [[name, localizeText(text)]] : [])));
  const localizeGroup = (group: Readonly<Record<string, ProfileTerm>>, member: keyof ProfileTerm = "label"): object =>
    localizeAll(Object.fromEntries(Object.entries(group).map(([name, term]) => [name, term[member]])));
  const { texts, parts, steps, states, entries, offices, fields } = profile;
  const profileTerms: { readonly [Name in keyof Terms]?: object } = {
    steps: localizeGroup(steps),
    stepDescriptions: localizeGroup(steps, "hint"),
    states: localizeGroup(states),
    entries: localizeGroup(entries),
    officeLabels: localizeGroup(offices),
    fields: localizeGroup(fields),
    choices: localizeAll(Object.assign({}, ...Object.values(fields).map(({ choices }) => choices))),
    partyRoles: localizeAll({ owner: texts["holder"], newOwner: texts["new-holder"] }),
  };
  const withTerms = overlay(words, { terms: profileTerms });
  const applicationWords = {
    apply: localizeAll({
      parties: texts["parties"],
      officials: texts["officials"],
      drop: texts["drop"],
      documents: texts["documents"],
      optionalDocuments: texts["optional-documents"],
      particulars: parts["fields"]?.label,
    }),
    progress: localizeAll({ registered: texts["registered"], registeredText: texts["registered-text"] }),
    declarant: localizeAll({ notified: texts["reported"], notifiedHint: texts["reported-hint"] }),
  };
  return {
    ...overlay(withTerms, "declarant" in words ? applicationWords : {}),
    terms: { ...(withTerms as { readonly terms?: Terms }).terms, profile },
  };
}

/** The step that the office takes next for a record in this state; undefined if the record waits for nothing. */
export function nextStepOf(register: string, state: string): string | undefined {
  return profileOf(register)?.states[state]?.next;
}

/** Whether some of the register's records wait for the office's next step. */
export function hasNextSteps(register: string): boolean {
  return Object.values(profileOf(register)?.states ?? {}).some(({ next }) => next !== undefined);
}

function overlay<T extends object>(base: T, overrides: object): T {
  const members = Object.entries(overrides).map(([name, value]: [string, unknown]) => {
    const isTable = typeof value === "object" && value !== null;
    return [name, isTable ? overlay((base as Record<string, object>)[name] ?? {}, value) : value];
  });
  return { ...base, ...Object.fromEntries(members) };
}

/** A field's value in the reader's language, if it is one of the register's choices, a day or a time. */
export function formatFieldValue({ choices }: Terms, value: string | undefined): string | undefined {
  if (value === undefined) return undefined;
  if (Object.hasOwn(choices, value)) return formatTerm(choices, value);
  // "2026-02" may be a record's number.
  return (value.length >= 10 && formatIsoDate(value, currentLanguage())) || value;
}

/** The state that a page names. Nobody knows whether a record under review holds, so its own state is not named. */
export function formatRecordState(
  terms: Pick<Terms, "states" | "underReview">,
  {
    state,
    isUnderReview,
    steps = [],
  }: {
    readonly state: string;
    readonly isUnderReview?: boolean | undefined;
    readonly steps?: RegisterRecord["steps"];
  },
): string {
  if (isCanceledRecord(steps)) return formatTerm({}, correctionNameOf(canceledState));
  return isUnderReview ? terms.underReview : formatTerm(terms.states, state);
}
