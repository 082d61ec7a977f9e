/** Spanish words for who else confirms a record. */
import type { confirmations as english } from "../en/confirmations.ts";

export const confirmations: typeof english = {
  history: (names) => `Con confirmación también de ${names}, desde el`,
  historyMeaning: ": la fecha, y que la oficina lleva un único historial.",
  recordMeaning: ": que la cadena de bloques del registro tiene esta versión de la inscripción.",
  timeOnly: (names) => `El sello de tiempo de ${names} solo confirma una fecha: ya existía el`,
  late: {
    claimed: "Lleva fecha del",
    confirmed: "pero la primera fecha externa es del",
    meaning: "Nadie ajeno a la oficina confirma la fecha anterior.",
  },
  named: (keeper) => `Su navegador comprobó estas otras firmas. Sobre de quién son, solo tiene lo que dice ${keeper}:`,
  kinds: {
    witness: "Testigo",
    ledger: "Cadena de bloques, firmada por",
    record: "Cadena de bloques del registro, firmada por",
    authority: "Sello de tiempo de",
  },
  meanings: {
    witness: "Un testigo confirma una fecha, y que una oficina lleva un único historial.",
    ledger: "Una cadena de bloques confirma una fecha, y que una oficina lleva un único historial.",
    record: "Confirma que la cadena de bloques tiene esta versión de la inscripción.",
    authority: "Una autoridad solo confirma una fecha.",
  },
  followLink: "Siga el enlace para ver si este lo hace.",
};
