/** Spanish words of the pages about feeds. */

import { mappingWords, publication, refusalWords } from "@attestry/portal/internal/words-es";
import type { words as en } from "../en/register-feeds.ts";
import { progress } from "./feed-progress.ts";

export const words: typeof en = {
  title: "Exportaciones nocturnas",
  intro:
    "Su agencia conserva su propio sistema. Aquí se recibe su exportación de cada noche, y un cambio que nadie haya marcado genera una alarma.",
  loading: "Un momento…",
  signIn: "Las exportaciones nocturnas son para el personal de la agencia.",
  forbidden: {
    heading: "Su cuenta no tiene acceso a esta página",
    text: "Un administrador configura la exportación nocturna. Los registradores, custodios y auditores ven sus noches.",
  },
  errors: {
    NOT_FOUND: "No hay una exportación nocturna configurada para esto.",
    POLICY_FORBIDDEN: "Su cuenta no puede hacer esto, o la exportación nocturna está detenida o sin aprobar.",
    CONFLICT_EXISTS: "La configuración cambió mientras tanto. Vuelva a cargar la página y léala.",
  },
  mapping: mappingWords,
  refusal: refusalWords,
  none: "No hay ninguna exportación nocturna configurada.",
  newRegisterOfDeeds: "Escrituras y gravámenes inscritos (primero cree su registro)",
  setUpFor: "Configurar una para",
  columns: { target: "Para", state: "Estado", lastNight: "Última exportación" },
  states: {
    working: "Al día",
    awaitingFirst: "En espera de la primera exportación",
    running: "La última exportación no ha terminado",
    stopped: "Detenida",
    unapproved: "Pendiente de aprobación",
    overdue: "Falta una exportación",
    unreadable: "La última exportación no se puede leer",
    differs: "Aún se exporta un cambio rechazado",
    alarms: (count) => `Alarmas abiertas: ${count}`,
    awaited: (count) => `Inscripciones aceptadas en espera: ${count}`,
  },
  heading: (title) => `Exportación nocturna: ${title}`,
  progress,
  publication,
  conditions: {
    stopped: "Esta exportación nocturna está detenida. Sus inscripciones se conservan.",
    awaitsMembers: (count, names) =>
      `La nueva configuración espera la aprobación de ${count} más de estas agencias, que comparten la cadena de bloques del registro: ${names}.`,
    unapproved: "La nueva configuración espera la aprobación de los funcionarios. Se aplicará desde entonces.",
    lapsed:
      "La nueva configuración no se aprobó a tiempo, o las reglas cambiaron. Un administrador debe guardarla de nuevo.",
    overdue: (time) =>
      `No llega ninguna exportación completa desde el ${time}. Compruebe que el sistema de la agencia aún genera todas las tablas.`,
    unanswered:
      "Un archivo eliminado podría no generar una alarma. Un administrador debe elegir “Cambiar la configuración” e indicar si cada exportación repite todos los archivos.",
    awaited: (count) =>
      `Inscripciones aceptadas que esperan una exportación que las traiga: ${count}. Si la siguiente no traerá sus filas e imágenes, entregue de nuevo la que generó la alarma. Si su alarma se aceptó por error, rechácela en “Aceptadas antes”.`,
    differs: "La última exportación aún tiene cambios que se rechazaron. Corríjalos en el sistema de la agencia.",
    waiting: {
      no_folder: (name) => `La carpeta “${name}” aún no existe.`,
      no_table: (name, file) => `La exportación “${name}” espera su tabla ${file}.`,
      no_done_file: (name, file) => `La exportación “${name}” espera su último archivo, ${file}.`,
      changing: (name) => `La exportación “${name}” se recibirá cuando deje de cambiar.`,
      failed: (name) =>
        `Un error interrumpió la exportación “${name}”. Consulte a su personal técnico. Si viene de otra computadora, hay que volver a enviarla.`,
    },
  },
  toApprovals: "Ver lo que espera aprobación",
  older: "Mostrar las anteriores",
  settings: "Configuración",
  howRead: "Cómo se lee la exportación",
  change: "Cambiar la configuración",
  takeNow: "Recibir las exportaciones ahora",
  takeNowText: "Las exportaciones se reciben solas. Si sabe que una ya está completa, no necesita esperar.",
  stop: "Detener esta exportación nocturna",
  stopNow: "Detenerla",
  stopText:
    "No se recibirán más exportaciones y se olvidará esta configuración. Las inscripciones, noches y alarmas se conservan.",
  delivery: {
    folder: (name) =>
      `Haga que el sistema de la agencia escriba cada exportación en la carpeta “${name}”, o en una carpeta nueva dentro de ella. “${name}” está en la carpeta de exportaciones nocturnas que su personal de informática eligió con el ajuste “feeds”.`,
    command: "En la computadora que genera la exportación, ejecute esto como último paso de la tarea nocturna:",
    folderWord: "CARPETA",
  },
  approval: {
    intro: "Esto permite que el sistema de la agencia agregue y corrija inscripciones cada noche, sin supervisión.",
    signIn: "Antes de aprobar, inicie sesión como registrador o auditor para leer cómo se recibe la exportación.",
    replaced: "Esta no es la última configuración guardada, así que no recibiría nada. No la apruebe.",
    heading: "Pendiente de aprobación",
    byCustodian: "La aprueba un custodio que no haya guardado esta configuración.",
    approve: "Aprobar esta configuración",
  },
  summary: {
    counter:
      "La ventanilla se cierra, salvo que los números de su sistema resulten distintos de los suyos. El personal aún puede proteger nombres y hacer copias.",
    adds: "Cada fila nueva se convierte en una inscripción. Las que se hicieron aquí nunca se cambian.",
    corrections:
      "Una fila que la exportación marca como corrección suele cambiar su inscripción de inmediato. Genera una alarma si, por ejemplo, podría ocultar o revelar la inscripción, o si cambia a un progenitor. Una marca justifica un solo cambio, hasta que una exportación traiga la fila sin ella. Puede poner esa marca quien pueda escribir la exportación, y el historial muestra el cambio.",
    noCorrections: "Ninguna columna marca las correcciones, así que cada fila cambiada genera una alarma.",
    alarms:
      "Cualquier otro cambio, y cualquier imagen o archivo cambiado, espera a que un funcionario lo acepte o lo rechace.",
    scopes: {
      full: "Cada exportación tiene todas las inscripciones, así que si falta una se genera una alarma.",
      changes: "Cada exportación tiene solo las inscripciones nuevas y cambiadas, así que no se nota si falta una.",
    },
    repeatsFiles: {
      true: "Cada fila llega con sus archivos, así que un archivo eliminado genera una alarma.",
      false: "Un archivo solo se exporta cuando es nuevo o ha cambiado, así que no se nota si se elimina.",
    },
    fileOptional: "Una inscripción nueva se recibe aunque falte su archivo.",
    fromFolder: (name) => `Las exportaciones se toman de la carpeta “${name}”.`,
    fromSender: "Las exportaciones las envía otra computadora, que tiene su propio token de acceso.",
    table: (file) => `La tabla ${file}`,
    quoted: (text) => `“${text}”`,
    or: (other) => `, o si no, ${other}`,
    anyText: (source) => `${source} tiene cualquier texto`,
    marks: (source, marks) => `${source} tiene ${marks}`,
    others: (meaning) => `cualquier otro = ${meaning}`,
    othersRefused: "cualquier otro se rechaza",
  },
  night: {
    heading: "Noches",
    none: "Aún no se ha recibido ninguna exportación.",
    folder: (name) => `Exportación “${name}”.`,
    outcomes: {
      added: "Nuevas",
      corrected: "Corregidas",
      refused: "No admitidas",
      alarming: "Con alarma",
      unchanged: "Sin cambios",
      rejected: "Rechazadas antes",
      outdated: "Sustituidas por una versión posterior",
    },
    states: {
      running:
        "Aún no ha terminado. Si se interrumpió, por ejemplo por un disco lleno, continúa en el próximo intento.",
      older: "Antes se recibió una exportación posterior, así que esta no cambió ninguna inscripción.",
      unreadable: "No se recibió nada de ella.",
    },
    missingColumn: (file, column) =>
      `La tabla ${file} no tiene la columna “${column}”. Corrija la exportación o la configuración.`,
    linesLost: "Las listas de esta noche ya no se conservan.",
    hidden: "Las inscripciones que su rol no puede leer se cuentan, pero no se muestran.",
  },
  alarm: {
    heading: "Alarmas",
    none: "No hay alarmas abiertas.",
    open: (count) =>
      `Alarmas abiertas: ${count}. Una inscripción no cambia hasta que decida su alarma. Mientras está en revisión, solo el personal obtiene su imagen o una copia.`,
    kinds: {
      changed: "Cambió en el sistema de la agencia",
      file: "Otra imagen u otro archivo",
      vanished: "Ya no está en el sistema de la agencia",
    },
    effects: {
      changed:
        "Si acepta, los valores de la exportación forman una versión nueva. Si rechaza, la inscripción queda igual.",
      file: "Si acepta, el archivo de la exportación pasa a ser el vigente y se conserva el anterior. Si rechaza, la inscripción queda igual.",
      vanished:
        "Si acepta, se anota que fue retirada y no se borra nada. El público verá a lo sumo su número. Si rechaza, la inscripción queda igual.",
    },
    many: (count) => `Inscripciones afectadas: ${count}.`,
    groupEffects: {
      mixed:
        "No se pueden aceptar con una sola decisión, y tantas pueden indicar una exportación defectuosa. Rechácelas todas o genere una alarma por cada una.",
      changed: "Todas difieren de la misma manera, y en nada más. Si acepta, cada una recibe una versión nueva.",
      file: "Solo difieren sus archivos, como tras una actualización del sistema de la agencia. Attestry no puede saber si muestran lo mismo, así que revise la muestra. Si acepta, los archivos nuevos pasan a ser los vigentes y los anteriores siguen siendo válidos.",
      withheld:
        "Si acepta, se anota que sus archivos ya no están y se reservan las imágenes públicas. Las copias de aquí se conservan. Si la exportación solo quedó incompleta, rechace y exporte de nuevo.",
      vanished:
        "Si acepta, todas se anotan como retiradas y sus documentos dejan de valer. Si la exportación solo quedó incompleta, rechace y exporte de nuevo.",
    },
    sample: "Una muestra elegida al azar",
    acceptAll: (count) => `Aceptar las ${count}`,
    decideEach: "Decidir una por una",
    remaining: (count) => `Aún esperan una exportación que las traiga: ${count}.`,
    manyRestored: "Las exportaciones posteriores traen lo que faltaba. Lo que aún les falta tiene su propia alarma.",
    manyUnderReview: (count) =>
      `En revisión ahora: ${count}. Si rechaza, la revisión termina y el público vuelve a recibir las imágenes y los valores anteriores.`,
    manyNotUnderReview: "Esta alarma solo las pone en revisión si usted la acepta.",
    filesMissing: "Faltan imágenes o archivos, o están vacíos",
    restored: "Una exportación posterior trae lo que faltaba, así que esta alarma no mantiene nada en revisión.",
    rejectToClose: "Rechace la alarma para cerrarla.",
    imageAwaitsClerk:
      "Si rechaza, la imagen queda reservada hasta que un funcionario la publique en la página del documento. Antes compárela con el sistema de la agencia, que puede haber tachado más.",
    hidden: "Su rol no permite ver de qué inscripción se trata.",
    part: "Qué difiere",
    before: "Lo inscrito",
    after: "En la exportación",
    wholeRecord: "La inscripción",
    compareFiles: "Esta página no puede mostrar el archivo nuevo. Véalo en el sistema de la agencia antes de decidir.",
    imageWithheld:
      "La exportación ya no trae la imagen de esta inscripción. Si acepta, aquí también se reserva, y solo el personal podrá comprobar ese archivo. Si rechaza, se vuelve a publicar.",
    fileLost:
      "La exportación ya no trae el archivo de esta inscripción. La copia de aquí se conserva en todo caso. Acepte si la agencia lo eliminó a propósito. Si no, rechace y pida que lo restauren.",
    imageGone: "Falta la imagen o el archivo",
    marks:
      "Las diferencias se resaltan cuando ambos lados muestran la misma página. Las tenues pueden quedar sin marcar: lea las dos.",
    noImage: "La inscripción no tiene imagen.",
    reason: "Motivo de su decisión",
    needsReason: "Diga el motivo en pocas palabras. Se guarda con su nombre.",
    adoption: {
      possible:
        "Cambió un progenitor. Tras una corrección, el personal sigue viendo los nombres anteriores. Una adopción sella el original, y solo un tribunal puede abrirlo. Ninguna de las dos se puede deshacer.",
      unapproved:
        "Cambió un progenitor. Si es una adopción, no la acepte todavía, porque el original no quedaría sellado. Primero un administrador guarda de nuevo la configuración de esta exportación, y los funcionarios la aprueban.",
      reasonHint: "El resto del personal puede leer el motivo, así que no nombre a nadie ni mencione una adopción.",
      accept: "Aceptar como adopción",
      acceptCorrection: "Aceptar como corrección",
    },
    accept: "Aceptar",
    reject: "Rechazar",
    done: { accepted: "Se aceptó el cambio.", rejected: "Se rechazó el cambio." },
    earlier: { accepted: "Aceptadas antes", rejected: "Rechazadas antes" },
    noneDecided: "No hay ninguna.",
    decidedBy: (name) => `Decidió ${name}`,
    oldRemovalRules:
      "Aún no se puede aceptar: las reglas aprobadas no retiran una inscripción en este estado. Deje la alarma abierta. Un administrador vuelve a guardar la configuración en “Cambiar la configuración”, y los funcionarios la aprueban.",
    obstacles: {
      signed:
        "No se puede aceptar: alguien firmó aquí un cambio de esta inscripción. Cámbiela con los formularios del registro.",
      erased:
        "No se puede aceptar: partes de esta inscripción se borraron o se protegieron. Cámbiela con los formularios del registro.",
      pending: "No se puede aceptar hasta que se decida la solicitud pendiente sobre esta inscripción.",
      rules: "No se puede aceptar: las reglas del registro no permiten este cambio. Corrija el sistema de la agencia.",
      outdated: "No se puede aceptar: una exportación posterior cambió esta inscripción.",
      lost: "No se puede aceptar: se perdieron sus detalles. Rechácela o espere la próxima exportación.",
    },
    errors: {
      CONFLICT_EXISTS: "Alguien ya lo decidió, o la inscripción no admite el cambio. Vuelva a cargar la página.",
      POLICY_FORBIDDEN:
        "Solo puede decidirlo un funcionario que pueda ver toda la inscripción, y solo mientras la exportación nocturna esté aprobada.",
      MALFORMED_REQUEST: "Escriba el motivo en una línea de texto simple.",
    },
  },
  setUp: {
    heading: (title) => `Configurar la exportación nocturna: ${title}`,
    intro:
      "Muestre a esta página la exportación de una noche. La página deduce qué significan las columnas y usted revisa el resultado. Se hace una sola vez.",
    changeIntro: "Estas son las opciones guardadas. Elija la exportación de una noche para ver qué resulta de ellas.",
    steps: {
      sample: "1. Elija una noche de muestra",
      columns: "2. Revise qué significan las columnas",
      night: "3. Describa la exportación",
      result: "4. Revise el resultado",
      delivery: "5. Indique cómo llega",
      publication: "6. Elija qué obtiene el público",
    },
    drop: "Suelte aquí la carpeta de la exportación o",
    pick: "elija sus archivos",
    dropHint: "La muestra no sale de esta computadora. De las imágenes solo se leen los nombres.",
    pickFolder: "O elija la carpeta entera",
    found: (tables, files) => `Tablas: ${tables}. Otros archivos: ${files}.`,
    fileNames: (names) => `Tienen nombres como ${names}.`,
    noTables:
      "No se encontró ninguna tabla. Una tabla es un archivo de texto o un libro (.xlsx), y puede estar en un archivo ZIP.",
    unreadable: "La muestra no se puede leer. Elíjala de nuevo.",
    firstTable: "Esta tabla tiene una fila por inscripción.",
    otherTable: "Esta tabla completa las inscripciones.",
    notInSample: "Elija una muestra con esta tabla para ver todas sus columnas.",
    layout: "Nombre y formato del archivo",
    fileName: "Nombre del archivo",
    fileNameHint: "Escriba * en lugar de la parte que cambia cada noche, como la fecha.",
    tabs: "Las celdas se separan con tabulaciones",
    separator: "Carácter entre las celdas",
    hasHeader: "La primera línea nombra las columnas",
    hasQuotes: "Las celdas pueden ir entre comillas",
    sheet: "Hoja",
    skipLines: "Líneas que se omiten al principio",
    skipLinesHint:
      "Por ejemplo, un recuento de las filas. Los títulos sobre los nombres de las columnas se omiten de todos modos.",
    isOptional: "Algunas noches falta esta tabla",
    startOver: "Empezar de nuevo con otra tabla",
    leaveOut: "Omitir esta tabla",
    use: (file) => `Usar también ${file}`,
    useFirst: (file) => `${file} tiene una fila por inscripción`,
    askForMark: "Elegir la columna que marca una corrección",
    scope: "¿Qué contiene cada exportación?",
    scopes: { full: "Todas las inscripciones", changes: "Solo las nuevas y las cambiadas" },
    repeatsFiles: "¿Cada exportación repite los archivos de todas sus filas?",
    seal: "Qué significa cada texto de la columna de inscripciones selladas, o que no hay ninguna",
    noSeal: "Ninguna exportación tiene nunca una inscripción sellada",
    repeatsFilesAnswers: { true: "Sí, también los antiguos", false: "No, solo los nuevos y los cambiados" },
    encoding: "Las letras con acento se escriben en",
    encodings: { "utf-8": "Unicode (UTF-8)", "windows-1252": "Windows (occidental)" },
    doneFile: "Archivo que se escribe al final (opcional)",
    doneFileHint: "Si no hay, la exportación se recibe cuando deja de cambiar.",
    noSample: "Elija una noche de muestra para ver sus inscripciones.",
    result: (records, corrections, badRows) =>
      `Inscripciones: ${records}. Marcadas como correcciones: ${corrections}. Filas no admitidas: ${badRows}.`,
    onlyStart: "Solo se leyó el principio de cada tabla larga, así que aquí pueden faltar líneas de una inscripción.",
    withoutFile: (count, name) =>
      `Inscripciones cuyo archivo no está en la muestra: ${count}. El primero debería llamarse ${name}.`,
    way: "La exportación llega",
    ways: { folder: "A una carpeta de este servidor", sender: "Desde otra computadora" },
    noFolder:
      "Este servidor no tiene carpeta para exportaciones nocturnas. Su personal de informática puede indicar una con el ajuste “feeds”. O envíela desde otra computadora.",
    newToken: "Crear un nuevo token de acceso para esa computadora",
    overdue: "Avisar si no llega nada en",
    overdueHint: "Elija 84 horas si no hay exportación los fines de semana.",
    hours: (count) => `${count} horas`,
    changeNote:
      "Si las nuevas opciones leen una inscripción de otro modo, la noche siguiente genera una alarma por ella.",
    save: "Guardar",
    refused: "Estas opciones no se pueden usar.",
    saved: "Las opciones se guardaron",
    inForce: "Se aplican desde ahora.",
    secret: "En esa computadora, guarde este token de acceso como el archivo feed.token. Solo se muestra ahora.",
    toFeed: "Ver las noches y las alarmas",
  },
};
