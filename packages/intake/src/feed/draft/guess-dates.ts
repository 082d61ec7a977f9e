/** What a sample shows of how its days are written, and what a person must still say. */
import { hasShortYear, listFittingPatterns, orderOfPattern } from "../../table/cells/date-pattern.ts";
import { inferDayOrder } from "../../table/cells/parse-day.ts";
import type { FeedMapping } from "../feed-mapping.ts";

export type DateChoices = Pick<FeedMapping, "dates" | "datePattern" | "firstYear">;

/** Only what the days prove. */
export function guessDateChoices(days: readonly string[]): DateChoices {
  const [datePattern, other] = listFittingPatterns(days);
  if (datePattern !== undefined) return other === undefined ? { datePattern } : {};
  // With a day that both orders fit, only the others can decide.
  const dates = inferDayOrder([...days, "01/02/2000"]);
  return dates === undefined ? {} : { dates };
}

export function listDateQuestions(
  { dates, datePattern, firstYear }: DateChoices,
  days: readonly string[],
): (keyof DateChoices)[] {
  if (hasShortYear(datePattern) && firstYear === undefined) return ["firstYear"];
  if (datePattern === undefined && listFittingPatterns(days).length > 0) return ["datePattern"];
  const order = dates ?? orderOfPattern(datePattern);
  return order === undefined && days.some((day) => /^\d\d?[/-]\d\d?[/-]\d{4}/.test(day)) ? ["dates"] : [];
}
