/** Turns an application's event into a mail that contains only what the subscriber may see. */
import { addAbortListener } from "node:events";
import { hasCode } from "@attestry/core/internal/fallback";
import { isPublicRegister, recordsOf } from "@attestry/core/register";
import { mailRefusalOf, type PublicMail, type PublicMailMessage } from "@attestry/notary/internal/notices";
import type { Logger } from "pino";
import { isRecordParty } from "../records/audience/viewer-grants.ts";
import type { NewsItem, Subscription } from "../store/register-store.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { followsAny } from "../store/state/subscriptions.ts";
import { alertMailTexts } from "./alert-mail-texts.ts";
import { type Alert, findAlert } from "./find-alert.ts";
import { decryptMailbox, type Mailbox } from "./mailbox.ts";

/**
 * Resolves to an HTTP status, like a webhook's delivery: 204 if the mail was sent or none is needed, 429 while the mail
 * server's limit is reached, 404 if the address takes no mail, and 0 if sending has failed.
 */
export type MailDelivery = (
  subscription: Subscription,
  application: RegisterApplication,
  item: NewsItem,
  signal: AbortSignal,
) => Promise<number>;

export interface MailDeliveryDeps {
  readonly context: RegisterContext;
  readonly mail: PublicMail | undefined;
  /** The notary's public address. */
  readonly baseUrl: () => string;
  readonly logger: Logger;
}

/** The URL of a page below `/registers/`, on the web origin where the register's passkeys work. */
export function pageUrlOf(
  { ruleBook }: ReadContext,
  baseUrl: string,
  register: string,
  language: string,
  path: string,
  fragment = "",
): string {
  return `${ruleBook.current(register).rules.page ?? baseUrl}/registers/${path}?lang=${language}${fragment}`;
}

export function createMailDelivery({ context, mail, baseUrl, logger }: MailDeliveryDeps): MailDelivery {
  /** Extends the subscription to the records in which the step gave the subscriber a right, as to a buyer. */
  async function followNewRights(
    subscription: Subscription,
    mailbox: Mailbox,
    { register, step }: RegisterApplication,
  ): Promise<void> {
    const records = (await context.reader.readRecords(register, recordsOf(step)))
      .filter((record) => isRecordParty(mailbox, [record]) && !followsAny(subscription, [record.number]))
      .map(({ number }) => number);
    if (records.length === 0) return;
    await context.transact(async (tx) => {
      const storedSubscription = await tx.reader.readSubscription(register, subscription.id);
      if (storedSubscription !== undefined)
        await tx.addSubscriptions(register, [{ follow: storedSubscription, records }]);
    });
  }

  function composeMail(
    { address, language, token }: Mailbox,
    { register, number, record }: RegisterApplication,
    { kind, canOpenApplication, document }: Alert,
  ): PublicMailMessage {
    const texts = alertMailTexts[language];
    const { subject, text } = texts.alerts[kind];
    const pageUrl = (path: string, fragment?: string): string =>
      pageUrlOf(context, baseUrl(), register, language, path, fragment);
    const heading = texts.applicationHeading(
      number,
      isPublicRegister(context.ruleBook.current(register).rules) ? record : undefined,
    );
    const registerPath = encodeURIComponent(register);
    const linkParagraphs =
      document !== undefined
        ? [
            document.party,
            `${document.kind ?? ""} ${record}:`.trim(),
            pageUrl(`${registerPath}/records/${encodeURIComponent(record)}`),
          ]
        : [heading, pageUrl(canOpenApplication ? `${registerPath}/applications/${number}` : "mine")];
    const unsubscribeUrl = pageUrl("alerts", `#stop=${token}`);
    return {
      to: address,
      language,
      subject,
      paragraphs: [text, ...linkParagraphs, texts.unsubscribePrompt, unsubscribeUrl],
      unsubscribeUrl,
    };
  }

  return async (subscription, application, item, signal) => {
    const mailbox = await decryptMailbox(await context.loadSecrets(), subscription.id, subscription.url);
    if (mailbox === undefined) {
      context.issuer.notaryState.log.mismatches.report({ part: "registers", kind: "subscription" });
      return 0;
    }
    if (item.state === "registered") await followNewRights(subscription, mailbox, application);
    const alert = await findAlert(context, mailbox, application, item);
    if (alert === undefined) return 204;
    if (mail === undefined || signal.aborted) return 0;
    const stopped = Promise.withResolvers<number>();
    // Listens on a derived signal, since many deliveries would exceed the shared signal's limit of listeners.
    using _ = addAbortListener(AbortSignal.any([signal]), () => stopped.resolve(0));
    const sending = mail.send(composeMail(mailbox, application, alert)).then(
      () => 204,
      (error: unknown) => {
        if (hasCode("PUSHBACK")(error)) return 429;
        logger.error({ err: error, follow: subscription.id }, "an alert could not be mailed");
        return mailRefusalOf(error) === "address" ? 404 : 0;
      },
    );
    return await Promise.race([sending, stopped.promise]);
  };
}
