/** Spanish words of the note on a restore, under a verdict's details. */
import type { words as en } from "../en/gap.ts";

export const words: typeof en = {
  restored: (time) =>
    `La agencia restauró sus datos de una copia de seguridad, y continúa con otro nombre desde el ${time}.`,
  maybeLost: "Sus entradas más recientes pueden haberse perdido.",
  lost: (count) => (count === 1 ? "Se perdió al menos 1 entrada." : `Se perdieron al menos ${count} entradas.`),
  repeated: "Confirmó que su personal repitió el trabajo perdido.",
  notRepeated: "Aún no ha confirmado que su personal repitió el trabajo perdido.",
};
