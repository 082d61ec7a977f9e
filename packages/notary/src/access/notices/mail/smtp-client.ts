/** Sends mail over SMTP, one connection for each mail. Error messages never contain a secret or a citizen's address. */
import { readFile } from "node:fs/promises";
import { AttestryError, decodeLossyText } from "@attestry/core";
import { readSecretFile } from "@attestry/platform/internal/system";
import type { Transporter } from "nodemailer";
import type { MailConfig } from "./mail-config.ts";
import type { FramedMail } from "./mail-frame.ts";
import { isPermanentReply } from "./mail-refusal.ts";
import { createTokenCache } from "./oauth-tokens.ts";
import { describeSmtpError, explainReply, type ReplyContext, type SmtpError, statusOf } from "./smtp-errors.ts";

export interface OutgoingMail extends FramedMail {
  readonly to: readonly string[];
  readonly headers?: Readonly<Record<string, string>>;
  /** Whether it is for a member of the public. */
  readonly isPrivate: boolean;
}

export interface RecipientResult {
  readonly address: string;
  readonly isAccepted: boolean;
  /** The server's own codes, such as "550 5.7.54". */
  readonly status: string;
  /** For a refusal: advice and the server's words, with a space before them. */
  readonly explanation?: string;
}

export interface SmtpClient {
  /**
   * Resolves also if recipients were refused.
   * @throws UNAVAILABLE_SERVER, with `data.isConnected` if the server took the login and refused the mail
   */
  send(config: MailConfig, mail: OutgoingMail): Promise<RecipientResult[]>;
  /** Connects and logs in, and sends nothing. @throws UNAVAILABLE_SERVER */
  probe(config: MailConfig): Promise<void>;
}

/** The time-out for each phase of a delivery. */
const timeoutMs = 15_000;

/** @throws USAGE_FILE */
export async function readMailFiles({ login, caFile }: MailConfig): Promise<{ secret?: string; ca?: string }> {
  const readCa = (path: string): Promise<Uint8Array> =>
    readFile(path).catch((cause: unknown) => {
      throw new AttestryError("USAGE_FILE", `${path} cannot be read. Check its name and permissions.`, { cause });
    });
  const readSecret = (path: string): Promise<string> =>
    readSecretFile(path).catch((cause: Error) => {
      throw new AttestryError("USAGE_FILE", cause.message, { cause });
    });
  return {
    ...(login && { secret: await readSecret(login.secretFile) }),
    ...(caFile !== undefined && { ca: decodeLossyText(await readCa(caFile)) }),
  };
}

/** The password or token, also in the forms in which SASL's LOGIN, PLAIN (RFC 4616) and XOAUTH2 send it. */
function listSecretForms(user: string, secret: string): string[] {
  const messages = [secret, `\0${user}\0${secret}`, `user=${user}\x01auth=Bearer ${secret}\x01\x01`];
  return [secret, ...messages.map((message) => Buffer.from(message).toString("base64"))];
}

/** A certificate that was pasted into a form's box of one line has lost the line breaks that OpenSSL needs. */
const restorePemLines = (pem: string): string => pem.replace(/\s*(-----(?:BEGIN|END) [A-Z ]+-----)\s*/g, "\n$1\n");

/** @param greeting the host name that the server is greeted with; by default this machine's */
export function createSmtpClient(greeting: string | undefined): SmtpClient {
  const tokens = createTokenCache();

  async function createTransporter(config: MailConfig): Promise<{ transporter: Transporter; secrets: string[] }> {
    const { host, port, tls, login } = config;
    const { secret = "", ca } = await readMailFiles(config).catch((cause: Error) => {
      throw new AttestryError("UNAVAILABLE_SERVER", `No email can be sent: ${cause.message}`, { cause });
    });
    const { createTransport } = await import("nodemailer");
    const credential = login?.kind === "oauth" ? await tokens.get(login, secret) : secret;
    const transporter = createTransport({
      host,
      port,
      ...(greeting !== undefined && { name: greeting }),
      secure: tls === "implicit",
      requireTLS: tls === "starttls",
      ignoreTLS: tls === "none",
      tls: { minVersion: "TLSv1.2", ...(ca !== undefined && { ca: restorePemLines(ca) }) },
      ...(login?.kind === "password" && { auth: { user: login.user, pass: secret } }),
      ...(login?.kind === "oauth" && {
        auth: { type: "OAuth2", user: login.user, accessToken: credential },
      }),
      connectionTimeout: timeoutMs,
      greetingTimeout: timeoutMs,
      socketTimeout: timeoutMs,
      disableFileAccess: true,
      disableUrlAccess: true,
    });
    return { transporter, secrets: login === undefined ? [] : listSecretForms(login.user, credential) };
  }

  async function connect<T>(
    config: MailConfig,
    isPrivate: boolean,
    use: (transporter: Transporter, context: ReplyContext) => Promise<T>,
  ): Promise<T> {
    const { transporter, secrets } = await createTransporter(config);
    const context = { login: config.login, secrets, isPrivate };
    try {
      return await use(transporter, context);
    } catch (error) {
      const { code, response = "" } = error as SmtpError;
      if (code === "EAUTH") tokens.clear();
      const message = `The mail server ${config.host}:${config.port} ${describeSmtpError(error as SmtpError, context)}`;
      const isConnected = code === "EENVELOPE" || code === "EMESSAGE";
      const isRefused = isConnected && isPermanentReply(response);
      const data = { isConnected, ...(isRefused && { refusal: "policy" }) };
      throw new AttestryError("UNAVAILABLE_SERVER", message, { data });
    } finally {
      transporter.close();
    }
  }

  return {
    send: (config, { to, senderName, subject, text, headers, isPrivate }) =>
      connect(config, isPrivate, async (transporter, context) => {
        const reply: SmtpError = await transporter
          .sendMail({
            from: { name: senderName, address: config.from },
            to: to.map((address) => ({ name: "", address })),
            subject,
            text,
            headers: { ...headers, "Auto-Submitted": "auto-generated" }, // RFC 3834: no out-of-office replies
          })
          .catch((error: SmtpError) => {
            if (error.command !== "RCPT TO" || error.rejectedErrors === undefined) throw error;
            return error;
          });
        return to.map((address) => {
          // nodemailer writes an address's domain in lower case.
          const refusal = reply.rejectedErrors?.find(
            ({ recipient }) => recipient?.toLowerCase() === address.toLowerCase(),
          );
          const status = statusOf(refusal ?? reply) ?? "";
          return {
            address,
            isAccepted: status.startsWith("2"),
            status,
            ...(refusal && { explanation: explainReply(refusal, context) }),
          };
        });
      }),
    probe: (config) => connect(config, false, async (transporter) => void (await transporter.verify())),
  };
}
