/** Spanish words of the page `notarize`. */

import type { words as en } from "../en/notarize.ts";
import { words as share } from "./share.ts";

export const words: typeof en = {
  title: "Certificar un archivo",
  intro:
    "Firme archivos y regístrelos, para que cualquiera pueda comprobarlos después. Los archivos no salen de este dispositivo, salvo que también los guarde.",
  loading: "Un momento…",
  signIn: "Certificar es para el personal de la agencia. Comprobar un archivo no requiere cuenta.",
  storageUnavailable:
    "Este navegador no guarda nada para esta página, así que no puede tener su clave. Salga de la navegación privada o use otro navegador.",
  enrolment: {
    unclaimed: {
      named: (name) => `Este navegador tiene una clave anterior que firma como “${name}”.`,
      unnamed: "Este navegador tiene una clave anterior, inscrita sin nombre.",
      claim: "Esa clave es mía",
    },
    heading: "Haga inscribir su clave",
    text: "Este navegador creó una clave de firma para usted. No se puede copiar fuera de este navegador. El sistema acepta sus firmas cuando un administrador la haya inscrito.",
    sendToAdministrator: (code) =>
      `Pida a un administrador que lo escanee, o envíele la dirección. Su página debe mostrar ${code}.`,
    share,
    copy: "Copiar para el administrador",
    details: "Detalles de la clave",
    key: "Su clave",
    command: "Orden",
    name: "Nombre que llevarán sus declaraciones",
    nameHint:
      "Todos lo verán, para siempre: su nombre, o el de su agencia, como https://deeds.example.gov. Si queda vacío, la clave misma es el nombre.",
    enroll: "Inscribir esta clave",
    checkAgain: "Revisar de nuevo",
    waiting: "Todavía no está inscrita.",
    errors: {
      POLICY_AUTHORITY:
        "Solo el sistema firma en nombre de la institución, y este nombre se parece al suyo. Escriba el de una persona o un departamento.",
      CONFLICT_EXISTS: "Esta clave se inscribió mientras tanto. Vuelva a cargar la página.",
    },
    revoked: "Esta clave fue revocada. Ya no puede registrar nada.",
    reason: "Motivo",
  },
  files: {
    heading: "Archivos",
    issuer: "Usted firma como",
    record: "Número del documento",
    recordChoices: {
      none: "Ninguno",
      one: "El mismo para todos:",
      name: "El nombre de cada archivo, sin su extensión",
    },
    recordHint: "Queda a la vista de todos: sin nombres ni otros datos personales.",
    drop: "Suelte aquí archivos o carpetas, cuantos quiera, o",
    choose: "elíjalos en este dispositivo",
    hint: "De cualquier tipo y tamaño. Los archivos mismos no se envían.",
    vault: {
      alsoStore: "Guardar también los archivos",
      hint: "Entonces también se envían a Archivos guardados, donde se cifran y se anota cada uso.",
      recordClass: "Clase documental",
      defaultClass: "general, o la de la versión anterior",
      dropHint: "De cualquier tipo y tamaño. Los archivos se envían a Archivos guardados.",
      sending: "Guardando",
      stored: "Guardado",
      notSent: "El archivo mismo no se envió. Consérvelo.",
      refused: "No se pudo guardar.",
      progress: (done, all) => `${done} de ${all} guardados`,
      pausedStates: {
        "no file": "Aún no está guardado: suelte el archivo otra vez y seguirá donde se quedó.",
        away: "El archivo no se puede guardar ahora. Seguirá en cuanto el sistema responda.",
        "signed out": "Aún no está guardado: su sesión terminó.",
      },
    },
    blockers: {
      away: "No se puede conectar con el sistema. Lo firmado se guarda aquí y se envía en cuanto responda.",
      keys: "Las claves de este sistema no son las que este navegador conoce. Alguien podría hacerse pasar por él. Lo firmado se guarda aquí. Si el operador del sistema confirma las claves nuevas, olvide las anotadas en la página Verificar, o instale allí un archivo de confianza que las nombre, y abra esta página otra vez.",
    },
    noNumber: {
      text: "Aún no se registró nada: falta el número del documento. Escríbalo o elija Ninguno.",
      cancel: "Cancelar",
      proceed: (count) => (count === 1 ? "Registrar el archivo" : `Registrar ${count} archivos`),
    },
    duplicates: {
      question: (count) =>
        count === 1
          ? "Un archivo ya está registrado. ¿Registrarlo por segunda vez? No se puede deshacer."
          : `${count} archivos ya están registrados. ¿Registrarlos por segunda vez? No se puede deshacer.`,
      all: { earlier: "No, usar lo ya registrado", again: "Sí, registrar otra vez" },
      one: { earlier: "Usar ese", again: "Registrar otra vez" },
      alreadyRegistered: "Ya registrado:",
      withdrawn: "Este archivo fue revocado o reemplazado. Si lo registra otra vez, vuelve a estar vigente.",
    },
    questions: {
      POLICY_NUMBER_TAKEN: {
        text: "Aún sin registrar: usted ya tiene otro archivo con este número. Si es una versión corregida, encuentre aquel archivo en Buscar y reemplácelo allí.",
        overrule: "Agregar como otra página",
      },
      POLICY_WITHDRAWN: {
        text: "Aún sin registrar: usted revocó o reemplazó este archivo antes.",
        overrule: "Volver a ponerlo en vigor",
      },
    },
    giveUp: "No registrar",
    morePages: {
      text: (count) => `${count} archivos tienen un número con el que usted ya registró otro archivo.`,
      addAll: "Agregarlos todos como más páginas",
    },
    problems: (count) =>
      count === 1
        ? "Un archivo tiene un problema. Es el primero de la lista."
        : `${count} archivos tienen problemas. Son los primeros de la lista.`,
    junkSkipped: (names) =>
      `Se omitieron archivos temporales: ${names.slice(0, 3).join(", ")}${names.length > 3 ? " …" : ""}`,
    proofsSkipped: (count) =>
      `${count === 1 ? "Se omitió un archivo de prueba" : `Se omitieron ${count} archivos de prueba`}: las pruebas no se certifican.`,
    alreadyListed: (names) =>
      `${names.length === 1 ? "Un archivo ya estaba" : `${names.length} archivos ya estaban`} en la lista, por su contenido: ${names.slice(0, 3).join(", ")}${names.length > 3 ? " …" : ""}`,
    progress: (done, all) => `${done} de ${all} registrados`,
    unfinished: {
      text: (count) =>
        `${count === 1 ? "Un archivo no está terminado. Suéltelo" : `${count} archivos no están terminados. Suéltelos`} aquí otra vez, o la carpeta entera: lo ya hecho no se registra dos veces.`,
      abandon: "Renunciar a lo no terminado",
      question: (count) =>
        count === 1
          ? "Un archivo no está terminado. ¿Renunciar a él? Lo registrado sigue registrado."
          : `${count} archivos no están terminados. ¿Renunciar a ellos? Lo registrado sigue registrado.`,
    },
    downloadProofs: "Descargar todas las pruebas (ZIP)",
    clear: "Vaciar la lista",
    clearNote: "Al vaciarla queda lo no terminado. Las entradas se conservan, y también sus pruebas.",
    states: {
      waiting: "En espera",
      reading: "Leyendo el archivo",
      dropped: "Aún sin registrar: suelte el archivo otra vez.",
      unreadable: "No se pudo leer el archivo. Suéltelo otra vez.",
      unsigned: "No se pudo firmar. ¿El número es demasiado largo o el dispositivo está lleno?",
      signed: "Firmado, registrándose",
      registered: "Registrado",
      alreadyInLog: "Ya estaba registrado",
      invalidReceipt: "Registrado, pero el recibo no es válido. Avise al operador del sistema.",
    },
    refusals: {
      WITHDRAWN: "Su entrada anterior fue revocada o reemplazada. No se registró nada nuevo.",
      POLICY_WITHDRAWN: "Sin registrar: usted revocó o reemplazó este archivo antes.",
      POLICY_NUMBER_TAKEN: "Sin registrar: su número ya tiene otro archivo.",
      POLICY_ISSUER_UNKNOWN: "Rechazado: su clave no está inscrita.",
      POLICY_ISSUER_REVOKED: "Rechazado: su clave fue revocada.",
      POLICY_CLAIMS: "Rechazado: el reloj de este dispositivo está mal. Ajústelo y suelte el archivo otra vez.",
    },
    refused: "Rechazado",
    entry: (index) => `Entrada ${index}`,
    proof: "Prueba",
    sealed: {
      saveOne: "PDF con prueba",
      saveAll: "Descargar todos los PDF con prueba (ZIP)",
      refused: (name, why) => `No se pudo poner la prueba en ${name}: ${why} Guarde su archivo de prueba junto a él.`,
      reasons: {
        not_pdf: "no es un PDF.",
        too_large: "ocupa más de 500 MB.",
        damaged: "está dañado o incompleto.",
        certified: "su firmante lo certificó contra cambios.",
        unreadable: "se movió o cambió desde que lo agregó.",
      },
    },
    certificate: "Certificado (en inglés)",
    ofFile: (name) => `de ${name}`,
  },
};
