/** Spanish words for a visitor whose trust file differs from the one that the office publishes. */
import type { outdatedTrust as english } from "../en/outdated-trust.ts";

export const outdatedTrust: typeof english = {
  heading: "Su archivo de confianza puede estar desactualizado",
  intro: "La agencia publica ahora otro archivo.",
  askWitness:
    "Pregunte a ese testigo si esto es correcto. Una agencia que reescribe su historial también quitaría a su testigo.",
  fingerprint: "Su huella es:",
  announced: "Huella del anuncio de la agencia",
  hint: "Tómela de un aviso o una carta oficial, y no de esta página.",
  replace: "Reemplazar mi archivo de confianza",
  unread: "No se pudo leer el archivo de confianza actual de la agencia. Pregúntele si el suyo está desactualizado.",
  problems: {
    fingerprint: "Esa no es la huella de este archivo. Revise lo que escribió, o pregunte a la agencia.",
    lostLog:
      "Al archivo nuevo le faltan claves que el suyo tiene, o el aviso de su robo. Pregunte a la agencia por qué.",
    unsaved: "Este navegador no pudo guardar el archivo.",
  },
};
