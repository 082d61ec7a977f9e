/** Spanish words for the numbers that a restore has lost, and for recording such a document again. */
import type { words as en } from "../en/lost-numbers.ts";

export const words: typeof en = {
  notice: {
    heading: "Pueden faltar inscripciones",
    period: (since, until) =>
      `La agencia tuvo una falla informática. Lo que inscribió entre el ${since} y el ${until} solo aparece si se ha vuelto a inscribir.`,
    exact: (numbers) => `Números perdidos: ${numbers}.`,
    estimated: (numbers) => `Números perdidos: ${numbers}. La agencia no sabe cuántos de ellos asignó.`,
    range: (first, last) => `del ${first} al ${last}`,
    advice:
      "Una búsqueda sin resultados no demuestra que no se inscribiera nada entonces. Consulte a la agencia antes de confiar en ella.",
    numberHeading: (number) => `${number} está entre los números perdidos`,
    numberAdvice: "Puede existir un documento con este número. Si lo tiene, llévelo a la agencia.",
  },
  recordedAgain: {
    heading: "Inscrito de nuevo",
    text: (first, again) =>
      `Este documento se inscribió el ${first} y conserva ese número y esa hora. La agencia lo perdió en una falla informática y lo volvió a inscribir a partir de su copia sellada el ${again}.`,
    count: "De ellos, inscritos de nuevo sin cuota",
  },
  counter: {
    summary: "Volver a inscribir un documento perdido",
    intro: "Conserva su número y su hora, y no cuesta nada. Pida el PDF sellado que entregó esta agencia.",
    drop: { label: "Suelte aquí la copia sellada o", action: "elija el PDF" },
    heading: (number) => `Este es el documento perdido ${number}`,
    text: (recorded) =>
      `Su copia sellada prueba que se inscribió el ${recorded}. Escriba de nuevo su índice. Conserva su número y su hora, y no hay cuota.`,
    withheld:
      "Algunas partes no eran públicas. Proteja de nuevo los mismos nombres. La imagen queda reservada hasta que la publique.",
    submit: "Inscribir de nuevo",
  },
  faults: {
    copy_unsealed:
      "Este archivo no contiene ninguna prueba. Use el PDF sellado que entregó la agencia, no un escaneo ni una impresión.",
    copy_changed: "Este archivo se cambió después de sellarlo. Pida el PDF tal como lo entregó la agencia.",
    copy_foreign: "La ventanilla de esta agencia no selló este archivo, así que aquí no prueba ningún número.",
    copy_undated:
      "Este archivo no prueba su hora de inscripción. Es una copia certificada o nula, o lo selló una versión anterior.",
    not_lost:
      "Su número no está entre los perdidos. Si el último número de la agencia se indicó demasiado bajo, pida a su administrador que lo corrija.",
    number_taken: "El índice tiene otra inscripción con este número. No se inscribió nada. Avise al registrador.",
    ticket: "Suelte de nuevo la copia sellada.",
  },
};
