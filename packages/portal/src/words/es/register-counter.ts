/** Spanish words of a register's counter. */

import type { words as en } from "../en/register-counter.ts";
import { words as charges } from "./counter-charges.ts";
import { words as lost } from "./lost-numbers.ts";

import { names } from "./register-names.ts";

export const words: typeof en = {
  ...charges,
  lost,
  title: "Inscribir un documento",
  intro: "Inscriba un documento escaneado y entregue su copia sellada y su recibo.",
  names,
  loading: "Cargando…",
  signIn: "La ventanilla es para el personal. Buscar en el índice y obtener una copia certificada no requieren cuenta.",
  forbidden: {
    heading: "Su cuenta no abre la ventanilla",
    text: "Pida a su administrador el rol de registrador en este registro.",
  },
  links: {
    search: "Buscar en el índice",
    counter: "Inscribir un documento",
    "day-book": "Informe diario",
    fees: "Cuotas y reserva",
    "old-index": "Importar un índice anterior",
    "name-alerts": "Avisos para su nombre",
  },
  drop: {
    label: "Suelte aquí un documento escaneado o",
    action: "elija un PDF o TIFF",
  },
  reading: "Leyendo el archivo…",
  lostEdits: {
    text: "Quitó páginas o tachó zonas en el escaneo anterior. Hágalo de nuevo en este antes de inscribirlo.",
    done: "Ya revisé este escaneo",
  },
  unseenContent:
    "Este PDF contiene más de lo que muestran sus páginas, como un archivo adjunto, un comentario, texto oculto o una versión anterior. Las copias solo tienen las páginas que ve aquí. Si quien lo presenta quiere inscribir algo más, pídaselo en forma de páginas.",
  scanSummary: (name: string, pages: number): string => `${name}: ${pages === 1 ? "1 página" : `${pages} páginas`}`,
  choose: "Elija…",
  noChange: "Sin cambio",
  refersTo: "Se refiere a",
  refersToHint: "El número de un documento anterior, como la hipoteca que se cancela. Separe varios con comas.",
  notIndexed: "No está en este índice.",
  refersOutside: "El número es correcto. Está en un libro anterior.",
  refersUnrelated: "Lo revisé. El documento cita este número.",
  shieldPerson: "Ocultar a una persona protegida",
  shieldHint:
    "Solo el personal verá o encontrará aquí un nombre marcado. Táchelo también en las páginas, con la dirección y la firma.",
  namesToWithhold: "Ocultar al público",
  withhold: (name: string): string => `Ocultar “${name}”`,
  staleSelection: "Un nombre marcado cambió. Marque la nueva grafía y desmarque la anterior.",
  willWithhold: "El público no recibe la imagen hasta que un funcionario la publique.",
  awaitsRelease:
    "La imagen está reservada. Para publicarla, abra “Ocultar a una persona o tachar partes” en la página del documento.",
  checkAreas:
    "La imagen está reservada. Antes de publicarla, compruebe en cada página que las zonas tachadas cubren la dirección, la firma y:",
  release: "Publicar la imagen",
  released: "El público ya recibe la imagen, con las zonas tachadas.",
  publicNames: "Se parece a un nombre protegido",
  mayBePublic: (name: string): string => `“${name}” puede ser público`,
  fee: (amount: string): string => `Cuota: ${amount}`,
  noLines: "Escriba al menos un nombre o una parcela.",
  record: "Inscribir",
  submitting: "Inscribiendo…",
  recordHint: "O presione Ctrl+Enter. No se puede deshacer.",
  recordedAs: (number: string): string => `Inscrito con el número ${number}`,
  alreadyRecorded: (number: string): string => `Este archivo ya está inscrito con el número ${number}`,
  rejectedAs: (number: string): string => `Rechazado con el número ${number}`,
  openInIndex: (number: string): string => `Abrir ${number} en el índice`,
  reject: "Rechazar un documento",
  reason: "Motivo",
  reasonHint: "Explica a todos el número no usado, así que no nombre a nadie.",
  submitRejection: "Rechazar",
  wasCanceled: "Inscrito por error. La agencia anuló esta anotación, y no hay nada inscrito con este número.",
  wasRejected: "El documento con este número fue rechazado. No hay nada inscrito con él.",
  papers: {
    "certified-copy": "Guardar una copia certificada",
    "stamped-copy": "Guardar el documento sellado",
    receipt: "Guardar el recibo",
    notice: "Guardar el aviso",
  },
  generatingPdf: "Preparando el PDF…",
  noCopy: "No hay imagen pública de este documento. Pida una copia a la agencia.",
  withheld: "Reservado",
  indexCorrectedOn: "El índice se corrigió el",
  correctedOn: "Indexado por error y corregido el",
  addedAt: "Agregado al índice el",
  related: "Documentos relacionados",
  referredBy: "Lo cita",
  correct: "Corregir el índice",
  wrongReference: "Indexada por error. Esta referencia no cuenta.",
  wrongReferences: "Referencias erróneas, que siguen visibles",
  wrongLines: "Líneas erróneas, que siguen visibles",
  correctionHint: "Escriba solo lo que se agrega o cambia.",
  correctionReason: "Por qué se corrige",
  submitCorrection: "Guardar la corrección",
  corrected: "El índice está corregido.",
  shield: "Ocultar a una persona o tachar partes",
  submitShield: "Cambiar lo que es público",
  shielded: "Guardado. Las copias ya entregadas no cambian.",
  stillPublic: (names: string): string =>
    `Protegido, pero aún no oculto al público: ${names}. Si no es a propósito, abra “Ocultar a una persona o tachar partes”, marque el nombre y guarde.`,
  others: {
    alsoHere: (texts: string): string =>
      `Este documento aún muestra: ${texts}. Marque arriba lo que nombre a esta persona.`,
    title: "Otros documentos de esta persona",
    hint: "Marque los nombres que son de esta persona. Desmarque a un homónimo, pues el público ya no encontraría ese documento por el nombre.",
    otherName: "Otro nombre u otra grafía de esta persona",
    search: "Buscar",
    searching: "Buscando otros documentos…",
    searched: (names: string): string => `Se buscó: ${names}.`,
    none: "El índice no tiene otro documento con un nombre así.",
    incomplete:
      "Pueden faltar documentos en esta lista: el nombre es muy común o un registro está dañado. Si el aviso sigue después de guardar, informe a su administrador.",
    failed:
      "No se pudieron listar los otros documentos, así que al guardar solo se protege este. Presione Buscar para reintentar.",
    checkSame: "Marcar todos los del mismo nombre",
    uncheckAll: "Desmarcar todos",
    removed: "Retirado",
    canceled: "Inscrito por error. Se borraría lo que seleccione, también para el personal.",
    rejected: "Rechazado. Se borraría todo el motivo, también para el personal.",
    checkFirst: "Aún no se guardó nada. Revise la lista de otros documentos y guarde de nuevo.",
    willShield: (count: number): string =>
      count === 1
        ? "Al guardar se protege también 1 documento más y se reserva su imagen."
        : `Al guardar se protegen también ${count} documentos más y se reservan sus imágenes.`,
    shielded:
      "Estos documentos también quedaron protegidos. Sus imágenes están reservadas hasta que tache y publique cada una:",
    halfDone: (number: string): string =>
      `Solo se guardó una parte: se detuvo en ${number}. Guarde de nuevo para terminar. Si vuelve a detenerse ahí, desmarque ese documento e informe a su administrador. El nombre aún puede ser público en:`,
    maybeHalfDone: "Puede que se haya guardado una parte. Guarde de nuevo para terminar.",
    stillNamed:
      "Otros documentos aún pueden mostrar el nombre de esta persona. Para protegerlos, abra “Ocultar a una persona o tachar partes” en la página de este documento.",
  },
  scan: {
    previous: "Página anterior",
    next: "Página siguiente",
    add: "Tachar una zona",
    clear: "Despejar esta página",
    page: (page: number, pages: number): string => `Página ${page} de ${pages}`,
    hiddenAreaCount: (count: number): string => `Zonas tachadas en la copia pública: ${count}.`,
    failed: "Esta página no se puede mostrar ahora.",
    area: (count: number): string => `Zona tachada ${count}`,
    hint: "Arrastre sobre lo que el público no debe ver. Las flechas mueven una zona, con Shift cambian su tamaño y Delete la quita.",
  },
  balance: {
    title: "Números y cuotas",
    numbers: "Números asignados",
    recorded: "Inscritos",
    canceled: (number: string): string => `${number} se inscribió por error`,
    rejected: (number: string): string => `${number} fue rechazado`,
    total: "Total de cuotas",
    hiddenFees: (count: number): string => `Cuotas que no se le muestran y no se cuentan: ${count}`,
  },
  faults: {
    followed:
      "Este registro sigue al sistema de su agencia, que asigna los números. Inscriba allí el documento. Para proteger un nombre o hacer una copia, busque el documento.",
    no_counter: "Este registro no tiene ventanilla. Su perfil necesita un sello y cuotas.",
    not_scan: "No es un PDF ni un TIFF. Escanee el documento en uno de estos formatos.",
    damaged: "El archivo está dañado o incompleto. Escanee el documento de nuevo.",
    dynamic_form:
      "Es un formulario dinámico, y su página solo pide otro visor. Pida a quien lo presenta que lo abra en Adobe Acrobat Reader y lo imprima en un PDF nuevo o en papel.",
    portfolio:
      "Es una cartera PDF, y su página es solo una portada. Pida a quien la presenta que la abra en Adobe Acrobat Reader y guarde cada documento como un PDF aparte.",
    undrawable:
      "La imagen guardada no se puede reproducir completa, por lo que no se muestra ni se copia. La agencia conserva el archivo tal como llegó. Pida a la agencia que escanee el documento de nuevo.",
    encrypted: "El archivo tiene contraseña. Pida una copia sin ella.",
    encoding: "Este tipo de TIFF no se puede leer. Escanee en blanco y negro, en gris, en color RGB o a PDF.",
    too_large:
      "El archivo tiene más de 500 páginas, o una página de más de 100 millones de puntos, o tarda más de dos minutos en leerse. Escanee a 300 dpi, en blanco y negro.",
    kind: "Elija el tipo de documento.",
    name: "Cada línea necesita un nombre o un número, sin “|”.",
    reason: "Indique un motivo.",
    unrelated:
      "Todavía no se guardó nada: un documento citado no comparte ninguna parte ni parcela con este. Corrija el número, o confírmelo abajo.",
    not_indexed: "Un número citado no está en el índice. Revíselo, o marque que está en un libro anterior.",
    rejected: "No puede referirse a un documento rechazado o inscrito por error, ni a sí mismo.",
    protected_name:
      "Aún no se guardó nada: esto se parece a un nombre que otro documento protege. Si es la misma persona, ocúltelo. Si no, marque abajo que puede ser público.",
    other_details:
      "Esto ya se guardó antes, con otros datos. Sus cambios no se guardaron. Ábralo en el índice, y corríjalo u ocúltelo allí.",
    old_feed_rules:
      "Las reglas aún no permiten proteger un documento retirado. Pida a su administrador que guarde de nuevo la configuración del sistema seguido y que se aprueben las nuevas reglas.",
    uncovered: "Tache primero lo que está protegido.",
    unchanged: "Marque una línea errónea o escriba una nueva.",
  },
  errors: {
    CONFLICT_EXISTS: "Alguien lo cambió mientras tanto. Recargue la página.",
    POLICY_TOO_LARGE: "Un archivo tiene como máximo 48 MB. Escanee a 300 dpi, en blanco y negro.",
    POLICY_ERASED: "El archivo fue borrado por una orden.",
    UNAVAILABLE_SERVER: "No llegó respuesta. Inténtelo de nuevo: nada se hace dos veces.",
    PUSHBACK: "La agencia está ocupada. Inténtelo en un minuto.",
  },
  alerts: {
    title: "Avisos para su nombre",
    intro:
      "Reciba un correo cuando se inscriba un documento a su nombre o sobre su parcela. Es gratuito y nadie sabrá que lo pidió.",
    name: "Nombre o número de parcela",
    nameHint:
      "Su nombre completo. “Jane Alexandra Doe” también encuentra “DOE, JANE A”. Un apodo o un nombre anterior necesita su propio aviso.",
    address: "Su dirección de correo",
    addressHint: "Se guarda cifrada y solo se usa para estos avisos. Cada uno trae un enlace para detenerlos.",
    submit: "Enviarme avisos",
    sent: "Le enviamos un correo. Abra su enlace para confirmar su dirección.",
    errors: {
      MALFORMED_REQUEST: "Escriba un nombre y una dirección como nombre@example.org.",
      NOT_FOUND: "Esta agencia no envía avisos por correo.",
      POLICY_FORBIDDEN: "Este registro no tiene índice público de nombres.",
      POLICY_RATE: "Una dirección puede pedirlo cinco veces al día. Inténtelo mañana.",
    },
  },
  oldIndex: {
    intro:
      "Elija las tablas de su sistema anterior, en CSV o como hojas de cálculo. Nada se importa hasta que vea el resultado.",
    tables: {
      documents: "Documentos",
      parties: "Partes",
      parcels: "Parcelas (opcional)",
      references: "Referencias (opcional)",
    },
    drop: "Suelte aquí un archivo o",
    pick: (table: string): string => `elija la tabla: ${table}`,
    noTable: "Es un mapa. Elija una tabla.",
    rows: (count: number): string => `Filas: ${count}`,
    meanings: {
      "book-year": "Año del libro",
      "book-district": "Distrito del libro",
      "refers-id": "Identificador de un documento anterior",
      "cited-book": "Libro y página de un documento anterior",
      "cited-year": "Año del libro del documento anterior",
      "cited-district": "Distrito del libro del documento anterior",
    },
    leftOut: "Su documento se omite.",
    sheetOf: (table: string): string => `Hoja con la tabla: ${table}`,
    encoding: {
      question: (line: string): string => `¿Se lee bien esta línea? “${line}” Si no, guarde la tabla como “CSV UTF-8”.`,
      confirm: "Sí, se lee bien",
    },
    numbers: {
      question: (table: string, column: string): string =>
        `${table}: ¿una hoja de cálculo cambió los números de “${column}”?`,
      answers: { restore: "Sí: restaurarlos", keep: "No: se escriben así" },
    },
    books: {
      searching: (count: number): string => `Buscando en el índice las páginas citadas: ${count}`,
      retry: "Reintentar",
    },
    example: (row: string): string => `Como en: ${row}`,
    incomplete: "Elija los documentos y las partes, y responda a cada pregunta.",
    ready: (count: number): string => `Documentos por importar: ${count}`,
    problems: "Filas por revisar",
    why: {
      lost_id:
        "Una hoja de cálculo perdió las últimas cifras de su identificador. Puede ser de cualquier documento, así que no se importa ninguno. Exporte la tabla de nuevo, con la columna como texto.",
      no_name: "No tiene nombre ni número. Su documento se importa sin ella.",
      unknown_book:
        "Ningún documento, aquí o en el índice, tiene este libro y página. El suyo se importa sin esta referencia.",
      several_targets: "Varios documentos tienen este libro y página. El suyo se importa sin esta referencia.",
      no_party: "No tiene partes. Se importa, pero ningún nombre lo encuentra.",
      no_target: "No cita ningún documento anterior. El suyo se importa sin esta referencia.",
    },
    submit: "Importar",
    sending: "Importando. Mantenga abierta esta página.",
    done: (imported: number, known: number, refused: number): string =>
      `Importados: ${imported}. Ya estaban: ${known}. Rechazados: ${refused}.`,
    exists: "El índice ya tiene este número, con otro contenido.",
  },
};
