/** Spanish words for what a verdict rests on, and who else confirms a record. */
import type { confirmations as english } from "../en/confirmations.ts";

export const confirmations: typeof english = {
  vouched: {
    unnamedKeeper: "la agencia que lo registró",
    keeperAlone: (keeper) => `Quién lo firmó, y cuándo, consta solo en los archivos de ${keeper}.`,
    sentence: (signer, time) => `${signer}, y ${time}.`,
    signer: (keeper) => ({
      trust_file: "Su archivo de confianza confirma quién lo firmó",
      authority: `Al firmante lo certifica una autoridad que ${keeper} acepta`,
      log: `Quién lo firmó consta solo en los archivos de ${keeper}`,
      nobody: "Nadie confirma quién lo firmó",
    }),
    time: (keeper) => ({
      witnesses: "hay testigos que confirman la hora",
      ledger: "una cadena de bloques demuestra la hora",
      authority: "una autoridad de sellado de tiempo confirma la hora",
      log: `la hora consta solo en los archivos de ${keeper}`,
      nobody: "nadie confirma la hora",
    }),
  },
  notAuthor: "Este veredicto no demuestra que la agencia redactara el documento, ni que sea cierto lo que dice.",
  unknownCapacity: "Es un documento de la propia agencia, o su copia de uno ajeno. El archivo muestra cuál.",
  history: (names) => `Con confirmación también de ${names}, desde el`,
  historyMeaning: ": la fecha, y que la agencia lleva un único historial.",
  recordMeaning: ": que la cadena de bloques del registro tiene esta versión de la inscripción.",
  timeOnly: (names) => `El sello de tiempo de ${names} solo confirma una fecha: ya existía el`,
  late: "Nadie ajeno a la agencia confirma la fecha anterior. El documento puede llevar una fecha falsa. También pudo registrarse tarde, o antes de que la agencia tuviera confirmación externa. Si la fecha importa, pida a la agencia otra evidencia.",
  lateQuorum:
    "Confirman la fecha anterior menos testigos de los que pide su archivo de confianza. Los demás pudieron unirse después, o la fecha puede ser falsa. Si la fecha importa, pregúnteles cuándo se unieron.",
  named: (keeper) => `Su navegador comprobó estas otras firmas. Sobre de quién son, solo tiene lo que dice ${keeper}:`,
  kinds: {
    witness: "Testigo",
    ledger: "Cadena de bloques, firmada por",
    record: "Cadena de bloques del registro, firmada por",
    authority: "Sello de tiempo de",
  },
  meanings: {
    witness: "Un testigo confirma una fecha, y que una agencia lleva un único historial.",
    ledger: "Una cadena de bloques confirma una fecha, y que una agencia lleva un único historial.",
    record: "Confirma que la cadena de bloques tiene esta versión de la inscripción.",
    authority: "Una autoridad solo confirma una fecha.",
  },
  followLink: "Siga el enlace para ver si este lo hace.",
};
