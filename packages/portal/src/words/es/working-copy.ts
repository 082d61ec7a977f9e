/** Spanish words of working copies, and of what can go wrong in decoding a recording. */
import type { workingCopy as en } from "../en/working-copy.ts";

const install = "Pida a quien administra el sistema que instale el programa ffmpeg en su servidor.";

export const workingCopy: typeof en = {
  making: "Preparando una copia de trabajo…",
  waiting: "Esperando a otras copias de trabajo…",
  madeOnce: "Se hace una sola vez, y continúa si sale de la página.",
  retry: "Intentarlo de nuevo",
  notOriginal:
    "Esta es una copia de trabajo para consulta, no el archivo guardado. Las exportaciones llevan el archivo guardado.",
  mayMislead: "Un navegador puede omitir sonido o imágenes de este archivo, o reproducirlos a destiempo.",
  switchFrom: {
    file: "¿Falta imagen o sonido? Reproducir una copia de trabajo",
    copy: "Reproducir el archivo guardado",
  },
  withoutFfmpeg: `Un navegador no puede reproducir ni mostrar todos los archivos, y puede omitir su sonido sin avisar. Para verlos todos y ocultar partes hace falta un programa más. ${install}`,
  trackLabels: { picture: "Cámara", sound: "Pista de sonido" },
  trackNames: { picture: (number) => `Cámara ${number}`, sound: (number) => `Pista de sonido ${number}` },
  oneOf: {
    picture: (count) => `El archivo tiene ${count} cámaras. Las demás quedan fuera aquí.`,
    sound: (count) => `El archivo tiene ${count} pistas de sonido. Las demás quedan fuera aquí.`,
  },
  locked: "Para elegir otra, descarte los recuadros y tramos.",
  undecodable: (name) => `${name}: no se puede decodificar y queda fuera.`,
  unseen: (names) =>
    `Reproduzca o muestre cada copia con partes ocultas antes de entregarla. Aún no ha visto: ${names}.`,
  problems: {
    no_ffmpeg: `Para esto hace falta un programa más. ${install}`,
    format: "Este archivo no es un video, sonido o foto que el sistema pueda decodificar.",
    damaged: "El archivo no se puede decodificar: está dañado o su formato es poco común.",
    unfit: "El original no tiene sonido que silenciar, o no tiene nada en los tiempos indicados. Revise los tramos.",
    too_large: "Este archivo es demasiado grande. De una grabación, entregue una parte más corta.",
    too_slow: "Esto tardó demasiado. Entregue la grabación por partes.",
    redacted: "Esta ya es una copia con partes ocultas. Trabaje sobre su original.",
    PUSHBACK: "Hay demasiadas grabaciones en espera. Inténtelo más tarde.",
    UNAVAILABLE_STORAGE: "El disco del sistema está lleno o no se puede escribir. Avise a quien lo administra.",
    CONFLICT_EXISTS: "Su última copia de esto aún se está haciendo. Espere o cancélela.",
  },
};
