/** Spanish words about what a nightly export has not taken. */

import type { refusalWords as en } from "../en/register-refusals.ts";

export const refusalWords: typeof en = {
  heading: "Sin recibir",
  state: (count) => `Sin recibir: ${count}`,
  unreadState: "Hay una carpeta o un archivo comprimido que no se lee",
  failedState: "La última exportación se interrumpió",
  waitingState: "Hay una exportación incompleta",
  open: (count) =>
    `Filas y archivos que no se recibieron: ${count}. Sus inscripciones faltan aquí, o no se vigilan. Corríjalos en el sistema de la agencia y vuelva a exportarlos, o cambie la configuración.`,
  none: "No queda nada pendiente.",
  dismissed: "Se descartó.",
  origin: (name) => `Exportación “${name}”, pendiente desde`,
  awaitsFile: "Se recibirá en cuanto llegue su archivo.",
  count: (count) => `Filas: ${count}.`,
  problems: {
    export_unreadable:
      "Una tabla no se puede leer o le falta una columna, así que no se recibió nada de esta exportación.",
    export_unfinished: "Esta exportación se interrumpió y nunca terminó. Vuelva a entregarla.",
    export_incomplete: "A esta exportación le falta una tabla, y las posteriores se recibieron sin ella.",
    export_merged:
      "Varias tablas tienen los mismos registros, así que podría no notarse que falta uno. Pida que saquen de la carpeta las exportaciones anteriores.",
    export_lost:
      "La agencia se restauró desde una copia de seguridad y puede haber perdido las exportaciones posteriores a esa copia. Pida que las entreguen de nuevo, empezando por la más antigua. Después, descarte este aviso.",
    folder_unreadable: "Esta carpeta no se puede leer. Consulte a su personal técnico.",
    archive_damaged: "Este archivo comprimido se ignora, porque está dañado o no se puede abrir.",
    archive_ambiguous: "Este archivo comprimido se ignora, porque sus nombres se repiten o apuntan fuera de él.",
    archive_unsupported:
      "Este archivo comprimido se ignora. Solo se leen archivos ZIP comunes sin contraseña, y ninguno dentro de otro.",
    archive_limit:
      "Este archivo comprimido se ignora, porque tiene demasiados archivos o descomprimido es demasiado grande.",
    archive_unused: "Este archivo comprimido se ignora, porque le falta una tabla u otras sustituyen a las suyas.",
    unlisted: "Se rechazaron más filas de las que se pueden enumerar.",
    lost: "Se perdió la lista de estas filas rechazadas.",
  },
  showMore: "Mostrar más",
  dismiss: "Descartar",
  dismissOne: "Descartar este caso",
  dismissAll: (count) => `Descartar todo (${count})`,
  reason: "Motivo para descartar",
  reasonHint:
    "Al descartar no se recibe nada, y se deja de esperar un archivo atrasado. Si la fila cambia, vuelve a quedar pendiente.",
  needsReason: "Diga por qué, en pocas palabras. El motivo se conserva con su nombre.",
  errors: {
    CONFLICT_EXISTS: "La lista cambió mientras tanto. Vuelva a cargar la página.",
    POLICY_FORBIDDEN: "Solo puede descartarlo un funcionario que decida las alarmas de esta exportación.",
    MALFORMED_REQUEST: "Escriba el motivo en una sola línea de texto simple.",
    PUSHBACK: "Se está recibiendo una exportación. Vuelva a intentarlo cuando termine.",
  },
};
