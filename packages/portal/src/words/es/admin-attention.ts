/** Spanish words of what needs an administrator's attention. */
import type { attention as en } from "../en/admin-attention.ts";

export const attention: typeof en = {
  heading: "Requiere atención",
  more: (count) => `${count} más por hacer`,
  allWell: "Nada requiere atención.",
  advice: "Qué hacer (en inglés)",
  checklist: "Abrir la lista de tareas",
  codes: {
    "deputies-missing": ({ about, names }) => `${about}: solo hay una persona nombrada como ${names}.`,
    "members-awaited": ({ about, names }) =>
      `${about}: sus reglas y cargos esperan a otros miembros de su cadena de bloques: ${names}. Avise a su personal técnico.`,
    "register-ledger-degraded": ({ about }) =>
      `${about}: un nodo de su cadena de bloques no se puede usar. Otro nodo responde.`,
    "register-ledger-unconnected": ({ about }) =>
      `${about}: no hay conexión con su cadena de bloques. Las solicitudes esperan y no se expiden extractos.`,
    "register-ledger-unreachable": ({ about }) =>
      `${about}: su cadena de bloques no contesta. Las solicitudes esperan y no se expiden extractos.`,
    "register-ledger-stalled": ({ about }) =>
      `${about}: su cadena de bloques se ha detenido. Las solicitudes esperan, incluso las de un tribunal.`,
    "register-ledger-other-rules": ({ about }) =>
      `${about}: su cadena de bloques tiene reglas o cargos distintos de los de su agencia.`,
    "holidays-ending": ({ about, day }) => `${about}: su lista de días festivos termina el ${day}.`,
    "partner-waiting": ({ about }) => `${about} aún no ha confirmado la asociación.`,
    "partner-silent": ({ about }) =>
      `${about} no contesta, así que usted no puede responder por sus nuevos documentos.`,
    "partner-refuses": ({ about }) => `${about} ha visto otro historial de esta bitácora.`,
    "partner-successor": ({ about }) =>
      `${about} inició una bitácora con otro nombre. Su agencia ya no responde por ella.`,
    "partner-shorter": ({ about }) => `A la bitácora de ${about} le faltan entradas por las que usted respondió.`,
    "partner-rewritten": ({ about }) => `La bitácora de ${about} contradice aquello por lo que usted respondió.`,
    "partner-other-log": ({ about }) =>
      `La dirección de ${about} muestra otra bitácora, sin entradas por las que su agencia respondió.`,
    "partner-outdated": ({ about }) => `Su agencia tiene claves nuevas. Vuelva a asociarse con ${about}.`,
    "partner-memory-lost": ({ about }) =>
      `Falta su constancia de aquello por lo que respondió, o es antigua: ${about}.`,
    "partner-ended": ({ about }) => `${about} terminó la asociación.`,
    "proxy-invalid": () => "No se puede usar la dirección del proxy.",
    "proxy-missing": ({ names }) => `El servidor no alcanza ${names}. Puede que necesite un proxy.`,
    "proxy-refuses": ({ names }) => `El proxy rechaza las solicitudes a ${names}.`,
    "proxy-failing": ({ names }) => `Fallan las solicitudes a través del proxy: ${names}.`,
    "tls-expiring": ({ day }) => `El certificado del sitio web vence el ${day}.`,
    "tls-expired": ({ day }) => `El certificado del sitio web venció el ${day}.`,
    "tls-misnamed": () => "El certificado del sitio web es de otra dirección, así que los navegadores lo rechazan.",
    "tls-renewal-refused": () => "El certificado renovado del sitio web no se puede usar. Sigue en uso el anterior.",
    "client-ca-expiring": ({ day }) => `Un certificado para el acceso de programas vence el ${day}.`,
    "client-ca-expired": ({ day }) => `Un certificado para el acceso de programas venció el ${day}.`,
    "stamps-expiring": ({ day }) => `El certificado de los sellos de tiempo vence el ${day}.`,
    "stamps-expired": ({ day }) => `El certificado de los sellos de tiempo venció el ${day}.`,
    "stamp-root-expiring": ({ about, day }) => `El certificado raíz de ${about} vence el ${day}.`,
    "stamp-root-expired": ({ about, day }) => `El certificado raíz de ${about} venció el ${day}.`,
    "pdf-expiring": ({ day }) => `El certificado para firmar PDF vence el ${day}.`,
    "pdf-expired": ({ day }) => `El certificado para firmar PDF venció el ${day}.`,
    "secret-expiring": ({ about, day }) => `El secreto de cliente de ${about} vence el ${day}.`,
    "secret-expired": ({ about, day }) => `El secreto de cliente de ${about} venció el ${day}.`,
    "token-expiring": ({ about, day }) => `El token “${about}” vence el ${day}.`,
    "token-lapsed": ({ about, day }) => `El token “${about}” venció el ${day}.`,
    "token-limited": ({ names }) => `Estas claves de acceso perdieron funciones junto con sus responsables: ${names}.`,
    "issuer-expiring": ({ about, day }) => `El certificado raíz ${about} vence el ${day}.`,
    "issuer-lapsed": ({ about, day }) => `El certificado raíz ${about} venció el ${day}.`,
    "secret-undated": ({ about }) => `No se sabe cuándo vence el secreto de cliente de ${about}.`,
    "permissions-open": ({ about }) => `Otros pueden leer o cambiar ${about}.`,
    "permissions-foreign": ({ about }) => `${about} pertenece a otro usuario.`,
    "keys-exposed": () => "Las claves no tienen frase de contraseña.",
    "keys-of-user": () => "En la carpeta de datos hay una clave de usuario sin proteger.",
    "keys-replaced": () => "En la carpeta de datos queda una clave sustituida.",
    "folder-retired": () => "Este servidor se retiró y no acepta nada nuevo.",
    "settings-invalid": () => "La configuración tiene un error.",
    "settings-seal": () => "El sello de la agencia no se puede imprimir en los documentos.",
    "disk-low": ({ about }) => `El disco de ${about} está casi lleno.`,
    "disk-full": ({ about }) => `El disco de ${about} está lleno.`,
    "disk-shared": () => "La carpeta de datos está en una unidad de red.",
    "disk-held": ({ about }) => `Otro programa mantiene abierto ${about}.`,
    "rotation-due": () => "El archivo de accesos y rechazos es grande.",
    "audit-missing": () => "Todavía no se ha hecho ninguna auditoría.",
    "audit-old": ({ time }) => `La última auditoría es del ${time}.`,
    "audit-failed": () => "La última auditoría encontró incoherencias.",
    "audit-stopped": () => "La última auditoría no terminó.",
    "objects-unavailable": () => "No se puede acceder a los archivos guardados.",
    "log-unreadable": () => "No se puede leer el historial de auditoría.",
    "indexes-missing": () => "Las listas de archivos guardados son lentas.",
    "snapshots-off": () =>
      "A la base de datos le falta un ajuste, y las búsquedas y las copias de seguridad pueden fallar.",
    "replicas-asynchronous": () =>
      "Si una base de datos de reserva toma el relevo, puede perderse el trabajo más reciente.",
    "ffmpeg-missing": () => "No se pueden ocultar partes de grabaciones hasta instalar ffmpeg.",
    "ffmpeg-unusable": () => "No se pueden ocultar partes de videos hasta instalar un ffmpeg completo.",
    "vault-key-missing": () => "Falta una clave de los archivos guardados.",
    "registers-key-unfinished": () => "No se terminó de sustituir la clave de los nombres.",
    "registers-key-missing": () => "Falta la clave que protege los nombres.",
    "notary-unready": () => "No se puede inscribir nada nuevo.",
    "takeover-waiting": () =>
      "Este sistema restaurado espera hasta dos minutos para ver si el servidor anterior sigue funcionando.",
    "takeover-unknown": () =>
      "Este sistema restaurado no hace copias de seguridad ni envía correo hasta que usted diga que el servidor anterior ya no funciona.",
    "takeover-rehearsal": () => "Este sistema es un simulacro.",
    "takeover-replaced": () =>
      "Otro servidor se hizo cargo de la copia de seguridad, así que el trabajo de aquí no se respalda.",
    "notary-closed": () => "El sistema solo verifica, hasta que se reabra.",
    "lost-entries-seen": () =>
      "Un documento muestra trabajo perdido en la última restauración. La bitácora debe continuar con otro nombre.",
    "lost-entries-unrepeated": () => "Nadie ha confirmado que se repitió el trabajo perdido en la última restauración.",
    "repair-needed": () => "Hay que reparar datos guardados.",
    "feed-unchosen": ({ about }) => `Elija qué obtiene el público de la exportación nocturna “${about}”.`,
    "feed-unanswered": ({ about }) =>
      `Indique si la exportación nocturna “${about}” repite todos los archivos. Hasta entonces, un archivo eliminado podría no generar una alarma.`,
    "feed-unapproved": ({ about }) => `La exportación nocturna “${about}” espera aprobación.`,
    "feed-overdue": ({ about, time }) => `La exportación nocturna “${about}” no llega completa desde el ${time}.`,
    "feed-refused": ({ about, count }) =>
      `Filas y archivos sin recibir de la exportación nocturna “${about}”: ${count}.`,
    "feed-unread": ({ about }) =>
      `La exportación nocturna “${about}” tiene una carpeta o un archivo comprimido que no se lee.`,
    "feed-failed": ({ about }) =>
      `Un error interrumpió la exportación nocturna “${about}”. Consulte a su personal técnico.`,
    "feed-unreadable": ({ about }) =>
      `La última exportación nocturna “${about}” no se puede leer, así que no se recibió nada.`,
    "erasure-held": ({ about, names }) =>
      `${about} no se ha borrado por completo: una retención legal o una entrega conserva el archivo ${names}.`,
    "erasure-in-case": ({ about, names }) =>
      `${about} no se ha borrado por completo: un caso abierto conserva el archivo ${names}.`,
    "erasure-copy-kept": ({ about, names }) =>
      `${about} no se ha borrado por completo: se conserva una copia con partes ocultas del archivo ${names}.`,
    "erasure-part-kept": ({ names }) =>
      `Se borró una grabación, pero se conserva su parte ${names}. Cuando ya no se necesite, un custodio debe borrarla.`,
    "erasure-failed": ({ about }) =>
      `${about} no se ha borrado por completo debido a un error. Consulte a su personal técnico.`,
    "files-unassigned": () => "La actualización aún no ha determinado a qué pertenece cada archivo guardado.",
    "feed-alarm": ({ about, count }) => `Alarmas abiertas de la exportación nocturna “${about}”: ${count}.`,
    "feed-awaited": ({ about, count }) =>
      `Inscripciones aceptadas que esperan la exportación nocturna “${about}”: ${count}.`,
    "feed-differs": ({ about, count }) =>
      `Cambios rechazados que aún tiene la exportación nocturna “${about}”: ${count}.`,
    "guard-alarm": () => "Una base de datos vigilada tiene una alarma abierta.",
    "guard-overdue": ({ about }) => `El vigilante “${about}” dejó de revisar su base de datos.`,
    "guard-unreported": ({ about }) => `No ha llegado ningún informe del vigilante “${about}”.`,
    "guard-unscheduled": ({ about }) => `El vigilante “${about}” no tiene intervalo y lleva 36 horas sin revisar.`,
    "guard-no-rules": ({ about }) =>
      `El vigilante “${about}” no ha informado de ninguna regla, así que una falsificación podría no activar ninguna alarma.`,
    "guard-unreadable": ({ about, count }) => `Tablas que el vigilante “${about}” no puede leer: ${count}.`,
    "device-silent": ({ about, time }) => `No se sabe nada del dispositivo “${about}” desde el ${time}.`,
    "device-failing": ({ about }) => `El dispositivo “${about}” comunica un problema.`,
    "date-unconfirmed": () => "Nada confirma la fecha de hoy, así que no vence ningún plazo.",
    "file-missing": () => "Falta un archivo que nombra la configuración. Se usa una copia anterior.",
    "pdf-missing": () => "Falta el certificado o la clave para firmar PDF, así que no se expide ningún extracto.",
    "pdf-unusable": () => "No se pueden firmar PDF, así que no se expide ningún extracto.",
    "security-log-lost": () => "No se pudieron anotar algunos accesos y rechazos.",
    "predecessors-missing": () =>
      "A un servidor le faltan las confirmaciones de los testigos anteriores a la restauración.",
    "leader-missing": () => "Los servidores no se ponen de acuerdo sobre cuál dirige.",
    "anchors-missing": () =>
      "Ninguna cadena de bloques ni autoridad independiente confirma la antigüedad de los documentos.",
    "anchors-failing": () => "Falla una cadena de bloques o una autoridad de sellos de tiempo.",
    "ledger-degraded": () => "Un nodo de una cadena de bloques no se puede usar. Otro nodo responde.",
    "anchors-overdue": () =>
      "La confirmación de una cadena de bloques o de una autoridad de sellos de tiempo está atrasada.",
    "fees-high": () =>
      "Las tarifas de una cadena de bloques superan el límite que usted fijó. El trabajo espera, y sigue por sí solo cuando bajen.",
    "ledger-rate-limit": () =>
      "El proveedor de una cadena de bloques limita la frecuencia con la que este sistema puede consultarlo.",
    "funds-low": () => "Se agota la cuenta con la que se paga una cadena de bloques.",
    "ping-failed": ({ about }) => `No se puede conectar con el servicio de vigilancia en ${about}.`,
  },
};
