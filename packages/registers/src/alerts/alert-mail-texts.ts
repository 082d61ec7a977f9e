/**
 * The mails and feeds about registers, in each language. Mail is not confidential, so they contain no text that a
 * subscriber typed. They have a record's number, an address or a name only as the public sees it.
 */
import type { RegisterNews } from "@attestry/core/client";
import { type CertificateLanguage, formatIfDate, type TimeStyle } from "@attestry/notary/internal/pdf-text";

export type AlertKind =
  | "approval"
  | "asked"
  | "overtaken"
  | "lodged"
  | "accepted"
  | "ready"
  | "registered"
  | "refused"
  | "recorded"
  | "document"
  | "changed";

export interface AlertMailTexts {
  readonly confirm: {
    readonly subject: string;
    readonly recordRequest: (record: string | undefined) => string;
    readonly nameRequest: string;
    readonly confirmPrompt: string;
    readonly ignoreHint: string;
  };
  readonly alerts: Readonly<Record<AlertKind, { readonly subject: string; readonly text: string }>>;
  /** The register's rules no longer show what the subscriber follows. */
  readonly ended: { readonly subject: string; readonly text: (register: string) => string; readonly advice: string };
  readonly applicationHeading: (application: number, record: string | undefined) => string;
  readonly document: string;
  readonly record: (number: string) => string;
  readonly noticePeriod: (end: string) => string;
  readonly unsubscribePrompt: string;
}

const en: AlertMailTexts = {
  confirm: {
    subject: "Confirm your alerts",
    recordRequest: (record) =>
      `Someone asked for alerts to this email address about applications ${record === undefined ? "that concern their passkey" : `on record ${record}`}.`,
    nameRequest: "Someone asked for alerts to this email address when a document is recorded under a certain name.",
    confirmPrompt: "If that was you, confirm it within a day:",
    ignoreHint: "If not, ignore this email. Your address has not been stored.",
  },
  alerts: {
    approval: {
      subject: "Your approval is needed",
      text: "An application awaits your approval. Read what it would change. If you did not expect it, refuse it.",
    },
    asked: {
      subject: "The agency needs more information",
      text: "The agency has asked for more information before it decides. Read the request, and add the document.",
    },
    overtaken: {
      subject: "Review an application that you approved",
      text: "Something has changed since you approved this application, so your approval no longer counts. Read what has changed, and whether it can still be registered. If it can, and you still agree, approve it again.",
    },
    accepted: {
      subject: "An application was accepted",
      text: "The agency has accepted it, and a registrar must still confirm it. You will get another email then.",
    },
    lodged: {
      subject: "Someone has applied for a change",
      text: "Someone has applied for a change. If it affects you and you did not expect it, object now.",
    },
    ready: { subject: "Your document is ready", text: "The agency has approved the document that was ordered." },
    registered: { subject: "A change was registered", text: "The change that was applied for is now in the register." },
    recorded: {
      subject: "A document was recorded under your name",
      text: "A document was recorded under the name that you watch. It may concern someone else with the same name. If it concerns you and you did not expect it, tell the agency at once.",
    },
    document: {
      subject: "A recorded document affects your property",
      text: "The recorder has recorded or corrected a document about a property that you follow. If you did not expect it, tell the agency at once.",
    },
    changed: {
      subject: "The agency has changed a record",
      text: "The agency has changed this record in its own system. Read what has changed. If you did not expect it, tell the agency at once.",
    },
    refused: {
      subject: "An application was refused or withdrawn",
      text: "The application was refused or withdrawn. Nothing was changed.",
    },
  },
  ended: {
    subject: "Your alerts have ended",
    text: (register) =>
      `The agency has changed what the public sees of “${register}”. You will no longer be told when something is recorded under a name that you watch there, or changed in a record that you follow.`,
    advice:
      "This email does not mean that anything was recorded or changed. Ask the agency how else you can watch for fraud. If it offers alerts again, you must sign up again.",
  },
  applicationHeading: (application, record) =>
    `Application ${application}${record === undefined ? "" : ` on record ${record}`}:`,
  document: "Document",
  record: (number) => `record ${number}`,
  noticePeriod: (end) =>
    `The notice period has started. Your last day to object is ${end}. Do not wait, because a court or a conveyancer can approve some changes sooner.`,
  unsubscribePrompt: "To stop these emails:",
};

const es: AlertMailTexts = {
  confirm: {
    subject: "Confirme sus avisos",
    recordRequest: (record) =>
      `Alguien pidió que se avise a esta dirección de las solicitudes ${record === undefined ? "que conciernen a su llave de acceso" : `sobre la inscripción ${record}`}.`,
    nameRequest: "Alguien pidió que se avise a esta dirección cuando se inscriba un documento a un nombre determinado.",
    confirmPrompt: "Si fue usted, confírmelo en el plazo de un día:",
    ignoreHint: "Si no, ignore este correo. Su dirección no se guardó.",
  },
  alerts: {
    approval: {
      subject: "Se necesita su aprobación",
      text: "Una solicitud espera su aprobación. Lea qué cambiaría. Si no la esperaba, rechácela.",
    },
    asked: {
      subject: "La agencia necesita algo más",
      text: "La agencia pidió algo más antes de decidir. Lea la petición y agregue el documento.",
    },
    overtaken: {
      subject: "Revise una solicitud que aprobó",
      text: "Algo cambió desde que usted aprobó esta solicitud, así que su aprobación ya no cuenta. Lea qué cambió y si todavía se puede inscribir. Si es así, y sigue de acuerdo, vuelva a aprobarla.",
    },
    accepted: {
      subject: "Se aceptó una solicitud",
      text: "La agencia la aceptó, y un registrador aún debe confirmarla. Entonces recibirá otro correo.",
    },
    lodged: {
      subject: "Alguien solicitó un cambio",
      text: "Alguien solicitó un cambio. Si le afecta y no lo esperaba, opóngase ahora.",
    },
    ready: { subject: "Su documento está listo", text: "La agencia aprobó el documento solicitado." },
    registered: { subject: "Se inscribió un cambio", text: "El cambio solicitado ya consta en el registro." },
    recorded: {
      subject: "Se inscribió un documento a su nombre",
      text: "Se inscribió un documento al nombre que usted vigila. Puede tratarse de un homónimo. Si le concierne y no lo esperaba, avise a la agencia de inmediato.",
    },
    document: {
      subject: "Un documento inscrito afecta a su propiedad",
      text: "Se inscribió o corrigió un documento sobre una propiedad que usted sigue. Si no lo esperaba, avise a la agencia de inmediato.",
    },
    changed: {
      subject: "La agencia cambió una inscripción",
      text: "La agencia cambió esta inscripción en su propio sistema. Lea qué cambió. Si no lo esperaba, avise a la agencia de inmediato.",
    },
    refused: {
      subject: "Una solicitud fue rechazada o retirada",
      text: "Fue rechazada o retirada. No se cambió nada.",
    },
  },
  ended: {
    subject: "Sus avisos terminaron",
    text: (register) =>
      `La agencia cambió lo que el público ve de “${register}”. Ya no recibirá avisos cuando se inscriba algo a un nombre que usted vigila allí, ni cuando cambie una inscripción que usted sigue.`,
    advice:
      "Este correo no significa que se haya inscrito o cambiado algo. Pregunte en la agencia de qué otra forma puede protegerse del fraude. Si vuelve a ofrecer avisos, deberá pedirlos de nuevo.",
  },
  applicationHeading: (application, record) =>
    `Solicitud ${application}${record === undefined ? "" : ` sobre la inscripción ${record}`}:`,
  document: "Documento",
  record: (number) => `inscripción ${number}`,
  noticePeriod: (end) =>
    `El plazo de oposición ya empezó. Su último día para oponerse es el ${end}. No espere, porque un tribunal o un agente de cierre puede aprobar algunos cambios antes.`,
  unsubscribePrompt: "Para dejar de recibir estos correos:",
};

export const alertMailTexts: Readonly<Record<CertificateLanguage, AlertMailTexts>> = { en, es };

/** What is changed and where, such as "Lien: 303 River St", and then the last day to object if there is one. */
export function describeNews({ label, place, record, objectUntil }: RegisterNews, style: TimeStyle): string[] {
  const texts = alertMailTexts[style.language];
  const end = objectUntil && formatIfDate(objectUntil, style);
  return [`${label[style.language]}: ${place ?? texts.record(record)}`, ...(end ? [texts.noticePeriod(end)] : [])];
}
