/** Spanish words for each register's last number after a restore. */
import type { words as en } from "../en/restore-numbers.ts";

export const words: typeof en = {
  heading: "Los últimos números",
  text: "Ningún número debe asignarse dos veces. Si sabe con certeza el último número de un registro, por un informe diario, un recibo o un correo, escríbalo antes de que el personal continúe. Si no, déjelo vacío: el registro saltará suficientes números para estar seguro.",
  labels: {
    instrument: (register) => `${register}: último documento o rechazo`,
    application: (register) => `${register}: último número de solicitud`,
  },
  known: (number) => `El más alto que se conoce es ${number}.`,
  noneKnown: "No se conoce ninguno. Escriba 0 si no hubo ninguno.",
  skips: (number) => `Sin respuesta, salta aproximadamente al ${number}.`,
  answered: (number) => `Guardado. El siguiente número es ${number}.`,
  save: "Guardar",
  faults: {
    form: "Escriba el número tal como está impreso, o solo sus últimos dígitos.",
    too_low: "Es menor que el número más alto que se conoce.",
    too_high: "Es demasiado alto para ser el último número. Revíselo.",
    gone_on: "Ya se asignó un número posterior, así que esto ya no se puede cambiar.",
  },
};
