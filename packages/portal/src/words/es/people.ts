/** Spanish words of the section `people` of the page `admin`. */
import type { words as en } from "../en/people.ts";
import { words as work } from "./register-work.ts";

export const words: typeof en = {
  work,
  intro:
    "El personal inicia sesión con una llave de acceso. Una función dice qué puede ver y hacer aquí; un cargo le permite aprobar cambios en un registro.",
  noPasskeys:
    "Aún no se puede invitar a nadie: las llaves de acceso necesitan una dirección pública con nombre de host y HTTPS, no una dirección IP ni HTTP sin cifrar. Pida al operador que la configure.",
  passkeysHelpLink: "Cómo hacerlo",
  localhostOnly: "Este sistema no tiene dirección pública, así que los enlaces solo se abren en su propia máquina.",
  oneAdministrator:
    "Solo un administrador tiene llave de acceso. Invite a otro, que podrá ayudar si esa llave se pierde.",
  none: "Aún no se ha invitado a nadie.",
  unnamed: "Primer administrador",
  you: "usted",
  invite: "Invitar a una persona",
  name: "Nombre",
  nameHint: "Como la conocen sus colegas.",
  roles: "Funciones",
  rolesHint: "Quien solo certifica archivos, o solo aprueba, como un juez, no necesita ninguna.",
  jobs: {
    registrar: "Para quien atiende la ventanilla o inscribe documentos",
    custodian: "Para quien administra la evidencia o el archivo",
    reader: "Para un detective o fiscal",
    creator: "Para quien escanea o sube archivos",
    auditor: "Para un auditor o inspector",
    administrator: "Para el personal de informática o quien dirige la agencia",
  },
  limitToRegister: (role) => `${role} solo en algunos registros`,
  caseNumber: "Solo un caso: su número",
  caseHint: "Ve las pruebas de ese caso y ninguna otra. Repítalo para más casos.",
  caseWrong: "Escriba el número del caso, con 60 caracteres como máximo.",
  caseUnused: "Elija con un botón de abajo qué puede hacer en este caso, o borre el número.",
  addInCase: { reader: "Permitir que lo lea", custodian: "Permitir que trabaje en él" },
  limitedRole: (role, register) => `${role}, solo: ${register}`,
  submit: "Crear el enlace",
  link: {
    heading: "Invitación",
    text: "Entréguela solo a esta persona: quien la use primero obtiene su acceso. No se volverá a mostrar y sirve una vez, hasta el",
    label: "Código QR con la invitación",
    done: "Ya la entregué",
  },
  states: {
    invited: "Aún no tiene llave de acceso. El enlace sirve hasta el",
    expired: "No tiene llave de acceso y necesita un enlace nuevo.",
    active: "Tiene llave de acceso. Se le invitó el",
    left: "Se fue el",
  },
  providerUser: "Usa el inicio de sesión único, que da las funciones. Entró por primera vez el",
  invitedPeople: "Esta persona dio entrada a las siguientes, que conservan su acceso. Compruebe que las conoce:",
  readmit: {
    label: "Regresó",
    title: "¿Puede esta persona volver a iniciar sesión?",
    text: "El inicio de sesión único le dará sus funciones al entrar. Lo que se revocó cuando se fue sigue revocado.",
  },
  officeStates: {
    held: "en el cargo",
    joining: "el nombramiento espera aprobación",
    leaving: "el cese espera aprobación",
    stale: "una llave anulada sigue en el cargo",
  },
  changeRoles: {
    label: "Cambiar funciones",
    title: "¿Cambiar las funciones?",
    text: "Valen de inmediato, también en las sesiones abiertas.",
  },
  newLink: { label: "Enlace nuevo", title: "¿Crear un enlace nuevo?", text: "El enlace anterior deja de servir." },
  lostPasskey: {
    label: "Llave perdida",
    title: "¿Anular esta llave de acceso?",
    text: "Ya no podrá iniciar sesión, leer ni aprobar. Recibirá un enlace para una nueva, que luego se propone para los mismos cargos. Asegúrese de que lo pide esta persona.",
  },
  leave: {
    label: "Se fue",
    title: "¿Se fue esta persona?",
    text: "Sus sesiones, funciones, claves de firma e invitaciones sin usar terminan de inmediato, y se propone su cese en cada cargo.",
    keys: "Se revocan estas claves; lo que firmaron antes sigue siendo válido:",
    issuers:
      "Una clave que no lleva su nombre ni se pidió desde su página “Certificar un archivo” sigue vigente. Si tiene alguna, revóquela en Firmantes.",
  },
  theft: {
    question: "¿Pudieron haber robado la llave perdida?",
    no: "No. Sus claves de acceso y enlaces a pruebas siguen funcionando.",
    yes: "Sí, o no lo sé. Anular lo que un ladrón pudo haber creado.",
  },
  successor: {
    first:
      "Primero nombre a un sucesor en “Cambiar quién ocupa los cargos”. Esta persona podrá irse cuando se apruebe.",
    urgent: "Su acceso debe terminar ahora, sin sucesor",
    missing: "Un registro necesita ahora la aprobación de esta persona, así que sigue en el personal.",
  },
  givenOut: {
    choose:
      "Esta persona entregó lo siguiente. Conserve lo que usan las cámaras y los programas de la agencia: usted asume lo que necesite otro responsable. Lo que conserve sirve a quien tenga una copia.",
    keep: "Que siga funcionando",
    end: "Anular para siempre",
    hasNew: "No se cambió nada. Esta persona creó otra clave o enlace. Elija si se conserva, y confirme de nuevo.",
    cannotKeep:
      "No se cambió nada. No puede conservar una clave mientras renuncia a sus propios derechos. Pida a otro administrador que haga este cambio.",
    takenOver:
      "Alguien más asumió lo siguiente, así que no termina. Si esta persona pudiera abusar de una copia, revoque la clave en Funciones y claves de acceso:",
    invitations: "Esto termina en todo caso:",
    kinds: {
      token: "Clave de acceso",
      certificate: "Certificado",
      "disclosure-link": "Enlace a pruebas entregadas",
      invitation: "Invitación para",
      "enrollment-code": "Código para el dispositivo",
    },
  },
  requiredApprover: {
    active:
      "sin esta llave no se puede aprobar ningún cambio de sus cargos. Mientras aún pueda firmar, nombre a un suplente.",
    ended: "no se puede aprobar a ningún sucesor, porque esta llave fue anulada.",
    waits: {
      holder: "Para sustituir una llave anulada, el operador necesita 7 días y la aprobación de los demás titulares.",
      key: "Para sustituir una llave anulada, el operador necesita 7 días y la clave de recuperación.",
      announcement: "Para sustituir una llave anulada, el operador debe dar un aviso público de 30 días.",
      impossible: "Una llave anulada nunca podrá sustituirse, porque este registro está en una cadena de bloques.",
      unknown: "Para sustituir una llave anulada, el operador puede necesitar 30 días.",
    },
  },
  formerMembers: (count) => `Se fueron (${count})`,
  offices: {
    heading: (register) => `Cargos: ${register}`,
    firstAppointment: (offices) =>
      `Sus nombramientos valen de inmediato, hasta que se cubran estos cargos: ${offices}. Desde entonces ellos aprueban cada cambio, así que elija un suplente para cada uno.`,
    approvalNeeded: (offices) => `Cada cambio necesita la aprobación de: ${offices}. Lo verán al iniciar sesión.`,
    noApprovalNeeded: "Sus nombramientos valen de inmediato.",
    nobody: "Nadie",
    add: (office) => `Agregar a una persona: ${office}`,
    choose: "Elija…",
    formerKeyOf: (name) => `${name} (llave anulada)`,
    key: (start) => `Alguien que no figura en el personal (clave ${start}…)`,
    edit: "Cambiar quién ocupa los cargos",
    publicNotice: "Los nombres de quienes ocupan un cargo son públicos y aparecen en los certificados.",
    appoint: "Nombrar",
    propose: "Proponer el cambio",
    pending: "Esperan aprobación",
    approveAt: "Quien no puede iniciar sesión, como un titular que se fue y aprueba su propio cese, aprueba en",
    errors: {
      POLICY_LOCK_OUT:
        "Así nadie podría aprobar nunca un cambio: hacen falta personas distintas. Agregue a otra persona.",
      POLICY_TOO_LARGE: "Hay demasiados cambios esperando aprobación. Primero deben decidirse.",
    },
  },
  errors: {
    MALFORMED_REQUEST: "Escriba un nombre de hasta 64 caracteres, sin dos puntos ni paréntesis.",
    CONFLICT_EXISTS: "Alguien ya tiene este nombre, u otra persona acaba de hacer un cambio. Recargue esta página.",
    POLICY_LOCK_OUT: "Es el último administrador. Primero haga administrador a otra persona que tenga llave de acceso.",
    POLICY_PASSKEY_ADDRESS: "Las llaves de acceso no funcionan en la dirección de este sistema.",
  },
};
