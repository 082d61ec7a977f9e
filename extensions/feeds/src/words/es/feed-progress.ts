/** Spanish words for the progress of a feed's export. */
import type { progress as en } from "../en/feed-progress.ts";

export const progress: typeof en = {
  phases: {
    reading: "Se está leyendo la exportación.",
    taking: "Se están incorporando las inscripciones de la exportación.",
    finishing: "Se está ejecutando el último paso: correcciones y alarmas.",
  },
  read: (done) => `Inscripciones leídas hasta ahora: ${done}.`,
  taken: (done, total) => `Inscripciones procesadas: ${done} de ${total}.`,
  timeLeft: (time) => `Tiempo restante: aproximadamente ${time}.`,
  timeUnknown: "Tiempo restante: aún no se sabe.",
};
