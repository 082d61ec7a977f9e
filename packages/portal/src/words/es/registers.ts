/** Spanish words of the pages that show registers. */

import type { words as en } from "../en/registers.ts";
import { history } from "./register-history.ts";
import { names } from "./register-names.ts";
import { terms } from "./register-terms.ts";

export const words: typeof en = {
  title: "Registros",
  intro: "Vea qué consta hoy, qué se ha solicitado y cómo se llegó a ello. No necesita ninguna cuenta.",
  proofsIntro:
    "Este registro no se publica. Puede verificar un archivo que tenga. Para todo lo demás, pregunte en la agencia.",
  terms,
  history,
  names,
  loading: "Cargando…",
  firstStep: {
    heading: "Todavía no hay inscripciones públicas",
    text: "Cada cambio en un registro necesita la aprobación de los interesados y queda en su historial.",
    action: "Cómo empezar un registro (personal)",
    command: "El personal importa las inscripciones existentes con",
  },
  search: {
    register: "Registro",
    text: "Número, parcela o lugar",
    hint: "Basta parte de una dirección o el comienzo de un número.",
    textForStaff: "Número, parcela, lugar o nombre",
    hintForStaff: "Basta un apellido o parte de una dirección.",
    withoutLand: {
      intro: "Busque una inscripción, en la medida en que la ley la hace pública. No necesita una cuenta.",
      text: "Número de la inscripción",
      hint: "Basta el comienzo de un número.",
      textForStaff: "Número o nombre",
      hintForStaff: "Basta un apellido o el comienzo de un número.",
    },
    alsoSearched: (fields) => `También se busca en: ${fields}.`,
    submit: "Buscar",
    results: "Lo que se encontró",
    found: (count) => (count === 1 ? "1 inscripción" : `${count} inscripciones`),
    moreResults: "Hay más. Agregue una palabra o más cifras del número.",
    incomplete: "El registro todavía se está indexando; pueden faltar inscripciones.",
    none: "No se encontró ninguna inscripción. Revise el número en la escritura o en el extracto.",
    unpublished:
      "Aquí no se puede buscar en este registro. Aun así puede tener lo que usted busca; pregunte en la agencia. Si tiene el archivo de un documento, puede verificarlo aquí.",
    noNames: "Los nombres solo se buscan para quien puede verlos, como un registrador que ha iniciado sesión.",
    pending: "Solicitudes pendientes",
    noSuchRegister: "Esta agencia no lleva ese registro.",
    noOfficials: "Aún no admite solicitudes",
    noRegisters: "Esta agencia no lleva registros.",
    all: "Todos los registros",
    records: (count) => (count === "1" ? "1 inscripción" : `${count} inscripciones`),
    uncounted: "Algunas de sus inscripciones, o todas, no son públicas",
    empty: "Todavía sin inscripciones",
    parcels: (numbers) => `Parcela ${numbers}`,
    workList: "Pendientes",
    passkey: "¿Compra, vende o presta?",
    passkeyText:
      "Usted aprueba con una llave de acceso en su teléfono: sin cuenta y sin contraseña. Cree una y vea qué espera su respuesta.",
    myRecords: "Mis inscripciones",
    passkeyLink: "Su llave de acceso",
  },
  record: {
    title: (number) => `Inscripción ${number}`,
    searchAgain: "Buscar de nuevo",
    version: (version) => `Versión ${version}`,
    partial: "Este registro no es público. Solo ve una parte de la inscripción.",
    since: "desde el",
    owners: "Propietarios",
    unnamedOwner: "No se muestra el nombre",
    lastOwners: "Últimos propietarios",
    holders: "Titulares",
    charges: "Hipotecas, gravámenes, restricciones y anotaciones",
    entries: "Anotaciones",
    askForExtract: "Si un nombre no aparece aquí, consulte a la agencia.",
    getExtract: "Obtener un extracto certificado",
    noCharges: "En esta inscripción no consta ninguna hipoteca, restricción ni anotación.",
    parcel: "Parcela",
    notPublic: "Lo guarda el registro; no es público",
    blocked: {
      orders: (numbers) => `Resolución ${numbers}.`,
      court: "Un tribunal bloqueó esta inscripción. Nada cambia sin el tribunal.",
      holder: "Esta inscripción está restringida. Nada cambia si no lo aprueba la persona que nombra la restricción.",
    },
    pending: "Solicitado",
    awaitsYou: "Falta su aprobación.",
    history: "Historia",
    continuesIn: "Esta inscripción está cerrada. Continúa en",
    predecessors: "Procede de",
    successors: "Continúa en",
    togetherWith: "Junto con",
    application: (number) => `Solicitud ${number}`,
    lodged: "recibida el",
    entry: (index) => `Prueba de la entrada ${index}`,
    documents: (count) => (count === 1 ? "1 documento que lo respalda" : `${count} documentos que lo respaldan`),
    fingerprintText: "Quien tenga el documento puede comparar su huella digital:",
    inDoubt: "Puede estar desactualizada: la cadena de bloques del registro no confirma que sea la última versión.",
    decidedByLabel: "Quién decide",
    decidedBy: (ledger) => {
      if (ledger === undefined) return "solo el sistema de esta agencia, según las reglas del registro.";
      const { chainId, contract, state, block } = ledger;
      const onLedger = {
        "in force": `El contrato tiene esta versión de la inscripción${block === undefined ? "" : `, desde el bloque ${block}`}.`,
        absent: "La inscripción aún no consta allí; llegará con su próximo cambio o extracto.",
        ahead: "El contrato tiene cambios posteriores de esta inscripción. Lo que ve aquí está desactualizado.",
        different: "El contrato tiene esta inscripción de otra forma. Pregunte al registro antes de confiar en ella.",
        unreachable: "Ahora no se puede acceder a la cadena de bloques.",
      }[state];
      return `el sistema de esta agencia y el contrato del registro en una cadena de bloques (cadena ${chainId}, ${contract}). ${onLedger}`;
    },
    apply: "Solicitar un cambio",
    invite: (name) => `Agregar la llave de acceso de ${name}`,
    identifyOnce: (name) => `Identificar a ${name} una sola vez, para todos sus títulos y gravámenes`,
    represented: (who, ground) => `${who} actuó por quienes no tienen llave de acceso, con ${ground}.`,
    storedDocuments: "La solicitud, con los documentos que tiene la agencia",
    inviteText:
      "Compruebe quién está ante usted. Después, que escanee esto con su teléfono: allí crea su llave de acceso y hace la solicitud.",
  },
  follow: {
    feed: "Con un lector de noticias",
    heading: "Entérese de los cambios antes de que ocurran",
    text: "Dé esta dirección a un lector de noticias (feeds). Le avisa en cuanto alguien solicita un cambio, cuando todavía hay tiempo de oponerse.",
  },
  extract: {
    issue: "Expedir un extracto",
    sealed: "Un extracto muestra todo el historial, y parte de este está sellado. Pida un certificado.",
    busy: "Expidiendo…",
    done: "Expedido. El PDF lleva su propia prueba, así que basta con entregarlo.",
    pdf: "Extracto (PDF)",
    proof: "Archivo de prueba",
  },
  errors: {
    NOT_FOUND: "No hay ninguna inscripción con este número, o no es pública.",
    UNAVAILABLE_FONT:
      "No se expidió el extracto: el sistema no tiene una fuente para uno de sus nombres. Pida a su administrador que ejecute “attestry install fonts”.",
    PUSHBACK: "El sistema tiene demasiado trabajo. Inténtelo de nuevo en un minuto.",
  },
};
