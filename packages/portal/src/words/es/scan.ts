/** Spanish words of the viewer of a scan's pages. */
import type { scanWords as en } from "../en/scan.ts";

export const scanWords: typeof en = {
  page: (page, count) => (count === undefined ? `Página ${page}` : `Página ${page} de ${count}`),
  picture: (page) => `Imagen de la página ${page}`,
  failed: (page) => `No se puede mostrar la página ${page}.`,
  previous: "Atrás",
  next: "Adelante",
  enlarge: "Ampliar",
  shrink: "Mostrar toda la página",
  enlarged: "La página ampliada",
};
