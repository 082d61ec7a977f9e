/** What a paper says of a recorded instrument. A recorder knows what is on record, and not what is in force. */
import type { LaterInstrument } from "@attestry/core/client";
import { type Profile, profileLabelOf } from "@attestry/core/internal/register";
import { type CertificateLanguage, formatIfDate, type TimeStyle } from "./localization.ts";
import type { PaperNotice } from "./paper-heading.ts";
import type { PaperSection } from "./paper-sections.ts";

const texts = {
  en: {
    heading: "On record",
    text: "Recording does not prove ownership or validity. The QR code shows which later documents refer to it today.",
    read: "Later documents refer to it. Read them before you rely on it. Recording does not prove ownership or validity.",
    later: "Later documents that referred to it when this paper was issued",
    through: (number: string) => `Refers to ${number}`,
    more: (count: number) => `The QR code leads to ${count} more.`,
  },
  es: {
    heading: "Inscrito",
    text: "La inscripción no prueba la propiedad ni la validez. El código QR muestra qué documentos posteriores remiten hoy a él.",
    read: "Hay documentos posteriores que remiten a él. Léalos antes de confiar en él. La inscripción no prueba la propiedad ni la validez.",
    later: "Documentos posteriores que remitían a él en la fecha de expedición",
    through: (number: string) => `Remite a ${number}`,
    more: (count: number) => `El código QR lleva a ${count} más.`,
  },
} as const;

/** A declaration of covenants may have hundreds. */
const maxRows = 25;

/** @param hasLater whether later instruments are known to refer to it */
export function onRecordNoticeOf(language: CertificateLanguage, hasLater: boolean): PaperNotice {
  const { heading, text, read } = texts[language];
  return hasLater ? { tone: "warn", heading, text: read } : { tone: "good", heading, text };
}

/** None for an empty list: it leaves out what is hidden, so it must not say that nothing refers to the instrument. */
export function laterInstrumentSections(
  instruments: readonly LaterInstrument[],
  profile: Profile | undefined,
  style: TimeStyle,
): PaperSection[] {
  if (instruments.length === 0) return [];
  const { language } = style;
  const messages = texts[language];
  const roleLabel = (role: string): string => (profile ? profileLabelOf(profile, "entries", role, language) : role);
  const rows = instruments.slice(0, maxRows).map(({ number, kindLabel, day, parties = [], through }) => {
    const facts = [
      kindLabel?.[language],
      day && (formatIfDate(day, style) ?? day),
      through && messages.through(through),
    ];
    const note = parties.map(({ role, name }) => `${roleLabel(role)}: ${name}`).join(" · ");
    return { label: number, value: facts.filter(Boolean).join(" · ") || number, ...(note && { note }) };
  });
  const omitted = instruments.length - rows.length;
  return [{ heading: messages.later, rows, remark: omitted > 0 ? messages.more(omitted) : undefined }];
}
