/** Shows a time in the user's language and time zone. The exact time is in the `datetime` attribute. */
import type { VNode } from "preact";
import { useShell } from "../shell.ts";

export interface TimeProps {
  /** ISO 8601, or whole seconds of Unix time. */
  readonly at: string | number;
  /** Shows the day alone. */
  readonly day?: boolean;
}

export function Time({ at, day = false }: TimeProps): VNode {
  const { language } = useShell();
  const date = new Date(typeof at === "number" ? at * 1000 : at);
  if (Number.isNaN(date.getTime())) return <span>{at}</span>;
  return <time dateTime={date.toISOString()}>{day ? formatDay(date, language) : format(date, language)}</time>;
}

function formatDay(date: Date, language: string): string {
  return new Intl.DateTimeFormat(language, { dateStyle: "long" }).format(date);
}

function format(date: Date, language: string): string {
  const options: Intl.DateTimeFormatOptions = {
    year: "numeric",
    month: "long",
    day: "numeric",
    hour: "numeric",
    minute: "2-digit",
    second: "2-digit",
    timeZoneName: "short",
  };
  return new Intl.DateTimeFormat(language, options).format(date);
}
