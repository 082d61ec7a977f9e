/** Spanish words of the page "Correct a mistake". */
import type { words as en } from "../en/register-correction.ts";
import { words as application } from "./register-application.ts";
import { words as set } from "./register-correction-set.ts";
import { words as registers } from "./registers.ts";

const records = (count: number): string =>
  `${count.toLocaleString("es-US")} ${count === 1 ? "inscripción" : "inscripciones"}`;

export const words: typeof en = {
  terms: registers.terms,
  record: registers.record,
  apply: application.apply,
  set,
  title: "Corregir un error",
  intro: "Los registradores corrigen o anulan una anotación que la agencia hizo por error.",
  loading: "Cargando…",
  signIn: "Inicie sesión como registrador para corregir un error.",
  forbidden: {
    heading: "Solo los registradores pueden corregir un error",
    text: "Pídaselo a un registrador de este registro.",
  },
  chooseEntry: "Elija la anotación equivocada.",
  wrongEntry: "La anotación equivocada",
  seeUpdate: "Ver la actualización de las reglas que se ofrece",
  choice: "¿Cuál fue el error?",
  giveValues: "Tiene datos o documentos equivocados",
  cancel: "No debió hacerse",
  cancelImport: "Toda la importación fue un error y no debió hacerse",
  wholeImport: {
    wrongTable: "Si la tabla estaba mal o se leyó mal, puede corregir todas sus inscripciones a la vez:",
    importAgain: "impórtela de nuevo",
    counting: "Contando las inscripciones de esta importación",
    effect: (count) =>
      `Esto anula ${records(count)} del mismo archivo importado. Una inscripción anulada dice “Inscrito por error”.`,
    nothing: "Esta importación no tiene ninguna inscripción que se pueda anular ahora.",
    submit: (count) => `Presentar la anulación de ${records(count)}`,
    filing: "Presentando. Mantenga abierta esta página.",
    refused: (count) => `${records(count)} no se ${count === 1 ? "puede" : "pueden"} anular con la importación`,
  },
  cancelsEntry:
    "La anotación se anulará, y la inscripción quedará como si no se hubiera hecho. El historial la conserva.",
  cancelsRecord:
    "Esta anotación abrió la inscripción, así que se anulará toda la inscripción. Dirá “Inscrito por error”.",
  useCounter: "Para corregir el índice, el escaneo o el precio, use los formularios de la página del documento.",
  rightValues: "Los datos correctos",
  spellingHint: "Corrija solo cómo se escribe. Sigue siendo la misma persona.",
  shareHint: "Como fracción, por ejemplo 1/2. Déjelo vacío si esta persona no es titular.",
  joint: "Es titular en conjunto, con derecho de supervivencia",
  lastDay: "Último día",
  entryText: "Para qué es",
  removeEntry: "Esto no debió agregarse",
  rightDocuments: "Los documentos correctos",
  drop: "Si se adjuntó un archivo equivocado, suelte aquí el correcto o",
  dropHint: "Sustituyen a todos los documentos de la anotación.",
  cancellationDocuments: {
    rightDocuments: "Documento de respaldo",
    drop: "Suelte aquí el documento que muestra el error o",
    dropHint: "Una anulación necesita un documento si quita un derecho a su titular.",
  },
  cannotStore: "Este archivo está vacío o supera los 20 MB. Quítelo y agregue otro.",
  reason: "Motivo",
  reasonHint: "Queda en el historial de la inscripción. No incluya datos personales.",
  checkInputs: "Revise los campos marcados arriba.",
  approvers: "Nada cambia hasta que lo aprueben dos funcionarios.",
  takesRight:
    "Si la corrección quita o cambia el nombre de un propietario o acreedor sin llave de acceso, agregue el documento que demuestra el error. La corrección espera entonces 15 días hábiles por si alguien se opone, salvo que la confirme un funcionario de ventanilla, un agente de cierre o un tribunal.",
  submit: "Presentar la corrección",
  submitCancellation: "Presentar la anulación",
  sharesInvalid: "Las partes de los titulares deben sumar el total.",
  faults: {
    old_rules:
      "Las reglas de este registro aún no permiten correcciones. Sus funcionarios deben aprobar primero las reglas actualizadas.",
    reason: "Indique cuál fue el error.",
    unchanged: "No ha cambiado nada. Corrija un dato, agregue el documento correcto o anule la anotación.",
    canceled: "Esta anotación ya está anulada.",
    fed: "Esta anotación vino del sistema propio de la agencia. Corríjala allí.",
    sealed:
      "Una corrección no puede cambiar lo que está sellado, protegido o es confidencial. Solicite el trámite que levanta la protección.",
    later_entry: "Una anotación posterior depende de esta. Corrija o anule primero esa anotación:",
    freeze: "Esta orden inmoviliza una inscripción de otro registro. Un juez debe dejarla sin efecto o restablecerla.",
    successor: "Esta anotación abrió otra inscripción. Anule antes la primera anotación de esa inscripción:",
    pending: "Hay otra corrección pendiente de esta inscripción. Apruébela o rechácela primero:",
    no_source:
      "Esta anotación no indica un archivo importado, así que no se conocen las demás inscripciones de su importación. Anule cada una por separado.",
    value:
      "No se puede usar este dato. Complete todos los nombres y datos obligatorios, y cambie solo lo que inscribió esta anotación.",
  },
};
