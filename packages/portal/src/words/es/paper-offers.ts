/** Spanish words of the page that asks which paper somebody needs, and of the links to each paper's page. */
import type { words as en } from "../en/paper-offers.ts";

export const words: typeof en = {
  title: "Obtener un certificado o una copia",
  which: "¿Qué documento necesita?",
  loading: "Cargando…",
  recordedCopy: (examples) => `Copia de un documento inscrito (${examples}, …)`,
  copyFrom: (register) => `Copia certificada: ${register}`,
  inRegister: (paper, register) => `${paper}, del registro “${register}”`,
  incomplete: "No se pudo cargar toda la lista. Vuelva a cargar la página.",
  other: {
    heading: "Si su documento no está en la lista",
    text: "Es posible que lo tenga otra agencia. Aquí le pueden decir cuál.",
  },
};
