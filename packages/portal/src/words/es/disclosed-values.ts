/** Spanish words for the values that a row's proof or a credential discloses. */
import type { words as en } from "../en/disclosed-values.ts";

export const words: typeof en = {
  row: {
    heading: (table, guard, scan) => `Tabla ${table}, en la revisión ${scan} de ${guard}`,
    hidden: (count) => (count === 1 ? "Una columna está oculta." : `${count} columnas están ocultas.`),
    none: "sin valor",
  },
  credential: {
    heading: (record, version) => `Lo que se muestra de la inscripción ${record}, versión ${version}`,
    hidden: (count) => (count === 1 ? "Una parte está oculta." : `${count} partes están ocultas.`),
    anybody: "Nada muestra que quien la presenta sea su titular.",
    holder: "Su titular firmó esta presentación. Puede ser copia de una anterior.",
    yes: "sí",
    no: "no",
  },
};
