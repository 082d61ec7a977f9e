/** Spanish words for the state of a recording's parts. */
import type { recording as en } from "../en/recording.ts";

export const recording: typeof en = {
  heading: "La grabación de principio a fin",
  partHeading: "Una parte de una grabación",
  whole: (span) => `${span}: todo lo que se grabó está aquí, tal como se firmó.`,
  wholeBytes: (span) =>
    `${span}: todo lo que se firmó está aquí. Se firmó como bytes, así que pudo dañarse o truncarse antes.`,
  part: (spans, name) => `Esto es ${spans} de la grabación “${name}”. Nada en ello se cambió.`,
  changed: "Esta no es la grabación tal como se firmó. Lo que es distinto:",
  noMatch:
    "En este archivo no hay nada de la grabación tal como se firmó: se convirtió o se cambió entero, o la prueba es de otro archivo.",
  recipe: {
    heading: "Lo que se ocultó, según firmó su autor",
    throughout: "todo el tiempo",
    end: "el final",
    released: (when) => `Solo se entregó esta parte: ${when}.`,
    omitted: {
      picture: (track) => `Omitido: todo lo que muestra una cámara (pista ${track}).`,
      sound: (track) => `Omitido: una pista de sonido entera (pista ${track}).`,
      data: (track) => `Omitido: otros datos, como subtítulos o posiciones (pista ${track}).`,
    },
    dropped: (seconds) => `Omitido: ${seconds} segundos de sonido antes de la primera imagen.`,
    cut: (when) => `Recortado: ${when}.`,
    solid: (percent, when) => `Tapado en negro, hasta el ${percent}% de la imagen: ${when}.`,
    blur: (percent, when) => `Difuminado, hasta el ${percent}% de la imagen: ${when}.`,
    muted: (when) => `Silenciado: ${when}.`,
    unchanged: (track) => `En la pista ${track} no se tapó ni se silenció nada.`,
    converted: "Toda la grabación se codificó de nuevo. No está probado que ninguna parte sea original.",
    reencoded: (track) =>
      `La pista ${track} se codificó de nuevo entera. No está probado que ninguna parte de ella sea original.`,
    edits: {
      covered: (pages, count) =>
        `Hay partes tachadas en ${count === 1 ? "la página" : "las páginas"} ${pages} del original.`,
      removed: (pages, count) => `Omitido: ${count === 1 ? "la página" : "las páginas"} ${pages} del original.`,
      elsewhere: () =>
        "Su autor dice que ocultó partes con otro programa. Nada muestra que proceda de ese original, ni qué se cambió.",
    },
    reason: "Motivo:",
  },
  redacted: {
    heading: "Qué es original en esta grabación con partes ocultas",
    meaning: "Alguien cambió partes de una grabación y después firmó el archivo tal como está aquí.",
    original: (name, signer) => `Original, de la grabación “${name}” tal como la firmó ${signer}:`,
    changed: (signer) => `Cambiado por ${signer}, que firmó este archivo:`,
    reason: (signer) => `El motivo que firmó ${signer}:`,
    added: (signer) => `Agregado por ${signer}, que firmó este archivo:`,
  },
  pictureOutages: "El propio dispositivo firmó que aquí solo grabó sonido o datos, sin imagen:",
  gaps: "El propio dispositivo firmó que aquí no grabó nada:",
  range: (from, to) => `de ${from} a ${to}`,
  channel: (number, span) => `${span} del canal ${number}`,
  tracks: { picture: "imagen", sound: "sonido", data: "datos" },
  remuxed:
    "Todas las imágenes y todo el sonido que se grabaron están aquí, tal como se firmaron, en otro contenedor. Un contenedor puede cambiar cómo se reproducen, por ejemplo sus colores o su volumen, así que prefiera el archivo firmado.",
  playback: {
    turned: (channel) => `La imagen del canal ${channel} está girada o reflejada.`,
    stretched: (channel) => `La imagen del canal ${channel} está estirada.`,
    cropped: (channel) => `La imagen del canal ${channel} está recortada de otra forma.`,
    speed: (channel) => `El canal ${channel} se reproduce a otra velocidad, de principio a fin.`,
    length: (channel) =>
      `El canal ${channel} declara otra duración, así que los reproductores pueden terminarlo antes o congelar su final.`,
    subtitles: (channel) => `Se agregaron subtítulos, como canal ${channel}. No se grabaron.`,
    added: (channel) => `Se agregó una pista o un adjunto, como canal ${channel}. No se grabó.`,
    off: (channel) => `El canal ${channel} está desactivado, así que los reproductores lo omiten.`,
  },
  byte: (number) => `byte ${number}`,
  lasted: (time) => `durante ${time}`,
  more: (count) => `y ${count} más`,
  began: "El dispositivo empezó a firmarla el",
  ownClock: "según su propio reloj",
  position: "Lugar en la grabación",
  kinds: {
    signed: "Como se firmó",
    missing: "Falta",
    altered: "Alterado",
    moved: "Fuera de su lugar",
    repeated: "Está más de una vez",
    added: "Agregado",
    gap: "Nada grabado",
  },
  meanings: {
    missing: "Se grabó y se firmó, y se cortó de este archivo.",
    altered: "En su lugar hay otra cosa.",
    moved: "Está en este archivo, pero en otro lugar.",
    repeated: "Está otra vez en este archivo.",
    added: "Aquí hay algo que el dispositivo no grabó.",
  },
  reasons: {
    silence: "No llegó nada: la cámara o el sensor estaba apagado, o se cortó la conexión con él.",
    interrupted:
      "El dispositivo no grababa: se cortó su corriente, o su programa terminó. Puede que funcionara los primeros segundos: lo que aún no había firmado viene después de este hueco.",
    "disk-full": "El disco del dispositivo estaba lleno.",
  },
  sameName: {
    earlier: "Antes, el dispositivo firmó otro contenido con este nombre de archivo:",
    later: "Después, el dispositivo firmó otro contenido con este nombre de archivo:",
    unknown: "No se sabe si el dispositivo volvió a usar este nombre de archivo: el sistema no pudo decirlo.",
  },
  map: {
    gapsNote: "No se traza ninguna línea donde faltan posiciones.",
    unread: (count) =>
      `Entradas de este archivo sin posición legible: al menos ${count}. No figuran en el mapa ni en la tabla.`,
    label: "Recorrido de la grabación, con el lugar elegido en la franja",
    note: "Dibujado con las posiciones que registró el dispositivo.",
    none: "No hay en ella posiciones que esta página sepa leer. Expórtela para abrirla con otro programa.",
    north: "N",
    table: "Posiciones",
    downsampled: (shown, all) => `${shown} de ${all} posiciones:`,
    time: "Hora, según el reloj del dispositivo",
    name: "De",
    latitude: "Latitud",
    longitude: "Longitud",
  },
};
