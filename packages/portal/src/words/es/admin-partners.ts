/** Spanish words of the section in which offices are paired. */
import type { partners as en } from "../en/admin-partners.ts";

export const partners: typeof en = {
  intro:
    "Dos agencias pueden responder la una por la otra. Así cada una detectaría si alguien reescribiera la bitácora de la otra. Ningún documento ni nombre de persona sale de su agencia.",
  manual: "En el manual: asociarse con otra agencia",
  localAddress:
    "La dirección de su servicio solo funciona en su propia computadora, así que ninguna otra agencia puede llegar a él. Si no es una prueba, primero dele una dirección pública, como indica la lista de tareas.",
  noAddress:
    "La otra agencia debe poder llegar a su servicio. Primero dele una dirección pública, como indica la lista de tareas.",
  technicalReason: "Motivo, para el personal de informática (en inglés)",
  none: "Su agencia no está asociada con ninguna otra.",
  invite: "Invitar a una agencia",
  makeInvitation: "Crear una invitación",
  accept: "Aceptar una invitación",
  acceptInvitation: "Aceptar la invitación",
  invitation: "Invitación",
  pasteHint: "Pegue el texto que le envió el otro administrador.",
  sendHint:
    "Envíe este texto al administrador de la otra agencia, por ejemplo por correo. Sirve una vez, durante 14 días.",
  copy: "Copiar",
  copied: "Copiado.",
  copyByHand: "Seleccione el texto y cópielo.",
  ask: "Pedirles que respondan por nuestros documentos",
  askHint: "Sin esto, solo su agencia responde por ellos, como hace un archivo estatal con sus condados.",
  askLimit: "Ya responden por su agencia suficientes agencias. Aún puede responder por esta.",
  openInvitation: "A la espera de que una agencia acepte",
  directions: {
    both: "Cada agencia responde por la otra.",
    them: "Ellos responden por su agencia.",
    us: "Su agencia responde por ellos.",
  },
  compare:
    "Llame a su administrador, a un número que usted ya conozca, y léanse este código. Compruebe también el nombre y la dirección de arriba.",
  confirm: "Los códigos coinciden",
  conditions: {
    working: "La asociación funciona.",
    waiting: "Falta que su administrador confirme también el código.",
    silent:
      "El servicio de ellos no contesta, así que usted no puede responder por sus nuevos documentos. Llame a su administrador.",
    refuses: "Se niegan a responder por su agencia: han visto otro historial de la bitácora de usted.",
    shorter: "A la bitácora de ellos le faltan entradas por las que usted respondió. Llame a su administrador.",
    rewritten:
      "Alarma: la bitácora de ellos contradice aquello por lo que usted respondió. Avise a la dirección de su agencia. Las pruebas están en el historial de acciones.",
    successor:
      "Iniciaron una bitácora con otro nombre, como tras una restauración. Su agencia solo responderá por ella cuando vuelvan a asociarse.",
    "other-log": "Su dirección muestra ahora una bitácora con claves desconocidas. Llame a su administrador.",
    outdated:
      "Su agencia tiene claves nuevas, como tras una restauración, y ya no responde por ellos. Envíeles una nueva invitación.",
    "memory-lost":
      "Falta su constancia de aquello por lo que respondió, o es antigua, así que ya no responde por ellos. Cree claves nuevas y vuelva a asociarse.",
  },
  followsSuccessor: "Iniciaron una bitácora con otro nombre. Al confirmar, usted la acepta en lugar de la anterior.",
  missing: (count) =>
    count === 0
      ? "Su bitácora tiene todas las entradas por las que usted respondió."
      : `A su bitácora le ${count === 1 ? "falta al menos 1 entrada" : `faltan al menos ${count} entradas`} de aquellas por las que usted respondió. Pregúnteles qué se perdió.`,
  comparisons: {
    agrees: "Su agencia sigue comparando la bitácora de ellos. Tiene todo aquello por lo que su agencia respondió.",
    differs: "Su agencia sigue comparando la bitácora de ellos. Difiere de aquello por lo que su agencia respondió.",
    unknown:
      "No se pudo comparar la bitácora de ellos con aquello por lo que su agencia respondió. Se seguirá intentando.",
  },
  witnessSilent: "Dejaron de responder por los nuevos documentos de su agencia. Llame a su administrador.",
  working: "Funciona",
  attention: "Requiere atención",
  since: "Desde",
  endedBy: {
    us: "Su agencia terminó esta asociación. Las pruebas anteriores conservan su confirmación.",
    them: "Ellos terminaron esta asociación. Las pruebas anteriores conservan su confirmación.",
    renewal: "Una nueva asociación sustituyó a esta. Las pruebas anteriores conservan su confirmación.",
  },
  former: (count) => `Asociaciones terminadas (${count})`,
  cancel: "Desistir",
  cancelTitle: "¿Desistir de esta asociación?",
  cancelText:
    "Hágalo si los códigos difieren: puede que alguien haya contestado en lugar de la otra agencia. Puede volver a empezar.",
  end: "Terminar la asociación",
  endTitle: "¿Terminar esta asociación?",
  endText:
    "Ninguna agencia responderá por los nuevos documentos de la otra, y se les avisará. Las pruebas anteriores conservan su confirmación.",
  acknowledge: "Darse por enterado",
  acknowledgeTitle: "¿Darse por enterado?",
  acknowledgeText: "Ya no se le recordará al personal de guardia.",
  withdraw: "Dejar de confiar",
  withdrawTitle: "¿Dejar de confiar en sus confirmaciones anteriores?",
  withdrawText:
    "Hágalo solo si les robaron las claves. Saldrán de su archivo de confianza, y las pruebas anteriores perderán su confirmación.",
  newKeys: "Crear claves nuevas",
  newKeysTitle: "¿Responder por otros con claves nuevas?",
  newKeysText: "Cada agencia por la que usted responde tendrá que volver a asociarse.",
  errors: {
    MALFORMED_REQUEST: "Esto no es una invitación completa de otra agencia. Cópiela entera y vuelva a intentarlo.",
    NOT_FOUND: "Esta invitación ya se usó, se anuló o venció. Empiece de nuevo con otra.",
    CONFLICT_EXISTS:
      "Su agencia ya creó o usó esta invitación, o está asociada con esa agencia con otro nombre o en otra dirección. Vea la lista. Si su bitácora volvió a un nombre anterior, necesita uno nuevo.",
    POLICY_FORBIDDEN: "La dirección de la invitación no es una dirección segura de internet, así que no se envió nada.",
    POLICY_AUTHORITY:
      "No piden que usted responda por ellos. Pídales que respondan por su agencia, o solicite otra invitación.",
    POLICY_TOO_LARGE: "Ya responden por su agencia suficientes agencias. Termine antes una de esas asociaciones.",
    UNAVAILABLE_SERVER: "El servicio de ellos, o el suyo, no contesta. Vuelva a intentarlo o llame a su administrador.",
    UNAVAILABLE_LOG:
      "Su agencia no puede responder por ellos con sus claves actuales. Cree claves nuevas y vuelva a asociarse.",
    VERIFY_CONSISTENCY:
      "Su asociación anterior con esta agencia tiene una alarma sobre su historial. Averigüe por qué. Para seguir, termine esa asociación en la lista o, si ya terminó, elija “Darse por enterado”. Luego confirme este código.",
    VERIFY_INCLUSION:
      "Su bitácora no es como la mostraba esta página. Vuelva a cargarla y vea cuántas entradas faltan.",
    VERIFY_SIGNATURE: "La respuesta no vino de la agencia que creó la invitación. Pida una nueva.",
  },
};
