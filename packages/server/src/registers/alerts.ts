/**
 * Telling those who follow a record or a register what is applied for, at addresses of theirs: signed as Standard Webhooks 1.0 has it, tried
 * again for three days, and one after the other for each of them. Most frauds can be stopped while they are only lodged.
 */
import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import { AttestryError, encodeBase64, encodeBase64Url, encodeUtf8 } from "@attestry/core";
import type { NewFollow, RegisterNews } from "@attestry/core/client";
import { parseStep } from "@attestry/core/register";
import type { Logger } from "pino";
import { isoTime } from "../iso-time.ts";
import { noRecord, type RegisterContext } from "./context.ts";
import { isPublicStep } from "./discretion.ts";
import type { Delivery, NewsItem } from "./news-store.ts";
import { type OwnNetworks, type Posted, postToStranger } from "./public-address.ts";

export interface Alerts {
  /**
   * Somebody wants to be told. Their address has to answer with the word that it is sent, so that nobody has others bothered.
   * @param record left out, the whole register
   * @throws NOT_FOUND, POLICY_FORBIDDEN for an address that is not public, POLICY_TOO_LARGE, UNAVAILABLE_SERVER
   */
  follow(register: string, url: string, record?: string): Promise<NewFollow>;
  /** @throws NOT_FOUND when nobody follows with that id and secret */
  unfollow(id: string, secret: string): Promise<void>;
  /** Something may have happened. */
  wake(): void;
  close(): Promise<void>;
}

export interface AlertsContext {
  readonly context: RegisterContext;
  /** Private networks that may be told, too. */
  readonly own: OwnNetworks;
  /** Where people reach the notary. */
  readonly base: () => string;
  readonly logger: Logger;
}

/** Seconds from one attempt to the next; after the last one nobody is told any more. */
const pauses = [10, 60, 300, 1800, 3600, 3600 * 4, 3600 * 8, 3600 * 16, 3600 * 24, 3600 * 24];
const timeout = 10_000;
/** Seconds in which somebody is told, or not. */
const longestTry = 30;
/** Messages under way. One that gets no answer takes its slot until the timeout. */
const atOnce = 256;
const mostFollows = 100_000;

export function createAlerts({ context, own, base, logger }: AlertsContext): Alerts {
  const { store, now } = context;
  const stopping = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  let planned = Number.POSITIVE_INFINITY; // when the timer ends
  let working: Promise<void> = Promise.resolve();
  const underway = new Set<Promise<void>>();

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
    const [to, item] = await Promise.all([store.readFollow(follow), store.readNews(news)]);
    if (to === undefined || item === undefined) return store.delivered(id);
    let status = 0;
    try {
      ({ status } = await post(to.url, follow, `${follow}.${news}`, await describeNews(context, item, base())));
    } catch (error) {
      if (stopping.signal.aborted) return;
      logger.info({ err: error, follow }, "somebody who follows a register could not be told");
    }
    if ((await store.readFollow(follow)) === undefined) return; // they are gone, and another message may have this one's id
    const pause = pauses[attempts];
    if (status >= 200 && status < 300) await store.delivered(id);
    else if (status === 410 || pause === undefined)
      await store.removeFollow(follow); // 410: they want to hear nothing more
    else await store.delay(id, now() + pause);
  }

  function logFailure(error: unknown): void {
    logger.error({ err: error }, "those who follow registers could not be told");
  }

  /** Fills the free slots, and waits for no answer. */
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

  /** Sends what is due, and comes back when the next is. */
  function run(): void {
    working = working
      .then(() => {
        planned = Number.POSITIVE_INFINITY;
        return sendDue();
      })
      .catch(logFailure)
      .then(planNext);
  }

  async function planNext(): Promise<void> {
    if (stopping.signal.aborted) return;
    const next = await store.nextDue().catch(() => now() + 60); // the database is away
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
    async follow(register, url, record) {
      checkTold(context, register);
      if (record !== undefined && (await store.readRecord(register, record)) === undefined)
        throw noRecord(register, record);
      if ((await store.countFollows()) >= mostFollows)
        throw new AttestryError("POLICY_TOO_LARGE", "So many follow registers here that no more can be told.");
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
        const message = `${host} did not answer with the challenge that it was sent, so it is not told anything.`;
        throw new AttestryError("POLICY_FORBIDDEN", message);
      }
      await store.durably(() => store.addFollow({ id, url, time: now() }, register, record));
      return { id, secret: `whsec_${encodeBase64(await secretOf(id))}` };
    },
    async unfollow(id, secret) {
      const own = encodeUtf8(`whsec_${encodeBase64(await secretOf(id))}`);
      const isOwn = encodeUtf8(secret).length === own.length && timingSafeEqual(encodeUtf8(secret), own);
      if (!isOwn || (await store.readFollow(id)) === undefined)
        throw new AttestryError("NOT_FOUND", "Nobody follows with that id and secret.");
      await store.durably(() => store.removeFollow(id));
    },
    wake() {
      if (!stopping.signal.aborted) plan(100);
    },
    async close() {
      clearTimeout(timer);
      stopping.abort();
      await working;
      await Promise.all(underway);
    },
  };
}

/**
 * Where the law closes the way from one record to another, news of applications would show it.
 * @throws NOT_FOUND, POLICY_FORBIDDEN when the public is told nothing of the register's applications
 */
export function checkTold({ rules: book }: RegisterContext, register: string): void {
  const { rules } = book.current(register);
  if (Object.keys(rules.steps).every((name) => isPublicStep(rules, name))) return;
  const message = `Applications to the register "${register}" are nobody's business but of those concerned.`;
  throw new AttestryError("POLICY_FORBIDDEN", message);
}

/** What everybody may know of it. */
export async function describeNews({ store }: RegisterContext, item: NewsItem, base: string): Promise<RegisterNews> {
  const { id, register, record, application, state, reason, time } = item;
  const kept = await store.readApplication(register, application);
  const at = `${base}/registers/${encodeURIComponent(register)}`;
  return {
    id,
    type: state === "waiting" ? "lodged" : state,
    register,
    record,
    application,
    step: kept === undefined ? "" : parseStep(kept.step).name,
    ...(reason !== "" && { reason }),
    time: isoTime(time),
    link: `${at}/applications/${application}`,
  };
}
