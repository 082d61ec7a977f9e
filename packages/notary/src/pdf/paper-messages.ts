/** The texts of every paper's frame, in each language. A missing translation does not compile. */
import type { CertificateLanguage } from "./localization.ts";

export interface PaperMessages {
  /** In a sentence, for an agency that has not named itself. */
  readonly unnamedAgency: string;
  readonly custodian: (officer: string) => string;
  readonly signedBy: (officer: string, day: string) => string;
  readonly issued: (time: string) => string;
  readonly issuedBy: (officer: string, time: string) => string;
  readonly issuedWithoutOfficer: (time: string) => string;
  readonly howToCheck: string;
  readonly linkAlt: (url: string) => string;
  readonly qrAlt: (url: string) => string;
  readonly parcel: { readonly alt: (width: string, height: string) => string } & Record<"feet" | "note", string>;
  readonly technical: { readonly heading: string; readonly remark: string };
  readonly rehearsal: Record<"heading" | "text", string>;
  /** Below the title of a paper's second part, which repeats the first in the reader's language. */
  readonly translation: string;
  readonly page: (number: number, count: number) => string;
}

const en: PaperMessages = {
  unnamedAgency: "This office",
  custodian: (officer) => `Custodian of the records: ${officer}`,
  signedBy: (officer, day) => `Signed electronically by ${officer}, on ${day}.`,
  issued: (time) => `Issued on ${time}.`,
  issuedBy: (officer, time) => `Issued by ${officer} on ${time}.`,
  issuedWithoutOfficer: (time) =>
    `Issued electronically from the office’s records on ${time}, without an officer’s review or signature.`,
  howToCheck: "To check this paper, scan the code with a phone, or open this address:",
  linkAlt: (url) => `Check this paper: ${url}`,
  qrAlt: (url) => `QR code that leads to ${url}`,
  parcel: {
    alt: (width, height) => `The boundary: about ${width} from west to east, and ${height} from north to south`,
    feet: "ft",
    note: "North is up. Drawn from the recorded boundary; not a survey.",
  },
  technical: {
    heading: "Technical details",
    remark: "For an expert who checks this paper without relying on the office. Nobody else needs them.",
  },
  rehearsal: {
    heading: "REHEARSAL: NOT VALID",
    text: "This paper comes from a practice copy of the office’s system. Do not rely on it.",
  },
  translation: "Translation. The preceding text is the official one.",
  page: (number, count) => `Page ${number} of ${count}`,
};

const es: PaperMessages = {
  unnamedAgency: "Esta oficina",
  custodian: (officer) => `Custodia de los registros: ${officer}`,
  signedBy: (officer, day) => `Firmado electrónicamente por ${officer}, el ${day}.`,
  issued: (time) => `Expedido el ${time}.`,
  issuedBy: (officer, time) => `Expedido por ${officer} el ${time}.`,
  issuedWithoutOfficer: (time) =>
    `Expedido electrónicamente a partir de los registros de la oficina el ${time}, sin revisión ni firma de un funcionario.`,
  howToCheck: "Para comprobar este documento, escanee el código con un teléfono o abra esta dirección:",
  linkAlt: (url) => `Compruebe este documento: ${url}`,
  qrAlt: (url) => `Código QR que lleva a ${url}`,
  parcel: {
    alt: (width, height) => `Los linderos: unos ${width} de oeste a este y ${height} de norte a sur`,
    feet: "pies",
    note: "El norte está arriba. Dibujo de los linderos inscritos; no es un plano de agrimensura.",
  },
  technical: {
    heading: "Detalles técnicos",
    remark: "Para un perito que compruebe este documento sin depender de la oficina. Nadie más los necesita.",
  },
  rehearsal: {
    heading: "SIMULACRO: NO ES VÁLIDO",
    text: "Este documento procede de una copia de práctica del sistema de la oficina. No confíe en él.",
  },
  translation: "Traducción. El texto oficial es el anterior, en inglés.",
  page: (number, count) => `Página ${number} de ${count}`,
};

export const paperMessages: Readonly<Record<CertificateLanguage, PaperMessages>> = { en, es };
