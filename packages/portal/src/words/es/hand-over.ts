/** Spanish words of exporting exhibits for a court, and of disclosing them. */
import type { words as en } from "../en/hand-over.ts";
import { words as share } from "./share.ts";

const exhibits = (count: number): string => (count === 1 ? "1 prueba" : `${count} pruebas`);

export const words: typeof en = {
  share,
  export: "Exportar un paquete",
  disclose: "Entregar",
  exportTitle: (count) => `Exportar ${exhibits(count)} para un tribunal`,
  discloseTitle: (count) => `Entregar ${exhibits(count)}`,
  contents:
    "El paquete tiene las pruebas con sus subtítulos, posiciones, títulos, agentes y comprobantes, la custodia de cada una, un índice, un borrador de declaración y una página que lo verifica todo. Las notas se quedan aquí.",
  unredacted: "Estas tienen una copia con partes ocultas, pero usted eligió el original completo:",
  outdated: "De estas copias con partes ocultas hay una más reciente:",
  case: "Caso",
  caseHint: "Lo que se hizo para otros casos queda reservado.",
  chooseCase: "Elija…",
  forCase: (number) => `Esto es para el caso ${number}. Lo que se hizo para otros casos queda reservado.`,
  noCase: "Estas pruebas no comparten un caso, así que lo que se hizo para un caso queda reservado.",
  notOneCase: "Elija pruebas de un solo caso.",
  preview: {
    files: {
      heading: "Archivos que recibe el destinatario",
      renamed: (name) => `(el destinatario lo ve como ${name})`,
    },
    names: {
      heading: "Nombres y títulos que lee el destinatario",
      kinds: {
        title: "Título",
        officer: "Agente",
        record: "Número del documento",
        signer: "Firmado por",
        original: "Número del documento original",
        maker: "Partes ocultadas por",
        reason: "Motivo",
      },
    },
    heading: "Qué revela la custodia",
    hint: "El destinatario lee cada línea marcada. De las demás solo sabe cuándo ocurrieron.",
    counts: (shown, withheld) => `Actos que se muestran: ${shown}. Reservados: ${withheld}.`,
    recipients: (names) => `Nombra a estos destinatarios anteriores: ${names}.`,
    undecided: "Puede ser de otro caso.",
    withheld: "No es de este caso.",
  },
  purpose: "Para qué es",
  purposeHint: "Por ejemplo, “Descubrimiento en Estado contra Doe”. Aparece en el paquete y en la custodia.",
  recipient: "Nombre del destinatario",
  address: "Correo del destinatario",
  addressHint: "Recibe el enlace, y un código cada vez que lo abre. Déjelo vacío para entregar usted el enlace.",
  noMail: "Este sistema no envía correo, así que usted entrega el enlace.",
  days: "Días hasta que venza el enlace",
  invalid: {
    case: "Elija el caso.",
    text: "Complete esto con caracteres corrientes.",
    address: "Escriba una dirección como nombre@example.org.",
    days: "Escriba un número de 1 a 365.",
  },
  createPackage: "Crear el paquete",
  send: "Enviar",
  close: "Cerrar",
  checking: "Comprobando las pruebas",
  download: (size) => `Descargar el paquete (${size})`,
  ready: "Puede descargarlo, o reanudar la descarga, durante un día.",
  sent: (address) => `El enlace se envió a ${address}.`,
  unconfirmed: (names) =>
    `Aún falta la confirmación de ${names}, y el paquete lo indica. Puede entregarlo ya. Cuando confirmen, el destinatario podrá verificar por completo este mismo paquete.`,
  linkInstructions:
    "Dé este enlace solo al destinatario: desde que se cree con él una llave de acceso, solo esa lo abre. Se muestra solo ahora.",
  errors: {
    CONFLICT_EXISTS:
      "Puede que su primer intento haya llegado, y ahora no se envió nada. Cierre esto y revise las entregas, o envíe de nuevo.",
    POLICY_ERASED: "Una de estas pruebas fue borrada. Déjela fuera.",
    POLICY_PASSKEY_ADDRESS:
      "Las llaves de acceso no funcionan en esta dirección. Indique un correo o consulte a un administrador.",
    MALFORMED_REQUEST: "Un paquete tiene como máximo 500 pruebas, y un nombre 150 caracteres.",
    PUSHBACK: "Se están creando otros paquetes. Inténtelo dentro de un minuto.",
    UNAVAILABLE_LOG: "Un paquete creado ahora no se verificaría. Inténtelo más tarde.",
    FATAL_CORRUPT: "Una prueba está dañada, así que no se entregó nada. Avise a un administrador.",
  },
  list: {
    heading: "Entregas",
    privacyNote: "No se anota si el destinatario ha consultado algo, ni qué, ni cuándo.",
    summary: (count, sender) => `${exhibits(count)}, envío de ${sender} el`,
    case: (number) => `Caso ${number}.`,
    openUntil: "Abierta hasta",
    withdraw: "Revocar",
    withdrawWarning: "El enlace deja de funcionar de inmediato. Lo ya descargado se queda con el destinatario.",
    withdrawNow: "Revocar ahora",
    states: {
      packing: "En preparación",
      unsent: "El correo aún no ha salido; se reintenta cada minuto",
      refused:
        "No enviada: el servidor de correo rechazó el mensaje. Compruebe la dirección y entréguela de nuevo, o deje la dirección vacía y dé el enlace en persona",
      delivered: "Entregada",
      received: "Recepción confirmada",
      withdrawn: "Revocada",
      expired: "Vencida",
      stopped:
        "Detenida: uno de sus archivos ya no puede salir, por lo que el enlace no funciona. Entregue de nuevo lo que necesite el destinatario",
      interrupted: "Interrumpida: entréguela de nuevo",
    },
  },
};
