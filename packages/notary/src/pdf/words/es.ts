/** The texts of a certificate in Spanish. */
import type { CertificateMessages } from "./certificate-messages.ts";

export const es: CertificateMessages = {
  title: "Certificado de registro",
  entry: (index) => `Entrada ${index}`,
  inForce: {
    heading: "Vigente",
    text: (time) =>
      `El ${time} su firmante no lo había reemplazado ni revocado. El código QR muestra si sigue siendo así. Un archivo hecho a partir de un documento anterior cae con ese documento, y eso solo se ve al comprobar el archivo.`,
  },
  unconfirmed: {
    heading: "Puede haber sido revocado o reemplazado",
    text: "A esta oficina pueden faltarle entradas posteriores, por lo que no sabe si alguna reemplaza o revoca esta. Pregunte al firmante.",
  },
  incomplete: {
    heading: "Todavía no se puede saber",
    text: "Hasta ahora nada está mal, pero la prueba de esta entrada no está completa. El código QR muestra qué falta.",
  },
  ended: {
    headings: {
      revoked: "Revocado",
      replaced: "Sustituido",
      outdated: "Desactualizado",
      expired: "Vencido",
      void: "Nulo",
      released: "Cancelado",
      vacated: "Dejado sin efecto",
      suspended: "Suspendido",
      closed: "Cerrado",
    },
    text: "Este documento es auténtico, pero no está vigente. El código QR muestra más.",
  },
  disputed: {
    heading: "En disputa",
    text: "El documento está inscrito, pero otro firmante lo retiró. El código QR muestra más.",
  },
  notKnown: {
    heading: "No se sabe si está vigente",
    text: "Este documento es auténtico, pero este certificado no puede decir si sigue vigente. Consulte a la agencia.",
  },
  stored: {
    heading: "Guardado, sin certificar",
    text: "Esto solo muestra que el archivo no cambió desde que se guardó.",
  },
  sourceWithdrawn: {
    heading: "Su original ya no está vigente",
    text: "Es una copia de un documento certificado que fue revocado o reemplazado, o cuyo firmante ya no se acepta. El código QR muestra qué ocurrió.",
  },
  originalWithdrawn: {
    heading: "Su original ya no está vigente",
    text: "Es una copia con partes ocultas de un documento que fue revocado o reemplazado, o cuyo firmante ya no se acepta. Al comprobar el archivo con su prueba se ve qué ocurrió.",
  },
  issuerRevoked: {
    heading: "Firmante ya no aceptado",
    text: (time, reason) =>
      `Esta oficina no acepta a este firmante desde el ${time}, y el documento se registró después. Motivo indicado: “${reason}”`,
  },
  revoked: {
    heading: "Revocado",
    text: (issuer, time, entry, reason) =>
      `${issuer} lo revocó el ${time}, en la entrada ${entry}. Motivo indicado: “${reason}”`,
  },
  superseded: {
    heading: "Reemplazado",
    text: (issuer, time, entry, reason) =>
      `${issuer} lo reemplazó el ${time}, con la entrada ${entry}. Motivo indicado: “${reason}”`,
  },
  revokes: { heading: "Esta entrada revoca una anterior", text: (reason) => `Motivo indicado: “${reason}”` },
  supersedes: { heading: "Esta entrada reemplaza una anterior", text: (reason) => `Motivo indicado: “${reason}”` },
  certifies: (agency) =>
    `${agency} certifica que esta entrada consta en sus registros tal como se describe arriba. Los detalles técnicos del final identifican el archivo con exactitud.`,
  summary: {
    signedBy: "Firmado por",
    ownSigner: "El sistema de esta oficina",
    storedSigner: "El sistema de esta oficina, que solo lo guardó",
    unnamedSigner: "Un firmante cuyo nombre no consta",
    byOwnClock: "según el reloj de esta oficina",
    confirmedBy: (names) => `confirmado por ${names}`,
  },
  record: {
    heading: "El documento",
    file: "El archivo",
    target: "Hash de hoja de la entrada anterior",
    subject: "Número",
    noSubject: "No se indicó ninguno",
    closedSubject: "No se muestra, porque la inscripción no es pública",
    hash: "Hash SHA-256",
    mediaType: "Tipo de medio",
    notStated: "No se indicó",
    explanation: "Un archivo con este hash es el documento, bit por bit. Un archivo con cualquier otro hash no lo es.",
  },
  signer: {
    heading: "Quién firmó",
    issuer: "Emisor",
    capacity: "Firmó como",
    copy: (instrument) =>
      `Quien hizo una copia ${instrument === undefined ? "de un documento presentado en la oficina" : `del documento ${instrument}. No redactó su contenido`}.`,
    key: "Clave de firma",
    algorithm: "Algoritmo",
    certificate: "Certificado",
    certified: (subject, issuer, from, to) => `${subject}. Emitido por ${issuer}. Válido del ${from} al ${to}.`,
    knownBy: "Conocido por",
    byCertificate: "El certificado, que lleva a una autoridad inscrita en la bitácora",
    byKey: "La clave, que está inscrita en la bitácora; nadie más dice de quién es",
  },
  time: {
    heading: "Cuándo",
    stated: "Según el emisor",
    statedNote: "por el reloj del propio emisor: una afirmación, no una prueba",
    registered: "Registrado",
    notAfter: "Existía a más tardar",
    byWitnesses: (names) => `cofirmado por ${names}, que no dependen de la bitácora`,
    byLog: "por el reloj de la propia bitácora; la prueba no trae la hora de ningún testigo",
    signedAfter: "No se firmó antes del",
    byQuotedCheckpoint: ({ origin, size }) =>
      `cita el hash de la bitácora ${origin} con ${size} ${size === 1 ? "entrada" : "entradas"}, que nadie podía conocer antes; por el reloj de esa bitácora`,
    noLowerBound: "Nada lo muestra aquí: puede haberse firmado mucho antes.",
  },
  log: {
    heading: "Dónde está en la bitácora",
    origin: "Bitácora",
    index: "Entrada",
    leafHash: "Hash de hoja",
    treeSize: "Tamaño del árbol",
    entries: (count) => (count === 1 ? "1 entrada" : `${count.toLocaleString("es-US")} entradas`),
    rootHash: "Hash raíz",
    signedBy: "Punto de control",
    signedByLog: "Firmado por la bitácora, con Ed25519 y con ML-DSA-44",
    witnesses: "Cofirmado por",
    witness: (name, time) => `${name}, ${time}`,
    noWitness: "Ningún testigo hasta ahora",
  },
  anchors: {
    heading: "Anclajes y sellos de tiempo",
    explanation:
      "Cada uno es evidencia, guardada fuera de la bitácora, de que esta ya contenía esta entrada. Se indican tal como se encontraron; si una cadena de bloques o una autoridad merece confianza lo decide el lector.",
    none: "Ninguno cubre esta entrada todavía.",
    ledger: "Cadena de bloques",
    anchor: ({ chainId, contract, channel, chaincode, block, orderers, orderer, endorsers, notary }, time) => {
      if (notary !== undefined) return `Corda, nodo validador ${notary}, a más tardar el ${time}`;
      if (channel === undefined) return `Cadena ${chainId}, contrato ${contract}, bloque ${block} del ${time}`;
      const orderersText =
        orderers === undefined ? `un nodo de ordenamiento, de ${orderer}` : `los nodos de ordenamiento de ${orderers}`;
      const signersText = `Firmado por ${orderersText}, y por los nodos pares de ${endorsers}`;
      return `Canal ${channel}, chaincode ${chaincode}, bloque ${block} del ${time}. ${signersText}`;
    },
    blockHash: (hash) => `Hash del bloque ${hash}`,
    transaction: (id) => `Transacción ${id}`,
    stampedBy: "Sello de tiempo",
    timeStamp: (authority, time) => `${time}, de ${authority} (RFC 3161)`,
  },
  steps: {
    heading: "Cómo comprobarlo usted mismo",
    list: ({ proof, entry }) => [
      `Tenga el archivo del documento, sin cambios, y su archivo de prueba. La prueba la da quien guarda el documento, o está en ${proof}`,
      "Calcule el hash SHA-256 del archivo con cualquier programa y compárelo con el hash de arriba.",
      `Abra ${entry} y suelte allí el archivo. El navegador comprueba toda la prueba; el archivo no sale de su computadora.`,
      "O compruébelo sin ninguna red: attestry verify ARCHIVO --offline. También pueden hacerlo programas de otros: la prueba es una declaración transparente SCITT (RFC 9943) con un recibo COSE (RFC 9942) y un punto de control C2SP.",
      "Compare las claves de la bitácora, abajo, con las que la agencia publica en otro lugar.",
    ],
    verifierKey: "Clave de control",
    receiptKey: "Clave de recibos",
  },
  limits: {
    heading: "Lo que este certificado no dice",
    list: (time) => [
      "No muestra que el contenido del documento sea cierto, ni que el firmante tuviera derecho a hacerlo.",
      "No muestra el contenido del archivo. Conserve el archivo.",
      `Refleja la situación del ${time}. El documento puede reemplazarse o revocarse después.`,
      "Describe un archivo de prueba. Si alguna vez difieren, vale el archivo de prueba.",
      "No es la certificación de una persona calificada que exigen las Reglas Federales de Evidencia 902(13) y 902(14); esa persona puede basar la suya en los detalles técnicos.",
    ],
  },
};
