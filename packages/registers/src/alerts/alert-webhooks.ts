/**
 * Webhooks that notify the followers of a record or register about applications. Messages are signed according to
 * Standard Webhooks 1.0, retried for three days, and delivered in order to each follower. Most fraud can be stopped
 * while the application is still pending.
 */

import { randomBytes, timingSafeEqual } from "node:crypto";
import { AttestryError, encodeBase64Url, encodeUtf8 } from "@attestry/core";
import type { NewFollow, RegisterNews } from "@attestry/core/client";
import { runEvery } from "@attestry/core/internal/every";
import { startOutbox } from "@attestry/core/internal/outbox";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { TaskGate, TaskNeeds } from "@attestry/notary/internal/notary";
import {
  encodeWebhookSecret,
  maxRetryDelaySeconds,
  type PostResponse,
  type PrivateNetworks,
  postWebhook,
  retryDelaySecondsAfter,
} from "@attestry/platform/internal/http";
import { countRows, selectRows } from "@attestry/platform/internal/sql";
import type { Logger } from "pino";
import type { Viewer } from "../model/viewer.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import { isRecordParty } from "../records/audience/viewer-grants.ts";
import type { Delivery, NewsItem, RegisterStore, Subscription } from "../store/register-store.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import { alertCheckWindowSeconds, followTargetsOf, newsOf, sentAlertSealContentOf } from "../store/state/due-alerts.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { requireRecord } from "../store/state/register-context.ts";
import { followsAny, wholeRegisterTarget } from "../store/state/subscriptions.ts";
import {
  claimDelivery,
  delayDelivery,
  deleteSentDeliveries,
  endDelivery,
  findNextDueTime,
  listDueDeliveries,
  readNews,
} from "../store/tables/news-queries.ts";
import { landFollowersOf } from "../store/tables/stored-types.ts";
import { showDocumentNews } from "../views/document-news.ts";
import { checkSeesAllNews } from "../views/list-queries.ts";
import { createRegisterView } from "../views/register-view.ts";
import type { MailAlerts } from "./mail-alerts.ts";
import { isMailbox } from "./mailbox.ts";
import { createQueueCheck, firstCheckDelaySeconds } from "./queue-check.ts";
import { checkWebhookLimits, type SubscriptionRequest } from "./subscription-limits.ts";

export interface WebhookAlerts {
  /**
   * Subscribes a URL. It must echo a challenge first, so that nobody can subscribe a third party.
   * @param record omitted: the whole register
   * @param clientIp the client's IP address
   * @throws NOT_FOUND, POLICY_FORBIDDEN for an address that is not public, UNAVAILABLE_SERVER, and the errors of
   *   `checkWebhookLimits`
   */
  follow(register: string, url: string, record?: string, viewer?: Viewer, clientIp?: string): Promise<NewFollow>;
  /** @throws NOT_FOUND when no subscription has that id and secret */
  unfollow(id: string, secret: string): Promise<void>;
  /** Signals that there may be new events to deliver. */
  wake(): void;
  /** Signals that an application has changed, so that the queue is checked for its alerts. */
  markAsChanged(register: string, number: number): void;
  close(): Promise<void>;
}

export interface WebhookAlertsDeps {
  readonly context: RegisterContext;
  /** The queue of alerts. */
  readonly store: RegisterStore;
  /** Private networks that webhooks may also be sent to. */
  readonly allowedNetworks: PrivateNetworks;
  /** The notary's public address. */
  readonly baseUrl: () => string;
  /** Delivers the alerts of the same queue that go by mail. */
  readonly mailAlerts: Pick<MailAlerts, "deliver">;
  /** The numbers of the titles in a land register that an instrument's step may affect. */
  findAffectedTitles(context: ReadContext, application: RegisterApplication, register: string): Promise<string[]>;
  readonly gate: TaskGate;
  readonly logger: Logger;
}

/** Alerts go to the public. A closed copy may not know that their records were sealed, or their subscriptions ended. */
export const alertNeeds: TaskNeeds = { openOffice: true, outsideAccess: true };

/** A subscription is ended once an alert has failed this many times and is `retryPeriodSeconds` old. */
const minAttempts = 10;
const retryPeriodSeconds = 3 * secondsPerDay;
/** Seconds for which a delivery is reserved for one attempt. After that it is due again. */
const reservationSeconds = 30;

type RegisterSubscription = Subscription & { readonly register: string };
type ReservedDelivery = Delivery & { readonly reservedUntil: number };
const mailLimitDelaySeconds = 60;
/** The most concurrent deliveries. An unanswered one occupies its slot until the timeout. */
const concurrency = 256;

function isDue(subscription: RegisterSubscription, application: RegisterApplication, { state }: NewsItem): boolean {
  if (subscription.register === application.register) return followsAny(subscription, followTargetsOf(application));
  return landFollowersOf(application, state).some(({ id }) => id === subscription.id);
}

export function createWebhookAlerts({
  context,
  store,
  allowedNetworks,
  baseUrl,
  mailAlerts,
  findAffectedTitles,
  gate,
  logger,
}: WebhookAlertsDeps): WebhookAlerts {
  const { reader, issuer, now } = context;
  const abortController = new AbortController();
  const queueCheck = createQueueCheck(context, store, abortController.signal);
  let lastCleanupAt = now();
  let hasLoadedNames = false;

  async function checkLimits(readContext: ReadContext, register: string, target: string, request: SubscriptionRequest) {
    const urls = (await readContext.reader.listSubscriptions(register, target)).map(({ url }) => url);
    const countAll = (): Promise<number> => countRows(store, "follows");
    await checkWebhookLimits({ urls, countAll }, context.strangerQuota.limits, request);
  }

  /**
   * Finds a subscription in any register; undefined if it has ended.
   * @throws UNAVAILABLE_MISMATCH
   */
  async function findSubscription(id: string): Promise<RegisterSubscription | undefined> {
    for (const register of context.ruleBook.registers) {
      const subscription = await reader.readSubscription(register, id);
      if (subscription !== undefined) return { ...subscription, register };
    }
    return undefined;
  }

  async function secretOf(id: string): Promise<Uint8Array> {
    return (await context.loadSecrets()).webhookSecretOf(id);
  }

  async function postMessage(url: string, subscriptionId: string, id: string, content: object): Promise<PostResponse> {
    return postWebhook(
      { url, secret: await secretOf(subscriptionId), allowedNetworks },
      { id, time: now(), content },
      abortController.signal,
    );
  }

  /** Posts the event to the webhook. Returns the response's HTTP status, or 0 if there is no response. */
  async function notify({ id, url }: Subscription, news: RegisterNews | undefined): Promise<number> {
    if (news === undefined) return 204;
    // After a restore, the ids of lost events are given out again, but the numbers of applications are not.
    const messageId = [id, news.document?.register ?? [], news.application, news.type].flat().join(".");
    try {
      return (await postMessage(url, id, messageId, news)).status;
    } catch (error) {
      if (!abortController.signal.aborted)
        logger.info({ err: error, follow: id }, "a register webhook could not be delivered");
      return 0;
    }
  }

  async function sendOwnEvent(
    subscription: Subscription,
    application: RegisterApplication,
    item: NewsItem,
  ): Promise<number> {
    if (isMailbox(subscription.url))
      return mailAlerts.deliver.sendEvent(subscription, application, item, abortController.signal);
    // Subscribers get the public view: they are anonymous, and the register may have stopped being public since.
    return notify(
      subscription,
      await createRegisterView(context, item.register, anonymousViewer).showNews(item, baseUrl()),
    );
  }

  /** For an event of a recorder's instrument, to a follower of land. */
  async function sendDocumentEvent(
    subscription: RegisterSubscription,
    application: RegisterApplication,
    item: NewsItem,
  ): Promise<number> {
    // An incomplete index may lack the instrument, so the alert is tried again later.
    if (!(await context.searchIndex.catchUp())) return 0;
    const numbers = (await findAffectedTitles(context, application, subscription.register)).filter((number) =>
      followsAny(subscription, [number]),
    );
    const titles = await reader.readRecords(subscription.register, numbers);
    if (isMailbox(subscription.url))
      return mailAlerts.deliver.sendDocument(subscription, titles, item, abortController.signal);
    return notify(subscription, await showDocumentNews(context, titles, item, baseUrl()));
  }

  /** If the subscription or the application is damaged, the alert stays queued until after the repair. */
  async function deliver({ reservedUntil, ...delivery }: ReservedDelivery): Promise<void> {
    const [subscription, row] = await Promise.all([findSubscription(delivery.follow), readNews(store, delivery.news)]);
    if (subscription === undefined) return endWithoutSubscription(delivery);

    const register = context.ruleBook.registers.find((name) => name === row?.register) ?? subscription.register;
    const application = row && (await reader.readApplication(register, row.application));
    const item = row && newsOf(row, application);
    if (application === undefined || item === undefined || !isDue(subscription, application, item)) {
      issuer.notaryState.log.mismatches.report({ part: "registers", kind: "subscription" });
      return endDelivery(store, delivery, now());
    }

    if (now() >= reservedUntil) return; // this notary was frozen, and another may have made the delivery
    const send = item.register === subscription.register ? sendOwnEvent : sendDocumentEvent;
    const status = await send(subscription, application, item);
    if (status !== 0 || !abortController.signal.aborted) await settle(delivery, subscription, item, status);
  }

  /** A subscription with sealed rows has yet to enter the log, so its alert stays queued. */
  async function endWithoutSubscription(delivery: Delivery): Promise<void> {
    const rows = await selectRows(store, "followed", { follow: delivery.follow });
    if (!rows.some(({ seal }) => seal)) await endDelivery(store, delivery, now());
  }

  /** After an attempt, ends the delivery, ends its subscription, or tries again later. */
  async function settle(
    delivery: Delivery,
    subscription: RegisterSubscription,
    item: NewsItem,
    status: number,
  ): Promise<void> {
    const { follow: subscriptionId, attempts } = delivery;
    const isMail = isMailbox(subscription.url);
    const time = now();
    // A wave of alerts goes out at the mail server's pace. Growing delays would stretch it over days.
    if (isMail && status === 429) return delayDelivery(store, delivery, time + mailLimitDelaySeconds);
    const isTooOld = attempts >= minAttempts && item.time < time - retryPeriodSeconds;
    const isGivenUp = isTooOld || (isMail && status === 404);
    // Giving up on a mail does not end the subscription, since the fault may be with the notary's own mail server.
    if ((status >= 200 && status < 300) || (isMail && isGivenUp))
      await endDelivery(store, delivery, time, await issuer.seal(sentAlertSealContentOf(subscriptionId, item, time)));
    else if (status === 410 || isGivenUp)
      await context.transact((tx) => tx.endSubscription(subscription.register, subscriptionId));
    else await delayDelivery(store, delivery, time + retryDelaySecondsAfter(attempts));
  }

  /** Reserves each due delivery, so that no other notary makes it. One that is due after the longest pause was edited. */
  async function* claimDueDeliveries(maxCount: number): AsyncGenerator<ReservedDelivery> {
    if (!(await gate.confirmMayRun(alertNeeds))) return;
    void maintenanceTask.run();
    const deliveries = await listDueDeliveries(store, now(), maxCount, maxRetryDelaySeconds + reservationSeconds);
    const reservedUntil = now() + reservationSeconds;
    // Concurrent claims share one transaction, and the deliveries that follow them share their reads and writes.
    const isClaimed = await Promise.all(deliveries.map((one) => claimDelivery(store, one, reservedUntil)));
    yield* deliveries.flatMap((delivery, position) => (isClaimed[position] ? { ...delivery, reservedUntil } : []));
  }

  async function msUntilDue(): Promise<number> {
    const nextDueTime = await findNextDueTime(store).catch(() => now() + 60); // harmless: tried again; the database is unreachable
    return 1000 * Math.min(firstCheckDelaySeconds, Math.max(1, (nextDueTime ?? Number.POSITIVE_INFINITY) - now()));
  }

  function delayAfterError(err: unknown): number {
    logger.error({ err }, "register webhooks could not be sent");
    return 0; // the delivery stays reserved
  }

  /** In a large county, reading all followed names takes up to a minute. */
  async function loadFollowedNames(): Promise<void> {
    if (hasLoadedNames) return;
    hasLoadedNames = true; // after a failure, the first recording reads them
    for (const register of context.ruleBook.registers)
      await context.followedNames.load(context, register, abortController.signal);
  }

  async function maintainQueue(): Promise<void> {
    await queueCheck.run();
    await loadFollowedNames();
    if (now() < lastCleanupAt + maxRetryDelaySeconds) return;
    lastCleanupAt = now();
    await deleteSentDeliveries(store, lastCleanupAt - 2 * alertCheckWindowSeconds);
  }

  const maintenanceTask = runEvery("checking the queue of alerts", firstCheckDelaySeconds * 1000, maintainQueue, {
    logger,
  });
  const sender = startOutbox({ takeDueItems: claimDueDeliveries, nextDueInMs: msUntilDue }, deliver, {
    name: "sending alerts",
    concurrency,
    backoffMs: delayAfterError,
    logger,
  });
  return {
    async follow(register, url, record, viewer = anonymousViewer, clientIp) {
      checkSeesAllNews(createRegisterView(context, register, anonymousViewer));
      const followedRecords = record === undefined ? [] : [await requireRecord(context, register, record)];
      if (!URL.canParse(url)) throw new AttestryError("MALFORMED_REQUEST", "That is not an address like https://….");
      const target = record ?? wholeRegisterTarget;
      const subscription = { url, isEntitled: isRecordParty(viewer, followedRecords) || viewer.roles.length > 0 };
      await checkLimits(context, register, target, subscription);
      await context.searchIndex.catchUp(); // a recording finds the title there, and does not wait for the index
      const id = encodeBase64Url(randomBytes(16));
      const challenge = encodeBase64Url(randomBytes(16));
      const { status, text } = await postMessage(url, id, id, {
        type: "confirm",
        register,
        ...(record && { record }),
        challenge,
      });
      if (status < 200 || status > 299 || !text.includes(challenge)) {
        const host = new URL(url).host;
        const message = `${host} did not answer with the challenge, so it was not subscribed.`;
        throw new AttestryError("POLICY_FORBIDDEN", message);
      }
      await context.transact(async (tx) => {
        // Other subscriptions may have been added during the challenge.
        await checkLimits(tx, register, target, subscription);
        if (!subscription.isEntitled && !tx.strangerQuota.admitSubscription(register, clientIp)) {
          const message = "Too many subscriptions were made today. Try again in an hour, or use the feed.";
          throw new AttestryError("POLICY_TOO_LARGE", message);
        }
        await tx.addSubscriptions(register, [{ follow: { id, url, time: now() }, records: [target] }]);
      });
      return { id, secret: encodeWebhookSecret(await secretOf(id)) };
    },
    async unfollow(id, secret) {
      const expectedSecret = encodeUtf8(encodeWebhookSecret(await secretOf(id)));
      const isSecretValid =
        encodeUtf8(secret).length === expectedSecret.length && timingSafeEqual(encodeUtf8(secret), expectedSecret);
      const subscription = isSecretValid ? await findSubscription(id) : undefined;
      if (subscription === undefined) throw new AttestryError("NOT_FOUND", "No subscription has that id and secret.");
      await context.transact((tx) => tx.endSubscription(subscription.register, id));
    },
    markAsChanged: queueCheck.markAsChanged,
    wake: () => sender.wake(100),
    async close() {
      abortController.abort();
      await Promise.all([sender.close(), maintenanceTask.stop()]);
    },
  };
}
