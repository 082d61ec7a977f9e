/** The texts of an audit's report on paper, in each language. A missing translation does not compile. */
import type { CertificateLanguage } from "@attestry/notary/internal/pdf-text";

/** What protects the paper: an entry in the log, the notary's signature alone, or nothing. */
export type ReportSeal = "logged" | "signed" | "none";

interface Notice {
  readonly heading: string;
  readonly text: string;
}

interface ReportMessages extends Readonly<Record<Label, string>> {
  readonly subtitle: (time: string) => string;
  readonly failed: (count: string) => Notice;
  readonly passed: Notice;
  readonly stopped: (code: string) => Notice;
  readonly unconfirmed: Notice;
  readonly seals: Readonly<Record<ReportSeal, string>>;
  readonly entries: (count: string) => string;
  readonly checkpoint: (time: string) => string;
  readonly fileCounts: (files: string, events: string) => string;
  readonly registerCounts: (records: string, steps: string) => string;
  readonly omitted: (shown: string, omitted: string) => Notice;
  readonly omittedLimits: (count: string) => string;
}

type Label =
  | "title"
  | "weakSeal"
  | "statement"
  | "audit"
  | "runBy"
  | "began"
  | "ended"
  | "savedBy"
  | "checked"
  | "trail"
  | "access"
  | "accessText"
  | "files"
  | "registers"
  | "finding"
  | "notChecked"
  | "head"
  | "origin"
  | "size"
  | "rootHash"
  | "resultEntry"
  | "reportNumber"
  | "messages";

const en: ReportMessages = {
  title: "Audit report",
  subtitle: (time) => `Audit of ${time}`,
  failed: (count) => ({
    heading: count === "1" ? "1 inconsistency" : `${count} inconsistencies`,
    text: "Stored data differs from the audit trail. Keep this report, and only then have the IT staff repair the data.",
  }),
  passed: { heading: "No inconsistencies", text: "All that this audit could compare agrees with the audit trail." },
  stopped: (code) => ({
    heading: "The audit did not finish",
    text: `Nothing is known about the parts that it did not check. IT staff can find the reason under the code ${code}.`,
  }),
  unconfirmed: {
    heading: "The audit trail does not confirm this result",
    text: "The audit’s end could not be recorded there, or the stored result was changed afterwards. If in doubt, run another audit.",
  },
  weakSeal: "This report is not entered in the audit trail",
  seals: {
    logged:
      "This report is signed with the system’s key and entered in its audit trail. To check it, open this PDF file under “Check a document” on the office’s website. Any change to the file will show.",
    signed:
      "The audit trail would not take an entry, so only the system’s signature protects this report. “Check a document”, on the office’s website, shows whether the file was changed, but cannot call it genuine. Give a copy to somebody outside the office today.",
    none: "The system could neither sign this report nor enter it in the audit trail, so nothing protects it. Give a copy to somebody outside the office today.",
  },
  statement: "This is the result of the system’s own audit, as the person who saved it may see it.",
  audit: "The audit",
  runBy: "Started by",
  began: "Began",
  ended: "Ended",
  savedBy: "Report saved by",
  checked: "What was checked",
  trail: "Audit trail",
  entries: (count) => `Entries: ${count}, with their proofs and indexes`,
  checkpoint: (time) => `Newest checkpoint: ${time}`,
  access: "Access",
  accessText: "Staff, tokens, signers and settings",
  files: "Stored files",
  fileCounts: (files, events) => `Files: ${files}; custody events: ${events}`,
  registers: "Registers",
  registerCounts: (records, steps) => `Records: ${records}; changes and rule files: ${steps}`,
  finding: "Finding",
  omitted: (shown, omitted) => ({
    heading: `Findings that are left out: ${omitted}`,
    text: `This report lists the first ${shown}. The IT staff can list all of them with the command attestry audit.`,
  }),
  notChecked: "What was not checked",
  omittedLimits: (count) => `Further items that are left out: ${count}.`,
  head: "The audit trail’s head",
  origin: "Name",
  size: "Size",
  rootHash: "Root hash",
  resultEntry: "Result recorded in entry",
  reportNumber: "Report number",
  messages: "The findings, for IT staff",
};

const es: ReportMessages = {
  title: "Informe de auditoría",
  subtitle: (time) => `Auditoría del ${time}`,
  failed: (count) => ({
    heading: count === "1" ? "1 discrepancia" : `${count} discrepancias`,
    text: "Hay datos guardados que no concuerdan con el historial de auditoría. Conserve este informe, y solo después pida al personal de informática que repare los datos.",
  }),
  passed: {
    heading: "No hay discrepancias",
    text: "Todo lo que esta auditoría pudo comparar concuerda con el historial de auditoría.",
  },
  stopped: (code) => ({
    heading: "La auditoría no terminó",
    text: `No se sabe nada de las partes que no revisó. El personal de informática encontrará el motivo con el código ${code}.`,
  }),
  unconfirmed: {
    heading: "El historial de auditoría no confirma este resultado",
    text: "No se pudo anotar allí el fin de la auditoría, o el resultado guardado se modificó después. En caso de duda, haga otra auditoría.",
  },
  weakSeal: "Este informe no consta en el historial de auditoría",
  seals: {
    logged:
      "Este informe está firmado con la clave del sistema y consta en su historial de auditoría. Para comprobarlo, abra este archivo PDF en “Comprobar un documento”, en el sitio web de la oficina. Cualquier cambio en el archivo se notará.",
    signed:
      "El historial de auditoría no aceptó una entrada, así que solo la firma del sistema protege este informe. “Comprobar un documento”, en el sitio web de la oficina, muestra si el archivo se modificó, pero no puede declararlo auténtico. Entregue hoy una copia a alguien ajeno a la oficina.",
    none: "El sistema no pudo firmar este informe ni anotarlo en el historial de auditoría, así que nada lo protege. Entregue hoy una copia a alguien ajeno a la oficina.",
  },
  statement: "Este es el resultado de la auditoría que hizo el propio sistema, tal como puede verlo quien lo guardó.",
  audit: "La auditoría",
  runBy: "Iniciada por",
  began: "Comenzó",
  ended: "Terminó",
  savedBy: "Informe guardado por",
  checked: "Lo que se revisó",
  trail: "Historial de auditoría",
  entries: (count) => `Entradas: ${count}, con sus pruebas e índices`,
  checkpoint: (time) => `Último punto de control: ${time}`,
  access: "Accesos",
  accessText: "Personal, claves de acceso, firmantes y configuración",
  files: "Archivos guardados",
  fileCounts: (files, events) => `Archivos: ${files}; eventos de custodia: ${events}`,
  registers: "Registros",
  registerCounts: (records, steps) => `Inscripciones: ${records}; cambios y archivos de reglas: ${steps}`,
  finding: "Hallazgo",
  omitted: (shown, omitted) => ({
    heading: `Hallazgos que se omiten: ${omitted}`,
    text: `Este informe enumera los primeros ${shown}. El personal de informática puede enumerarlos todos con el comando attestry audit.`,
  }),
  notChecked: "Lo que no se revisó",
  omittedLimits: (count) => `Otros puntos que se omiten: ${count}.`,
  head: "Último estado del historial de auditoría",
  origin: "Nombre",
  size: "Tamaño",
  rootHash: "Hash raíz",
  resultEntry: "Resultado anotado en la entrada",
  reportNumber: "Número del informe",
  messages: "Los hallazgos, para el personal de informática",
};

export const reportMessages: Readonly<Record<CertificateLanguage, ReportMessages>> = { en, es };
