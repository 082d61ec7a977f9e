/** Spanish words of the pages that file corrections for a whole import. */
import type { words as en } from "../en/register-correction-set.ts";

export const words: typeof en = {
  reason: {
    label: "Motivo",
    hint: "Queda en el historial de cada inscripción. No incluya datos personales.",
    missing: "Indique cuál fue el error.",
  },
  awaiting: (count) =>
    count === 1
      ? "1 inscripción espera aprobación"
      : `${count.toLocaleString("es-US")} inscripciones esperan aprobación`,
  approvers: "Una inscripción solo cambia después de que lo aprueben dos funcionarios.",
  openSet: "Abrir las solicitudes",
  interrupted: "La presentación no terminó. Repítala: nada se presenta dos veces.",
};
