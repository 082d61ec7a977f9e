/** Spanish words of the three ways to begin, on a new office's home page. */
import type { words as en } from "../en/ways-to-begin.ts";

export const words: typeof en = {
  heading: "Tres maneras de empezar",
  intro: "Puede combinarlas.",
  keep: {
    title: "Lleve el registro aquí",
    text: "El personal y el público usan este portal. Un expediente solo cambia cuando firman todas las partes requeridas.",
    action: "Elegir un registro",
  },
  checklist: "Antes de abrir al público: la lista de tareas",
  hide: "Ocultar las maneras de empezar",
};
