/** The notice on every paper about an instrument that a court has struck. */
import { describeVoid } from "@attestry/core/internal/register";
import type { CertificateLanguage } from "./localization.ts";
import type { PaperNotice } from "./paper-heading.ts";

const texts = {
  en: "A court has struck this document. It stays in the index, and has no effect.",
  es: "Un tribunal anuló este documento. Sigue en el índice, y no tiene efecto.",
} as const;

/** @param order the number under which the court's order is recorded; undefined if there is none */
export function voidNoticesOf(order: string | undefined, language: CertificateLanguage): PaperNotice[] {
  return order === undefined ? [] : [{ tone: "warn", heading: describeVoid(order, language), text: texts[language] }];
}
