/** Spanish words for a folder, mail or archive: its documents, its signature, and what was skipped. */
import type { words as en } from "../en/container.ts";

export const words: typeof en = {
  trackView: {
    follows: "Se deriva exactamente de las posiciones firmadas del archivo del mismo nombre.",
    differs: "No se deriva de posiciones firmadas. No confíe en este archivo.",
    lacksSource: "Falta el archivo firmado del que se deriva, o su prueba.",
    asSource: "No es más confiable que el archivo firmado del mismo nombre.",
  },
  clipReport: {
    title: "Sin comprobar: un resumen para leer",
    text: "El informe de custodia de un fragmento nunca se firma, así que no prueba nada. Los actos firmados están en la carpeta “custody”.",
  },
  documents: {
    title: (good, all) => `Documentos verificados: ${good} de ${all}`,
    notKnownInForce: (count) => `Sin saber si están vigentes: ${count}`,
    text: (name) => `${name} no tiene prueba propia, así que se comprobó cada documento que contiene.`,
    inFolder: "Se comprobó cada documento de la carpeta.",
    noManifest: "Nada muestra quién los envió, ni que estén todos.",
    comparedWithManifest: "También se compararon con la lista firmada de los archivos de la carpeta.",
    folder: {
      verified: "Completa: la carpeta tiene exactamente los archivos de su lista firmada",
      altered: "La carpeta no coincide con su lista firmada",
      missing: "Falta la lista firmada de la carpeta",
      incomplete: "No es una lista firmada: la carpeta no se comparó con ella",
    },
    signer: "Ver quién la firmó",
    missing: "Falta: solo está su prueba",
    missingList:
      "Falta: puede que se hayan quitado documentos junto con esta lista. Pida al remitente la carpeta completa",
    open: "Ver el resultado completo",
  },
  signatures: {
    invalid: "La firma del contenedor está dañada o falsificada",
    altered: "El contenedor no tiene los archivos que se firmaron",
    unchecked: "El contenedor no tiene una firma que se pueda comprobar aquí",
    intact: "El contenedor coincide con su propia firma, lo que no demuestra quién lo preparó",
  },
  askAgain: "Puede que se hayan quitado, agregado o renombrado documentos. Pídalo de nuevo a quien lo envió.",
  useValidator: "Nada aquí demuestra que esté completo. Compruébelo con un validador de firmas.",
  signer: (subject, hash) =>
    `Su certificado nombra a “${subject}”. Cualquiera puede crear un certificado así; compare su huella digital con la de la agencia: ${hash}`,
  differences: { missing: "Falta:", added: "Agregado:", changed: "Cambiado:" },
  skippedHeading: "Sin comprobar",
  skipReasons: {
    system_file: "Un archivo del sistema o un archivo temporal",
    unused_proof: "Una prueba que no hizo falta",
    under_manifest: "Solo se comparó con la lista firmada",
    container_part: "Una parte del propio contenedor firmado",
    mail_text: "El texto del correo",
    mail_picture: "Una imagen del texto del correo",
    mail_signature: "La firma del correo",
    not_a_file: "Un enlace o un objeto incrustado. Guárdelo como archivo y compruébelo",
    outside_package: "Fuera de la carpeta del paquete",
  },
};
