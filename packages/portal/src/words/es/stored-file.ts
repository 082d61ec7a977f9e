/** Spanish words for what a stored file is. */
import type { storedFile as en } from "../en/stored-file.ts";

export const storedFile: typeof en = {
  scan: "Documento escaneado",
  instrument: "Inscrito como",
  paperOf: "Pertenece a",
  erasedByRegistrar:
    "Este documento pertenece a un registro. Un custodio que también sea su registrador puede borrarlo aquí.",
  withheld: "Su registro no le muestra este documento. Puede ver qué lo retiene, y un custodio puede ponerle fin.",
  sourceTitle: "Título del original:",
  redactedCopy: {
    made: "Copia con partes ocultas, creada el",
    newer: "Hay una copia más reciente.",
    hides: "Lo que oculta",
    ofOriginal: "Este es un original completo. Se hizo de él una copia con partes ocultas.",
  },
  documentOf: (number) => `Documento de ${number}`,
  applicationDocument: "Documento de una solicitud",
  databaseScan: (guard) => `Revisión de la base de datos “${guard}”`,
  kinds: {
    video: "Video",
    audio: "Grabación de sonido",
    image: "Imagen",
    pdf: "Documento PDF",
    text: "Texto",
    route: "Ruta",
    scan: "Escaneo",
    other: "Archivo",
  },
  columns: { name: "Documento", kind: "Tipo", dates: "Fechas", state: "Estado" },
};
