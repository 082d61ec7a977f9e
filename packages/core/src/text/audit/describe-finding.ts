/** Puts an audit's findings and limits into an auditor's words, for the portal and for the report's paper. */
import type { AuditFinding, AuditReport, AuditValue } from "../../client/api-types.ts";
import { toBoundedText } from "./bounded-text.ts";
import { type AuditWords, fillTemplate } from "./codes.ts";
import { englishFields, englishFindings, englishItems, englishLimits, englishPhrases, englishValues } from "./en.ts";
import { spanishWords } from "./es.ts";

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

/** A finding in a report of an earlier version has no code, and gets a general sentence. */
export function describeFinding(finding: AuditFinding, language: Language): DescribedFinding {
  const words = auditWords[language];
  const { code, params, record, at, differences = [], omittedDifferences } = finding;
  const entry = at["entry"] ?? (["entry", "seen", "lookUp"].includes(record) ? at["index"] : undefined);
  const lacksValues = differences.length === 0 && codesOfChanges.includes(code ?? "");
  const omission = omittedDifferences && fillTemplate(words.phrases.moreDifferences, { count: omittedDifferences });
  return {
    title: titleOf(finding, entry, words),
    text: fillTemplate(lookUp(words.findings, code) ?? words.phrases.uncoded, params),
    differences: differences.map(({ field, about, logged, stored }) => {
      const label = lookUp(words.fields, field) ?? field;
      return {
        field: about === undefined ? label : `${label}: ${about}`,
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

/** What the audit did not check. A report of an earlier version has these only in English. */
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
