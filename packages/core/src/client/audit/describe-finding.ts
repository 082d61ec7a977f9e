/** Puts an audit's findings and limits into an auditor's words, for the portal and for the report's paper. */
import { choiceLabel, getOwn, localize } from "../../register/profile/profile-labels.ts";
import type { Profile } from "../../register/profile/register-profile.ts";
import { toBoundedText } from "../../text/audit/bounded-text.ts";
import { type AuditWords, fillTemplate } from "../../text/audit/codes.ts";
import {
  englishFields,
  englishFindings,
  englishItems,
  englishLimits,
  englishPhrases,
  englishValues,
} from "../../text/audit/en.ts";
import { spanishWords } from "../../text/audit/es.ts";
import type { AuditDifference, AuditFinding, AuditReport, AuditValue } from "../api-types.ts";

type Language = "en" | "es";

export const auditWords: Readonly<Record<Language, AuditWords>> = {
  en: {
    findings: englishFindings,
    limits: englishLimits,
    items: englishItems,
    fields: englishFields,
    values: englishValues,
    phrases: englishPhrases,
  },
  es: spanishWords,
};

export interface DescribedValue {
  readonly label: string;
  readonly text: string;
  /**
   * False if the text is not a value, but says why there is none. Display a real value so that it cannot be mistaken
   * for such an explanation.
   */
  readonly isValue: boolean;
}

export interface DescribedFinding {
  /** What the finding is about. */
  readonly title: string;
  readonly text: string;
  /** For each field that differs: what the log vouches for, then what is stored. */
  readonly differences: readonly { readonly field: string; readonly values: readonly DescribedValue[] }[];
  readonly remark: string | undefined;
  /** The log's entry that it concerns. */
  readonly entry: number | undefined;
}

/** The codes of the findings for which an auditor will ask what the data was before the change. */
const codesOfChanges = ["entry-changed", "entries-changed", "item-changed", "content-changed", "record-changed"];

const lookUp = (table: Readonly<Record<string, string>>, key: string | undefined): string | undefined =>
  key !== undefined && Object.hasOwn(table, key) ? table[key] : undefined;

const registerOf = ({ at, params }: AuditFinding): unknown => at["register"] ?? params?.["register"];

/** The registers that findings are about, whose profiles `describeFinding` can use. */
export function listRegistersOf(findings: readonly AuditFinding[]): string[] {
  return [...new Set(findings.map(registerOf))].filter((register) => typeof register === "string");
}

/**
 * A finding in a stored report may lack its code, and then gets a general sentence.
 * @param profiles give the labels of registers, fields, states and entries. A name that has no label stays as it is.
 */
export function describeFinding(
  finding: AuditFinding,
  language: Language,
  profiles: readonly Profile[] = [],
): DescribedFinding {
  const words = auditWords[language];
  const { code, params, record, at, differences = [], omittedDifferences } = finding;
  const profile = profiles.find(({ register }) => register === registerOf(finding));
  const registerTitle = localize(profile?.title, language);
  const titleParam = registerTitle !== undefined && { register: registerTitle };
  const entry = at["entry"] ?? (["entry", "seen", "lookUp"].includes(record) ? at["index"] : undefined);
  const lacksValues = differences.length === 0 && codesOfChanges.includes(code ?? "");
  const omission = omittedDifferences && fillTemplate(words.phrases.moreDifferences, { count: omittedDifferences });
  return {
    title: titleOf({ ...finding, at: { ...at, ...("register" in at && titleParam) } }, entry, words),
    text: fillTemplate(lookUp(words.findings, code) ?? words.phrases.uncoded, { ...params, ...titleParam }),
    differences: differences.map((difference) => {
      const { logged, stored } = withValueLabels(difference, profile, language);
      return {
        field: fieldLabelOf(difference, profile, language),
        values: [
          describeValue(words.phrases.logged, logged, words),
          describeValue(words.phrases.stored, stored, words),
        ],
      };
    }),
    remark: omission || (lacksValues ? words.phrases.noValues : undefined),
    entry: typeof entry === "number" ? entry : undefined,
  };
}

function fieldLabelOf({ field, about }: AuditDifference, profile: Profile | undefined, language: Language): string {
  const label = lookUp(auditWords[language].fields, field) ?? field;
  if (about === undefined) return label;
  const ownLabel = field === "fields" ? localize(getOwn(profile?.fields, about)?.label, language) : undefined;
  return ownLabel ?? `${label}: ${about}`;
}

/** Two values whose labels are equal keep their codes, so that an intruder cannot make a difference look like none. */
function withValueLabels(
  difference: AuditDifference,
  profile: Profile | undefined,
  language: Language,
): AuditDifference {
  const { field, about = "" } = difference;
  function labelOf(text: string): string {
    if (field === "fields") return choiceLabel(profile, about, text, language);
    if (field !== "state" && field !== "entries") return text;
    return localize(getOwn(field === "state" ? profile?.states : profile?.entries, text)?.label, language) ?? text;
  }
  const withLabel = (value: AuditValue): AuditValue =>
    value.status === "shown" && value.text !== undefined ? { ...value, text: labelOf(value.text) } : value;
  const logged = withLabel(difference.logged);
  const stored = withLabel(difference.stored);
  return logged.text === stored.text ? difference : { ...difference, logged, stored };
}

function describeValue(label: string, { status, text = "" }: AuditValue, words: AuditWords): DescribedValue {
  if (status === "shown") return { label, text, isValue: true };
  const storedAs = text === "" ? "" : ` ${fillTemplate(words.phrases.storedAs, { code: text })}`;
  return { label, text: words.values[status] + storedAs, isValue: false };
}

function titleOf({ record, at }: AuditFinding, entry: unknown, { items, phrases }: AuditWords): string {
  if (record === "record" && at["register"] !== undefined && at["record"] !== undefined)
    return fillTemplate(phrases.record, at);
  const item = lookUp(items, record) ?? record;
  const name = at["subject"] ?? at["name"] ?? at["object"] ?? at["file"] ?? at["ledger"];
  if (name !== undefined) return `${item}: ${name}`;
  if (entry !== undefined) return `${item}: ${fillTemplate(phrases.entry, { entry })}`;
  const { field: _, ...key } = at["table"] === undefined && at["register"] === undefined ? { field: "" } : at;
  const keyText = toBoundedText(Object.values(key).join(", "));
  return keyText === "" ? item : `${item}: ${keyText}`;
}

/** What the audit did not check. A report without `notChecked` has these only in English. */
export function describeLimits(
  { limits, notChecked }: Pick<AuditReport, "limits" | "notChecked">,
  language: Language,
): { readonly text: string; readonly language: Language }[] {
  if (notChecked === undefined) return limits.map((text) => ({ text, language: "en" }));
  return notChecked.map(({ code, params, message }) => {
    const template = lookUp(auditWords[language].limits, code);
    return template === undefined
      ? { text: message, language: "en" }
      : { text: fillTemplate(template, params), language };
  });
}
