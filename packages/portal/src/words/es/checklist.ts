/** Spanish words of the checklist in the page `admin`. */
import type { checklist as en } from "../en/checklist.ts";

export const checklist: typeof en = {
  intro: "Lo que necesita una agencia antes de confiar en este servicio.",
  progress: (done, all) => `Hecho: ${done} de ${all}`,
  after: (step) => `Tras el paso ${step}.`,
  allDone: "Todo está hecho.",
  results: { pass: "Hecho.", warn: "Pendiente.", fail: "Hay que corregirlo.", unknown: "No se sabe." },
  codes: {
    "not-checked": () => "No se pudo comprobar.",
    "name-set": ({ about }) => `Las páginas y los documentos nombran a ${about}.`,
    "name-missing": () => "La agencia no ha dado su nombre.",
    "zone-set": ({ about }) => `Las páginas y los documentos usan ${about}.`,
    "zone-missing": () => "Los documentos se fechan en UTC.",
    "https-on": ({ about }) => `La dirección pública es ${about}.`,
    "https-unconfirmed": ({ about }) => `No se ha comprobado que HTTPS esté en orden en ${about}.`,
    "https-missing": () => "No hay una dirección pública con HTTPS. También hace falta un certificado o un proxy.",
    "https-unnamed": () => "El servicio usa HTTPS, pero no conoce su dirección pública.",
    "https-off": ({ about }) =>
      `La dirección pública ${about} no tiene HTTPS. También hace falta un certificado o un proxy.`,
    "staff-present": ({ count }) =>
      `${count === 1 ? "1 persona inicia" : `${count} personas inician`} sesión con una llave de acceso.`,
    "staff-by-provider": ({ names }) => `El personal inicia sesión con ${names}.`,
    "staff-untried": ({ names }) => `Nadie ha iniciado sesión con ${names} todavía.`,
    "owners-known": () => "Alguien responde por cada clave de acceso.",
    "owners-missing": ({ names }) => `Nadie responde por estas claves de acceso de una versión anterior: ${names}.`,
    "staff-missing": () => "Nadie ha aceptado todavía una invitación.",
    "admins-several": ({ count }) => `Hay ${count} administradores.`,
    "admins-by-provider": ({ names }) =>
      `Asegúrese de que dos personas sean administradores en ${names}, o invítelas aquí.`,
    "admins-one": () => "Solo hay un administrador.",
    "admins-missing": () => "Ningún administrador tiene aún una llave de acceso.",
    "officers-appointed": ({ about }) => `${about}: sus cargos están cubiertos.`,
    "officers-missing": ({ about, names }) => `${about}: no se ha nombrado a nadie como ${names}.`,
    "recovery-key-set": ({ about }) => `${about}: tiene una clave de recuperación.`,
    "recovery-key-missing": ({ about }) =>
      `${about}: no tiene clave de recuperación. Pida a uno de sus titulares que cree una.`,
    "recovery-announced": ({ about }) => `${about}: el operador sustituirá a sus titulares sin su aprobación.`,
    "recovery-objected": ({ about }) => `${about}: un titular se opuso a su sustitución.`,
    "recovery-unacknowledged": ({ about }) =>
      `${about}: el operador sustituyó por sí solo a sus titulares. Nadie más lo ha confirmado.`,
    "witness-cosigns": ({ about }) => `${about} cofirma la bitácora.`,
    "witness-waiting": ({ about }) => `${about} aún no ha cofirmado nada.`,
    "witness-idle": ({ about, time }) => `${about} no ha tenido nada que cofirmar desde el ${time}.`,
    "witness-missing": () => "No hay ningún testigo.",
    "witness-silent": ({ about }) => `${about} no cofirma. Pregunte a quien lo lleva.`,
    "witness-forked": ({ about }) => `${about} ha visto otro historial de esta bitácora.`,
    "outside-time-on": ({ names }) => `El servicio pide sellos de tiempo a ${names}.`,
    "outside-time-configured": ({ names }) =>
      `El servicio consulta a las autoridades de su configuración. También puede consultar a ${names}.`,
    "outside-time-missing": ({ names }) =>
      `Ninguna autoridad confirma las fechas de los documentos. Recomendamos ${names}.`,
    "outside-time-failing": () =>
      "Una autoridad no dio su sello de tiempo. Compruebe que el firewall permita llegar a ella.",
    "notices-on": ({ names }) => `Se avisa al personal de guardia por ${names}.`,
    "notices-untried": () => "Últimamente no se ha visto salir ningún mensaje. Envíe uno de prueba.",
    "notices-missing": () => "No se ha indicado ningún servidor de correo.",
    "notices-stuck": () => "No se pudo entregar un aviso.",
    "backup-recent": ({ time }) => `La última copia es del ${time}.`,
    "backup-on-own-disk": () => "La copia de seguridad está en el disco del propio servidor, y se perdería con él.",
    "backup-repaired": () =>
      "Había archivos dañados en la copia, y se han vuelto a escribir. Haga revisar su almacenamiento.",
    "backup-missing": () => "Todavía no hay ninguna copia de seguridad.",
    "backup-needed": () => "El servicio ya guarda datos, pero no tiene ninguna copia de seguridad que funcione.",
    "backup-old": ({ time }) => `La última copia tiene más de un día: ${time}.`,
    "backup-behind": ({ time }) => `Han cambiado claves o renovaciones desde la copia del ${time}.`,
    "backup-unreachable": () => "No se puede acceder al lugar de las copias de seguridad.",
    "backup-lagging": ({ time }) =>
      `La copia de seguridad va atrasada: puede faltarle el trabajo hecho desde el ${time}.`,
    "backup-lock-refused": () =>
      "No se pudieron leer o prolongar los bloqueos de la copia. Cuando venzan, se podrá borrar.",
    "backup-lock-partial": () => "No todos los archivos de la copia están bloqueados contra el borrado.",
    "backup-lock-fixed": () =>
      "Los bloqueos de la copia no se pueden prolongar. Cuando venzan los primeros, se podrá borrar.",
    "backup-lock-behind": () => "Algunos bloqueos de la copia no se han prolongado a tiempo.",
    "backup-copying": ({ time, count }) =>
      `La copia tiene el trabajo hasta el ${time}. Archivos guardados que aún están en camino: ${count}.`,
    "backup-skipped": ({ about }) => `La copia omite ${about}, que no se puede leer.`,
    "backup-failed": ({ time }) => `La copia del ${time} falló.`,
    "trust-published": ({ time }) => `Un administrador anotó el ${time} que su huella está anunciada.`,
    "trust-unpublished": () =>
      "Su huella aún no está anunciada. Agregue antes el nombre, los sellos de tiempo, los testigos y las cadenas de bloques, pues cada uno de ellos la cambia.",
    "trust-outdated": () =>
      "El archivo cambió con las claves, el nombre, la dirección, los testigos, los sellos de tiempo o los miembros de una cadena de bloques. Anuncie la nueva huella.",
    "restore-tried": ({ time }) => `Se restauró y auditó una copia el ${time}.`,
    "restore-untried": () => "Todavía no se ha restaurado ninguna copia.",
    "restore-old": ({ time }) => `La última prueba de restauración tiene más de un año: ${time}.`,
    "restore-failed": ({ time }) => `La prueba del ${time} falló.`,
  },
  checks: {
    name: { title: "El nombre de la agencia", why: "Sin él, quien comprueba sus documentos no sabe quién los emitió." },
    "time-zone": {
      title: "Zona horaria",
      why: "Sin ella, lo presentado por la tarde puede certificarse con la fecha del día siguiente.",
    },
    https: {
      title: "HTTPS",
      why: "En otros dispositivos, las llaves de acceso solo funcionan con HTTPS, que además protege los datos en tránsito.",
    },
    staff: { title: "Personal", why: "Si cada uno tiene su propio acceso, la bitácora muestra quién hizo qué." },
    admins: {
      title: "Segundo administrador",
      why: "Si uno falta o pierde su llave de acceso, el otro mantiene la agencia en marcha.",
    },
    "token-owners": {
      title: "Responsables de las claves de acceso",
      why: "Una clave sin responsable conserva todas sus funciones, aunque quien la creó haya perdido las suyas.",
    },
    officers: {
      title: "Cargos",
      why: "Hasta que una persona distinta ocupe cada cargo, algunas solicitudes no pueden resolverse.",
    },
    recovery: {
      title: "Claves de recuperación",
      why: "Con una clave impresa en la caja fuerte, las llaves perdidas se sustituyen en una semana, y nunca por decisión del operador solo.",
    },
    witnesses: {
      title: "Testigo",
      why: "Un servidor de otra organización detectaría si alguien reescribiera la bitácora, incluso su propio personal.",
    },
    notices: {
      title: "Correo para alarmas",
      why: "Si no, nadie se entera de una manipulación ni de una copia fallida.",
    },
    backup: {
      title: "Copias de seguridad",
      why: "Si esta máquina se pierde sin copia, se pierden sus claves, registros y archivos guardados.",
    },
    "time-stamps": {
      title: "Sellos de tiempo",
      why: "Una fecha externa delata un documento antedatado. Solo confirma una fecha: para un único historial se necesita un testigo.",
    },
    "trust-file": {
      title: "El archivo de confianza",
      why: "Con él, un banco o un tribunal comprueba sus documentos sin tener que creer a este servidor.",
    },
    restore: {
      title: "Prueba de restauración",
      why: "Solo una restauración demuestra que una copia está completa. La prueba no toca el servicio en marcha.",
    },
  },
  names: {
    officer: "registrador",
    senior: "segundo registrador",
    judge: "juez",
    clerk: "funcionario",
    mail: "correo",
  },
  setting:
    "Faltan estos ajustes. Escríbalos, con sus propios valores, en settings.yaml, en la carpeta de datos del servicio, y reinícielo una sola vez:",
  pair: "Asociarse con otra agencia",
  manual: (title) => `En el manual (en inglés): ${title}`,
  invite: "Invitar a personas",
  reviewTokens: "Asumir o revocar claves de acceso",
  openRecovery: "Abrir la página de recuperación",
  appoint: "Nombrar a personas",
  test: "Enviar un mensaje de prueba",
  tested: "Se aceptó para su entrega. Compruebe que llega.",
  backUp: "Hacer una copia ahora",
  tryRestore: "Probar una restauración",
  started: "Está en curso. El resultado aparecerá aquí.",
  errors: {
    MALFORMED_REQUEST: "La configuración del correo tiene un error. El comando attestry doctor lo indica.",
  },
  stamps: {
    offer:
      "Es gratis. Solo sale de la agencia un hash: ningún documento, nombre ni número. El manual enlaza sus condiciones.",
    turnOn: "Activar los sellos de tiempo públicos",
    turnOff: "Desactivar los sellos de tiempo públicos",
  },
  trust: {
    nobodyElse: "Con este archivo, ninguna otra organización confirma los documentos de la agencia.",
    runBy: (organization) => `El archivo confía en estos, a cargo de ${organization}:`,
    notOthers: "El archivo confía en estos, pero no los considera independientes:",
    sayWho: "Si alguno está a cargo de otra organización, indíquelo en settings.yaml y reinicie el servicio:",
    runByExample: "runBy:\n  - NOMBRE=Organización",
    signers: {
      witness: () => "Testigo",
      validator: (ledger) => `Firmante en ${ledger}`,
      ledger: () => "Cadena de bloques",
      authority: () => "Autoridad de sellado de tiempo",
      other: () => "Firmante",
      unmatched: () => "Nadie, pues ningún firmante tiene este nombre",
    },
    omissions: {
      "own-chain": () => "Se omite la cadena de bloques del propio servicio, pues nadie más la mantiene.",
      "block-hash-only": (name) =>
        `Se omite ${name}. Sus bloques no se pueden comprobar sin conexión; quien verifica consulta a uno de sus nodos.`,
      unavailable: (name) => `Se omite ${name}, que no se puede leer ahora. Anuncie la huella más tarde.`,
      "not-described": (name) => `Se omite ${name}.`,
    },
    download: "Descargar el archivo de confianza",
    address: "El archivo vigente está siempre en esta dirección. Enlácela desde el sitio web de la agencia:",
    replaceCopy: (address) => `Si aún hay una copia en ${address}, sustitúyala por ese enlace.`,
    fingerprint: "Su huella SHA-256:",
    announce: "Anuncie su huella SHA-256 donde este servidor no pueda cambiarla, como en un aviso público:",
    mark: "Marcarla como anunciada",
    errors: {
      CONFLICT_EXISTS:
        "El archivo de confianza acaba de cambiar. Vuelva a cargar esta página y anuncie la nueva huella.",
      UNAVAILABLE_LEDGER:
        "Una cadena de bloques no se puede leer ahora, y el archivo está incompleto. Anúncielo más tarde.",
    },
  },
};
