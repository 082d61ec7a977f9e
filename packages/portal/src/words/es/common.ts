/** Spanish words that every page shares. */
import type { words as en } from "../en/common.ts";
import { office } from "./office-name.ts";

export const words: typeof en = {
  skip: "Saltar al contenido principal",
  navigation: "Principal",
  menu: "Menú",
  language: "Idioma",
  languages: { en: "English", es: "Español" },
  pages: {
    find: "Buscar",
    verify: "Comprobar un documento",
    apply: "Solicitar",
    help: "Ayuda",
    home: "Inicio",
    counter: "Inscribir un documento",
    work: "Pendientes",
    dayBook: "Informe diario",
    cases: "Casos",
    vault: "Archivos guardados",
    notarize: "Certificar un archivo",
    admin: "Administración",
  },
  search: {
    label: (terms) => `Busque por ${terms}`,
    terms: { number: "número", name: "nombre", address: "dirección", parcel: "parcela", case: "caso" },
    submit: "Buscar",
  },
  timeZone: (name) => `Las fechas y horas se indican en ${name}.`,
  contact: "Contacto:",
  forStaff: "Para el personal",
  signedInAs: "Sesión de",
  signIn: {
    heading: "Primero inicie sesión",
    with: (label) => `Iniciar sesión con ${label}`,
    passkey: "Iniciar sesión con su llave de acceso",
    passkeyAt: "El personal con llave de acceso inicia sesión en",
    errors: {
      USAGE:
        "Su dispositivo no usó una llave de acceso, o usted lo rechazó. Inténtelo de nuevo, o use el dispositivo que la tiene.",
      POLICY_FORBIDDEN:
        "Esta llave de acceso no es de nadie del personal, o fue anulada. Pida un enlace a un administrador.",
      POLICY_SIGN_IN: "El inicio de sesión tardó demasiado o fue rechazado. Inténtelo de nuevo.",
    },
    local:
      "El personal nuevo recibe un enlace de un administrador. Quien opera el sistema puede abrir el enlace que mostró al iniciarse. Este comando muestra uno nuevo:",
    useLocalhost: "Si ya inició sesión, o tiene una llave de acceso, continúe en",
  },
  sessionEnded: "Sin sesión",
  signOut: "Cerrar sesión",
  signOutUnstored: "Aún hay archivos sin certificar o sin guardar. ¿Cerrar sesión de todos modos?",
  signOutFailed: "No se pudo cerrar la sesión. Inténtelo de nuevo.",
  notarizing: {
    count: (files: number): string =>
      files === 1 ? "Queda 1 archivo por certificar" : `Quedan ${files} archivos por certificar`,
    continues: "Se sigue certificando mientras mira esta página. No cierre esta pestaña hasta que termine.",
  },
  checkedOn: "Comprobado el",
  couldNotAskAgain: "No se pudo volver a consultar.",
  lastTriedOn: "Último intento el",
  problem: {
    unreachable: "No se puede conectar con el sistema.",
    mismatch:
      "Lo que el sistema tiene guardado sobre esto no concuerda con el historial de auditoría, así que no se muestra ni se tramita. Quien opera el sistema puede repararlo: pregunte a la agencia.",
    storage:
      "El sistema no puede guardar nada ahora. No cierre esta página e inténtelo más tarde, o avise a la agencia.",
    closed: "Esto está cerrado por ahora. Inténtelo más tarde o pregunte a la agencia.",
    rate: "Hubo demasiadas solicitudes. Espere unos segundos.",
    signedOut: "Esto no se hizo, porque no tenía una sesión abierta. Si ya inició sesión, inténtelo de nuevo.",
    refused: "El sistema no pudo responder a esto.",
    dataAsOf: "Lo que ve es del",
  },
  mirror: "Esta es una réplica del sitio de la agencia. No conoce ninguna entrada ni revocación posterior al",
  noticeAlarm: "No se pueden enviar correos o avisos. Dígaselo a un administrador, que quizá no lo sepa.",
  backupAlarm: "Las copias de seguridad fallan. Un administrador debe revisarlo.",
  repair: {
    heading: "Hay datos guardados que necesitan reparación.",
    text: "Lo que no concuerda con el historial de auditoría no se muestra ni se tramita. Quien opera el sistema puede repararlo.",
    affectedCount: (count) => `A qué afecta (${count})`,
    kinds: {
      mismatch: "No concuerda con el historial de auditoría:",
      ledger: "No concuerda con su cadena de bloques y necesita una copia de seguridad más reciente:",
      "audit-failed": "Una auditoría encontró discrepancias:",
      "audit-stopped": "Una auditoría no terminó:",
    },
    item({ kind, id, register }) {
      const name = {
        record: "inscripción",
        parcel: "parcela",
        application: "solicitud",
        order: "orden judicial",
        rules: "reglas",
        object: "documento guardado",
        upload: "carga sin terminar",
        class: "clase de documentos",
        issuer: "firmante",
        token: "clave de acceso",
        session: "una sesión",
        code: "un código de inscripción",
        subscription: "una suscripción a avisos",
        anchor: "anclaje de tamaño",
        entry: "entrada",
        index: "un índice",
        other: "otros datos",
      }[kind];
      return [name, id, register && `en “${register}”`].filter(Boolean).join(" ");
    },
    hint: "Solo después, pida al personal de informática que ejecute en el servidor:",
    audit: "Primero haga una auditoría y guarde su informe.",
  },
  footer: {
    about: `${office} guarda la prueba de quién firmó cada documento que se registra aquí, y cuándo, para que se note cualquier cambio posterior.`,
    status: "Estado del sistema",
    help: "Ayuda",
    accessibility: "Accesibilidad",
    privacy: "Privacidad",
    manual: "Manual",
    interface: "API para desarrolladores",
    checkpoint: "Datos para auditores",
  },
};
