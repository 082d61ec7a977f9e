/** Dates that cannot be read without being told how: 12012026, 12/16/24. */
import { type DayOrder, parseDay, stripTimeOfDay } from "./parse-day.ts";

export interface DayFormat {
  /** For dates with slashes and a whole year. */
  readonly order: DayOrder;
  /** Such as MMDDYYYY, MM/DD/YY or DD-MMM-YY. */
  readonly pattern?: string | undefined;
  /** A year of two digits lies in the hundred years that begin with this one. */
  readonly firstYear?: number | undefined;
}

/** The patterns that a set-up offers. A mapping may name others. */
export const usualDatePatterns: readonly string[] = [
  "MMDDYYYY", "DDMMYYYY", "MM/DD/YY", "DD/MM/YY", "MM-DD-YY", "DD-MM-YY", "DD.MM.YY", "DD-MMM-YY", "DDMMMYYYY",
  "MMDDYY", "DDMMYY", "YYMMDD",
]; // biome-ignore format: a list of words

const tokenPattern = /YYYY|YY|MMM|MM|DD/g;

/** Whether it has a year, a month and a day, each once, and otherwise only punctuation. */
export function isDatePattern(pattern: string): boolean {
  const parts = Array.from(pattern.matchAll(tokenPattern), ([token]) => token[0]);
  return parts.sort().join("") === "DMY" && /^[-/., ]*$/.test(pattern.replace(tokenPattern, ""));
}

export function isTimeZone(name: string): boolean {
  try {
    return new Intl.DateTimeFormat("en", { timeZone: name }) !== undefined;
  } catch {
    return false; // harmless: reported; the caller refuses the name
  }
}

export const hasShortYear = (pattern = ""): boolean => pattern.includes("YY") && !pattern.includes("YYYY");

/** Undefined if the pattern says nothing about 01/02/2026: American systems write 16-DEC-24 too. */
export function orderOfPattern(pattern: string | undefined): DayOrder | undefined {
  if (pattern === undefined || /^Y|MMM/.test(pattern)) return undefined;
  return pattern.indexOf("DD") < pattern.indexOf("MM") ? "day-month-year" : "month-day-year";
}

const expressions = new Map<string, RegExp>();

function toExpression(pattern: string): RegExp {
  // Without a mark between two numbers, only their lengths tell them apart.
  const digits = /(YY|DD)(MM(?!M)|DD|YY)|(?<!M)MM(DD|YY)/.test(pattern.replace("YYYY", "YY")) ? "\\d\\d" : "\\d\\d?";
  const groups: Readonly<Record<string, string>> = {
    YYYY: "(?<year>\\d{4})",
    YY: "(?<year>\\d\\d)",
    MMM: "(?<month>[a-z]{3})",
    MM: `(?<month>${digits})`,
    DD: `(?<day>${digits})`,
  };
  const source = pattern.replaceAll(".", "\\.").replace(tokenPattern, (token) => groups[token] ?? "");
  expressions.set(pattern, new RegExp(`^${source}$`, "i"));
  return expressions.get(pattern) as RegExp;
}

/**
 * Returns the form 2008-11-10, or undefined. A text that is not shaped like the pattern may still be a date with a whole
 * year. A time of day is dropped.
 */
export function readDay(cell: string, { order, pattern, firstYear }: DayFormat): string | undefined {
  const text = stripTimeOfDay(cell);
  const parts = pattern && (expressions.get(pattern) ?? toExpression(pattern)).exec(text)?.groups;
  if (!parts) return parseDay(text.replace(/^(\d{4})(\d\d)(\d\d)$/, "$1-$2-$3"), order);
  const { year: written = "", month = "", day = "" } = parts;
  const start = firstYear ?? Number.NaN;
  const year = written.length === 4 ? Number(written) : start + ((Number(written) - (start % 100) + 100) % 100);
  // Eight digits in another order give years such as 1201.
  if (!(year >= 1600 && year < 2200)) return undefined;
  return parseDay(/\d/.test(month) ? `${year}-${month}-${day}` : `${day} ${month} ${year}`, order);
}

/** Whether the text is a date that needs no pattern. */
export const isPlainDay = (text: string): boolean =>
  !/^(?!1[6-9]|2[01])\d{8}$/.test(text) &&
  (readDay(text, { order: "month-day-year" }) ?? readDay(text, { order: "day-month-year" })) !== undefined;

/** The usual patterns that read the most of these texts, if most of them need one. A person chooses among several. */
export function listFittingPatterns(cells: readonly string[]): string[] {
  const texts = [...new Set(cells)].filter((text) => /\d/.test(text)).slice(0, 2000);
  const unread = texts.filter((text) => !isPlainDay(text));
  const counts = usualDatePatterns.map(
    (pattern) => unread.filter((text) => readDay(text, { order: "month-day-year", pattern, firstYear: 2000 })).length,
  );
  const best = Math.max(...counts);
  return best * 2 > unread.length ? usualDatePatterns.filter((_, index) => counts[index] === best) : [];
}
