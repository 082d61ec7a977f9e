/**
 * The frame of every mail: the agency in the subject, and its contact below the text, so that a reader can ask whether
 * the mail is genuine. Mails are plain text, in which a link shows where it leads.
 */

export interface MailSender {
  readonly name: string;
  readonly phone?: string | undefined;
  readonly email?: string | undefined;
  readonly website?: string | undefined;
}

export interface MailContent {
  readonly subject: string;
  /** Each is a list of lines. They may contain text that users wrote. */
  readonly paragraphs: readonly (readonly string[])[];
  readonly language: "en" | "es";
}

export interface FramedMail {
  readonly senderName: string;
  readonly subject: string;
  readonly text: string;
}

const footers = {
  en: { assurance: "This email asks for no payment and no password.", invitation: "If in doubt, contact us:" },
  es: { assurance: "Este correo no pide ningún pago ni contraseña.", invitation: "Si tiene dudas, contáctenos:" },
} as const;

/** Replaces line breaks, and characters that reorder or hide text, with spaces. */
export const toSingleLine = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, " ");

export function frameMail({ name, phone, email, website }: MailSender, content: MailContent): FramedMail {
  const { assurance, invitation } = footers[content.language];
  const contacts = [phone, email, website].filter((contact) => contact !== undefined);
  // "-- " starts a signature (RFC 3676, 4.3).
  const footer = ["-- ", name, assurance, ...(contacts.length > 0 ? [invitation, ...contacts] : [])];
  const paragraphs = [...content.paragraphs, footer].map((lines) => lines.map(toSingleLine).join("\n"));
  return {
    senderName: toSingleLine(name),
    subject: toSingleLine(`[${name}] ${content.subject}`),
    text: `${paragraphs.join("\n\n")}\n`,
  };
}
