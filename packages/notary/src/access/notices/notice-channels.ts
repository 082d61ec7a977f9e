/** Sends messages by mail or to a webhook, and records how that went. Error messages never contain a secret. */

import { AttestryError, isAttestryError } from "@attestry/core";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import { describeIsolation } from "@attestry/platform/internal/folder";
import type { TaskGate } from "../../notary/task-gate.ts";
import type { DeliveryRecorder } from "./delivery-record.ts";
import type { MailConfig } from "./mail/mail-config.ts";
import { frameMail, type MailContent, type MailSender, toSingleLine } from "./mail/mail-frame.ts";
import { createMailLimiter, type MailAudience } from "./mail/mail-limiter.ts";
import { classifyRecipientStatus, relayRefusalPattern } from "./mail/mail-refusal.ts";
import { createSmtpClient, type RecipientResult } from "./mail/smtp-client.ts";
import type { NoticeChannel, NoticeConfig } from "./notice-config.ts";

export type { NoticeChannel };

export interface NoticeMessage {
  /** The subject, which contains only the product's own text and the log's name. */
  readonly subject: string;
  /** The events, one per line. The lines may contain text that users wrote. */
  readonly lines: readonly string[];
  /** How many further lines were left out. */
  readonly more: number;
  /** Advice on what to do. */
  readonly advice: string;
  /** A mail address to send to instead of the people on duty. */
  readonly to?: string | undefined;
  /** Whether `to` is one of the people on duty, and so gets the message only while they are. */
  readonly isForDuty?: boolean;
}

/** A mail to one member of the public. */
export interface PublicMailMessage {
  readonly to: string;
  /** The subject, which contains only the product's own text. */
  readonly subject: string;
  /** The paragraphs may contain text that users wrote. */
  readonly paragraphs: readonly string[];
  readonly language: MailContent["language"];
  /** The URL of the page where the recipient can unsubscribe (RFC 2369). */
  readonly unsubscribeUrl?: string;
}

export interface NoticeSender {
  /**
   * Resolves with the answer for each recipient of a mail; a webhook has none.
   * @throws UNAVAILABLE_SERVER; USAGE if the channel is not configured
   */
  deliver(channel: NoticeChannel, message: NoticeMessage): Promise<RecipientResult[]>;
  /** Resolves when the mail server has accepted the mail. @throws UNAVAILABLE_SERVER, PUSHBACK, USAGE */
  sendPublicMail(audience: Exclude<MailAudience, "operators">, mail: PublicMailMessage): Promise<void>;
  /** Connects to the mail server and logs in. @throws UNAVAILABLE_SERVER, USAGE */
  probeMail(): Promise<void>;
}

export interface NoticeSenderDeps {
  /** An isolated copy sends nothing. */
  readonly gate?: TaskGate | undefined;
  getConfig(): NoticeConfig;
  /** The agency, or else the notary's name. */
  readonly sender: MailSender;
  /** The notary's public host name. */
  readonly host?: string | undefined;
  readonly recorder?: DeliveryRecorder;
}

const webhookTimeoutMs = 15_000;

export function channelsOf({ mail, webhook }: NoticeConfig): NoticeChannel[] {
  return [...(mail ? (["mail"] as const) : []), ...(webhook ? (["webhook"] as const) : [])];
}

export function describeRefusal({ address, status, explanation = "" }: RecipientResult): string {
  return `The mail server refused ${address} with status ${status}.${explanation}`;
}

export function createNoticeSender({ getConfig, sender, host, recorder, gate }: NoticeSenderDeps): NoticeSender {
  const smtp = createSmtpClient(host);
  const limiter = createMailLimiter();

  function requireChannel<Channel extends NoticeChannel>(channel: Channel): NonNullable<NoticeConfig[Channel]> {
    if (gate?.mayRun({ outsideAccess: true }) === false)
      throw new AttestryError("UNAVAILABLE_SERVER", describeIsolation("mail or webhook"));
    const config = getConfig()[channel];
    if (config === undefined) throw new AttestryError("USAGE", `The settings have no ${channel} for notices.`);
    return config;
  }

  async function recordAttempt<T>(channel: NoticeChannel, attempt: Promise<T>): Promise<T> {
    const result = await attempt.catch((error: Error) => {
      const isConnected = isAttestryError(error) && error.data?.isConnected === true;
      if (isConnected) recorder?.endFailures(channel, (scope) => scope === "connection");
      recorder?.noteFailure(channel, isConnected ? "sending" : "connection", error.message);
      throw error;
    });
    recorder?.noteSuccess(channel, "lastConnectedAt");
    recorder?.endFailures(channel, (scope) => scope === "connection");
    return result;
  }

  function recordRecipient({ to }: MailConfig, result: RecipientResult): void {
    const isOperator = to.includes(result.address);
    const ownScope = isOperator ? (`to:${result.address}` as const) : "public";
    if (result.isAccepted) {
      if (isOperator) recorder?.noteSuccess("mail", "lastAcceptedAt");
      recorder?.endFailures("mail", (scope) => scope === "sending" || scope === ownScope);
    } else if (isOperator) recorder?.noteFailure("mail", ownScope, describeRefusal(result));
    else if (relayRefusalPattern.test(result.status)) {
      // The server's words may repeat the address, which must not be stored.
      const explanation = " Ask its administrator to allow this machine to send there.";
      const refusal = describeRefusal({ ...result, address: "an address outside the agency", explanation });
      recorder?.noteFailure("mail", ownScope, `${refusal} Then run: attestry notices test --to ADDRESS`);
    }
  }

  async function sendMail(
    audience: MailAudience,
    to: string | undefined,
    content: MailContent,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<RecipientResult[]> {
    const config = requireChannel("mail");
    const mail = {
      ...frameMail(sender, content),
      to: to === undefined ? config.to : [to],
      headers,
      isPrivate: audience !== "operators",
    };
    const results = await limiter.run(audience, config.limits, () => recordAttempt("mail", smtp.send(config, mail)));
    for (const result of results) recordRecipient(config, result);
    return results;
  }

  return {
    async deliver(channel, message) {
      if (channel === "webhook") {
        await recordAttempt(channel, postWebhook(requireChannel(channel), message));
        recorder?.noteSuccess(channel, "lastAcceptedAt");
        return [];
      }
      const { subject, lines, more, advice, to } = message;
      const list = [...lines, ...(more > 0 ? [`and ${more} more`] : [])].map((line) => `- ${line}`);
      return sendMail("operators", to, { subject, paragraphs: [list, advice.split("\n")], language: "en" });
    },
    async sendPublicMail(audience, { to, subject, paragraphs, language, unsubscribeUrl }) {
      const headers = unsubscribeUrl === undefined ? {} : { "List-Unsubscribe": `<${unsubscribeUrl}>` };
      const content = { subject, paragraphs: paragraphs.map((paragraph) => [paragraph]), language };
      const refused = (await sendMail(audience, to, content, headers)).find(({ isAccepted }) => !isAccepted);
      if (refused === undefined) return;

      // The message reaches the notary's output, which must not have a citizen's address.
      const message = describeRefusal({ ...refused, address: "the address" });
      const refusal = classifyRecipientStatus(refused.status);
      throw new AttestryError("UNAVAILABLE_SERVER", message, { data: refusal === undefined ? {} : { refusal } });
    },
    probeMail: async () => recordAttempt("mail", smtp.probe(requireChannel("mail"))),
  };
}

async function postWebhook(url: URL, { subject, lines, more, advice }: NoticeMessage): Promise<void> {
  // Only the host is named, because a webhook's path often contains its secret.
  const toError = (reason: string): AttestryError =>
    new AttestryError("UNAVAILABLE_SERVER", `The webhook at ${url.host} ${reason}`);
  // Chat programs show `text` with markup, so it must not contain anything that a user wrote.
  const text = `${toSingleLine(subject)} (${lines.length + more}). ${advice}`;
  const response = await fetch(url, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ text, subject, lines, more }),
    redirect: "manual",
    signal: AbortSignal.timeout(webhookTimeoutMs),
  }).catch((error: unknown) => {
    throw toError(describeConnectionFailure(error));
  });
  await response.body?.cancel().catch(() => {}); // harmless: clean-up
  if (!response.ok) throw toError(`answered with status ${response.status}.`);
}
