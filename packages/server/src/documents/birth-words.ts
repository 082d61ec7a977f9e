/** The texts of a birth certificate in each language. A missing translation does not compile. */
import type { CertificateLanguage } from "./words.ts";

/** The fields that a certificate prints below the child's name. An imported record may have others, which it omits. */
type Fact = "date-of-birth" | "place-of-birth" | "sex" | "mother" | "father" | "parent" | "note";

export interface BirthWords {
  readonly title: string;
  /** The name of the issuing office, used if the notary's settings name no agency. */
  readonly register: string;
  readonly number: (record: string) => string;
  readonly certifies: string;
  readonly unnamed: string;
  readonly facts: Readonly<Record<Fact, string>>;
  /** Keyed by the register's value in lower case. A value that is not listed is printed unchanged. */
  readonly sexes: ReadonlyMap<string, string>;
  readonly registered: (date: string) => string;
  readonly takenOver: string;
  readonly certified: string;
  readonly offices: ReadonlyMap<string, string>;
  readonly signed: (officer: string, office: string, date: string, key: string) => string;
  readonly proof: string;
  readonly checkHere: string;
  readonly qrAlt: (url: string) => string;
}

const sexes = (female: string, male: string, other: string, unknown: string): ReadonlyMap<string, string> =>
  new Map(Object.entries({ female, f: female, male, m: male, other, unknown }));

const en: BirthWords = {
  title: "Birth Certificate",
  register: "Register of births",
  number: (record) => `Record ${record}`,
  certifies: "This certifies that the register of births records the birth of",
  unnamed: "a child whose name is not recorded",
  facts: {
    "date-of-birth": "Date of birth",
    "place-of-birth": "Place of birth",
    sex: "Sex",
    mother: "Mother",
    father: "Father",
    parent: "Parent",
    note: "Marginal note",
  },
  sexes: sexes("Female", "Male", "Other", "Not recorded"),
  registered: (date) => `Registered on ${date}`,
  takenOver: "Copied from an older register",
  certified: "Certified a true copy",
  offices: new Map(Object.entries({ clerk: "Clerk", officer: "Registrar", senior: "Senior registrar" })),
  signed: (officer, office, date, key) => `${officer}\n${office}\nSigned on ${date} with the key ${key}`,
  proof:
    "This PDF contains its own proof, so pass it on unchanged. On paper, scan the code: it shows the signed facts, and whether the record has changed since.",
  checkHere: "Scan to check this paper",
  qrAlt: (url) => `QR code that leads to ${url}`,
};

const es: BirthWords = {
  title: "Certificado de nacimiento",
  register: "Registro de nacimientos",
  number: (record) => `Inscripción ${record}`,
  certifies: "Se certifica que en el registro de nacimientos consta el nacimiento de",
  unnamed: "una persona cuyo nombre no consta",
  facts: {
    "date-of-birth": "Fecha de nacimiento",
    "place-of-birth": "Lugar de nacimiento",
    sex: "Sexo",
    mother: "Madre",
    father: "Padre",
    parent: "Progenitor",
    note: "Nota marginal",
  },
  sexes: sexes("Femenino", "Masculino", "Otro", "No consta"),
  registered: (date) => `Inscrito el ${date}`,
  takenOver: "Copiado de un registro anterior",
  certified: "Es copia fiel del registro",
  offices: new Map(
    Object.entries({ clerk: "Oficial del registro", officer: "Registrador", senior: "Registrador principal" }),
  ),
  signed: (officer, office, date, key) => `${officer}\n${office}\nFirmado el ${date} con la clave ${key}`,
  proof:
    "Este PDF contiene su propia prueba; entréguelo sin cambios. En papel, escanee el código: muestra los datos firmados y si la inscripción ha cambiado desde entonces.",
  checkHere: "Escanee para comprobarlo",
  qrAlt: (url) => `Código QR que lleva a ${url}`,
};

export const birthWords: Readonly<Record<CertificateLanguage, BirthWords>> = { en, es };
