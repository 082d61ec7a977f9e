/**
 * Webhooks that notify the followers of a record or register about applications. Messages are signed according to
 * Standard Webhooks 1.0, retried for three days, and delivered in order to each follower. Most fraud can be stopped
 * while the application is still pending.
 */

import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import { AttestryError, encodeBase64, encodeBase64Url, encodeUtf8 } from "@attestry/core";
import type { NewFollow } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import { partiesOf, recordsOf } from "@attestry/core/register";
import type { Logger } from "pino";
import { anybody, type Viewer } from "../audience/viewer.ts";
import { noRecord, type ReadContext } from "../state/context.ts";
import { followsAny, readSubscription, subscriptionContent } from "../state/subscriptions.ts";
import type { Delivery, RegisterStore } from "../store.ts";
import { checkSeesAllNews } from "../view/queries.ts";
import { viewFor } from "../view/view.ts";
import { type OwnNetworks, type Posted, postToStranger } from "./public-address.ts";
import { checkRoom, isSameAddress, type Subscription } from "./room.ts";

export interface Alerts {
  /**
   * Subscribes a URL. It must echo a challenge first, so that nobody can subscribe a third party.
   * @param record omitted: the whole register
   * @throws NOT_FOUND, POLICY_FORBIDDEN for an address that is not public, UNAVAILABLE_SERVER; as `checkRoom`
   */
  follow(register: string, url: string, record?: string, viewer?: Viewer): Promise<NewFollow>;
  /** @throws NOT_FOUND when no subscription has that id and secret */
  unfollow(id: string, secret: string): Promise<void>;
  /** Signals that there may be new events to deliver. */
  wake(): void;
  close(): Promise<void>;
}

export interface AlertsContext {
  readonly context: ReadContext;
  /** Subscriptions and deliveries, which are no part of a register's state. */
  readonly store: RegisterStore;
  /** Private networks that webhooks may also be sent to. */
  readonly own: OwnNetworks;
  /** The notary's public address. */
  readonly base: () => string;
  readonly logger: Logger;
}

/** Seconds between attempts; delivery stops after the last one. */
const pauses = [10, 60, 300, 1800, 3600, 3600 * 4, 3600 * 8, 3600 * 16, 3600 * 24, 3600 * 24];
const timeout = 10_000;
/** Timeout of one delivery, in seconds. */
const longestTry = 30;
/** Concurrent deliveries. An unanswered one occupies its slot until the timeout. */
const atOnce = 256;

export function createAlerts({ context, store, own, base, logger }: AlertsContext): Alerts {
  const { reader, issuer, now } = context;
  const stopping = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  let planned = Number.POSITIVE_INFINITY; // when the timer fires
  const working = createLock();
  const adding = createLock();
  const underway = new Set<Promise<void>>();

  const mismatch = (): AttestryError => issuer.state.log.mismatches.report("registers", "a subscription to alerts");

  /**
   * Checks the limits on subscriptions. Rows with the same address are verified first, so that a forged row cannot make
   * somebody believe that their address is subscribed already.
   */
  async function checkRoomFor(wanted: Subscription): Promise<void> {
    const { register, record = "", url } = wanted;
    const followers = await store.listFollowers(register, record);
    for (const { id } of followers.filter((one) => isSameAddress(one.url, url))) {
      const found = await readSubscription(store, issuer.state, id);
      if (found !== undefined && !followsAny(found, register, [record])) throw mismatch();
    }
    const listFollowers = async (): Promise<string[]> => followers.map((one) => one.url);
    await checkRoom({ listFollowers, countFollows: store.countFollows }, context.allowance.limits, wanted);
  }

  async function secretOf(id: string): Promise<Uint8Array> {
    return (await context.secrets()).followSecret(id);
  }

  async function post(url: string, follow: string, id: string, content: object): Promise<Posted> {
    const body = JSON.stringify(content);
    const time = String(now());
    const signed = createHmac("sha256", await secretOf(follow))
      .update(`${id}.${time}.${body}`)
      .digest("base64");
    const headers = {
      "content-type": "application/json",
      "user-agent": "Attestry",
      "webhook-id": id,
      "webhook-timestamp": time,
      "webhook-signature": `v1,${signed}`,
    };
    const signal = AbortSignal.any([stopping.signal, AbortSignal.timeout(timeout)]);
    return postToStranger(url, { headers, body, own, signal });
  }

  async function deliver(delivery: Delivery): Promise<void> {
    const { id, follow, news, attempts } = delivery;
    const [to, item] = await Promise.all([readSubscription(store, issuer.state, follow), store.readNews(news)]);
    if (to === undefined || item === undefined) return store.delivered(delivery, now());
    // Subscribers get the public view: they are anonymous, and the register may have stopped being public since.
    const shown = await viewFor(context, item.register, anybody).news(item, base());
    if (shown === undefined) return store.delivered(delivery, now());
    const { step } = (await reader.readApplication(item.register, item.application)) ?? {};
    // The delivery stays queued, so that the true subscriber gets it after a repair.
    if (!followsAny(to, item.register, ["", ...(step ? recordsOf(step) : [])])) return void mismatch();
    let status = 0;
    try {
      ({ status } = await post(to.url, follow, `${follow}.${news}`, shown));
    } catch (error) {
      if (stopping.signal.aborted) return;
      logger.info({ err: error, follow }, "a register webhook could not be delivered");
    }
    // If the subscription was removed meanwhile, this delivery's id may now belong to another delivery.
    if ((await store.readFollow(follow)) === undefined) return;
    const pause = pauses[attempts];
    if (status >= 200 && status < 300) await store.delivered(delivery, now());
    else if (status === 410 || pause === undefined)
      await store.removeFollow(follow); // 410 Gone: the subscriber wants no more messages
    else await store.delay(id, now() + pause);
  }

  function logFailure(error: unknown): void {
    logger.error({ err: error }, "register webhooks could not be sent");
  }

  /** Fills the free slots without waiting for responses. */
  async function sendDue(): Promise<void> {
    if (stopping.signal.aborted || underway.size >= atOnce) return;
    for (const delivery of await store.listDue(now(), atOnce - underway.size)) {
      if (!(await store.take(delivery, now() + longestTry))) continue;
      const sending: Promise<void> = deliver(delivery)
        .catch(logFailure)
        .then(() => {
          underway.delete(sending);
          plan(0);
        });
      underway.add(sending);
    }
  }

  /** Sends the messages that are due, and schedules the next run. */
  function run(): void {
    void working.run(async () => {
      planned = Number.POSITIVE_INFINITY;
      await sendDue().catch(logFailure);
      await planNext();
    });
  }

  async function planNext(): Promise<void> {
    if (stopping.signal.aborted) return;
    const next = await store.nextDue().catch(() => now() + 60); // the database is unreachable
    if (next !== undefined && !stopping.signal.aborted) plan(Math.min(3600, Math.max(1, next - now())) * 1000);
  }

  function plan(milliseconds: number): void {
    const end = performance.now() + milliseconds;
    if (end >= planned) return;
    planned = end;
    clearTimeout(timer);
    timer = setTimeout(run, milliseconds).unref();
  }

  return {
    async follow(register, url, record, viewer = anybody) {
      checkSeesAllNews(viewFor(context, register, anybody));
      const found = record === undefined ? undefined : await reader.readRecord(register, record);
      if (record !== undefined && found === undefined) throw noRecord(register, record);
      const isHolder = found !== undefined && viewer.parties.some((party) => partiesOf(found).has(party));
      if (!URL.canParse(url)) throw new AttestryError("MALFORMED_REQUEST", "That is not an address like https://….");
      const subscription = { register, record, url, isEntitled: isHolder || viewer.roles.length > 0 };
      await checkRoomFor(subscription);
      const id = encodeBase64Url(randomBytes(16));
      const challenge = encodeBase64Url(randomBytes(16));
      const { status, text } = await post(url, id, id, {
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
      await adding.run(async () => {
        // Other subscriptions may have been added during the challenge.
        await checkRoomFor(subscription);
        const follow = { id, url, time: now() };
        const seal = await issuer.seal(subscriptionContent(follow, { register, record: record ?? "" }));
        await store.durably(() => store.addFollow(follow, register, record, seal));
      });
      return { id, secret: `whsec_${encodeBase64(await secretOf(id))}` };
    },
    async unfollow(id, secret) {
      const own = encodeUtf8(`whsec_${encodeBase64(await secretOf(id))}`);
      const isOwn = encodeUtf8(secret).length === own.length && timingSafeEqual(encodeUtf8(secret), own);
      if (!isOwn || (await store.readFollow(id)) === undefined)
        throw new AttestryError("NOT_FOUND", "No subscription has that id and secret.");
      await store.durably(() => store.removeFollow(id));
    },
    wake() {
      if (!stopping.signal.aborted) plan(100);
    },
    async close() {
      clearTimeout(timer);
      stopping.abort();
      await working.idle();
      await Promise.all(underway);
    },
  };
}
