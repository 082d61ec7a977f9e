/** Spanish words of the registrars' work list. */

import type { words as en } from "../en/register-work.ts";
import { additions } from "./register-additions.ts";
import { publication } from "./register-publication.ts";
import { ruleWords } from "./register-rule-changes.ts";
import { terms } from "./register-terms.ts";

export const words: typeof en = {
  title: "Pendientes",
  intro: "Solicitudes que esperan, con lo que hay que mirar antes de aprobarlas.",
  loading: "Cargando…",
  signIn:
    "La lista de pendientes es para registradores. Consultar una inscripción y aprobar una solicitud no requieren cuenta.",
  forbidden: {
    heading: "Su cuenta no abre la lista de pendientes",
    text: "Hace falta el rol registrar o auditor. Pídalo a quien administra los accesos en su agencia.",
  },
  terms,
  publication,
  show: "Mostrar",
  all: "Todas las que esperan",
  awaitingYourApproval: "Las que le esperan a usted",
  noPasskey: "Para aprobar necesita una llave de acceso, y un administrador debe darle un cargo.",
  createPasskey: "Crear su llave de acceso",
  noOffice:
    "Su llave de acceso aún no tiene ningún cargo en este registro. Un administrador elige su nombre, en Personas.",
  yourPasskey: "Su llave de acceso",
  nothing:
    "No hay solicitudes pendientes. Aquí aparecen las que se envían desde la página de una inscripción; también puede iniciar una abajo.",
  dayBook: "Informe diario",
  older: "Anteriores",
  unlisted: {
    heading: "Aún sin publicar",
    text: "Ningún funcionario ni titular las ha firmado. Cada una se elimina al cabo de un día si ninguno lo hace.",
  },
  columns: { application: "Solicitud", record: "Inscripción", received: "Recibida", next: "Qué falta" },
  record: (number) => `Inscripción ${number}`,
  application: (number) => `Solicitud ${number}`,
  stillToApprove: "Falta que apruebe",
  proposalTexts: {
    forMembers: "Para el personal técnico de esas agencias",
    memberCommand:
      "Cada una ejecuta esto, con su propio nodo y su propia cuenta. Muestra el cambio y el comando para votar:",
    heading: "Otras reglas u otras personas en los cargos",
    version: (version) => `Versión ${version} de las reglas`,
    expiresOn: "Vence el",
    code: "El código de su clave:",
    joins: "esta persona entra en el cargo",
    leaves: "esta persona deja el cargo",
    additions,
    rules: ruleWords,
    update: {
      heading: (register) => `${register}: hay reglas nuevas`,
      intro:
        "Esta versión de Attestry trae reglas nuevas. El registro funciona como antes hasta que sus funcionarios las aprueben.",
      introWithoutApprovers:
        "Esta versión de Attestry trae reglas nuevas. No hay funcionarios nombrados para aprobarlas, así que decide usted.",
      newSteps: "El registro recibe los trámites y las comprobaciones que tienen los registros más recientes.",
      consequences:
        "Se conservan sus inscripciones, sus funcionarios y sus propios cambios en las reglas. Las solicitudes que estén pendientes cuando cambien las reglas deben aprobarse de nuevo.",
      kept: (names) => `Su agencia cambió lo siguiente, así que se conserva su versión: ${names}.`,
      contradicts:
        "Sus propios cambios en las reglas no encajan con las nuevas. Pida a su administrador que los combine en el archivo de reglas.",
      propose: "Proponer las reglas nuevas",
      apply: "Poner en vigor las reglas nuevas",
      details: "Cada cambio",
      errors: { NOT_FOUND: "El registro ya tiene las reglas nuevas. Vuelva a cargar la página." },
    },
    approve: "Aprobar con su llave de acceso",
    errors: {
      NOT_FOUND: "Esta llave de acceso no es de nadie que tenga un cargo.",
      POLICY_FORBIDDEN: "Este cambio nombra una llave de acceso que se anuló después, así que ya no se puede aprobar.",
      USAGE: "No se firmó nada. Su dispositivo no le preguntó, o usted no quiso.",
      VERIFY_REGISTER:
        "Un cambio de las reglas no llegó íntegro, así que no se puede aprobar. Avise a su administrador.",
    },
  },
  startApplication: {
    missing: "Escriba el número de la inscripción.",
    heading: "Comenzar algo usted mismo",
    number: "Inscripción",
    hint: "El número de la inscripción que quiere cambiar o corregir",
    submit: "Elegir qué hacer",
    openNewRecord: "Abrir una nueva inscripción",
    import: "Importar inscripciones",
    identify: "Identificar a una persona o un banco",
  },
};
