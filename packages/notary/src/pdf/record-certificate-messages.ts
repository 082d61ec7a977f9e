/** The texts that every certificate of a record has, in each language. A missing translation does not compile. */
import type { CertificateLanguage } from "./localization.ts";

export interface RecordCertificateMessages {
  readonly title: string;
  readonly specimen: { readonly heading: string; readonly text: string };
  readonly number: (record: string) => string;
  readonly certifies: string;
  readonly registered: (date: string) => string;
  readonly takenOver: string;
}

const en: RecordCertificateMessages = {
  title: "Certificate",
  specimen: { heading: "Specimen", text: "This is a sample. It certifies nothing, and nobody has signed it." },
  number: (record) => `Record ${record}`,
  certifies: "This certifies that the register records",
  registered: (date) => `Registered on ${date}`,
  takenOver: "Carried over from earlier records",
};

const es: RecordCertificateMessages = {
  title: "Certificado",
  specimen: { heading: "Muestra", text: "Es un ejemplo. No certifica nada y nadie lo ha firmado." },
  number: (record) => `Inscripción ${record}`,
  certifies: "Se certifica que en el registro consta",
  registered: (date) => `Inscrito el ${date}`,
  takenOver: "Copiado de un registro anterior",
};

export const recordCertificateMessages: Readonly<Record<CertificateLanguage, RecordCertificateMessages>> = { en, es };
