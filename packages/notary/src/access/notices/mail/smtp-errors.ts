/**
 * Says why a mail was not taken: the server's codes (RFC 5321, 4.2; RFC 3463) and its own words. Advice is added only
 * where the reply leaves no doubt, since servers use one code for many faults.
 */
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import type { MailConfig } from "./mail-config.ts";
import { quoteServerWords } from "./server-words.ts";

/** What nodemailer adds to its errors. */
export interface SmtpError {
  readonly code?: string | undefined;
  readonly originalCode?: string | undefined;
  readonly command?: string | undefined;
  readonly response?: string | undefined;
  readonly recipient?: string | undefined;
  readonly rejectedErrors?: readonly SmtpError[] | undefined;
}

/** By the replies of Microsoft 365 and Google Workspace. The first that matches counts. */
const hints: readonly (readonly [reply: RegExp, hint: string])[] = [
  [
    /SendAsDenied|^\d+[ -]5\.(7\.60|2\.252)\b/,
    'This login may not send as "from". Use the address of its own mailbox, or give it the right Send As.',
  ],
  [
    /mailbox logon failure/i,
    'This login cannot open the mailbox. Check "user" and "from". With "oauth", the application needs full access to that mailbox: Add-MailboxPermission (docs/reference/operations.md#microsoft-365).',
  ],
  [
    /SmtpClientAuthentication is disabled/i,
    "Turn on SMTP AUTH for the mailbox, or use a relay (docs/reference/operations.md#microsoft-365).",
  ],
  [
    /basic authentication is (disabled|not supported)|^\d+[ -]5\.7\.30\b/i,
    'Passwords are turned off for this mailbox. Use "oauth", or a relay (docs/reference/operations.md#microsoft-365).',
  ],
  [/^\d+[ -]5\.7\.57\b/, 'It needs a login: set "oauth", or "user" and "passwordFile".'],
  [/^\d+[ -]5\.7\.(54\b|64\b|1\b.*relay)/i, "Ask its administrator to allow this machine to send to that address."],
  [
    /SubmissionQuotaExceeded|^\d+[ -](5\.4\.5\b|4\.3\.2\b.*limit)/,
    'One of its limits is reached. Set "perMinute" or "perDay", or use a relay.',
  ],
  [/^\d+[ -]5\.1\.(1|2|3|10)\b/, "Check the address."],
];

/** For the status 535, which is about the credentials (RFC 4954, 6). */
const loginHints = {
  password: 'Check "user" and "passwordFile".',
  oauth:
    "The application needs permission to use the mailbox, and the mailbox needs SMTP turned on (docs/reference/operations.md#microsoft-365).",
};

const codesPattern = /^(\d{3})(?:[ -]#?([245]\.\d{1,3}\.\d{1,3}))?/;

/** Such as "550 5.7.54", or "550" if the server gives no enhanced code. */
export function statusOf({ response = "" }: SmtpError): string | undefined {
  const [, basic, enhanced] = codesPattern.exec(response) ?? [];
  return enhanced === undefined ? basic : `${basic} ${enhanced}`;
}

export interface ReplyContext {
  readonly login: MailConfig["login"];
  /** What must not be repeated of the server's words. */
  readonly secrets: readonly string[];
  /** Whether the mail is for a member of the public. The words are then left out, since they may name that person. */
  readonly isPrivate: boolean;
}

/** The advice and the server's words, each with a space before it. */
export function explainReply({ response = "" }: SmtpError, { login, secrets, isPrivate }: ReplyContext): string {
  const loginHint = login && response.startsWith("535") ? loginHints[login.kind] : undefined;
  const hint = hints.find(([pattern]) => pattern.test(response))?.[1] ?? loginHint;
  const words = response.split("\n").map((line) => line.replace(codesPattern, "").replace(/^[ -]/, ""));
  return `${hint === undefined ? "" : ` ${hint}`}${isPrivate ? "" : quoteServerWords(words.join(" "), secrets)}`;
}

/** The rest of a sentence that begins with the server's name. */
export function describeSmtpError(error: SmtpError, context: ReplyContext): string {
  const status = statusOf(error);
  const code = error.originalCode ?? error.code ?? "no answer";
  if (status === undefined) return describeConnectionFailure(error, `cannot be reached (${code}).`);
  const explanation = explainReply(error, context);
  if (error.code === "ETLS")
    return `does not offer TLS (${status}). For a relay without a login, set "tls: false".${explanation}`;
  if (error.code !== "EAUTH") return `refused the email with status ${status}.${explanation}`;
  return `refused the ${context.login?.kind === "oauth" ? "token" : "login"} (${status}).${explanation}`;
}
