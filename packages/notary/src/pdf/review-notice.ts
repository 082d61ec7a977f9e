/** The notice on every paper about a record that is under review. Such a paper must not say whether the record holds. */
import type { CertificateLanguage } from "./localization.ts";
import type { PaperNotice } from "./paper-heading.ts";

const texts = {
  en: {
    heading: "Under review",
    text: "When this paper was issued, the office was checking a change to this record. Ask the office whether the record holds.",
  },
  es: {
    heading: "En revisión",
    text: "Al expedir este documento, la oficina estaba comprobando un cambio en esta inscripción. Pregunte a la oficina si está vigente.",
  },
} as const;

export function reviewNoticeOf(language: CertificateLanguage): PaperNotice {
  return { tone: "warn", ...texts[language] };
}
