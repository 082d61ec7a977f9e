/** What a mapping of columns can fill: a register, or the vault's cases. It says what a column can mean there. */

import type { FeedSettings } from "@attestry/core/client";
import {
  choiceLabel,
  counterFields,
  hasCounter,
  listProfileFields,
  otherImportedStates,
  type Profile,
  type Publication,
  profileLabelOf,
  publicationOf,
  removedState,
  withoutProofsOnly,
} from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { type Meaning, notSealed } from "@attestry/intake/feed";
import { currentLanguage } from "../../../language.ts";
import { formatIsoDate } from "../../../parts/time.tsx";
import type { mappingWords } from "../../../words/en/register-mapping.ts";
import { registerTitleOf } from "../terms.ts";

export type MappingWords = typeof mappingWords;

export interface MappingTarget {
  readonly name: string;
  readonly kind: FeedSettings["target"];
  readonly title: string;
  /** Whether its files are scans, whose pages can be shown. */
  readonly hasScans: boolean;
  /** What a register shows the public, unless it gives proofs only. Cases are never public. */
  readonly publishable?: Publication;
  /** Undefined for cases. */
  readonly rules?: Rules;
  readonly meanings: readonly Meaning[];
  /** Also for a meaning that is not offered, as in a mapping that was written by hand. */
  labelOf(meaning: string): string;
  /** A day, or a choice of that meaning, in the reader's language. */
  formatValue(meaning: string, value: string): string;
}

const generalKeys = ["number", "id", "correction", "deleted", "file"] as const;
/** Recorders' systems have these, although no form at the counter asks for them. */
const indexFields = ["price", "legal-description"];

export function createTarget(
  words: MappingWords,
  facts: Omit<MappingTarget, "labelOf" | "formatValue">,
  profile?: Profile,
): MappingTarget {
  const language = currentLanguage();
  const meanings = [
    ...generalKeys.map(
      (key): Meaning => ({ key, label: words.meanings[key], isRequired: key === "file" && facts.kind === "cases" }),
    ),
    ...facts.meanings,
  ];
  const find = (meaning: string): Meaning | undefined => meanings.find(({ key }) => key === meaning);
  return {
    ...facts,
    meanings,
    labelOf(meaning) {
      const [, group, name = meaning] = /^(field|entry) (.*)$/s.exec(meaning) ?? [];
      return find(meaning)?.label ?? profileLabelOf(profile, group === "entry" ? "entries" : "fields", name, language);
    },
    formatValue: (meaning, value) =>
      find(meaning)?.choices?.find(([choice]) => choice === value)?.[1] ??
      ((value.length >= 10 && formatIsoDate(value, language)) || value),
  };
}

export function createRegisterTarget(words: MappingWords, rules: Rules, profile: Profile | undefined): MappingTarget {
  const language = currentLanguage();
  const isCounter = hasCounter(profile);
  const { change = [] } = rules.steps["take-over"] ?? {};
  const kinds = Object.keys(rules.entries).filter((kind) => change.includes("add") || change.includes(`add ${kind}`));
  const roles = kinds.map((kind) => [kind, profileLabelOf(profile, "entries", kind, language)] as const);
  const fields = [
    ...new Set([...listProfileFields(rules, profile), ...(isCounter ? ["old-kind", ...indexFields] : [])]),
  ];
  const typedFields = fields.filter((field) => !isCounter || field === "recorded" || !counterFields.includes(field));
  const states = [...new Set([...rules.states, ...otherImportedStates(rules)])].filter(
    (state) => state !== removedState,
  );
  const general = (key: keyof MappingWords["meanings"]): Meaning => ({ key, label: words.meanings[key] });
  const sealCodes = {
    choices: [
      ["yes", words.sealed],
      [notSealed, words.notSealed],
    ],
    safeChoices: ["yes"],
  } as const;
  const meanings: Meaning[] = [
    ...typedFields.map((field) => ({
      key: `field ${field}`,
      label: profileLabelOf(profile, "fields", field, language),
      choices: (rules.fields[field]?.type === "choice" ? rules.fields[field].of : undefined)?.map(
        (choice) => [choice, choiceLabel(profile, field, choice, language)] as const,
      ),
      safeChoices: field === rules.visibility.confidentialBy ? ["existence"] : undefined,
      isDate: rules.fields[field]?.type === "date" || (isCounter && field === "recorded"),
      isRequired: isCounter && (field === "kind" || field === "recorded"),
    })),
    ...(roles.length > 1 ? [{ ...general("party"), choices: roles }] : []),
    ...roles.map(([kind, label]) => ({ key: `entry ${kind}`, label, ...(kind === "seal" && sealCodes) })),
    ...(rules.held.length > 0 ? [{ ...general("holder"), isRequired: true }, general("parcel")] : []),
    ...(change.includes("link") ? [general("refers")] : []),
    ...(isCounter
      ? []
      : [
          {
            ...general("state"),
            safeChoices: [],
            choices: states.map((state) => [state, profileLabelOf(profile, "states", state, language)] as const),
          },
        ]),
  ];
  const publishable = publicationOf(withoutProofsOnly(rules));
  const title = registerTitleOf({ name: rules.register, title: rules.title });
  return createTarget(
    words,
    { name: rules.register, kind: "register", title, hasScans: isCounter, publishable, rules, meanings },
    profile,
  );
}
