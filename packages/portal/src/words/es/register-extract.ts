/** Spanish words of the page that an extract's QR code opens. */
import type { words as en } from "../en/register-extract.ts";
import { office } from "./office-name.ts";
import { terms } from "./register-terms.ts";
import { verdicts } from "./verdicts.ts";

export const words: typeof en = {
  title: "Extracto",
  terms,
  verdicts,
  loading: "Consultando el registro…",
  heading: (number) => `Extracto de la inscripción ${number}`,
  version: (version) => `versión ${version}`,
  currentAsOf: "Vigente al",
  proved: "El historial de auditoría de la agencia lo demuestra, y este dispositivo comprobó la prueba.",
  current: {
    heading: "Este extracto sigue vigente",
    text: "Desde entonces no se ha inscrito nada que cambie lo que dice.",
  },
  unknown: {
    heading: "No hay tal extracto",
    text: "El registro no tiene esa versión de la inscripción. Revise la dirección o vuelva a escanear el código.",
  },
  certificate: {
    heading: (title, number) => `${title ?? "Certificado"}, inscripción ${number}`,
    current: "Este certificado sigue vigente",
    unknown: "No existe ese certificado",
  },
  changedOrder:
    "Solo este extracto está desactualizado. La orden puede seguir vigente: escanee su copia certificada o consulte al tribunal.",
  registeredSince: "Inscrito desde entonces",
  doubts: {
    not_issued: {
      heading: "No confíe en este documento",
      text: "El registro no ha expedido ningún documento con los datos de este código QR. Vuelva a escanearlo. Si recibe la misma respuesta, pregunte a la agencia.",
    },
    unknown: {
      heading: "No se pudo comprobar este documento",
      text: "Este dispositivo no pudo confirmar con el sistema los datos del código QR. Inténtelo más tarde, o pregunte a la agencia antes de confiar en el documento.",
    },
  },
  facts: {
    heading: "Compare con el documento",
    signedOn: "El registro firmó estos datos el",
    compare: "Si el documento dice otra cosa, no confíe en él.",
    state: "Estado ese día",
    holders: "Titulares",
    charges: "Hipotecas, gravámenes, restricciones y anotaciones",
    entries: "Personas y anotaciones",
    parcels: "Parcelas",
    fields: "Datos",
    none: "No consta ninguna en este registro.",
    wholeShare: "En su totalidad",
    notShown: "No se muestra aquí",
    more: (left, all) =>
      `El documento debe indicar aquí ${all}. En el código QR no hay espacio para ${left}: compruebe el resto con el archivo PDF.`,
    shortened: "Un texto que termina en “…” es más largo en el documento. Compruebe el resto con el archivo PDF.",
    privacyNote: (host) =>
      `Asegúrese de que ${host} es la dirección de la agencia. Estos datos proceden del código QR y no se le enviaron.`,
  },
  paper: {
    fileHeading: "¿Tiene el archivo PDF?",
    heading: "¿Es auténtico el documento?",
    text: "Esta dirección no contiene datos firmados, así que esta página no confirma ningún nombre del documento. Si la escribió a mano, escanee el código QR. Si no, compruebe el archivo PDF o pida un extracto nuevo.",
    drop: "Suelte aquí el archivo PDF o",
    choose: "elíjalo",
    hint: "No sale de su dispositivo.",
    hashing: "Leyendo el archivo…",
    unreadable: "No se pudo leer el archivo.",
    genuine: `Auténtico. ${office} expidió este mismo archivo el`,
    otherExtract: (number, version) =>
      `Este es otro extracto: de la inscripción ${number}, versión ${version}. Se expidió el`,
    unknown: `${office} no ha expedido ningún archivo así. Pida el archivo tal como se expidió.`,
    unreachable: "No se puede conectar con el sistema.",
    record: "Qué consta hoy",
    verify: "Comprobarlo con su archivo de prueba",
  },
  errors: {
    NOT_FOUND: "No hay ninguna inscripción con este número. Revise la dirección o vuelva a escanear el código.",
  },
};
