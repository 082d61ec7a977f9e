/** Spanish words of the page behind a certified copy's QR code. */
import type { words as en } from "../en/register-copy.ts";
import { words as counter } from "./register-counter.ts";

export const words: typeof en = {
  title: "Copia certificada",
  counter,
  heading: (number) => `Copia certificada de ${number}`,
  thisOffice: "esta oficina",
  current: {
    heading: (agency) => `Inscrito por ${agency}`,
    text: "Su índice no ha cambiado desde que se hizo esta copia. El código solo no prueba que sus páginas sean las inscritas.",
  },
  changed: {
    heading: (agency) => `Inscrito por ${agency}, y modificado después`,
    text: "Su índice o sus partes ocultas cambiaron después de hacerse esta copia. Obtenga una nueva antes de confiar en ella.",
  },
  unknown: {
    heading: (agency) => `No confirmado por ${agency}`,
    text: "Ningún documento inscrito corresponde a este código. No confíe en el papel y consulte a la oficina.",
  },
  closed: {
    heading: (agency) => `Consulte a ${agency}`,
    text: "Estos documentos no son públicos, así que esta página no puede confirmar ni negar la copia.",
  },
  compare: "Compare con su papel",
  comparePages: "Para mayor seguridad, compare cada página con la copia de la oficina.",
  openRecord: "Abrir la inscripción, con sus cancelaciones y otros documentos relacionados",
};
