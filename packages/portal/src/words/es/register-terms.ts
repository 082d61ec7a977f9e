/** Spanish for the names in rule files: states, steps, entries, offices. */

import type { terms as en } from "../en/register-terms.ts";
import { words as share } from "./share.ts";

export const terms: typeof en = {
  profile: undefined,
  people: {
    you: "usted",
    unnamed: (code) => `Persona ${code}`,
    joint: "en común con otros",
    noPasskey: "todavía sin llave de acceso",
    none: "Nadie tiene partes en esta inscripción.",
    for: "para",
  },
  partyRoles: {
    owner: "Titular actual",
    lender: "Prestamista actual",
    entitled: "Persona con derecho",
    formerOwner: "Titular anterior",
    newOwner: "Nuevo titular",
    newLender: "Nuevo prestamista",
    newKey: "Nueva llave de acceso",
    applicant: "Solicitante",
  },
  grounds: { "signed paper": "un documento firmado", "power of attorney": "un poder" },
  choices: {},
  askWhich: "Un registrador puede ver de qué inscripción se trata.",
  compareCode: (code) => `En su propio dispositivo, “Su llave de acceso” debe mostrar ${code}.`,
  handOver: share,
  change: {
    before: "Hoy",
    after: "Después",
    endsBadge: "termina",
    newBadge: "nuevo",
    share: (share) => (share === "1/1" ? "La totalidad" : `${share} del total`),
    from: "de",
    to: "a",
    rightsOf: "Los derechos de",
    newPasskey: "se ejercen desde ahora con esta llave de acceso:",
    formerEntry: (id) => `la anotación ${id}, que ya no consta en la inscripción`,
    added: "Nuevo",
    ended: "Termina",
    ranks: "Nuevo orden de las hipotecas",
    name: "Nombre en el registro",
    hidden: "no se le muestra",
    hiddenText: "con un nombre o texto que no se le muestra",
    unchecked: "según la agencia",
    joint: (group) => `en común, en el grupo ${group}`,
    carriedOver: "Hipotecas y otros derechos que se trasladan",
    noEntries: "ninguno",
    outline: "Con un lindero en el mapa",
    opened: (number) => `Una nueva inscripción ${number}`.trim(),
    newParcels: (parcels) => `Las parcelas se corrigen a: ${parcels}`,
    parcels: (numbers) => `parcela ${numbers}`,
    record: (number) => `Inscripción ${number}`,
    closed: (number) => `La inscripción ${number} se cierra`.replace("  ", " "),
    linked: "Tiene que ver con",
    frozen: "Bloquea",
  },
  freezes: {
    heading: "Qué bloquea esta resolución",
    frozen: "bloqueada",
    notFrozen: "no está bloqueada",
    notFrozenYet: "Todavía no está bloqueada.",
    stillFrozen: "Sigue bloqueada.",
    awaitsCourt: "Falta que lo apruebe allí un tribunal con competencia en ese registro:",
    application: (number) => `Solicitud ${number}`,
  },
  map: {
    label: (number) => `Mapa de la parcela ${number}, con el norte arriba`,
    north: "N",
    note: "Dibujo de los linderos inscritos; no es un plano de agrimensura.",
    neighboursNote:
      "La parcela entre sus vecinas. Elija una para abrirla. Pueden faltar algunas, y el mapa no fija los linderos.",
    neighbour: (number) => `Parcela vecina: inscripción ${number}`,
  },
  approval: {
    done: "aprobado",
    missing: "falta",
    noPasskeyBeforeApplying:
      "Todavía no tiene llave de acceso y no puede aprobar. Un registrador tiene que agregarla antes de que usted solicite el cambio.",
    noPasskeyWhilePending:
      "Todavía no tiene llave de acceso y no puede aprobar. Primero hay que retirar esta solicitud; después un registrador puede agregar la llave.",
  },
  passkey: {
    explanation: "Una llave de acceso es una clave en su teléfono o computadora. Se usa con el dedo, la cara o el PIN.",
    name: "¿Cómo se va a llamar?",
    nameHint: "Su nombre, para que la vuelva a encontrar. No sale de su dispositivo hasta que usted lo comparta.",
    unnamed: "Registros",
    create: "Crear una llave de acceso",
    useExisting: "Ya tengo una",
    useExistingText: "Si creó la suya en otro dispositivo, este se la pide dos veces.",
    errors: {
      USAGE: "Su dispositivo no creó o no usó ninguna llave de acceso, o usted no quiso. Inténtelo de nuevo.",
      NOT_FOUND: "Usó dos llaves de acceso distintas. Use la misma las dos veces.",
    },
  },
  identify: {
    heading: "¿Le concierne?",
    text: "Parte de lo que consta en los registros solo se muestra a quienes concierne. Su llave de acceso indica quién es usted; no aprueba nada.",
    showPasskey: "Ver con su llave de acceso",
    recognized: "Se le reconoce por su llave de acceso",
    recognizedText: "Durante media hora, esta pestaña muestra lo que usted puede ver, además de lo público.",
    clearPass: "Ver solo lo público",
  },
  elsewhere: {
    continueAt:
      "Las llaves de acceso solo funcionan en una dirección, para que nadie pueda engañarlo con otra. Continúe en",
    noOrigin:
      "Las llaves de acceso todavía no funcionan aquí: quien opera este sistema no ha dicho cuál es su dirección pública.",
    noPasskeys: "Este navegador no tiene llaves de acceso. Use uno más nuevo, o su teléfono.",
  },
  amount: (amount) => `${amount} centavos`,
  rank: (rank) => `prioridad ${rank}`,
  until: "hasta el",
  states: { undisclosed: "No se muestra", expired: "Vencida", removed: "Retirado del sistema de la agencia" },
  steps: { change: "Cambio", "take-over": "Traslado de un registro anterior" },
  stepDescriptions: {},
  entries: {},
  roles: {
    losers: "afecta a su derecho",
    taker: "recibe la parte",
    owner: "titular",
    holder: "es de esta persona",
    applicant: "solicitante",
    restriction: "la restricción es de esta persona",
  },
  officeLabels: {
    losers: "Quien cede algo",
    taker: "Quien recibe la parte",
    owner: "Un titular",
    holder: "El titular de la anotación",
    applicant: "El solicitante",
    order: "Un tribunal",
    officer: "El registrador",
    senior: "Un segundo registrador",
    keeper: "Quien lleva el registro",
    court: "Un tribunal",
    clerk: "El funcionario",
    restriction: "El titular de la restricción",
    entitled: "Alguien con derecho a certificados",
  },
  fields: { parcels: "Parcelas" },
  refusals: {
    RULES: "Las reglas del registro han cambiado desde entonces. Haga la solicitud de nuevo.",
    STEP: "Las reglas del registro no conocen este tipo de cambio.",
    STRANGER: "Todavía no lo ha aprobado nadie cuya aprobación haga falta.",
    OWN_REQUEST: "Quien hace la solicitud no puede aprobarla como registrador. Debe hacerlo otro.",
    NUMBER: "Este número ya se dio antes. Tome otro.",
    RECORD: "No hay ninguna inscripción con este número.",
    VERSION:
      "La inscripción ha cambiado desde que se hizo esta solicitud. Vea lo que dice ahora y haga la solicitud de nuevo.",
    STATE: "En el estado en que está la inscripción, esto no se puede hacer.",
    LAPSED: "El plazo para reunir las aprobaciones terminó. Haga la solicitud de nuevo.",
    CHANGE: "Las reglas no permiten este cambio de esta manera.",
    SHARES: "Las partes no suman. Nadie puede dar más de lo que tiene.",
    PARTY: "Aquí se nombra a alguien que no tiene tal derecho en la inscripción.",
    ENTRY: "Aquí se nombra algo que ya no está en la inscripción.",
    JOINT: "Esta parte se tiene en común con otros y no se puede dar por separado.",
    BURDEN: "Se perdería un derecho de otra persona.",
    PARCEL: "Una parcela estaría en dos inscripciones, o en ninguna.",
    INSTRUMENT: "Falta el documento en que esto se basa.",
  },
  waits: {
    APPROVALS: "Faltan aprobaciones.",
    SECOND_OFFICIAL: "Debe aprobarlo un segundo funcionario, porque uno solo no puede decidirlo.",
    OWN_INTEREST:
      "Un funcionario que es parte en la inscripción o en el cambio no puede aprobarlo además como funcionario.",
    IMPOSSIBLE:
      "Este cambio ya no es posible. El solicitante puede retirarlo, o la agencia puede rechazarlo. No detiene otras solicitudes.",
    EARLIER:
      "Antes se decide una solicitud anterior sobre esta inscripción. Sus partes deben aprobarla o retirarla, o un registrador rechazarla. Si se inscribe, puede que haya que aprobar esta de nuevo.",
    RESERVED:
      "Alguien reservó el próximo turno en esta inscripción. Debe presentar su solicitud, o la reserva debe vencer.",
    RESTRICTED: "Una anotación de la inscripción impide este cambio hasta que lo permita su titular o un tribunal.",
    OBJECTION: "Alguien se opone. Debe retirar su oposición, o debe desestimarla un registrador o un tribunal.",
    NOTICE: "Todos lo aprobaron y nadie tiene que hacer nada. Todavía puede oponerse cualquiera.",
  },
  next: {
    approvals: (people) => `Falta que apruebe: ${people}.`,
    firstApproval: (people) => `Cuenta cuando la apruebe una de estas personas: ${people}.`,
    mustEndEntry: (steps) => `Antes, la agencia debe resolver una anotación de la inscripción, con ${steps}.`,
    members: (count, names) =>
      `Las reglas y los cargos del registro esperan la aprobación de ${count} más de estas agencias, que comparten su cadena de bloques: ${names}.`,
    cannotApprove: (people) =>
      `No puede aprobar sin llave de acceso: ${people}. Primero hay que retirar la solicitud; después un registrador puede agregar la llave.`,
    vacant: (offices) =>
      `Nadie puede dar esta aprobación: ${offices}. Nadie actúa en dos cargos, ni en uno para su propia solicitud. Un administrador debe nombrar a alguien, o debe solicitarlo una parte.`,
    reapproval: "Algo cambió desde que se aprobó, así que debe aprobarse de nuevo.",
    moreRequested: "La agencia pidió algo más a las partes.",
    answered: "Ya se respondió a la petición de la agencia.",
    officesTurn: "Ahora le toca a la agencia.",
    ledger:
      "Todos lo aprobaron y nadie tiene que hacer nada. El sistema lo está enviando a la cadena de bloques del registro.",
  },
  underReview: "En revisión",
  mail: {
    heading: "Avisos por correo electrónico",
    ownRecordsIntro:
      "Reciba un correo cuando se necesite su aprobación y cuando alguien solicite un cambio en sus títulos.",
    record:
      "Reciba un correo cuando alguien solicite un cambio en esta inscripción, cuando todavía hay tiempo de oponerse.",
    address: "Su dirección de correo electrónico",
    hint: "Se guarda cifrada y solo se usa para estos avisos. Cada uno trae un enlace para cancelarlos.",
    submit: "Enviarme avisos",
    sent: "Le enviamos un correo. Abra el enlace que contiene para confirmar su dirección.",
    awaitingConfirmation:
      "Ya pidió los avisos. Empezarán cuando abra el enlace de nuestro correo, que vale durante un día.",
    subscribed: (addresses) =>
      `Ya recibe avisos sobre sus títulos en ${addresses}. Cada aviso trae un enlace para cancelarlos.`,
    anotherAddress: "Escribir otra dirección",
    errors: {
      MALFORMED_REQUEST: "Escriba la dirección como nombre@example.org.",
      POLICY_RATE: "Se pidieron demasiados correos. Revise el correo no deseado, o inténtelo mañana.",
      UNAVAILABLE_SERVER: "No se pudo enviar el correo. Compruebe la dirección, o inténtelo más tarde.",
    },
    confirm: {
      text: "Confirme que desea recibir avisos en la dirección a la que se envió este enlace.",
      submit: "Confirmar mi dirección",
      done: "Su dirección está confirmada",
      doneText: "Cada aviso trae un enlace para cancelarlos.",
      errors: {
        NOT_FOUND: "Este enlace está incompleto o venció. Pida los avisos de nuevo.",
        POLICY_FORBIDDEN: "Este registro ya no envía estos avisos. Pregunte en la agencia.",
        POLICY_TOO_LARGE: "Hay demasiadas suscripciones. Inténtelo de nuevo en una hora.",
      },
    },
    stop: {
      text: "Ya no se le avisará cuando alguien solicite un cambio ni cuando se necesite su aprobación.",
      submit: "Cancelar los avisos",
      done: "Los avisos se cancelaron",
      doneText: "Su dirección se borró con ellos.",
      errors: { NOT_FOUND: "Estos avisos ya se cancelaron, o el enlace está incompleto." },
    },
  },
  documents: {
    extract: "Obtener un extracto (PDF)",
    certificate: (title = "certificado") => `Obtener: ${title} (PDF)`,
    ready: "La agencia aprobó un certificado.",
    busy: "Expidiendo…",
    done: "Está en sus descargas. El archivo contiene su propia prueba; entréguelo sin cambios.",
    saveAgain: "Guardarlo de nuevo",
    wallet: {
      add: "Agregar a la billetera digital",
      newCode: "Mostrar un código nuevo",
      scan: "Escanee este código con su billetera digital. Sirve una vez, durante cinco minutos. No se lo muestre a nadie.",
      code: "Código QR para su billetera digital",
      open: "Abrir la billetera en este dispositivo",
    },
    errors: {
      UNAVAILABLE_KEYS: "La agencia todavía no lo ha configurado. Avise a la agencia.",
      POLICY_FORBIDDEN: "Este documento no se expide a su llave de acceso. Consulte a la agencia.",
      USAGE: "Su dispositivo no usó ninguna llave de acceso, o usted no quiso.",
      UNAVAILABLE_FONT:
        "No se expidió nada: el sistema no tiene una fuente para uno de los nombres. Avise a la agencia.",
      PUSHBACK: "El sistema tiene demasiado trabajo. Inténtelo de nuevo en un minuto.",
    },
  },
  declared: {
    heading: "A la espera de que la agencia continúe",
    text: "Nadie ha solicitado aún el siguiente cambio de estas inscripciones.",
    incomplete: "El sistema aún está leyendo este registro, así que pueden faltar inscripciones.",
    more: "Hay más inscripciones en espera. Aparecerán aquí a medida que termine estas.",
  },
  warnings: {
    DUPLICATE:
      "En el registro ya consta alguien parecido. Asegúrese de que no es el mismo bebé. Los gemelos también provocan este aviso.",
    REPEATED: "Una solicitud anterior pide lo mismo y sigue pendiente. Rechace esta si se envió dos veces.",
    CHARGE: "Una hipoteca sigue en la inscripción: pasa al nuevo titular.",
    LATE: "Se comunicó con retraso. Compruebe si necesita una inscripción fuera de plazo.",
    IDENTITY: "Compruebe la identidad de la persona.",
    REPRESENTED:
      "Quienes no tienen llave de acceso no lo aprueban en persona. Compruebe el documento firmado o el poder de cada uno.",
    REMAINDER:
      "Parte de la participación sigue a nombre de la persona fallecida. Compruebe que no falta ningún heredero.",
    SUCCESSOR:
      "No indica ninguna inscripción nueva que conste en este registro. Compruebe el número, porque el cierre no se puede deshacer.",
    UNCOMPARED:
      "No se pudo comparar con todas las inscripciones, así que puede haber un duplicado. Vuelva a revisar más tarde.",
    RUNS_OUT: "Vence pronto. Faltan aprobaciones, que se pueden dar hasta el",
  },
};
