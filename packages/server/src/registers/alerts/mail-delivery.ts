/** Turns an application's event into a mail that contains only what the subscriber may see. */
import { addAbortListener } from "node:events";
import { isPublicRegister, recordsOf } from "@attestry/core/register";
import type { Logger } from "pino";
import type { Letter } from "../../notices/channels.ts";
import type { PublicMail } from "../../notices/notices.ts";
import { signersOf } from "../applications/approvals.ts";
import { canApprove } from "../applications/describe.ts";
import { isRecordParty } from "../audience/grants.ts";
import { anybody, withParties } from "../audience/viewer.ts";
import type { Application } from "../state/application.ts";
import type { ReadContext, RegisterContext } from "../state/context.ts";
import { followsAny } from "../state/subscriptions.ts";
import { partyTarget, partyTargetsOf } from "../store/subscriptions.ts";
import type { NewsItem, Subscription } from "../store.ts";
import { viewFor } from "../view/view.ts";
import { letterWords, type Occasion } from "./letters.ts";
import { type Mailbox, openMailbox } from "./mailbox.ts";

/**
 * Resolves to an HTTP status, like a webhook's delivery: 204 if the mail was sent or none is needed, and 0 if sending
 * must be tried again.
 */
export type MailDelivery = (
  to: Subscription,
  application: Application,
  item: NewsItem,
  signal: AbortSignal,
) => Promise<number>;

interface DeliveryParts {
  readonly context: RegisterContext;
  readonly mail: PublicMail | undefined;
  readonly base: () => string;
  readonly logger: Logger;
}

/** The URL of a page below `/registers/`, on the web origin where the register's passkeys work. */
export function pageOf(
  { rules }: ReadContext,
  base: string,
  register: string,
  language: string,
  path: string,
  fragment = "",
): string {
  return `${rules.current(register).rules.page ?? base}/registers/${path}?lang=${language}${fragment}`;
}

export function createMailDelivery({ context, mail, base, logger }: DeliveryParts): MailDelivery {
  /** Which kind of mail to send. Undefined if the event does not concern the subscriber, or is hidden from them. */
  async function findOccasion(
    mailbox: Mailbox,
    application: Application,
    item: NewsItem,
  ): Promise<Occasion | undefined> {
    const { register, step, approvals } = application;
    const { parties } = mailbox;
    const view = viewFor(context, register, withParties(anybody, parties));
    const news = await view.news(item, "");
    if (news === undefined || mailbox.record !== undefined) return news?.type;
    if (news.type === "lodged") {
      const { missing = [] } = (await view.applicationSummary(application)) ?? {};
      const signers = signersOf(approvals);
      if (parties.includes(step.applicant) && signers.includes(step.applicant)) return undefined;
      if (parties.some((party) => !signers.includes(party) && canApprove(party, missing, view.rules)))
        return "approval";
    }
    // Other events go only to the people whom the step names, or who now have a right in its records. So officials get
    // only requests for approval, and a former owner gets no more mail about the title.
    const isNamed = parties.some((party) => partyTargetsOf(step).includes(partyTarget(party)));
    const records = isNamed ? [] : await context.reader.readRecords(register, recordsOf(step));
    return isNamed || isRecordParty(mailbox, records) ? news.type : undefined;
  }

  /** Extends the subscription to the records in which the step gave the subscriber a right, as to a buyer. */
  async function followNewRights(to: Subscription, mailbox: Mailbox, { register, step }: Application): Promise<void> {
    const records = (await context.reader.readRecords(register, recordsOf(step)))
      .filter((record) => isRecordParty(mailbox, [record]) && !followsAny(to, [record.number]))
      .map(({ number }) => number);
    if (records.length === 0) return;
    await context.transact(async (tx) => {
      const follow = await tx.reader.readSubscription(register, to.id);
      if (follow !== undefined) await tx.addFollowing(register, [{ follow, records }]);
    });
  }

  function write(
    { address, language, token }: Mailbox,
    { register, number, record }: Application,
    occasion: Occasion,
  ): Letter {
    const words = letterWords[language];
    const { subject, text } = words.alerts[occasion];
    const page = (path: string, fragment?: string): string =>
      pageOf(context, base(), register, language, path, fragment);
    const about = words.about(number, isPublicRegister(context.rules.current(register).rules) ? record : undefined);
    const [link, stop] = [
      page(`${encodeURIComponent(register)}/applications/${number}`),
      page("alerts", `#stop=${token}`),
    ];
    return { to: address, subject, paragraphs: [text, about, link, words.stop, stop], stop };
  }

  return async (to, application, item, signal) => {
    const mailbox = await openMailbox(await context.secrets(), to.id, to.url);
    if (mailbox === undefined) {
      context.issuer.state.log.mismatches.report("registers", "a subscription to alerts");
      return 0;
    }
    if (item.state === "registered") await followNewRights(to, mailbox, application);
    const occasion = await findOccasion(mailbox, application, item);
    if (occasion === undefined) return 204;
    if (mail === undefined || signal.aborted) return 0;
    const stopped = Promise.withResolvers<number>();
    // Listens on a derived signal, since many deliveries would exceed the shared signal's limit of listeners.
    using _ = addAbortListener(AbortSignal.any([signal]), () => stopped.resolve(0));
    const sending = mail.send(write(mailbox, application, occasion)).then(
      () => 204,
      (error: unknown) => {
        logger.error({ err: error, follow: to.id }, "an alert could not be mailed");
        return 0;
      },
    );
    return await Promise.race([sending, stopped.promise]);
  };
}
