/** Shows a time in the user's language and the agency's time zone. The exact time is in the `datetime` attribute. */
import * as format from "@attestry/core/internal/format";
import type { VNode } from "preact";
import { inputTimeZone, timeZone } from "../office.ts";
import { useShell } from "../shell.ts";

export interface TimeProps {
  /** An ISO 8601 time or day, or whole seconds of Unix time. */
  readonly at: string | number;
  /** Shows the day alone. */
  readonly isDateOnly?: boolean;
}

export function Time({ at, isDateOnly = false }: TimeProps): VNode {
  const { language } = useShell();
  if (typeof at === "string" && !at.includes("T"))
    return <time dateTime={at}>{formatIsoDate(at, language) ?? at}</time>;
  const date = new Date(typeof at === "number" ? at * 1000 : at);
  if (Number.isNaN(date.getTime())) return <span>{at}</span>;
  const text = (isDateOnly ? format.formatDay : format.formatTime)(date.getTime() / 1000, timeStyleOf(language));
  return <time dateTime={date.toISOString()}>{text}</time>;
}

function timeStyleOf(language: string): format.TimeStyle {
  return { language, timeZone: inputTimeZone };
}

/** @param parts which parts to write, if not the whole time */
export function formatTime(date: Date, language: string, parts?: Intl.DateTimeFormatOptions): string {
  const seconds = date.getTime() / 1000;
  const style = timeStyleOf(language);
  return parts === undefined ? format.formatTime(seconds, style) : format.formatDateParts(seconds, style, parts);
}

/** Formats an ISO 8601 time, day or month. Undefined for any other text. */
export function formatIsoDate(text: string, language: string): string | undefined {
  return format.formatIsoDate(text, timeStyleOf(language));
}

/** "Eastern Time". @param zone default: the one in which times are shown and entered */
export function formatTimeZone(language: string, zone: string = inputTimeZone): string {
  return format.formatTimeZone({ language, timeZone: zone });
}

/** Names the agency's time zone, if it has one. */
export function TimeZoneNote({ class: className }: { readonly class?: string }): VNode | null {
  const { language, words } = useShell();
  if (timeZone === undefined) return null;
  return <p class={className}>{words.timeZone(formatTimeZone(language))}</p>;
}
