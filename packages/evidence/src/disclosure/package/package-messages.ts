/** The words of a package's papers. The declaration is for United States courts, and only in English. */
import type { CustodyAct } from "@attestry/core";
import type { vaultActionOf } from "@attestry/core/internal/orders";
import type { ExhibitFile } from "@attestry/core/internal/package";
import type { Language } from "../disclosure-deps.ts";

type Label =
  | ("index" | "custody" | "custodyNote" | "withheld" | "withheldNote" | "certificate" | "verify" | "declaration")
  | ("agency" | "package" | "made" | "by" | "purpose" | "log" | "officer")
  | ("file" | "size" | "record" | "signer" | "registered" | "warning" | "redactedFrom" | "redactedBy")
  | ("note" | "onlyStored" | "when" | "recipient" | "order" | "recordClass");

/** The standings that a redacted copy takes over from its original. */
export const inheritedStandings = ["revoked", "superseded", "issuer_revoked"] as const;
export type InheritedStanding = (typeof inheritedStandings)[number];

interface PackageMessages extends Readonly<Record<Label, string>> {
  exhibit(number: number): string;
  entry(index: number): string;
  unconfirmed(names: string): string;
  ownKey(agency: string): string;
  readonly untitled: Readonly<Record<"scan" | "video" | "audio" | "image" | "other", string>>;
  readonly actions: Readonly<Record<CustodyAct["action"] | NonNullable<ReturnType<typeof vaultActionOf>>, string>>;
  readonly originalWarnings: Readonly<Record<InheritedStanding, string>>;
  readonly statusWarnings: Readonly<Record<Exclude<ExhibitFile["standing"], "in_force">, string>>;
  readonly trust: Readonly<Record<"heading" | "hash" | "ownFile", string>> & { readonly paragraphs: readonly string[] };
}

const en: PackageMessages = {
  index: "Index of exhibits",
  unconfirmed: (names) =>
    `When this package was created, the confirmation of ${names} was still missing. Once it is given, “Verify this package” can get it from the agency. No new package is needed.`,
  custody: "Custody report",
  custodyNote:
    "These are all the actions up to the creation of this package, oldest first. Each is in the folder custody with its proof. Delivery and receipt of this package come later, and are in the agency’s own record.",
  withheld: "Withheld",
  withheldNote:
    "The agency has withheld the text of some actions, since they may concern another case. For those, the file custody/withheld.json has only the hash and its proof. If the agency produces one later, its hash shows that it is unchanged.",
  certificate: "Certificate of registration",
  verify: "Verify this package",
  declaration: "Draft of the declaration",
  agency: "Agency",
  package: "Package",
  made: "Made",
  by: "By",
  purpose: "For",
  log: "Audit trail",
  officer: "Officer",
  file: "File",
  size: "Bytes",
  record: "Record number",
  signer: "Signed by",
  ownKey: (agency) => `The records system of ${agency}`,
  untitled: {
    scan: "Scanned document",
    video: "Video without a title",
    audio: "Sound recording without a title",
    image: "Picture without a title",
    other: "File without a title",
  },
  registered: "Registered",
  note: "Note",
  onlyStored:
    "Stored, not certified. Its proof shows only that it is unchanged since it was stored, not that it is genuine.",
  warning: "Warning",
  redactedFrom: "Redacted copy of",
  redactedBy: "Redacted by (the signer’s word)",
  when: "When",
  recipient: "Recipient",
  order: "Order",
  recordClass: "Record class",
  exhibit: (number) => `Exhibit ${number}`,
  entry: (index) => `registration ${index}`,
  actions: {
    stored: "Stored",
    read: "Viewed",
    exported: "Exported",
    held: "Hold placed",
    released: "Hold lifted",
    reclassified: "Record class changed",
    erased: "Erased",
    disclosed: "Packed for disclosure",
    delivered: "Delivered",
    received: "Receipt confirmed",
    closed: "Disclosure ended",
    filed: "Filed in a case",
    unfiled: "Taken out of a case",
    linked: "Filed with its source",
    approved: "Disposal approved",
    stopped: "Disposal stopped",
  },
  originalWarnings: {
    revoked: "Its original’s registration was revoked.",
    superseded: "A later registration has replaced its original.",
    issuer_revoked:
      "Its original was registered after the time from which the agency no longer accepts the original’s signer.",
  },
  statusWarnings: {
    revoked: "Its registration was revoked.",
    superseded: "A later registration has replaced it.",
    revocation: "Its registration revokes another registration.",
    issuer_revoked: "It was registered after the time from which the agency no longer accepts its signer.",
    unknown: "The agency’s system could not tell whether its registration is in force.",
  },
  trust: {
    heading: "What a check of this package shows",
    paragraphs: [
      "The page verify.html and the keys in trust.json came inside this package. They reveal damage, and a file that was lost, added or edited. They cannot reveal a forgery of the whole package, since a forger would replace them too.",
      "To rule that out, get the agency’s trust file separately, such as from its website, and check with a copy of the page or of the program that did not come in this package. No check without a network shows what was revoked after the package was created. No check shows that a recording is truthful, or that the agency has disclosed everything that it has.",
    ],
    hash: "SHA-256 of trust.json",
    ownFile: "PUBLISHED-TRUST-FILE",
  },
};

const es: PackageMessages = {
  index: "Índice de pruebas",
  unconfirmed: (names) =>
    `Al crearse este paquete aún faltaba la confirmación de ${names}. Cuando exista, “Verificar este paquete” podrá obtenerla de la agencia. No hace falta otro paquete.`,
  custody: "Informe de custodia",
  custodyNote:
    "Estos son todos los actos hasta la creación de este paquete, del más antiguo al más reciente. Cada uno está en la carpeta custody con su prueba. La entrega y la recepción de este paquete son posteriores, y constan en la agencia.",
  withheld: "Reservado",
  withheldNote:
    "La agencia se reservó el texto de algunos actos, pues pueden referirse a otro caso. De ellos, el archivo custody/withheld.json tiene solo el hash y su prueba. Si la agencia presenta uno más adelante, su hash demuestra que no ha cambiado.",
  certificate: "Certificado de inscripción",
  verify: "Verificar este paquete",
  declaration: "Borrador de la declaración (en inglés)",
  agency: "Agencia",
  package: "Paquete",
  made: "Creado",
  by: "Por",
  purpose: "Para",
  log: "Bitácora",
  officer: "Agente",
  file: "Archivo",
  size: "Bytes",
  record: "Número de documento",
  signer: "Firmado por",
  note: "Nota",
  onlyStored: "Guardado, sin certificar. Solo se acredita que no cambió desde que se guardó, no que sea auténtico.",
  ownKey: (agency) => `El sistema de registros de ${agency}`,
  untitled: {
    scan: "Documento escaneado",
    video: "Video sin título",
    audio: "Grabación de sonido sin título",
    image: "Imagen sin título",
    other: "Archivo sin título",
  },
  registered: "Inscrito",
  warning: "Advertencia",
  redactedFrom: "Copia con partes ocultas de",
  redactedBy: "Partes ocultadas por (según el firmante)",
  when: "Cuándo",
  recipient: "Destinatario",
  order: "Orden",
  recordClass: "Clase documental",
  exhibit: (number) => `Prueba ${number}`,
  entry: (index) => `entrada ${index}`,
  actions: {
    stored: "Guardado",
    read: "Consultado",
    exported: "Exportado",
    held: "Retención impuesta",
    released: "Retención levantada",
    reclassified: "Clase documental cambiada",
    erased: "Borrado",
    disclosed: "Preparado para la entrega",
    delivered: "Entregado",
    received: "Recepción confirmada",
    closed: "Entrega terminada",
    filed: "Asignado a un caso",
    unfiled: "Quitado de un caso",
    linked: "Archivado con su original",
    approved: "Eliminación aprobada",
    stopped: "Eliminación detenida",
  },
  originalWarnings: {
    revoked: "La inscripción de su original fue revocada.",
    superseded: "Una inscripción posterior sustituyó a su original.",
    issuer_revoked:
      "Su original se inscribió después del momento desde el cual la agencia ya no acepta al firmante del original.",
  },
  statusWarnings: {
    revoked: "Su inscripción fue revocada.",
    superseded: "Una inscripción posterior lo sustituyó.",
    revocation: "Su inscripción es la revocación de otra.",
    issuer_revoked: "Se inscribió después del momento desde el cual la agencia ya no acepta a su firmante.",
    unknown: "No se pudo saber si su inscripción está vigente.",
  },
  trust: {
    heading: "Qué demuestra la comprobación de este paquete",
    paragraphs: [
      "La página verify.html y las claves de trust.json vinieron dentro de este paquete. Revelan daños, y un archivo perdido, agregado o editado. No pueden revelar la falsificación del paquete entero, pues un falsificador también las sustituiría.",
      "Para descartarla, obtenga el archivo de confianza de la agencia por otra vía, como su sitio web, y compruebe con una copia de la página o del programa que no haya venido en este paquete. Ninguna comprobación sin red muestra lo que se revocó después de crear el paquete. Ninguna demuestra que una grabación sea veraz, ni que la agencia haya entregado todo lo que tiene.",
    ],
    hash: "SHA-256 de trust.json",
    ownFile: "ARCHIVO-DE-CONFIANZA-PUBLICADO",
  },
};

export const packageMessages: Readonly<Record<Language, PackageMessages>> = { en, es };
