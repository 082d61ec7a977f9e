/** Spanish words for what has become of a court's order. */
import type { words as en } from "../en/order-standing.ts";

export const words: typeof en = {
  heading: (number) => `Orden judicial ${number}`,
  unnumberedHeading: "Orden judicial",
  loading: "Consultando al tribunal…",
  inForce: "Vigente",
  until: (day) => `Vigente hasta el ${day}`,
  throughTheDay: "Rige hasta el final de ese día.",
  noLastDay: "No consta un último día.",
  vacated: (day) => (day === undefined ? "Anulada" : `Anulada el ${day}`),
  stayed: "Suspendida",
  stayedText: (day) =>
    `El tribunal suspendió la orden${day === undefined ? "" : ` el ${day}`}. No está vigente mientras dure la suspensión.`,
  expired: "Vencida",
  lastDay: (day) => `Su último día fue el ${day}.`,
  ended: (day) => (day === undefined ? "Terminada" : `Terminada el ${day}`),
  endedText: "La orden ya no está vigente.",
  mistake: "Inscrito por error",
  mistakeText:
    "El tribunal retiró este documento de esta inscripción. No confíe en él. Pregunte al tribunal si hay una orden vigente.",
  pending: "Aún no está vigente",
  pendingText: "Un juez firmó la orden. El secretario aún no la ha registrado.",
  review: "En revisión",
  reviewText: "El tribunal está revisando la inscripción de esta orden. Puede estar vigente: pregunte al tribunal.",
  unconfirmed: "Sin confirmar",
  unconfirmedText:
    "El sistema del tribunal no puede confirmar esta orden ahora. La orden puede estar vigente. Pregunte al tribunal.",
  unknownCode: {
    title: "Código desconocido",
    sentence:
      "El registro del tribunal respondió y no tiene ninguna copia con este código. Aun así, la orden puede existir. Pregunte al tribunal.",
  },
  noConnection: {
    title: "Sin conexión con el tribunal",
    sentence:
      "Este dispositivo no tiene señal, o el sistema del tribunal no funciona. Esto no dice nada sobre la orden. La página sigue intentándolo. Si no puede esperar, llame al tribunal.",
  },
  notServed: "No consta que fue notificada.",
  served: (day) => (day === undefined ? "Notificada." : `Notificada el ${day}.`),
  changeNotServed: "No consta que el último cambio del tribunal fue notificado.",
  reinstated: (day) => `Restablecida el ${day}, después de haber terminado.`,
  extended: (day) => `Prorrogada el ${day}. Este documento puede mostrar un último día anterior.`,
  amended: (day) => `Modificada el ${day}. Los términos pueden diferir de este documento: consulte al tribunal.`,
  corrected: (day) =>
    `El tribunal corrigió un nombre, una fecha u otro dato el ${day}, después de expedir esta copia. Pida una copia nueva.`,
  ancillary:
    "Este documento no es la orden misma, sino que se refiere a ella, como una suspensión. La respuesta trata de la orden.",
  compare: "Compare con el documento",
  host: (host) => `Compruebe que ${host} es la dirección web del tribunal.`,
  otherFiles:
    "Esto no sustituye el archivo de órdenes de protección del estado ni el del FBI (NCIC). Consúltelos también.",
  copy: {
    issue: "Expedir una copia certificada",
    issueOriginal: (day) => `Expedir una copia certificada de la orden original del ${day}`,
    oneOf: (label, position, count) => `${label} (documento ${position} de ${count})`,
    issueOfStep: (step: string, day: string): string => `Expedir una copia certificada de “${step}” del ${day}`,
    busy: "Se está preparando la copia certificada…",
    save: "Guardar la copia certificada (PDF)",
    missing: "La agencia no guardó este documento. Solicite primero “Agregar la orden firmada por el juez”.",
    unreadable: "Una copia certificada necesita el documento del juez como archivo PDF o TIFF.",
    none: "Para una copia certificada, la agencia necesita la orden firmada por el juez.",
    add: "Agregar la orden firmada por el juez",
    askClerk: "Una copia certificada muestra las páginas del propio juez. Pídala al secretario del tribunal.",
  },
  extract: {
    summary: "Extracto de las anotaciones del registro",
    warning:
      "Un extracto no es una copia certificada: no contiene las páginas del juez. Al expedirlo, el número de esta orden queda público para siempre, aunque después la orden se selle o se elimine. Una copia certificada no deja ese rastro.",
  },
};
