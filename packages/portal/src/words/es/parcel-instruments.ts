/** Spanish words for the recorded documents that name a parcel. */
import type { words as en } from "../en/parcel-instruments.ts";

export const words: typeof en = {
  noEntries:
    "En este registro no consta ninguna hipoteca, restricción ni anotación. También puede haberlas entre los documentos inscritos que siguen.",
  heading: "Documentos inscritos que mencionan esta parcela",
  indexedAs: (parcel) => `En el índice como ${parcel}`,
  released: "Cancelado por",
  void: "Nulo por la orden judicial",
  canceled: "Inscrito por error",
  review: "En revisión",
  readLater: "Lea los documentos posteriores",
  unknown: "No se pudo comprobar si sigue vigente.",
  nothingFound: "La búsqueda en el índice por el número de esta parcela no encontró ningún documento público.",
  limits:
    "Estos documentos están inscritos, lo que no prueba la propiedad ni la validez. Esto no es un estudio de título. Omite los documentos reservados y los que figuran solo bajo un nombre u otro número.",
  incomplete: "No se pudo buscar en todo el índice, así que pueden faltar documentos. Inténtelo más tarde.",
  lost: "La agencia perdió algunas entradas de este índice, así que puede faltar un documento. Pregunte en la agencia.",
  closed: "Esta página omite estos documentos, porque su índice no es público. Pida una búsqueda en la agencia.",
};
