/** Spanish words of the links that lead to feeds from other pages. */
import type { words as en } from "../en/feed-links.ts";

export const words: typeof en = {
  page: "Exportaciones nocturnas",
  refusals: (title) => `${title}: filas sin recibir de la exportación nocturna`,
  alarms: (title) => `${title}: alarmas de la exportación nocturna`,
  cases: "Casos",
  setUp: "Llenarlo con una exportación nocturna",
  wayToBegin: {
    title: "Siga su sistema actual",
    text: "El personal trabaja como antes. La exportación de cada noche recibe comprobantes, y una imagen cambiada activa una alarma.",
    action: "Configurar una exportación nocturna",
  },
};
