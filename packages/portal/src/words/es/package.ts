/** Spanish words of the verdict on a package for a court, and of the page that comes in it. */
import type { words as en } from "../en/package.ts";
import { words as container } from "./container.ts";
import { recording } from "./recording.ts";
import { words as verify } from "./verify.ts";

export const words: typeof en = {
  verify,
  recording,
  container,
  checking: "Comprobando",
  outcomes: {
    whole: {
      title: "Completo y sin cambios",
      sentence: "El paquete tiene exactamente los archivos de su lista firmada, y todos están verificados.",
    },
    noted: {
      title: "Completo y sin cambios. Lea las notas sobre sus pruebas.",
      sentence:
        "El paquete tiene exactamente los archivos de su lista firmada, pero no todos se verifican sin reservas.",
    },
    unconfirmed: {
      title: "Aún sin confirmar",
      sentence:
        "El paquete tiene exactamente los archivos de su lista firmada. Por ahora solo la agencia responde por ello: falta una confirmación externa obligatoria.",
    },
    differs: {
      title: "El paquete no es como se creó",
      sentence: "Descomprímalo de nuevo en una carpeta vacía. Si sigue sin coincidir, pídalo otra vez a la agencia.",
    },
    unproven: {
      title: "Sin verificar. No confíe en él.",
      sentence: "La lista de sus archivos se cambió, o no la firmó la agencia que nombra el archivo de confianza.",
    },
    none: {
      title: "Esta no es la carpeta de un solo paquete",
      sentence: "Descomprima el archivo ZIP y elija la carpeta que contiene verify.html.",
    },
  },
  madeBy: (agency, id) => `Paquete ${id}, firmado en nombre de ${agency}.`,
  notChecked: "Sin comprobar: falta el archivo o su prueba.",
  unconfirmed: {
    names: (names) => `Al crearse el paquete faltaba la confirmación de ${names}.`,
    contacts: {
      reached:
        "La agencia aún no tiene una confirmación que este archivo de confianza acepte. Compruébelo más tarde. Si sigue así, pida a la agencia su archivo de confianza actual, y elíjalo en el verify.html del paquete descargado.",
      unreachable: "El sistema de la agencia no entregó la confirmación. Revise su conexión e inténtelo más tarde.",
    },
  },
  standings: {
    unconfirmed: "Sin cambios, pero aún falta su confirmación externa.",
    revoked: "Sin cambios, pero su inscripción fue revocada.",
    superseded: "Sin cambios, pero una inscripción posterior lo sustituyó.",
    revocation: "Sin cambios, pero su inscripción es la revocación de otra.",
    issuer_revoked: "Sin cambios, pero la agencia no acepta a su firmante para ese momento.",
    unknown: "Sin cambios, pero no se pudo saber si su inscripción está vigente.",
  },
  basisHeading: "En qué se basa",
  limitations:
    "Esta comprobación no muestra lo que se revocó después de crear el paquete, ni que una grabación sea veraz, ni que la agencia haya entregado todo lo que tiene.",
  trustHash: "Huella digital del archivo de confianza, para compararla con la que publicó la agencia:",
  offline: {
    title: "Verificar este paquete",
    otherLanguage: "English",
    intro:
      "Esta página comprueba en su dispositivo cada archivo del paquete. No usa la red, aunque su navegador hable de subir archivos.",
    folder: "Elija la carpeta descomprimida",
    trust: "El archivo de confianza de la agencia, si lo obtuvo por otra vía (opcional)",
    pageTrustNote:
      "Si esta página vino en el paquete, solo es tan confiable como él. Para una comprobación independiente, use una copia de una fuente de su confianza.",
    enclosedKeys:
      "Las claves vinieron dentro del paquete. Revelan daños, y un archivo perdido, agregado o editado, pero no la falsificación del paquete entero. Para descartarla, elija un archivo de confianza que haya obtenido de la agencia por otra vía.",
    externalKeys: "Las claves son las del archivo de confianza que usted eligió, y no las del paquete.",
    ask: "Obtener la confirmación",
    askHint: (address) =>
      `Este botón usa la red. Pide pruebas más recientes a ${address} y no envía ninguno de los archivos.`,
    cannotAsk:
      "Esta copia de la página no consulta a nadie. Abra el verify.html que vino en el paquete o pida otro paquete a la agencia.",
    failures: {
      trust: "No se puede leer el archivo de confianza, así que no se comprobó nada.",
      reading: "No se puede leer un archivo, así que no se comprobó el paquete. Elija la carpeta de nuevo.",
    },
  },
};
