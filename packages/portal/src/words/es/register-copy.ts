/** Spanish words of the page behind a certified copy's QR code. */
import type { words as en } from "../en/register-copy.ts";
import { words as counter } from "./register-counter.ts";
import { verdicts } from "./verdicts.ts";

export const words: typeof en = {
  title: "Copia certificada",
  counter,
  verdicts,
  heading: (number) => `Copia certificada de ${number}`,
  thisOffice: "esta agencia",
  current: {
    heading: (agency) => `Inscrito por ${agency}`,
    text: "La inscripción no prueba la propiedad ni la validez. El código solo no prueba que sus páginas sean las inscritas.",
  },
  changed: "Su índice o sus partes ocultas cambiaron después de hacerse esta copia. Una copia nueva lo muestra.",
  unknown: {
    heading: (agency) => `No confirmado por ${agency}`,
    text: "Ningún documento inscrito corresponde a este código. No confíe en el documento y consulte a la agencia.",
  },
  closed: {
    heading: (agency) => `Consulte a ${agency}`,
    text: "Estos documentos no son públicos, así que esta página no puede confirmar ni negar la copia.",
  },
  incomplete: {
    heading: "Este enlace está incompleto",
    text: "Le falta el final, así que esta página no puede confirmar ni negar el documento. Escanee de nuevo el código QR de la copia, o consulte a la agencia.",
  },
  compare: "Compare con su documento",
  comparePages: "Para mayor seguridad, compare cada página con la copia de la agencia.",
  openRecord: "Abrir la inscripción, con sus cancelaciones y otros documentos relacionados",
};
