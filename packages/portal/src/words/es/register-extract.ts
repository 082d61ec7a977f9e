/** Spanish words of the page that an extract's QR code opens. */
import type { words as en } from "../en/register-extract.ts";
import { terms } from "./register-terms.ts";

export const words: typeof en = {
  title: "Extracto",
  terms,
  loading: "Consultando el registro…",
  heading: (number) => `Extracto de la inscripción ${number}`,
  version: (version) => `versión ${version}`,
  asOf: "Así consta en el registro el",
  currentAsOf: "Vigente a fecha de",
  proved: "La bitácora del servicio lo demuestra, y este dispositivo ha comprobado la prueba.",
  holds: {
    heading: "Este extracto sigue vigente",
    text: "Desde entonces no se ha inscrito nada que cambie lo que dice.",
  },
  inDoubt: {
    heading: "Este extracto puede estar desactualizado",
    text: "El registro no puede saber ahora si la inscripción ha cambiado. Pregunte al registro antes de confiar en él.",
  },
  outdated: {
    heading: "Ya no está al día",
    text: "El extracto era correcto cuando se expidió. Hoy el registro dice otra cosa.",
  },
  revoked: {
    heading: "Revocado",
    text: "La inscripción de la que trata este extracto ya no es válida.",
  },
  unknown: {
    heading: "No hay tal extracto",
    text: "El registro no tiene esa versión de la inscripción. Mire la dirección o vuelva a escanear el código.",
  },
  changed: "Inscrito desde entonces",
  paper: {
    heading: "¿Es auténtico el papel?",
    text: "Esta página habla del registro, no de la hoja que tiene en la mano. Compare sus partes y cargas con la inscripción, o compruebe el archivo PDF.",
    drop: "Suelte aquí el archivo PDF o",
    choose: "elíjalo",
    hint: "No sale de su dispositivo.",
    hashing: "Leyendo el archivo…",
    unreadable: "No se pudo leer el archivo.",
    genuine: "Auténtico. El servicio expidió este mismo archivo el",
    other: (number, version) =>
      `Este es otro extracto: de la inscripción ${number}, versión ${version}. El servicio lo expidió el`,
    unknown: "Este servicio no ha expedido ningún archivo así. Pida el archivo tal como se expidió.",
    unreachable: "No se puede contactar con el servicio.",
    record: "Qué consta hoy",
    verify: "Comprobarlo con su archivo de prueba",
  },
  errors: {
    NOT_FOUND: "No hay ninguna inscripción con este número. Mire la dirección o vuelva a escanear el código.",
  },
};
