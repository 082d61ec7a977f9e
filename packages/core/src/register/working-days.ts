/** Deadlines count working days in UTC: Saturdays, Sundays and the rule file's holidays are skipped. */
import { secondsPerDay } from "../text/units.ts";

/** The same time of day, that number of working days after `time` (seconds of Unix time). */
export function deadline(time: number, days: number, holidays: readonly string[]): number {
  let end = time;
  for (let remainingDays = days; remainingDays > 0;) {
    end += secondsPerDay;
    if (isWorkingDay(end, holidays)) remainingDays--;
  }
  return end;
}

function isWorkingDay(time: number, holidays: readonly string[]): boolean {
  const weekday = (Math.floor(time / secondsPerDay) + 4) % 7; // 1 January 1970 was a Thursday
  if (weekday === 0 || weekday === 6) return false;
  return holidays.length === 0 || !holidays.includes(new Date(time * 1000).toISOString().slice(0, 10));
}
