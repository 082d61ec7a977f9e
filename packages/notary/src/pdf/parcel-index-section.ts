/** The section of a land extract that lists the recorded instruments which name its parcels. */
import type { ParcelIndex, ParcelInstrument } from "@attestry/core/client";
import { type CertificateLanguage, formatIfDate, type TimeStyle } from "./localization.ts";
import type { LabeledRow, PaperSection } from "./paper-sections.ts";

interface ParcelIndexMessages {
  /** In place of "There are none" for the land register's own charges. */
  readonly noEntries: string;
  readonly heading: (title: string) => string;
  readonly indexedAs: (parcel: string) => string;
  readonly standings: Readonly<Record<Exclude<ParcelInstrument["standing"], "recorded">, (number: string) => string>>;
  readonly later: (list: string) => string;
  readonly readLater: string;
  readonly nothingFound: string;
  readonly limits: string;
  readonly incomplete: string;
  readonly lost: string;
  readonly closed: string;
}

export const parcelIndexMessages: Readonly<Record<CertificateLanguage, ParcelIndexMessages>> = {
  en: {
    noEntries: "None is entered in this register. Mortgages and liens may also be among the recorded documents below.",
    heading: (title) => `Documents that name this parcel (${title})`,
    indexedAs: (parcel) => `Indexed under ${parcel}`,
    standings: {
      released: (number) => `RELEASED by ${number}`,
      void: (number) => `VOID by the court order ${number}`,
      canceled: () => "RECORDED IN ERROR",
      unknown: () => "Whether it still holds could not be checked",
    },
    later: (list) => `Later documents that refer to it: ${list}`,
    readLater: "READ THE LATER DOCUMENTS",
    nothingFound: "A search of the index by this parcel's number found no public document.",
    limits:
      "These documents are on record, which does not prove ownership or validity. This is not a title search. It leaves out documents that are withheld from the public, or indexed only under a name or another number.",
    incomplete: "The index could not be searched in full, so documents may be missing here. Ask the office.",
    lost: "The office lost some entries of this index, so a document may be missing here. Ask the office.",
    closed: "This extract leaves these documents out, since their index is not public. Ask the office for a search.",
  },
  es: {
    noEntries:
      "No consta ninguna en este registro. Puede haber hipotecas y gravámenes entre los documentos inscritos que siguen.",
    heading: (title) => `Documentos que mencionan esta parcela (${title})`,
    indexedAs: (parcel) => `En el índice como ${parcel}`,
    standings: {
      released: (number) => `CANCELADO por ${number}`,
      void: (number) => `NULO por la orden judicial ${number}`,
      canceled: () => "INSCRITO POR ERROR",
      unknown: () => "No se pudo comprobar si sigue vigente",
    },
    later: (list) => `Documentos posteriores que remiten a él: ${list}`,
    readLater: "LEA LOS DOCUMENTOS POSTERIORES",
    nothingFound: "La búsqueda en el índice por el número de esta parcela no encontró ningún documento público.",
    limits:
      "Estos documentos están inscritos, lo que no prueba la propiedad ni la validez. Esto no es un estudio de título. Omite los documentos reservados y los que figuran solo bajo un nombre u otro número.",
    incomplete: "No se pudo buscar en todo el índice, así que pueden faltar documentos. Pregunte en la oficina.",
    lost: "La oficina perdió algunas entradas de este índice, así que puede faltar un documento. Pregunte en la oficina.",
    closed: "Este extracto omite estos documentos, porque su índice no es público. Pida una búsqueda en la oficina.",
  },
};

export function parcelIndexSection(
  { title, instruments, isClosed, incomplete, hasLostNumbers }: ParcelIndex,
  style: TimeStyle,
): PaperSection {
  const { language } = style;
  const messages = parcelIndexMessages[language];
  const heading = messages.heading(title[language]);
  if (isClosed) return { heading, remark: messages.closed };
  const formatDay = (day: string | undefined): string | undefined => day && (formatIfDate(day, style) ?? day);
  const rows = instruments.map((instrument): LabeledRow => {
    const { number, kindLabel, day, parcel, standing, endedBy = "", laterInstruments = [] } = instrument;
    const later = laterInstruments
      .map((other) => [other.kindLabel?.[language], other.number, other.day && `(${formatDay(other.day)})`])
      .map((parts) => parts.filter(Boolean).join(" "))
      .join("; ");
    const mustRead = standing === "unknown" && later !== "";
    const ending = mustRead ? messages.readLater : standing !== "recorded" && messages.standings[standing](endedBy);
    return {
      label: number,
      value: [kindLabel?.[language], ending].filter(Boolean).join(" · ") || number,
      note: [formatDay(day), messages.indexedAs(parcel), later && messages.later(later)].filter(Boolean).join(" · "),
    };
  });
  const finding = incomplete ? messages.incomplete : rows.length === 0 && messages.nothingFound;
  return {
    heading,
    rows,
    remark: [finding, hasLostNumbers && messages.lost, messages.limits].filter(Boolean).join(" "),
  };
}
