/** Spanish words of the verify page. */
import type { words as en } from "../en/verify.ts";
import { verdicts } from "./verdicts.ts";

export const words: typeof en = {
  verdicts,
  recordingVerified: {
    part: "Parte intacta de una grabación.",
    redacted: "Grabación con partes ocultas, intacta.",
  },
  recipe: {
    title: "Verificado: una copia con partes ocultas",
    sentence: (name, maker) =>
      `“${maker}” dice que solo ocultó partes de ${name.startsWith("ni:///") ? "un archivo" : `“${name}”`}.`,
  },
  remuxed: {
    title: "Pida el archivo original",
    sentence:
      "Las mismas imágenes y el mismo sonido, en otro archivo que el firmado. Solo cambian el contenedor o sus metadatos.",
  },
  noPicture:
    "Esta es una grabación con partes ocultas, y no se puede mostrar que ninguna de sus imágenes sea de la grabación.",
  recordingAltered: {
    missing: (seconds) => (seconds === "1" ? "Alterado: falta 1 segundo" : `Alterado: faltan ${seconds} segundos`),
    missingBytes: (size) => `Faltan ${size}.`,
    range: (from, to) => `de ${from} a ${to}`,
    cut: (ranges) => `Se grabó y se firmó, pero se cortó de este archivo: ${ranges}.`,
    otherChanges: "También se cambiaron otras partes; se muestran abajo.",
    differingParts: "La grabación difiere de la que se firmó. Las partes distintas se muestran abajo.",
  },
  row: {
    verified: "Solo muestra lo que contenía la fila en esa revisión.",
    altered: "La revisión del vigilante no tenía la fila como la muestra este archivo. No confíe en él.",
  },
  title: "Comprobar un documento",
  intro:
    "Compruebe quién firmó un documento, una foto o una grabación, cuándo existía ya, y que nada en ello ha cambiado desde entonces. No hace falta cuenta.",
  drop: "Suelte aquí un archivo, con su prueba si la tiene, o",
  choose: "elíjalo en este dispositivo",
  dropHint: "De cualquier tipo y tamaño. El archivo se queda en su dispositivo.",
  dropMore: {
    proof: "¿Tiene su archivo de prueba (.proof)? Suéltelo aquí, o",
    file: "Suelte aquí el archivo que quiere comparar, o",
    anotherFile: "Compruebe otro archivo: suéltelo aquí, o",
  },
  tasks: {
    heading: "¿Qué más desea hacer?",
    copy: {
      title: "Obtener un certificado o una copia",
      text: "Descargue o pida un documento certificado de esta agencia.",
      choose: "Elegir un certificado o una copia",
      mine: "Mis inscripciones",
    },
    lookUp: {
      title: "Hacer una consulta",
      text: "Vea de quién es una propiedad y su historial, o cuándo se registró un documento.",
      registers: "Propiedades y otras inscripciones",
      textWithoutLand: "Vea cuándo se registró un documento, y quién lo hizo.",
      otherRegisters: "Los registros de esta agencia",
    },
    apply: {
      title: "Solicitar o aprobar",
      text: "Venda, compre o hipoteque una propiedad. Usted aprueba con su teléfono, sin cuenta.",
      textWithoutLand: "Presente una solicitud. Usted aprueba con su teléfono, sin cuenta.",
      howToApply: "Cómo presentar una solicitud",
      approve: "Ver qué espera su aprobación",
    },
    staff: {
      title: "Para el personal",
      text: "Registre los documentos de la agencia, guarde grabaciones y resuelva solicitudes.",
      signIn: "Iniciar sesión para trabajar",
      manual: "Leer el manual (en inglés)",
    },
  },
  points: {
    private: {
      title: "Privado",
      text: "Su archivo se lee en este navegador y nunca se envía a ninguna parte.",
    },
    independent: {
      title: "Independiente",
      text: "La prueba se comprueba en su dispositivo, paso a paso. No tiene que creer a este sitio.",
    },
    offline: {
      title: "Sin red",
      text: "Una vez abierta, esta página comprueba un archivo con su prueba aunque no haya conexión.",
    },
  },
  link: {
    title: "Siguió el enlace de un certificado",
    text: "Abajo se muestra la entrada que nombra. Agregue el archivo que recibió, y se compara con esa entrada.",
  },
  hashing: (name: string): string => `Leyendo ${name}`,
  comparing: (name: string): string => `Comparando ${name} con lo que se firmó`,
  checking: "Comprobando la prueba",
  progressDetail: (done: string, all: string): string => `${done} de ${all}`,
  cancel: "Cancelar",
  cancelled: "Cancelado. No se comprobó nada.",
  file: "Archivo",
  proofFile: "Prueba",
  container: {
    refusals: {
      ambiguous:
        "No se abrió: distintos programas podrían extraer archivos distintos. Pida uno nuevo, o descomprímalo y compruebe y lea solo esa carpeta.",
      damaged: "No se comprobaron sus documentos: está dañado. Pídalo de nuevo.",
      unsupported: "No se comprobaron sus documentos: está cifrado o comprimido de otra forma. Descomprímalo primero.",
      limit: "No se comprobaron sus documentos: contiene demasiados o es demasiado grande. Descomprímalo primero.",
    },
  },
  compare: {
    title: "Compare con el documento de la agencia",
    sentence:
      "Esta copia no está verificada. Su código nombra un documento de aquí, pero cualquiera puede copiar un código. Abra ese documento y compare.",
  },
  copyOfEnded: "Parece ser una copia de un documento que ya no está vigente.",
  whyNotFound:
    "Puede que el archivo nunca se registrara aquí, o que cambiara después, aunque sea en una sola letra. Un escaneo, una foto o la copia de una aplicación de mensajería nunca coinciden: use su código QR o su número.",
  attachments: {
    heading: "Archivos dentro de este archivo",
    doubtful: "Un adjunto fue modificado o ya no está vigente:",
    text: "Cada uno se comprobó por separado. Sus resultados no dicen nada del archivo que los lleva.",
    unopened: "Los archivos que contiene no se comprobaron.",
  },
  proofInside: "dentro del archivo",
  seals: {
    decides: "Sobre el documento certificado que contiene:",
    decidesCopy: "Sobre el original certificado de este PDF:",
    decidesCertificate: "Sobre el documento que describe este certificado:",
    damaged: "Este PDF contiene una prueba anterior dañada o falsificada. No confíe en lo que afirma esa prueba.",
    madeFrom:
      "Este PDF se hizo a partir de un documento certificado anterior, cuyo firmante no responde de lo agregado.",
  },
  cutShort: {
    title: "Pida el archivo original",
    sentence:
      "Este archivo está vacío o incompleto, como tras una descarga interrumpida. No confíe en él. Intente descargarlo de nuevo.",
  },
  added: {
    title: "Alterado",
    sentence:
      "A este PDF se le agregó algo después de registrarlo, y eso puede cambiar lo que muestra. Confíe solo en la versión registrada.",
    save: "Descargar la versión registrada",
  },
  proofFromNotary: "de este sitio",
  cautions: {
    behind:
      "A este sitio pueden faltarle entradas, así que no puede saber si se sustituyó o revocó. Pregunte a la agencia.",
    unreachable:
      "El sistema no responde. La prueba se comprobó de todos modos; solo no se sabe si últimamente se sustituyó o revocó.",
    another_log: "No se registró en este sitio, así que este sitio no puede saber si se sustituyó o revocó.",
    other_keys:
      "Este sitio muestra otras claves que aquellas en las que usted confía, así que no se le preguntó nada más. Vea en Detalles en qué confía.",
    entry_lost:
      "La prueba muestra una entrada que este sitio ya no tiene: sus archivos se reescribieron, o se repuso una copia antigua. Guarde la prueba: es la evidencia.",
    proof_keys_changed:
      "La prueba muestra para su agencia otras claves que las que este navegador anotó en el primer contacto. Alguien puede estar haciéndose pasar por esa agencia. Pida la prueba otra vez a la agencia.",
    keys_changed:
      "Las claves de este sitio no son las que este navegador anotó en el primer contacto. Alguien puede estar haciéndose pasar por él. Pregunte a su operador antes de seguir.",
  },
  step: {
    notTheOrder: "Intacto, pero no es la orden.",
    registered: (record, day) => `Consta en la inscripción ${record} desde el ${day}.`,
    ended: (day) => `Un cambio posterior, del ${day}, puso fin a su efecto.`,
    partly: (day) => `Un cambio posterior, del ${day}, puso fin a una parte de su efecto.`,
    ancillary: "Este documento no es la orden misma. La respuesta de arriba trata de la orden.",
    fed: "Llegó ese día del sistema propio de la agencia.",
    open: "Ver la inscripción y su historial",
  },
  obstacles: {
    indexing:
      "El sistema aún no puede decir si sus registros tienen este documento. Vuelva a intentarlo en unos minutos.",
    step_unproven:
      "El registro conoce este documento. La prueba muestra el cambio entero, así que solo la reciben sus partes y la agencia.",
    behind:
      "Este sitio no tiene ninguna entrada de este contenido, pero sus datos pueden estar desactualizados. Eso no dice nada sobre el archivo. Pregunte a la agencia.",
    other_keys:
      "Este sitio muestra otras claves que aquellas en las que usted confía, así que su respuesta no cuenta. Agregue el archivo de prueba para comprobar el archivo sin él.",
    too_many:
      "Este sitio tiene demasiadas entradas de este contenido para encontrar la primera. Agregue el archivo de prueba.",
    damaged_copy:
      "Este sitio tiene el contenido, y su copia de la prueba está dañada. Eso no dice nada sobre el archivo. Agregue su archivo de prueba, o pídalo a la agencia.",
    needs_source: "Agregue todo el archivo ZIP o la carpeta en que llegó.",
    needs_content: "Esta prueba cubre una parte de su archivo. Agregue el propio archivo para comprobarlo.",
    issuer_in_doubt:
      "Este servidor dice que ya no se acepta al firmante, pero no prueba que eso afecte a esta entrada. Pregunte a la propia agencia.",
  },
  unchecked: {
    content: "No se leyó el propio archivo, así que no se comprobó ninguna prueba que contenga.",
    registers: "No se pudo preguntar a los registros si han inscrito este archivo.",
    closed_records:
      "No se muestran las inscripciones cerradas al público, en todo o en parte. Si se inscribió, pregunte a la agencia.",
    source:
      "Es una copia de un documento certificado. No se pudo preguntar si fue revocado: pregunte a quien lo expidió.",
  },
  lesserClaims: {
    quoted: (name) => `“${name}”`,
    entry: (signer) => `${signer} también registró este archivo.`,
    withdrawnEntry: (signer) =>
      `${signer} también registró este archivo, y esa entrada ya no está vigente. Eso no anula la inscripción. Si es quien redactó el documento, pregúntele si sigue siendo válido.`,
    step: "Un registro también tiene este archivo.",
    reason: "Su motivo:",
    unprovenStep: "El sistema dice que un registro también tiene este archivo.",
  },
  unsignedSearch: {
    not_found:
      "Este servidor no muestra ninguna entrada de este contenido, pero no puede probar que no exista. Agregue su archivo de prueba.",
    found:
      "Este servidor no puede probar que no haya una entrada anterior de este contenido, que podría estar revocada. Para asegurarse, agregue el archivo de prueba.",
  },
  issuerEndedSince: "La agencia que lo registró no acepta a este firmante desde el",
  registeredBefore: "Esta entrada es anterior y sigue vigente.",
  otherSigners: (names: string): string =>
    `Otros también registraron el mismo contenido, y eso sigue vigente; el veredicto es sobre su primera entrada. Son: ${names}`,
  withdrawn: (index: number, reason: string): string =>
    `El mismo firmante registró este contenido otra vez, en la entrada ${index}, y la revocó: ${reason}. Pregunte si también se refería a esta entrada.`,
  withdrawnEarlier: (reason: string): string =>
    `El firmante revocó o reemplazó una entrada anterior de este archivo (${reason}). El veredicto es sobre una posterior.`,
  ownEntry: "Ver la entrada propia del archivo",
  startOver: "Empezar de nuevo",
  trust: {
    heading: "En qué se apoya este veredicto",
    idle: "En qué confía esta página",
    pinnedKeys: (origin: string): string =>
      `Las claves de la bitácora ${origin}, como este navegador las anotó en su primer contacto con este sitio el `,
    pinnedKeysNote:
      "Eso vale tanto como valía su conexión entonces. Para un tribunal o una suma grande, instale el archivo de confianza que publica la agencia.",
    nothing: "Nada todavía: este navegador no había visto antes a este sitio.",
    file: (name: string): string => `El archivo de confianza ${name}, que usted instaló. Nombra: `,
    install: "Instalar un archivo de confianza:",
    choose: "elija un archivo .json",
    remove: "Quitar el archivo de confianza",
    damagedPins:
      "Algunas claves que guardó este navegador están dañadas. Hasta que las quite, esta página no confía en claves nuevas. Quítelas solo con una conexión en la que confíe.",
    removeDamagedPins: "Quitar las claves dañadas",
    removePins: "Olvidar las claves anotadas",
    refused: "Este archivo de confianza no se puede usar.",
    tooNew:
      "Este archivo de confianza es de una versión más reciente que la de esta página. Vuelva a cargarla. Si no basta, use la página de verificación de la propia agencia.",
    unsaved:
      "El archivo de confianza no se instaló: este navegador no pudo guardarlo. Permita que este sitio guarde datos e inténtelo de nuevo.",
    installed: "El archivo de confianza está instalado. Vale desde ahora.",
    removed: "Quitado. Vuelven a valer las claves anotadas.",
    forgotten: "Olvidadas. Las claves se anotan de nuevo en el próximo contacto.",
  },
  problems: {
    many: "Suelte un solo archivo, o un archivo y su prueba. Si son más, suelte su carpeta o un archivo ZIP.",
    tooNewTrust:
      "El archivo de confianza instalado es de una versión más reciente que la de esta página. Vuelva a cargarla, o quite el archivo, abajo.",
    pins: "No se verificó nada, porque hay claves dañadas entre las que guardó este navegador. Instale el archivo de confianza de la agencia, o quite esas claves, más abajo.",
    largeFolder: "Esta página comprueba hasta 1000 documentos. Si son más, use el programa: attestry verify.",
    unreadable: "El archivo no se pudo leer. Quizá se movió o cambió mientras tanto. Elíjalo otra vez.",
    failed: "La comprobación no se pudo iniciar. Recargue la página e inténtelo de nuevo.",
    trust: "El archivo de confianza instalado ya no se puede usar. Quítelo o instálelo de nuevo, abajo.",
    link: "El enlace no nombra ningún documento. Compruebe que se copió entero.",
  },
};
