/** What a certified copy adds to an instrument: the certificate before it, and a line on each of its pages. */

import type { LaterInstrument } from "@attestry/core/client";
import { formatDay } from "@attestry/core/internal/format";
import { publishableGrantsOf } from "@attestry/core/internal/register";
import { isGranted } from "@attestry/core/register";
import type { Paper } from "@attestry/notary/internal/pdf";
import {
  certificationOf,
  laterInstrumentSections,
  onRecordNoticeOf,
  reviewNoticeOf,
  voidNoticesOf,
} from "@attestry/notary/internal/pdf-text";
import { fieldRows, type PaperInput, portalLinkOf, timeStyleOf } from "./paper-input.ts";

const copyMessages = {
  en: {
    title: "Certified Copy",
    instrument: (number: string) => `Instrument ${number}`,
    pages: "Pages attached",
    redacted: { heading: "Parts are blacked out", text: "What is not public is blacked out in this copy." },
    footer: (number: string, day: string, page: number, pages: number) =>
      `Certified copy of ${number}, issued ${day} · Page ${page} of ${pages}`,
  },
  es: {
    title: "Copia certificada",
    instrument: (number: string) => `Documento ${number}`,
    pages: "Páginas adjuntas",
    redacted: { heading: "Hay partes tachadas", text: "Lo que no es público está tachado en esta copia." },
    footer: (number: string, day: string, page: number, pages: number) =>
      `Copia certificada de ${number}, expedida el ${day} · Página ${page} de ${pages}`,
  },
} as const;

interface CopyFacts {
  /** The record's. */
  readonly version: number;
  readonly pages: number;
  readonly isRedacted: boolean;
  /** Whole seconds of Unix time. */
  readonly issuedAt: number;
  readonly laterInstruments?: readonly LaterInstrument[];
}

export function describeCopy(
  input: PaperInput,
  { version, pages, isRedacted, issuedAt, laterInstruments = [] }: CopyFacts,
): { readonly cover: Paper; readonly footersByPage: string[] } {
  const { rules, profile, notary, number, language, officer } = input;
  const messages = copyMessages[language];
  const publicFields = ["kind", "recorded"].filter((field) => isGranted(publishableGrantsOf(rules), "field", field));
  const facts = fieldRows(input, publicFields).map(({ label, value }) => [label, value] as const);
  const day = formatDay(issuedAt, timeStyleOf(input));
  const footerOf = (page: number): string =>
    [messages.footer(number, day, page, pages), ...(isRedacted ? [messages.redacted.heading] : [])].join(" · ");
  return {
    cover: {
      ...timeStyleOf(input),
      agency: notary.agency,
      title: messages.title,
      subtitle: messages.instrument(number),
      notices: [
        ...voidNoticesOf(input.voidedBy, language),
        ...(input.isUnderReview ? [reviewNoticeOf(language)] : []),
        ...(input.voidedBy || input.isUnderReview ? [] : [onRecordNoticeOf(language, laterInstruments.length > 0)]),
        ...(isRedacted ? [{ tone: "warn", ...messages.redacted } as const] : []),
      ],
      lead: { headline: [], facts: [...facts, [messages.pages, String(pages)]], notes: [] },
      sections: laterInstrumentSections(laterInstruments, profile, timeStyleOf(input)),
      ...certificationOf("copy", { profile, agency: notary.agency, language, number }),
      officer,
      issuedAt,
      code: portalLinkOf(input, "copies", { version: String(version), pages: String(pages), issued: String(issuedAt) }),
      isCover: true,
    },
    footersByPage: Array.from({ length: pages }, (_, index) => footerOf(index + 1)),
  };
}
