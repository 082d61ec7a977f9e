/** The texts of a certificate by language, and times as people write them. */
import type { CertificateLanguage, CertificateWords } from "./words/certificate-words.ts";
import { en } from "./words/en.ts";
import { es } from "./words/es.ts";

export type { CertificateLanguage, CertificateWords } from "./words/certificate-words.ts";

export const certificateWords: Readonly<Record<CertificateLanguage, CertificateWords>> = { en, es };

/** A time for people, to the second, in UTC. @param seconds whole seconds of Unix time */
export function spellTime(seconds: number, language: CertificateLanguage): string {
  return `${spell(seconds, language, { dateStyle: "long", timeStyle: "medium", hourCycle: "h23" })} UTC`;
}

/** The date alone, in UTC. */
export function spellDate(seconds: number, language: CertificateLanguage): string {
  return spell(seconds, language, { dateStyle: "long" });
}

function spell(seconds: number, language: CertificateLanguage, options: Intl.DateTimeFormatOptions): string {
  const locale = language === "en" ? "en-US" : "es-US";
  const date = new Date(Math.min(seconds, 253_402_300_799) * 1000); // the last second of year 9999
  return new Intl.DateTimeFormat(locale, { ...options, timeZone: "UTC" }).format(date);
}
