/** Spanish words of the editor of redactions. */
import type { redact as en } from "../en/redact.ts";

const unchanged = "No se entregó nada, y sus recuadros y tramos se conservan.";

export const redact: typeof en = {
  heading: "Hacer una copia con partes ocultas",
  instructions: {
    video:
      "Arrastre sobre una cara para dibujar un recuadro. Luego vaya a un momento posterior y mueva el recuadro: entre esos momentos la sigue solo. Reproduzca la grabación para comprobarlo. El original no cambia.",
    audio: "Reproduzca la grabación y marque lo que hay que silenciar. El original no cambia.",
    image: "Arrastre sobre una cara para dibujar un recuadro. El original no cambia.",
  },
  keyboardHelp: "Con el teclado: añada un recuadro y muévalo con las flechas. Mayús y las flechas cambian su tamaño.",
  unplayable: "Este navegador no puede mostrar el original, así que no se pueden colocar recuadros. Pruebe con otro.",
  original: "El original",
  copy: "La copia con partes ocultas",
  play: "Reproducir",
  pause: "Pausar",
  position: "Momento de la grabación",
  muted: "silenciado",
  addBox: "Añadir un recuadro",
  addMute: "Silenciar desde aquí",
  seeThrough: "Ver a través de los recuadros",
  showFilled: "Mostrar los recuadros rellenos",
  box: (number) => `Recuadro ${number}`,
  mute: (number) => `Tramo silenciado ${number}`,
  boxPosition: (left, top, width, height) =>
    `${left} % desde la izquierda, ${top} % desde arriba, ${width} % de ancho, ${height} % de alto`,
  releasedRange: "Parte que se entrega",
  reason: "Motivo",
  from: "Desde",
  to: "Hasta",
  emptyHints: { from: "Vacío: el principio", to: "Vacío: el final" },
  atCurrentPosition: { from: "Empezar en este momento", to: "Terminar en este momento" },
  fill: "Relleno",
  fills: { solid: "Negro opaco", blur: "Difuminado" },
  blurHint: "El difuminado aún deja ver colores y movimiento.",
  moments: "Momentos en que se colocó el recuadro",
  placedAt: (time) => `Colocado en ${time}`,
  undoMoment: (time) => `Deshacer ${time}`,
  remove: (name) => `Quitar ${name.toLowerCase()}`,
  errors: {
    reason: "Indique un motivo, como «un menor».",
    time: "Escriba un tiempo como 1:15 o 1:15,5.",
    order: "El final debe ser posterior al principio.",
    late: "La grabación ya ha terminado en ese momento.",
    empty: "Todavía no hay nada tapado, silenciado ni recortado.",
  },
  publicNotice:
    "Su nombre, los recuadros, los tiempos y los motivos se firman y son públicos para siempre. No ponga datos personales en un motivo. La copia solo tiene la imagen y el sonido que se reproducen aquí: sin posición, subtítulos ni miniatura.",
  createCopy: "Hacer la copia",
  discard: "Descartar los recuadros y tramos",
  waiting: "Esperando a otras copias…",
  rendering: "Haciendo la copia…",
  keepPageOpen: "Mantenga esta página abierta.",
  cancel: "Cancelar",
  done: "La copia quedó archivada con su original",
  reviewNote: "Revísela entera antes de entregarla. Si aún se ve algo, corríjalo arriba y haga otra copia.",
  open: "Abrir la página de la copia",
  problems: {
    no_ffmpeg: `El sistema necesita el programa ffmpeg para esto. Pida a quien lo administra que lo instale. ${unchanged}`,
    format:
      "En este archivo no se pueden ocultar partes. Solo se puede en MP4, MOV, MPEG-TS, WAV, MP3, JPEG y PNG, salvo que el reproductor recorte o incline su imagen.",
    damaged: `El original no se puede decodificar y volver a codificar: está dañado o su códec es poco común. ${unchanged}`,
    unfit: "El original no tiene sonido que silenciar, o no tiene nada en los tiempos indicados. Revise los tramos.",
    jump: "El reloj de la grabación salta hacia adelante, y uno de sus tiempos cae donde no se grabó nada. Muévalo.",
    backwards: `El reloj de la grabación retrocede, así que un recuadro podría errar su momento. Pida que se convierta a MP4 y guarde esa copia. ${unchanged}`,
    USAGE_FILE: `El sonido o la imagen del original no se pueden volver a codificar en su propio formato. ${unchanged}`,
    too_large: "Este archivo es demasiado grande. De una grabación, entregue una parte más corta.",
    too_slow: `Hacer la copia tardó demasiado. Entregue la grabación por partes. ${unchanged}`,
    redacted: "Esta ya es una copia con partes ocultas. Trabaje sobre su original.",
    PUSHBACK: `Hay demasiadas copias en espera. Inténtelo más tarde. ${unchanged}`,
    UNAVAILABLE_STORAGE: `El disco del sistema está lleno o no se puede escribir. Avise a quien lo administra. ${unchanged}`,
    UNAVAILABLE:
      "El sistema dejó de responder. Sus recuadros y tramos se conservan. Si la copia no aparece junto a su original, hágala de nuevo.",
  },
};
