/** Chooses the pattern of dates such as 12012026, and the century of a year with two digits. */
import { hasShortYear, usualDatePatterns } from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import type { MappingWords } from "./mapping-target.ts";

interface DatePatternFieldsProps {
  readonly id: string;
  readonly words: MappingWords;
  readonly label: string;
  readonly pattern: string | undefined;
  readonly firstYear: number | undefined;
  /** Whether the days need a pattern, and none is chosen. */
  readonly isOpen?: boolean;
  onChange(pattern: string | undefined, firstYear: number | undefined): void;
}

const exampleParts: Readonly<Record<string, string>> = { YYYY: "2024", YY: "24", MMM: "DEC", MM: "12", DD: "31" };
const showPattern = (pattern: string): string =>
  pattern.replace(/YYYY|YY|MMM|MM|DD/g, (part) => exampleParts[part] ?? "");

const parseYear = (text: string): number | undefined =>
  /^(1[6-9]|20)\d\d$/.test(text.trim()) ? Number(text) : undefined;

export function DatePatternFields({
  id,
  words,
  label,
  pattern,
  firstYear,
  isOpen,
  onChange,
}: DatePatternFieldsProps): VNode {
  const [yearText, setYearText] = useState(String(firstYear ?? ""));
  // The caller may take a pattern only together with its first year.
  const [awaitingYear, setAwaitingYear] = useState<string>();
  const shown = awaitingYear ?? pattern;
  function update(next: string | undefined, year: number | undefined): void {
    setAwaitingYear(hasShortYear(next) && year === undefined ? next : undefined);
    onChange(next, year);
  }
  const patterns = [...new Set([...usualDatePatterns, ...(pattern === undefined ? [] : [pattern])])];
  return (
    <>
      <ChoiceField
        id={`${id}-pattern`}
        label={label}
        options={[
          ["", isOpen ? words.choose : words.wholeDates],
          ...patterns.map((each) => [each, showPattern(each)] as const),
        ]}
        value={shown ?? ""}
        onChange={(next) => update(next || undefined, parseYear(yearText))}
      />
      {hasShortYear(shown) && (
        <TextField
          id={`${id}-first-year`}
          label={words.firstYear}
          hint={words.firstYearHint}
          value={yearText}
          onInput={(text) => {
            setYearText(text);
            update(shown, parseYear(text));
          }}
        />
      )}
    </>
  );
}
