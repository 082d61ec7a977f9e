/** Spanish words of the page on which a person or bank is identified. */
import type { words as en } from "../en/register-identification.ts";
import { words as naming } from "./register-naming.ts";
import { terms } from "./register-terms.ts";

export const words: typeof en = {
  title: "Identificar a una persona o un banco",
  intro: "Compruebe su identidad una sola vez y agregue su llave de acceso a todos sus títulos e hipotecas.",
  loading: "Buscando…",
  signIn: "Esta página es para los registradores.",
  forbidden: {
    heading: "Su cuenta no puede identificar a personas",
    text: "Hace falta el rol de registrador. Pregunte a quien gestiona los accesos en su agencia.",
  },
  terms,
  workList: "Pendientes",
  name: "Nombre",
  nameHint: "Con solo el apellido encuentra también otras formas del nombre.",
  search: "Buscar",
  none: "Nadie con ese nombre está sin llave de acceso.",
  lostPasskey: "Perdió su llave de acceso. La nueva vale tras un plazo de aviso.",
  noneWithKey: "Nadie con ese nombre tiene llave de acceso.",
  choose: "¿Cuáles son suyas?",
  namesakes: "Otras personas pueden llamarse igual. Deje fuera sus inscripciones.",
  record: (number) => `Inscripción ${number}`,
  holder: "Titular",
  pending: (application) => `antes se decide la solicitud ${application}`,
  partial:
    "La cadena de bloques acepta uno por inscripción cada vez. Vuelva por los demás cuando estos estén inscritos.",
  passkey: "Su llave de acceso",
  naming,
  drop: "Suelte aquí el documento de identidad o",
  pick: "elija el archivo",
  dropHint: "Se conserva en Archivos guardados, con la primera solicitud.",
  noRecordChosen: "Elija al menos una inscripción.",
  noDocument: "Falta el documento de identidad.",
  submit: "Solicitar y aprobar con su llave de acceso",
  progress: (done, all) => `${done} de ${all} aprobadas`,
  nextStepNote:
    "Su dispositivo le pregunta una vez por inscripción. Después la persona y un segundo registrador las aprueban todas desde una página.",
  errors: {
    NOT_FOUND: "Esta llave de acceso no es de ningún funcionario de este registro.",
    USAGE: "Su dispositivo no le preguntó, o usted no quiso. Presione el botón de nuevo para seguir.",
    POLICY_TOO_LARGE: "Las solicitudes están hechas, pero el documento no se guardó: puede tener como máximo 20 MB.",
  },
};
