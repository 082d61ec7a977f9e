/** The texts of a certificate by language, and times as people write them. */
import { formatIsoDate } from "@attestry/core/internal/format";
import type { CertificateLanguage, CertificateMessages } from "./words/certificate-messages.ts";
import { en } from "./words/en.ts";
import { es } from "./words/es.ts";

export type { CertificateLanguage, CertificateMessages } from "./words/certificate-messages.ts";

export const certificateMessages: Readonly<Record<CertificateLanguage, CertificateMessages>> = { en, es };

/** Every paper is in this language, and a recording stamp in no other. */
export const officeLanguage: CertificateLanguage = "en";

/** How a document writes times. */
export interface TimeStyle {
  readonly language: CertificateLanguage;
  /** The agency's time zone. Default: UTC. */
  readonly timeZone?: string | undefined;
}

/** A field's value that is a day, or a time with its offset, in words. Undefined for any other. */
export function formatIfDate(value: string, style: TimeStyle): string | undefined {
  return /^\d{4}-\d\d-\d\d/.test(value) ? formatIsoDate(value, style) : undefined; // "2026-11" may be a case's number
}
