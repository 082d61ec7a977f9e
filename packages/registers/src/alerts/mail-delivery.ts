/** Turns an application's event into a mail that contains only what the subscriber may see. */
import { addAbortListener } from "node:events";
import { hasCode } from "@attestry/core/internal/fallback";
import { isPublicRegister, type RecordState, recordsOf } from "@attestry/core/register";
import { mailRefusalOf, type PublicMail, type PublicMailMessage } from "@attestry/notary/internal/notices";
import type { Logger } from "pino";
import { isRecordParty } from "../records/audience/viewer-grants.ts";
import type { NewsItem, Subscription } from "../store/register-store.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { followsAny } from "../store/state/subscriptions.ts";
import { alertMailTexts, describeNews } from "./alert-mail-texts.ts";
import { type Alert, findAlert, findDocumentAlert } from "./find-alert.ts";
import { decryptMailbox, type Mailbox } from "./mailbox.ts";

/**
 * Both methods resolve to an HTTP status, like a webhook's delivery: 204 if the mail was sent or none is needed, 429 while
 * the mail server's limit is reached, 404 if the address takes no mail, and 0 if sending has failed.
 */
export interface MailDelivery {
  sendEvent(
    subscription: Subscription,
    application: RegisterApplication,
    item: NewsItem,
    signal: AbortSignal,
  ): Promise<number>;
  /** For an event of a recorder's instrument. @param titles the followed ones that it may affect */
  sendDocument(
    subscription: Subscription,
    titles: readonly RecordState[],
    item: NewsItem,
    signal: AbortSignal,
  ): Promise<number>;
}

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
    { register, application, record }: Pick<NewsItem, "register" | "application" | "record">,
    { kind, canOpenApplication, document, news }: Alert,
  ): PublicMailMessage {
    const texts = alertMailTexts[language];
    const { subject, text } = texts.alerts[kind];
    const pageUrl = (path: string, fragment?: string): string =>
      pageUrlOf(context, baseUrl(), register, language, path, fragment);

    // Mail is not confidential, so it describes a change only if the register is public.
    const isPublic = isPublicRegister(context.ruleBook.current(register).rules);
    const details = isPublic && news ? describeNews(news, { language, timeZone: context.timeZone }) : [];

    const registerPath = encodeURIComponent(register);
    const linkParagraphs =
      document !== undefined
        ? [
            ...(document.party === undefined ? [] : [document.party]),
            `${document.kind ?? texts.document} ${record}:`,
            pageUrl(`${registerPath}/records/${encodeURIComponent(record)}`),
          ]
        : [
            texts.applicationHeading(application, isPublic ? record : undefined),
            pageUrl(canOpenApplication ? `${registerPath}/applications/${application}` : "mine"),
          ];
    const unsubscribeUrl = pageUrl("alerts", `#stop=${token}`);
    return {
      to: address,
      language,
      subject,
      paragraphs: [text, ...details, ...linkParagraphs, texts.unsubscribePrompt, unsubscribeUrl],
      unsubscribeUrl,
    };
  }

  async function send(
    subscription: Subscription,
    item: NewsItem,
    signal: AbortSignal,
    findAlertFor: (mailbox: Mailbox) => Promise<Alert | undefined>,
  ): Promise<number> {
    const mailbox = await decryptMailbox(await context.loadSecrets(), subscription.id, subscription.url);
    if (mailbox === undefined) {
      context.issuer.notaryState.log.mismatches.report({ part: "registers", kind: "subscription" });
      return 0;
    }
    const alert = await findAlertFor(mailbox);
    if (alert === undefined) return 204;
    if (mail === undefined || signal.aborted) return 0;
    const stopped = Promise.withResolvers<number>();
    // Listens on a derived signal, since many deliveries would exceed the shared signal's limit of listeners.
    using _ = addAbortListener(AbortSignal.any([signal]), () => stopped.resolve(0));
    const sending = mail.send(composeMail(mailbox, item, alert)).then(
      () => 204,
      (error: unknown) => {
        if (hasCode("PUSHBACK")(error)) return 429;
        logger.error({ err: error, follow: subscription.id }, "an alert could not be mailed");
        return mailRefusalOf(error) === "address" ? 404 : 0;
      },
    );
    return await Promise.race([sending, stopped.promise]);
  }

  return {
    sendEvent: (subscription, application, item, signal) =>
      send(subscription, item, signal, async (mailbox) => {
        if (item.state === "registered") await followNewRights(subscription, mailbox, application);
        return findAlert(context, mailbox, application, item);
      }),
    sendDocument: (subscription, titles, item, signal) =>
      send(subscription, item, signal, (mailbox) => findDocumentAlert(context, mailbox, titles, item)),
  };
}
