/** How an export writes its days. What the sample does not prove is left for a person to choose. */
import { type FeedMapping, hasShortYear, type listDateQuestions, orderOfPattern } from "@attestry/intake/feed";
import { ChoiceField } from "@attestry/portal/internal/parts";
import { DatePatternFields, type MappingWords } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import type { FeedDraft } from "./feed-draft.ts";

export type DateQuestion = ReturnType<typeof listDateQuestions>[number];

export function nameDateQuestion(words: MappingWords, question: DateQuestion): string {
  return { dates: `${words.dates}…`, datePattern: words.datePattern, firstYear: words.firstYear }[question];
}

interface DateFieldsProps {
  readonly words: MappingWords;
  readonly draft: FeedDraft;
  readonly questions: readonly DateQuestion[];
  onChange(draft: FeedDraft): void;
}

export function DateFields({ words, draft, questions, onChange }: DateFieldsProps): VNode {
  const { dates, datePattern, firstYear, ...rest } = draft;
  const isOrderOpen = questions.includes("dates");
  return (
    <>
      <DatePatternFields
        id="date"
        words={words}
        label={words.datePattern}
        pattern={datePattern}
        firstYear={firstYear}
        isOpen={questions.includes("datePattern")}
        onChange={(pattern, year) =>
          // Another pattern may say which comes first, so an earlier answer about that must not contradict it.
          onChange({
            ...rest,
            ...(pattern === datePattern && dates !== undefined && { dates }),
            ...(pattern !== undefined && { datePattern: pattern }),
            ...(hasShortYear(pattern) && year !== undefined && { firstYear: year }),
          })
        }
      />
      {orderOfPattern(datePattern) === undefined && (
        <ChoiceField
          id="dates"
          label={words.dates}
          options={[...(isOrderOpen ? [["", words.choose] as const] : []), ...Object.entries(words.dateOrders)]}
          value={dates ?? (isOrderOpen ? "" : "month-day-year")}
          onChange={(value) => value && onChange({ ...draft, dates: value as NonNullable<FeedMapping["dates"]> })}
        />
      )}
    </>
  );
}
