/** Spanish words for how names are found. */
import type { names as en } from "../en/register-names.ts";

export const names: typeof en = {
  matchedBy: {
    exact: "Coincidencia exacta",
    spelling: "Parecido: otra grafía o terminación",
    initials: "Parecido: cambian las iniciales, un segundo nombre o parte del nombre",
    words: "Contiene sus palabras",
    beginning: "Empieza como sus palabras",
  },
  rules: {
    heading: "Cómo se comparan los nombres",
    items: [
      "No cuentan las mayúsculas, los acentos, la puntuación, los espacios ni el orden de las palabras. Tampoco terminaciones como LLC, Inc. y Jr.",
      "Una inicial vale por un nombre de pila, y puede faltar el segundo nombre. Basta uno de dos apellidos.",
      "Las partes de un número de parcela deben ir en orden. No cuentan los guiones ni los ceros iniciales.",
      "No se encuentran erratas ni apodos. Búsquelos también, y mire los nombres cercanos en orden alfabético.",
    ],
  },
  alphabet: {
    heading: "Nombres cercanos en orden alfabético",
    none: "Aquí no hay nombres que usted pueda consultar.",
    earlier: "Nombres anteriores",
    later: "Nombres siguientes",
  },
  preview: {
    show: "Ver con qué coincide este nombre",
    heading: (name) => `Ya inscrito a nombre de “${name}”`,
    found:
      "Habría recibido un aviso por documentos como estos. Si falta uno suyo, pida también avisos para el nombre que figura en él.",
    none: "Nada coincide con este nombre. Si tiene una propiedad aquí, compare el nombre con su escritura.",
    incomplete: "El índice aún se está preparando, así que pueden faltar documentos.",
    all: "Ver todos los resultados",
  },
};
