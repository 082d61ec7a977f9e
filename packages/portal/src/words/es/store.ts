/** Spanish words of the drop area that stores files. */
import type { store as en } from "../en/store.ts";

export const store: typeof en = {
  heading: "Guardar archivos",
  caseHeading: "Guardar archivos en este caso",
  recordClass: "Conservar los archivos nuevos como",
  recordClassHint: "Después no podrá pasar un archivo a una clase con un plazo de conservación más corto.",
  drop: "Suelte aquí archivos o una carpeta, o",
  choose: "elija los archivos que va a guardar",
  hint: "Conserve cada original hasta que tenga una marca verde.",
  skipped: (names) => `Se omitieron archivos temporales: ${names.join(", ")}`,
  progress: (done, all) => `Listos: ${done} de ${all}.`,
  keepOpen: "No cierre esta pestaña.",
  unavailable: "Ahora no se pueden guardar archivos. Recargue esta página para intentarlo de nuevo.",
  waiting: "En espera",
  reading: "Leyendo",
  sending: "Enviando",
  interrupted: "Se interrumpió. Intentando de nuevo",
  stored: "Guardado",
  storedIn: (number) => `Guardado en el caso ${number}`,
  notStored: "No se guardó. Conserve el original.",
  notFiled: (number) => `Guardado, pero aún no está en el caso ${number}`,
  retry: "Intentar de nuevo",
  clear: "Vaciar esta lista",
  errors: {
    USAGE_FILE: "No se puede leer el archivo. Revise su tarjeta o disco, y suéltelo otra vez.",
    VERIFY_DIGEST: "El archivo cambió en el camino. Suéltelo otra vez.",
    POLICY_TOO_LARGE: "El archivo es demasiado grande.",
    POLICY_FORBIDDEN: "Su cuenta no puede hacer esto.",
  },
};
