/** Spanish words of the page on which an administrator makes a register, or changes its words. */
import type { words as en } from "../en/register-design.ts";
import { additions } from "./register-additions.ts";
import { words as application } from "./register-application.ts";

const text = "Cada texto necesita su versión en inglés y admite 128 caracteres; una ayuda admite 512.";

export const words: typeof en = {
  title: "Los registros y sus formularios",
  intro: "Cree un registro a partir de una plantilla, o cambie uno que lleve esta oficina.",
  manual: "Cómo crear un registro",
  backToAdmin: "Administración",
  loading: "Cargando…",
  signIn: "Crear un registro es tarea de los administradores.",
  forbidden: {
    heading: "Su cuenta no puede crear ni cambiar registros",
    text: "Hace falta el rol de administrador. Pídalo a quien gestiona el acceso en su organismo.",
  },
  application,
  templates: "Un registro nuevo",
  startFrom: (title) => `Partir de «${title}»`,
  existingRegisters: "Los registros de esta oficina",
  changeWords: (title) => `Cambiar «${title}»`,
  making: {
    heading: "Un registro nuevo",
    intro: "La plantilla dice qué pasos hay y quién los aprueba. Adapte sus campos y sus textos.",
    permanenceNote:
      "Un registro no se puede eliminar. Después podrá cambiar sus textos y añadir campos y opciones, pero no quitarlos.",
    submit: "Crear el registro",
    done: "El registro está creado",
    next: "Admitirá solicitudes cuando usted haya nombrado a quienes las deciden.",
  },
  changing: {
    heading: "Cambiar un registro",
    intro:
      "Los textos y el orden cambian enseguida. Un campo o una opción nuevos son un cambio de reglas, que aprueban los funcionarios del registro.",
    permanenceNote: "El cambio queda asentado. Las solicitudes pendientes siguen su curso.",
    submit: "Guardar los cambios",
    done: "Los cambios están guardados",
    next: "Los formularios y los nuevos certificados los tienen desde ahora.",
  },
  proposing: {
    permanenceNote:
      "Esto cambia las reglas del registro, y no se puede deshacer aquí. Las solicitudes pendientes cuando entre en vigor deberán hacerse de nuevo.",
    submit: "Proponer el cambio",
  },
  proposed: {
    done: "El cambio espera aprobación",
    next: "Quienes aprueban los cambios de reglas lo encontrarán en su página de inicio. Los formularios tendrán los campos y opciones nuevos cuando lo aprueben.",
  },
  includesPending: "Un cambio de las reglas de este registro espera aprobación. Lo que ve aquí lo incluye.",
  counter: {
    checkNewKinds: "Cuando un tipo de documento nuevo esté en vigor, revise sus tasas y si se reserva.",
    next: "Dé a su personal el rol Registrador. Encontrarán la ventanilla en Registros.",
    invite: "Invitar a su personal",
  },
  additions,
  appoint: "Nombrar a sus funcionarios",
  open: "Abrir sus formularios",
  names: {
    title: "Título del registro",
    name: { label: "Nombre corto", hint: "Para las direcciones web. No se puede cambiar después." },
    prefix: { label: "Texto antes de cada número", hint: "Como LP-" },
  },
  inSpanish: (label) => `${label}, en español`,
  needsEnglish: "Escríbalo también en inglés.",
  label: "Nombre",
  hint: "Ayuda",
  offered: "La página de inicio lo ofrece",
  action: "Texto de su enlace",
  fields: {
    heading: "Campos",
    add: { label: "Nombre de un campo nuevo, en inglés", submitLabel: "Añadir el campo" },
    type: "Qué se escribe",
    types: {
      text: "Una línea de texto",
      long: "Varias líneas",
      date: "Un día",
      number: "Un número",
      choice: "Una de varias opciones",
    },
    required: "Es obligatorio",
    public: "Cualquiera puede leerlo",
    certified: (title, isForAnybody) =>
      `Se imprime en «${title}»${isForAnybody ? ", que cualquiera puede obtener" : ""}`,
    search: "Las búsquedas lo encuentran, para quien puede leerlo",
    moveUp: "Subirlo",
    remove: "Quitar el campo",
    choice: (number) => `Opción ${number}`,
    removeChoice: (number) => `Quitar la opción ${number}`,
    addChoice: { label: "Una opción nueva, en inglés", submitLabel: "Añadir la opción" },
  },
  certificate: {
    heading: (title) => `Certificado: ${title}`,
    title: "Título del certificado",
    intro: "Su primera frase",
    headline: "Lo que sigue en letras grandes",
    none: "Nada",
  },
  wordings: "Otros textos",
  papers: {
    heading: "Frases de certificación",
    hint: "{agency} y {number} se completan solos. Bajo la frase, cada documento dice quién lo firmó o lo expidió, o que ningún funcionario lo hizo.",
    custodian: "Custodia de los registros: nombre y cargo",
    extract: "Frase de un extracto",
    certificate: "Frase de un certificado",
    copy: "Frase de una copia certificada",
  },
  groups: {
    steps: "Pasos",
    states: "Estados",
    offices: "Cargos",
    entries: "Anotaciones",
    headings: "Encabezados",
    stamp: "Sello",
    fees: "Tasas",
  },
  headings: {
    record: "Cómo se llama una inscripción",
    extract: "Título de un extracto",
    holders: "Sobre los titulares",
    entries: "Sobre las anotaciones",
    parcels: "Sobre las parcelas",
    fields: "Sobre los campos",
  },
  texts: {
    parties: "Sobre los pasos para el público",
    officials: "Sobre los pasos para la oficina",
    documents: "Sobre un documento obligatorio",
    "optional-documents": "Sobre un documento opcional",
  },
  stampHint: "El sistema pone los datos en lugar de las palabras entre llaves.",
  line: (number) => `Línea ${number}`,
  feesLater: "Una vez creado, fije sus tasas en «Tasas y reserva».",
  openFees: "Fijar las tasas, y lo que se reserva",
  preview: {
    submit: "Ver el formulario y el certificado",
    heading: "Esto es lo que verá la gente",
    form: "El formulario",
    step: "Paso",
    stamp: "El sello y las tasas",
    oldVerifiersWarning:
      "Las versiones anteriores de Attestry no conocen estas reglas y dan por no válidos los extractos de este registro. Este sitio los verifica; quien use un programa propio debe actualizarlo.",
    back: "Seguir adaptándolo",
  },
  checkErrors: {
    title: () => `Revise el título y los encabezados. ${text}`,
    register: () => "El nombre corto admite minúsculas, cifras y guiones, 64 en total.",
    numbers: () => "El texto antes de cada número es demasiado largo.",
    fields: (name) => `Revise el campo «${name}». Una lista necesita una opción. ${text}`,
    steps: (name) => `Revise los textos del paso «${name}». ${text}`,
    states: (name) => `Revise el nombre del estado «${name}». ${text}`,
    offices: (name) => `Revise el nombre del cargo «${name}». ${text}`,
    entries: (name) => `Revise el nombre de la anotación «${name}». ${text}`,
    certificates: () => `Revise el título y la primera frase del certificado. ${text}`,
    stamp: () => "Revise el sello. Ninguna línea puede estar vacía ni nombrar un campo que no sea público.",
    fees: () => "Revise las tasas. Cada una necesita un nombre en inglés y un importe.",
  },
  errors: {
    CONFLICT_EXISTS:
      "Ya hay un registro con este nombre corto, o ha cambiado entretanto. Elija otro nombre o recargue la página.",
    NOT_FOUND: "No existe tal registro o plantilla.",
  },
};
