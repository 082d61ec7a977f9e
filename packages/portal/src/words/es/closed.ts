/** Spanish words of the notice on a notary that is closed. */
import type { words as en } from "../en/closed.ts";

export const words: typeof en = {
  behind: {
    heading: "Este sistema está cerrado, porque le faltan sus entradas más recientes.",
    text: "Aún puede comprobar documentos. Las inscripciones, las búsquedas y el acceso están cerrados. Pregunte a la agencia.",
  },
  restored: {
    heading: "Este sistema se restauró de una copia de seguridad.",
    text: "Aún puede comprobar documentos. Todo lo demás está cerrado hasta que un administrador lo reabra.",
  },
  "acts-to-repeat": {
    heading: "Los registros están cerrados al público por ahora.",
    text: "Este sistema se restauró de una copia de seguridad, y la agencia está repitiendo su trabajo más reciente.",
  },
  rehearsal: {
    heading: "Esto es un simulacro.",
    text: "Es una copia del sistema de la agencia, para practicar. Nada de lo que se haga aquí tiene efecto.",
  },
  unknown: {
    heading: "El trabajo de aquí no se respalda, y no se envía correo.",
    text: "Este sistema se restauró de una copia de seguridad. Un administrador debe confirmar que el servidor anterior ya no funciona.",
  },
  replaced: {
    heading: "Otra copia de este sistema tomó el relevo.",
    text: "El trabajo de aquí no se respalda. Consulte a un administrador antes de seguir.",
  },
  seen: {
    heading: "Apareció un documento que se perdió en la última restauración.",
    text: "Las búsquedas y el acceso siguen funcionando. Las entradas nuevas pueden quedar en pausa hasta que actúe un administrador.",
  },
  unrepeated: {
    heading: "En la última restauración pudo perderse trabajo.",
    text: "Repita lo que falte, como ocultar un nombre o revocar algo. Luego avise a un administrador.",
  },
  forStaff: (time) =>
    `Si ocultó un nombre, reservó una inscripción, o borró, revocó o inscribió algo después del ${time}, hágalo de nuevo. Luego avise a un administrador.`,
  review: "Revisar y reabrir",
};
