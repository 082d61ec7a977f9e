/** The texts of a register extract in each language. A missing translation does not compile. */
import type { CertificateLanguage } from "./localization.ts";

export interface ExtractMessages {
  readonly title: (register: string) => string;
  readonly subtitle: (number: string) => string;
  readonly version: (version: number) => string;
  readonly inForce: { readonly heading: string; readonly text: (time: string) => string };
  readonly closed: { readonly heading: string; readonly text: (time: string) => string };
  readonly provisional: {
    readonly heading: (state: string) => string;
    readonly text: (time: string) => string;
  };
  readonly pending: {
    readonly heading: string;
    readonly none: string;
    readonly label: string;
    readonly warning: (count: number) => string;
    readonly item: (application: number, lodged: string) => string;
    readonly takingHeading: string;
    readonly takesRight: string;
    readonly objectUntil: (time: string) => string;
  };
  readonly notExamined: { readonly heading: string; readonly text: (date: string) => string };
  readonly holders: {
    readonly unnamed: string;
    readonly joint: string;
    /** In place of the share 1/1. */
    readonly whole: string;
    readonly none: string;
  };
  readonly entries: {
    readonly none: string;
    readonly rank: (rank: number) => string;
    readonly amount: (amount: number) => string;
    readonly until: (time: string) => string;
  };
  readonly parcels: { readonly notDrawn: string };
  readonly fields: {
    readonly withheld: string;
  };
  readonly history: {
    readonly heading: string;
    readonly step: (step: StepMessageParams) => string;
    readonly ended: string;
    readonly rekey: (name: string | undefined) => string;
    readonly corrected: (version: number) => string;
    readonly canceled: (version: number) => string;
  } & Readonly<Record<"share" | "from" | "to" | "of", (text: string) => string>>;
  /** Who acted for the parties without a key, and on what. */
  readonly represented: (actor: string, ground: string) => string;
  readonly grounds: Readonly<Record<string, string>>;
  readonly proof: Readonly<Record<"heading" | "text" | "log" | "record" | "entries", string>> & {
    readonly key: (name: string) => string;
  };
  readonly decidedBy: { readonly heading: string; readonly text: string; readonly onLedger: string };
  readonly steps: { readonly heading: string; readonly list: (link: string) => readonly string[] };
}

export interface StepMessageParams {
  readonly name: string;
  readonly application: number;
  readonly lodged: string;
  readonly registered: string;
}

const en: ExtractMessages = {
  title: (register) => `Extract: ${register}`,
  subtitle: (number) => `Record ${number}`,
  version: (version) => `Version ${version}`,
  inForce: {
    heading: "In force",
    text: (time) => `As of ${time}. The QR code shows whether anything has been recorded since.`,
  },
  closed: {
    heading: "Not in force",
    text: (time) => `The record was not in force on ${time}. It is shown as it was then.`,
  },
  provisional: {
    heading: (state) => `Provisional: ${state}`,
    text: (time) => `As of ${time}. Ask the office before you rely on this record.`,
  },
  pending: {
    heading: "Pending applications",
    none: "There are none.",
    label: "Pending",
    warning: (count) =>
      `${count === 1 ? "One application" : `${count} applications`} may still change this record. See the list below.`,
    item: (application, lodged) => `application ${application} of ${lodged}`,
    takingHeading: "A holder may lose a right",
    takesRight: "It would take a right from a holder who has not signed.",
    objectUntil: (time) => `Anybody may object until ${time}.`,
  },
  notExamined: {
    heading: "Carried over from earlier records",
    text: (date) => `The first version was copied on ${date} as the earlier records had it, without a new examination.`,
  },
  holders: {
    unnamed: "Name not shown",
    joint: "held jointly",
    whole: "In full",
    none: "The record has no owners.",
  },
  entries: {
    none: "There are none.",
    rank: (rank) => `priority ${rank}`,
    amount: (amount) => `amount ${amount.toLocaleString("en-US")}, in the smallest unit of the currency`,
    until: (time) => `until ${time}`,
  },
  parcels: { notDrawn: "The recorded boundary cannot be drawn here. Ask the office for it." },
  fields: {
    withheld: "Not shown here",
  },
  history: {
    heading: "History",
    share: (share) => `Share ${share}`,
    from: (name) => `from ${name}`,
    to: (name) => `to ${name}`,
    of: (name) => `for ${name}`,
    ended: "ended",
    corrected: (version) => `Corrected in version ${version}.`,
    canceled: (version) => `Recorded in error, and canceled in version ${version}.`,
    rekey: (name = "A party") => `${name} got a passkey`,
    step: ({ name, application, lodged, registered }) =>
      `${name}: application ${application} of ${lodged}, recorded ${registered}`,
  },
  represented: (actor, ground) => `${actor} acted for those without a passkey, on ${ground}.`,
  grounds: { "signed paper": "a signed paper", "power of attorney": "a power of attorney" },
  proof: {
    heading: "The proof",
    text: "The proof inside this PDF shows that each step since the first registration is in the public log and obeyed the rules that were in force that day.",
    log: "Log",
    record: "Record",
    entries: "Entries of the log",
    key: (name) => `Key of ${name}`,
  },
  decidedBy: {
    heading: "Who decided",
    text: "Each step was decided by the rules engine of this notary alone; no ledger takes part. Whoever controls the notary's keys could have registered a step that the rules allow its keeper and officers. What parties must approve is shown by their own signatures.",
    onLedger:
      "Each step was decided by the rules engine of this notary. Since the record has been on the register's ledger, a contract there decides as well, and takes no step without the signatures that the rules ask for.",
  },
  steps: {
    heading: "How to check it yourself",
    list: (link) => [
      "Keep this file unchanged, and hand it on as it is: it carries its own proof.",
      "With no network at all: attestry verify FILE.pdf --offline. It checks this file, and every step of the record back to the first registration.",
      "On paper: scan the QR code, and compare the signed facts that it shows with these pages. The code contains the names, so cover it too if you black one out.",
      `For what has been registered since, open ${link}`,
    ],
  },
};

const es: ExtractMessages = {
  title: (register) => `Extracto: ${register}`,
  subtitle: (number) => `Inscripción ${number}`,
  version: (version) => `Versión ${version}`,
  inForce: {
    heading: "Vigente",
    text: (time) => `Al ${time}. El código QR muestra si se ha inscrito algo desde entonces.`,
  },
  closed: {
    heading: "No vigente",
    text: (time) => `La inscripción no estaba vigente el ${time}. Se muestra como constaba entonces.`,
  },
  provisional: {
    heading: (state) => `Provisional: ${state}`,
    text: (time) =>
      `Así constaba en el registro el ${time}. Consulte a la oficina antes de confiar en esta inscripción.`,
  },
  pending: {
    heading: "Solicitudes pendientes",
    none: "No hay ninguna.",
    label: "Pendiente",
    warning: (count) =>
      `${count === 1 ? "Una solicitud puede" : `${count} solicitudes pueden`} cambiar aún esta inscripción. Vea la lista más abajo.`,
    item: (application, lodged) => `solicitud ${application} del ${lodged}`,
    takingHeading: "Un titular puede perder un derecho",
    takesRight: "Privaría de un derecho a un titular que no ha firmado.",
    objectUntil: (time) => `Cualquiera puede oponerse hasta el ${time}.`,
  },
  notExamined: {
    heading: "Trasladada de un registro anterior",
    text: (date) =>
      `La primera inscripción se copió el ${date} tal como constaba en el registro anterior, sin un nuevo examen.`,
  },
  holders: {
    unnamed: "No se muestra el nombre",
    joint: "en común indiviso",
    whole: "En su totalidad",
    none: "La inscripción no tiene titulares.",
  },
  entries: {
    none: "No hay ninguna.",
    rank: (rank) => `prioridad ${rank}`,
    amount: (amount) => `monto ${amount.toLocaleString("es-US")}, en la unidad menor de la moneda`,
    until: (time) => `hasta el ${time}`,
  },
  parcels: { notDrawn: "Los linderos inscritos no se pueden dibujar aquí. Pídalos a la oficina." },
  fields: {
    withheld: "No se muestra aquí",
  },
  history: {
    heading: "Historial",
    share: (share) => `Participación ${share}`,
    from: (name) => `de ${name}`,
    to: (name) => `a ${name}`,
    of: (name) => `a favor de ${name}`,
    ended: "terminó",
    corrected: (version) => `Corregido en la versión ${version}.`,
    canceled: (version) => `Inscrito por error y anulado en la versión ${version}.`,
    rekey: (name = "Una parte") => `${name} obtuvo una llave de acceso`,
    step: ({ name, application, lodged, registered }) =>
      `${name}: solicitud ${application} del ${lodged}, inscrita el ${registered}`,
  },
  represented: (actor, ground) => `${actor} actuó por quienes no tienen llave de acceso, con ${ground}.`,
  grounds: { "signed paper": "un documento firmado", "power of attorney": "un poder" },
  proof: {
    heading: "La prueba",
    text: "La prueba que contiene este PDF muestra que cada paso desde la primera inscripción está en la bitácora pública y cumplió las reglas vigentes ese día.",
    log: "Bitácora",
    record: "Inscripción",
    entries: "Entradas de la bitácora",
    key: (name) => `Clave de ${name}`,
  },
  decidedBy: {
    heading: "Quién decidió",
    text: "Cada paso lo decidió únicamente el motor de reglas de este servicio; no interviene ninguna cadena de bloques. Quien controle las claves del servicio habría podido inscribir un paso que las reglas permiten a su encargado y a sus funcionarios. Lo que deben aprobar las partes lo muestran sus propias firmas.",
    onLedger:
      "Cada paso lo decidió el motor de reglas de este servicio. Desde que la inscripción consta en la cadena de bloques del registro, decide también un contrato en ella, que no acepta ningún paso sin las firmas que exigen las reglas.",
  },
  steps: {
    heading: "Cómo comprobarlo",
    list: (link) => [
      "Conserve este archivo sin cambios y entréguelo tal cual: contiene su propia prueba.",
      "Sin conexión a la red: attestry verify ARCHIVO.pdf --offline. Comprueba este archivo y cada paso de la inscripción hasta la primera.",
      "En papel: escanee el código QR y compare con estas páginas los datos firmados que muestra. El código contiene los nombres, así que tápelo también si tacha alguno.",
      `Para ver lo inscrito desde entonces, abra ${link}`,
    ],
  },
};

export const extractMessages: Readonly<Record<CertificateLanguage, ExtractMessages>> = { en, es };
