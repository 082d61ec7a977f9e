/** Spanish words of the links that lead to the guard from other pages. */
import type { words as en } from "../en/guard-links.ts";

export const words: typeof en = {
  page: "Vigilancia de bases de datos",
  alarm: "Un vigilante dio la alarma.",
  wayToBegin: {
    title: "Vigile su base de datos",
    text: "El personal trabaja como antes. Un programa lee su base de datos y avisa de los cambios que violan sus reglas.",
    action: "Ver cómo instalar un vigilante",
  },
};
