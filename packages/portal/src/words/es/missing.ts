/** Spanish words of the page `missing`. */
import type { words as en } from "../en/missing.ts";

export const words: typeof en = {
  title: "Página no encontrada",
  text: "No hay nada en esta dirección. Compruebe que se escribió o se copió entera. Esto no dice nada sobre su documento.",
  verify: "Comprobar un documento",
  search: "Buscar por número del documento",
};
