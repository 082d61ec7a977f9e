/** Spanish words of the public notice of a recovery of offices. */
import type { words as en } from "../en/recovery-notice.ts";

export const words: typeof en = {
  headings: {
    announced: "se va a sustituir a sus titulares",
    objected: "se detuvo una sustitución de sus titulares",
    unacknowledged: "sus titulares fueron sustituidos sin aprobación",
    acknowledged: "se confirmó una sustitución de sus titulares",
  },
  texts: {
    announced: (names, time) =>
      `El operador de este sitio web dice que las llaves de acceso de los titulares se perdieron. Si ningún titular se opone, a partir del ${time} podrá dar los cargos a llaves nuevas, con estos nombres: ${names}.`,
    objected: (names) =>
      `Un titular se opuso, así que las llaves nuevas con estos nombres no reciben los cargos: ${names}.`,
    unacknowledged: (names, time) =>
      `El ${time}, el operador de este sitio web dio los cargos a llaves nuevas, con estos nombres: ${names}. Nadie más lo ha confirmado. Consulte a la agencia antes de confiar en un cambio posterior.`,
    acknowledged: (names, time) =>
      `El ${time}, el operador de este sitio web dio los cargos a llaves nuevas, con estos nombres: ${names}. Una segunda persona lo confirmó.`,
  },
  unreached: (names) => `No se conocía el correo electrónico de: ${names}.`,
  objection: {
    link: "Si ocupa un cargo aquí, puede oponerse",
    intro:
      "Si ocupa un cargo y no esperaba esto, opóngase. Use su llave anterior, aunque ya no le permita iniciar sesión.",
    button: "Oponerme con mi llave de acceso",
    errors: { POLICY_FORBIDDEN: "Esta llave no ocupaba ningún cargo en el registro. Elija la que tenía antes." },
  },
  acknowledgment: {
    link: "Los titulares anteriores y el personal con antigüedad pueden confirmarlo",
    intro:
      "Confírmelo solo si preguntó en persona a estas personas y ellas tienen las llaves nuevas. Su nombre figurará en cada auditoría posterior.",
    button: "Confirmar con mi llave de acceso",
    errors: {
      POLICY_FORBIDDEN:
        "Esta llave no puede confirmarlo. Hace falta la de un titular anterior, o la de alguien del personal con antigüedad que nunca haya sido administrador.",
    },
  },
};
