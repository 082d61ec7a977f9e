/** Spanish words of the page behind a sealed PDF's QR code. */
import type { words as en } from "../en/by-number.ts";
import { words as entry } from "./entry.ts";
import { words as search } from "./entry-list.ts";

export const words: typeof en = {
  title: "Documento",
  heading: (number) => `Documento número ${number}`,
  entry,
  search,
  several: {
    heading: "Varios documentos tienen este número",
    text: "Abra aquel cuyo firmante y fecha coincidan con su documento. Si tiene el archivo, al comprobarlo sabrá cuál es.",
  },
  none: {
    heading: "Ningún documento certificado tiene este número",
    text: "Revise que el número esté bien copiado. Si lo está, no confíe en el documento y consulte a la agencia.",
  },
  similar: "Documentos con un número parecido",
  checkFile: "Comprobar el archivo",
  searchAll: "Buscar en todo",
};
