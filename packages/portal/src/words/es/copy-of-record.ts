/** Spanish words for the record that a PDF seems to be a copy of. */
import type { words as en } from "../en/copy-of-record.ts";

export const words: typeof en = {
  heading: (record) => `Parece ser una copia del documento ${record}, o contener una`,
  statuses: {
    in_force: "El original está vigente.",
    revoked: "El original fue revocado.",
    superseded: "El original fue sustituido.",
    issuer_revoked: "El firmante del original ya no se acepta.",
    unknown: "El original puede haber sido revocado desde entonces.",
  },
  entry: (index) => `Entrada ${index}`,
  unknown: "Aquí no se sabe nada de ese documento. El archivo indica esta dirección:",
  advice:
    "Nada muestra que esta copia sea fiel. Pida a quien la envió o a la agencia el archivo certificado, tal como se expidió.",
};
