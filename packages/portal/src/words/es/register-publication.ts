/** Spanish words for what the public gets of a register. */
import type { publication as en } from "../en/register-publication.ts";

export const publication: typeof en = {
  now: "Lo que el público obtiene ahora:",
  afterApproval: "Lo que el público obtendrá si usted aprueba:",
  names: { nothing: "Nada", proofs: "Solo pruebas", records: "Las inscripciones", images: "El índice y las imágenes" },
  texts: {
    nothing: "Solo quien puede ver una inscripción puede verificar sus archivos.",
    proofs:
      "Quien tenga un archivo puede verificarlo, y conoce el número de su inscripción y si sigue vigente. No se puede buscar ni descargar nada.",
    records: "Cualquiera puede consultar las inscripciones y ver los datos que las reglas del registro hacen públicos.",
    images: "Cualquiera puede buscar los nombres, ver las imágenes y descargar copias certificadas, sin costo.",
  },
  question: "¿Qué obtiene el público?",
  hint: "Esto vale para todo el registro, también para las inscripciones que ya tiene. Con solo pruebas, cesan las alertas del público. Puede cambiarlo después, pero no puede recuperar lo que alguien haya descargado.",
  recommended: "(recomendado)",
  needsChoice:
    "Sus inscripciones no se publican hasta que un administrador indique en la configuración qué obtiene el público y, en las órdenes judiciales, qué filas están selladas.",
};
