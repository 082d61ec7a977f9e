/** Spanish words of the section "After a restore" in the page `admin`. */
import type { restore as en } from "../en/restore.ts";

export const restore: typeof en = {
  open: "El servicio está abierto. No queda nada por confirmar.",
  behind:
    "Esta copia no puede leer sus entradas más recientes, así que ahora no se puede reabrir. Revise su base de datos o restaure una copia más reciente.",
  behindLink: "Cómo continuar",
  intro: (time) =>
    `El servicio se restauró de la copia de seguridad del ${time}. No sabe nada de lo que se hizo después, así que pregunte al personal.`,
  newerBackup: (count, location) =>
    `La copia de seguridad de ${location} tiene al menos ${count} ${count === 1 ? "entrada" : "entradas"} que aquí faltan. Pida que la restauren en vez de continuar aquí.`,
  takeover: {
    heading: "¿Sigue funcionando otro servidor?",
    waiting:
      "El servidor anterior no ha dado señales desde la restauración. Si sigue así 90 segundos, este toma el relevo. Mientras tanto puede continuar.",
    unknown:
      "La copia de seguridad del servidor anterior no es accesible o está llena, así que este no puede saberlo. Hasta que usted responda, no hace copias ni envía nada. Si solo está practicando, déjelo así.",
    rehearsal:
      "Esto es un simulacro, así que se supone que la agencia real sigue funcionando. Este sistema no toca la copia de seguridad, los archivos guardados, las agencias asociadas, los libros compartidos ni el correo de la agencia. Pida que lo detengan y lo borren al terminar.",
    replaced:
      "Un servidor restaurado se hizo cargo de la copia de seguridad, así que el trabajo de aquí no se respalda. Si ese es ahora el de la agencia, pida que detengan este. Si no, pida que detengan el otro, y dígalo aquí.",
    emergency: "No es para practicar: se perdió el servidor de la agencia real",
    label: "El otro servidor ya no funciona",
    title: "¿Será este el único servidor de la agencia?",
    confirmText:
      "Se hace cargo de la copia de seguridad, los archivos guardados, las agencias asociadas, los libros compartidos y el correo. Todo lo que se ingresó aquí cuenta, incluidas las pruebas. Lo que se ingresó solo en el otro servidor falta aquí.",
  },
  decision: {
    heading: "¿Falta algo?",
    unknown: "Nada demuestra que la copia de seguridad lo tenga todo.",
    missing: (count) => {
      if (count === undefined) return "Faltan entradas.";
      return count === 1 ? "Falta al menos 1 entrada." : `Faltan al menos ${count} entradas.`;
    },
    copyHas: (count) => `Entradas en esta copia: ${count}.`,
    kinds: { witness: "El testigo", partner: "La agencia asociada", ledger: "La cadena de bloques" },
    seen: (count) => `ha visto ${count}.`,
    noAnswer: "no respondió, lo que no demuestra nada.",
    whileClosed:
      "Si aún existe el disco del servidor anterior o una copia más reciente, restaure eso. No se registra nada hasta que usted continúe.",
    whileOpen:
      "Las búsquedas, el acceso y la comprobación de documentos siguen funcionando. Las entradas nuevas y la apertura de archivos guardados solo quedan en pausa si recibirían el número de una entrada perdida.",
    text: "Por seguridad, la bitácora continúa con otro nombre, para que ningún número de entrada se use dos veces. Conserva todo lo que tiene esta copia, y todos los documentos siguen siendo válidos.",
    label: "Continuar con otro nombre",
    title: "¿Continuar con un nombre nuevo?",
    confirmText:
      "No se puede deshacer. El servicio no responde por un momento, o por unos minutos si su bitácora es grande.",
    done: "La bitácora continúa con otro nombre.",
    failed: "El último intento falló y no cambió nada.",
    obstacles: {
      "serve-only":
        "Este servicio se inició solo para entregar comprobantes. Pida primero que se inicie de la forma habitual.",
      moved: "Este servicio se trasladó a otro servidor. Continúe con aquel.",
      "other-notaries":
        "Otros servidores usan esta base de datos. Pida que se detengan primero, y que después se unan de nuevo.",
      "database-rights":
        "La cuenta de este servidor en la base de datos no tiene permiso para hacerlo. Pida que se inicie primero con la cuenta del propietario de la base de datos, y después de nuevo con su cuenta habitual.",
    },
  },
  publish: {
    heading: "Qué hay que publicar",
    trustFile:
      "Publique el nuevo archivo de confianza donde esté el anterior, y envíelo a las agencias y bancos que guardan una copia.",
    trustFileLink: "Está en la lista de tareas.",
    notice: "Ponga un aviso en su sitio web, por ejemplo:",
    noticeText: (time) =>
      `Restauramos nuestros datos de una copia de seguridad. Todos nuestros documentos siguen siendo válidos. Si presentó algo alrededor del ${time}, tráiganos su copia.`,
    witnesses:
      "Si tiene testigos o una cadena de bloques compartida, pida a quienes los operan que acepten el nuevo nombre de la bitácora. Está en la página de estado.",
    links: "Los enlaces enviados para entregar pruebas ya no funcionan. Pida a los custodios que envíen otros.",
    partners: "Tras la última confirmación, llame a estas agencias y vuelva a asociarse con cada una:",
    partnersLink: "Agencias asociadas",
  },
  repeated: {
    label: "Todo se hizo de nuevo",
    title: "¿Se hizo todo de nuevo?",
    confirmText: "Desde entonces, al comprobar un documento anterior se vuelve a indicar si fue revocado.",
  },
  access: {
    heading: "1. Quién puede volver a entrar",
    text: "Nada de lo siguiente funciona todavía. Revoque lo que se revocó después de la copia y lo que no reconozca.",
    people: "Si alguien se fue, cambió de funciones o perdió su llave de acceso, repita ese cambio en Personas.",
    none: "No hay.",
    since: "desde el",
    label: "Permitir que vuelvan a funcionar",
    title: "¿Son correctas estas listas?",
    confirmText: "Todo lo que sigue en las listas vuelve a funcionar de inmediato.",
    done: "Confirmado. El personal, los programas y los enlaces vuelven a funcionar.",
  },
  grants: {
    person: {
      heading: "Personal e invitaciones",
    },
    token: {
      heading: "Claves de acceso, certificados y cámaras",
      label: "Revocar",
      title: "¿Revocar?",
      text: "No volverá a funcionar.",
    },
    issuer: {
      heading: "Firmantes",
      label: "Revocar",
      title: "¿Revocar esta clave?",
      text: "Ya no puede registrar nada. Lo que firmó antes sigue siendo válido.",
    },
    link: {
      heading: "Enlaces abiertos a pruebas",
      label: "Revocar",
      title: "¿Revocar esta entrega?",
      text: "Su enlace no volverá a funcionar.",
    },
  },
  acts: {
    heading: "2. Qué hay que hacer de nuevo",
    text: "Los registros siguen cerrados al público hasta que confirme esto. Tras el paso 1, su personal puede entrar y repetir:",
    textWhileOpen: "La agencia está abierta. Pida al personal que repita lo que se perdió, y luego confírmelo:",
    kinds: [
      "Documentos perdidos: la ventanilla los vuelve a inscribir a partir de sus copias selladas",
      "Exportaciones nocturnas: entregue de nuevo las perdidas, empezando por la más antigua, y espere a que se reciban",
      "Nombres ocultados y partes tachadas",
      "Inscripciones reservadas, y nombres y archivos borrados",
      "Revocaciones, retenciones, órdenes judiciales y aprobaciones de eliminación",
      "Trámites en los registros, y cambios de reglas y de cargos",
      "Cambios de cuotas, y de qué tipos de documento se reservan",
      "Suscripciones a avisos: pida al público que se suscriba de nuevo",
      "Sustituciones de las claves del servicio y cambios de su configuración",
    ],
    known: "Una copia posterior muestra que esto se borró o se ocultó. Hágalo constar de nuevo:",
    file: (name) => `El archivo guardado ${name}`,
    record: (register, record) => `${register}: inscripción ${record}`,
    label: "Abrir los registros al público",
    title: "¿Se hizo todo de nuevo?",
    confirmText: "Un nombre que se ocultó después de la copia, y no otra vez, se hace público de inmediato.",
  },
};
