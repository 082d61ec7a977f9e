/** The texts of a certificate by language, and times as people write them. */
import { formatIsoDate } from "@attestry/core/internal/format";
import { zoneNameAt } from "@attestry/core/internal/time-zone";
import type { CertificateLanguage, CertificateMessages } from "./words/certificate-messages.ts";
import { en } from "./words/en.ts";
import { es } from "./words/es.ts";

export type { CertificateLanguage, CertificateMessages } from "./words/certificate-messages.ts";

export const certificateMessages: Readonly<Record<CertificateLanguage, CertificateMessages>> = { en, es };

/** How a document writes times. */
export interface TimeStyle {
  readonly language: CertificateLanguage;
  /** The agency's time zone. Default: UTC. */
  readonly timeZone?: string | undefined;
}

const locales = { en: "en-US", es: "es-US" } as const;

/** The last second of the year 9999. */
const maxSeconds = 253_402_300_799;

/** A time for people, to the second, with its zone. @param seconds whole seconds of Unix time */
export function formatLongTime(seconds: number, { language, timeZone = "UTC" }: TimeStyle): string {
  const time = Math.min(seconds, maxSeconds);
  const locale = locales[language];
  const options = { dateStyle: "long", timeStyle: "medium", hourCycle: "h23", timeZone } as const;
  return `${new Intl.DateTimeFormat(locale, options).format(time * 1000)} ${zoneNameAt(time, timeZone, locale)}`;
}

/** A field's value that is a day, or a time with its offset, in words. Undefined for any other. */
export function formatIfDate(value: string, style: TimeStyle): string | undefined {
  return /^\d{4}-\d\d-\d\d/.test(value) ? formatIsoDate(value, style) : undefined; // "2026-11" may be a case's number
}
