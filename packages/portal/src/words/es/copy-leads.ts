/** Spanish words for the next steps that are offered for a file that was not found. */
import type { words as en } from "../en/copy-leads.ts";

export const words: typeof en = {
  heading: "¿Se volvió a guardar, se unió a otros o se escaneó?",
  searching: "Buscando un código QR en el archivo…",
  compare: {
    openRecord: "Abrir el documento",
    openEntry: "Abrir la entrada",
  },
  foreign:
    "Este archivo tiene un código que no lleva a un documento de este sitio, así que no se siguió. Si lo emitió otra agencia, busque usted mismo el sitio de esa agencia y compruébelo allí. El código dice:",
  noCode: "No se encontró ningún código QR en el archivo.",
  partial: "No se pudieron buscar códigos QR en todo el archivo.",
  enterNumber: "Si el documento dice ser de esta agencia, escriba aquí su número.",
  advice: "Escanee con su teléfono el código QR del documento, o escriba aquí su número.",
};
