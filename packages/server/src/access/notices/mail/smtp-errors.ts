/**
 * Says why a mail was not taken, and what to do. Of the server's reply only its codes are kept (RFC 5321, 4.2;
 * RFC 3463), since its text may repeat the login or a citizen's address.
 */
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import type { MailConfig } from "./mail-config.ts";

/** What nodemailer adds to its errors. */
export interface SmtpError {
  readonly code?: string | undefined;
  readonly originalCode?: string | undefined;
  readonly command?: string | undefined;
  readonly response?: string | undefined;
  readonly recipient?: string | undefined;
  readonly rejectedErrors?: readonly SmtpError[] | undefined;
}

/** By the enhanced status codes of Microsoft 365 and Google Workspace. */
const hints: readonly (readonly [status: RegExp, hint: string])[] = [
  [/ 5\.7\.(30|139)$/, 'Passwords or SMTP are turned off for this mailbox. Use "oauth", or a relay (docs/notices.md).'],
  [/ 5\.7\.57$/, 'It needs a login: set "oauth", or "user" and "passwordFile".'],
  [/ 5\.(7\.60|2\.252)$/, 'This login may not send as "from".'],
  [/ 5\.7\.(1|54|64)$/, "Ask its administrator to allow this machine to send to that address."],
  [/ (4\.3\.2|5\.2\.0|5\.4\.5)$/, 'One of its limits is reached. Set "perMinute" or "perDay", or use a relay.'],
  [/ 5\.1\.\d+$/, "Check the address."],
];

/** Such as "550 5.7.54", or "550" if the server gives no enhanced code. */
export function statusOf({ response = "" }: SmtpError): string | undefined {
  const [, basic, enhanced] = /^(\d{3})(?:[ -]#?([245]\.\d{1,3}\.\d{1,3}))?/.exec(response) ?? [];
  return enhanced === undefined ? basic : `${basic} ${enhanced}`;
}

export function hintFor(status: string, otherwise = "Its log says why."): string {
  const hint = hints.find(([pattern]) => pattern.test(status))?.[1];
  return hint ?? (status.startsWith("4") ? "That is usually temporary." : otherwise);
}

/** The rest of a sentence that begins with the server's name. */
export function describeSmtpError(error: SmtpError, { login }: MailConfig): string {
  const status = statusOf(error);
  const code = error.originalCode ?? error.code ?? "no answer";
  if (status === undefined) return describeConnectionFailure(error, `cannot be reached (${code}).`);
  if (error.code === "ETLS") return `does not offer TLS (${status}). For a relay without a login, set "tls: false".`;
  if (error.code !== "EAUTH") return `refused the mail with status ${status}. ${hintFor(status, 'Check "from".')}`;
  if (login?.kind !== "oauth")
    return `refused the login (${status}). ${hintFor(status, 'Check "user" and "passwordFile".')}`;
  return `refused the token (${status}). The application needs its rights to the mailbox, and the mailbox SMTP (docs/notices.md).`;
}
