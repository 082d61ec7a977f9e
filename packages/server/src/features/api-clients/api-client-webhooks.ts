/**
 * A program's webhook: its subscription, and the delivery of its events, at least once and in the log's order. On a
 * shared database the leading notary delivers.
 */
import { AttestryError, encodeHex, isAttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { startOutbox } from "@attestry/core/internal/outbox";
import {
  type AccessRow,
  createAbsentPrincipal,
  generateSecret,
  type Principal,
} from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { createDerivedStore, createSealedStore } from "@attestry/notary/internal/collections";
import type { Notary, TaskNeeds } from "@attestry/notary/internal/notary";
import { leaderDuty } from "@attestry/notary/internal/peers";
import {
  encodeWebhookSecret,
  type PrivateNetworks,
  postWebhook,
  retryDelaySecondsAfter,
} from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { webhookProgressRows, webhookRows } from "./api-client-collections.ts";
import { createEventFeeds, type EventFeed, type EventType, readApiClientEntries } from "./event-feeds.ts";

export interface WebhookJson {
  readonly url: string;
  readonly events: readonly string[];
  readonly secret: string;
  /** The last attempt, if it failed. `status` is 0 if there was no answer. */
  readonly failure?: { readonly at: string; readonly status: number };
}

export interface ApiClientWebhooks {
  /**
   * Subscribes, after the address has answered a test with any status. An earlier subscription keeps its secret, and
   * its undelivered events go to the new address.
   * @throws MALFORMED_REQUEST; POLICY_FORBIDDEN for an address that is not public, or does not answer
   */
  subscribe(principal: Principal, url: string, events: readonly EventType[]): Promise<WebhookJson>;
  /** @throws NOT_FOUND */
  describe(program: string): Promise<WebhookJson>;
  /** @throws NOT_FOUND */
  unsubscribe(principal: Principal): Promise<void>;
  /** Signals that there may be new events. */
  wake(): void;
  close(): Promise<void>;
}

export interface WebhooksDeps {
  readonly notary: Notary;
  readonly access: Pick<AccessControl, "actions" | "sources" | "credentials" | "notaryIssuer" | "principals">;
  readonly allowedNetworks: PrivateNetworks;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

type WebhookRow = AccessRow<"webhooks">;
type WebhookProgress = Omit<AccessRow<"webhook_progress">, "seal">;

/** Events show nothing of a register, so they need not wait for an open office. A token may have been revoked, though. */
const deliveryNeeds: TaskNeeds = { confirmedAccess: true, outsideAccess: true, duty: leaderDuty };
/** The time between polls for anchors, and for what other notaries have registered. */
const pollIntervalMs = 5000;
/** The progress is saved at least after this many events, which is the most that a crash makes come again. */
const eventBatchSize = 64;

export function createApiClientWebhooks({
  notary,
  access,
  allowedNetworks,
  now,
  logger,
}: WebhooksDeps): ApiClientWebhooks {
  const webhookStore = createDerivedStore(webhookRows, access.sources);
  const progressStore = createSealedStore(webhookProgressRows, access.sources);
  const feeds = createEventFeeds(notary, now);
  const abortController = new AbortController();
  /** By webhook: its failures in a row, and when it is tried next. */
  const retries = new Map<string, { readonly failures: number; readonly dueAt: number }>();
  const secretOf = ({ id }: WebhookRow): Uint8Array => access.notaryIssuer.deriveSecret(`webhook ${id}`);

  async function postEvent(hook: WebhookRow, id: string, content: object): Promise<number> {
    const message = { id: `${hook.id}_${id}`, time: now(), content };
    const response = postWebhook(
      { url: hook.url, secret: secretOf(hook), allowedNetworks },
      message,
      abortController.signal,
    );
    return (await response.catch(fallbackIf(hasCode("UNAVAILABLE_SERVER"), { status: 0 }))).status;
  }

  async function readHook(program: string): Promise<WebhookRow> {
    const hook = await webhookStore.read({ program });
    if (hook !== undefined) return hook;
    throw new AttestryError("NOT_FOUND", "This program has no webhook. Subscribe one: POST /v1/webhook.");
  }

  async function readProgress({ id, since }: WebhookRow): Promise<WebhookProgress> {
    const [stored] = await progressStore.find({ id });
    return stored ?? { id, ended: since, anchored: since, failed_at: null, failed_with: null };
  }

  async function saveProgress(progress: WebhookProgress): Promise<void> {
    const isStored = (await progressStore.find({ id: progress.id })).length > 0;
    if (isStored) return progressStore.update(progress);
    await progressStore.remove({ id: progress.id }); // a row whose seal is not valid
    await progressStore.add(progress);
  }

  async function unsubscribe(principal: Principal): Promise<void> {
    const { id, program } = await readHook(principal.name);
    const change = await webhookStore.prepareRemove({ program });
    await access.actions.perform(principal, { action: "webhook-ended", facts: { name: program }, ...change });
    await progressStore.remove({ id });
  }

  /** Sends a feed's next events. Returns the new position, and the status of the attempt that failed. */
  async function sendFeedEvents(
    hook: WebhookRow,
    feed: EventFeed,
    from: number,
  ): Promise<{ nextIndex: number; failedStatus?: number }> {
    const to = feed.endIndex();
    const subscribedTypes = hook.events.split(" ");
    if (to <= from || !feed.types.some((type) => subscribedTypes.includes(type)))
      return { nextIndex: Math.max(from, to) };
    const { indexes, nextIndex } = await readApiClientEntries(notary, hook.program, { from, to });
    for (const index of indexes.slice(0, eventBatchSize)) {
      const entry = await notary.entry(index);
      const event = await feed.eventOf(entry);
      if (event === undefined || !subscribedTypes.includes(event.type)) continue;
      if (!notary.gate.mayRun(deliveryNeeds)) return { nextIndex: index };
      // The index alone would not do: after a restore, other entries take the places of the lost ones.
      const delivery = postEvent(hook, `${feed.name}_${index}_${encodeHex(entry.leafHash.subarray(0, 8))}`, event);
      const status = await delivery.catch(fallbackIf(hasCode("POLICY_FORBIDDEN"), 0));
      if (status < 200 || status > 299) return { nextIndex: index, failedStatus: status };
    }
    return { nextIndex: indexes[eventBatchSize] ?? nextIndex };
  }

  async function deliver(hook: WebhookRow): Promise<void> {
    const failures = retries.get(hook.id)?.failures ?? 0;
    let isFailed = true;
    retries.set(hook.id, { failures, dueAt: Number.POSITIVE_INFINITY });
    try {
      const progress: WebhookProgress = { ...(await readProgress(hook)), failed_at: null, failed_with: null };
      for (const feed of feeds) {
        const { nextIndex, failedStatus } = await sendFeedEvents(hook, feed, progress[feed.name]);
        progress[feed.name] = nextIndex;
        if (failedStatus === undefined) continue;
        if (!abortController.signal.aborted) {
          progress.failed_at = now();
          progress.failed_with = failedStatus;
        }
        break;
      }
      // A notary that was frozen must not put its old progress over that of the new leader.
      const storedHook = await webhookStore.read({ program: hook.program });
      const isCurrent = storedHook?.url === hook.url && notary.gate.mayRun({ duty: leaderDuty });
      if (isCurrent && progress.failed_with === 410) await unsubscribe(createAbsentPrincipal(hook.program, "token"));
      else if (isCurrent) await saveProgress(progress);
      isFailed = isCurrent && progress.failed_at !== null;
    } finally {
      if (isFailed) retries.set(hook.id, { failures: failures + 1, dueAt: now() + retryDelaySecondsAfter(failures) });
      else retries.delete(hook.id);
    }
  }

  async function* takeDueHooks(maxCount: number): AsyncGenerator<WebhookRow> {
    if (!(await notary.gate.confirmMayRun(deliveryNeeds))) return;
    let remaining = maxCount;
    for (const hook of await webhookStore.list()) {
      if (remaining === 0 || (retries.get(hook.id)?.dueAt ?? 0) > now()) continue;
      const progress = await readProgress(hook);
      if (!feeds.some((feed) => feed.endIndex() > progress[feed.name]) || !(await hasAccess(hook))) continue;
      remaining -= 1;
      yield hook;
    }
  }

  /** Events wait while a program has no token: its access may have been ended because it was misused. */
  async function hasAccess({ program }: WebhookRow): Promise<boolean> {
    const tokens = await access.credentials.findLookAlikes(program);
    for (const { kind, id, name, roles, expiresAt = Number.POSITIVE_INFINITY } of tokens) {
      if (name !== program || !roles.includes("issuer") || expiresAt <= now()) continue;
      const mayIssue = access.principals
        .checkMayAct({ kind, id })
        .then(async () => (await access.credentials.readRights(id)).roles.includes("issuer"));
      if (await mayIssue.catch(fallbackIf(isAttestryError, false))) return true;
    }
    return false;
  }

  function delayAfterError(err: unknown): number {
    logger.error({ err }, "a program's events could not be sent");
    return 0; // the webhook itself is due later
  }

  async function describe(program: string): Promise<WebhookJson> {
    const hook = await readHook(program);
    const { failed_at, failed_with } = await readProgress(hook);
    const failure = failed_at !== null && { failure: { at: toIsoTime(failed_at), status: failed_with ?? 0 } };
    return { url: hook.url, events: hook.events.split(" "), secret: encodeWebhookSecret(secretOf(hook)), ...failure };
  }

  const options = { name: "sending programs' events", concurrency: 16, backoffMs: delayAfterError, logger };
  const sender = startOutbox({ takeDueItems: takeDueHooks, nextDueInMs: () => pollIntervalMs }, deliver, options);
  return {
    async subscribe(principal, url, events) {
      const { protocol, host } = URL.parse(url) ?? {};
      if (host === undefined || (protocol !== "https:" && protocol !== "http:"))
        throw new AttestryError("MALFORMED_REQUEST", '"url" takes an address like https://permits.example.gov/events.');
      const { id = generateSecret().slice(0, 16), since = notary.status.head.size } =
        (await webhookStore.read({ program: principal.name })) ?? {};
      const hook = { program: principal.name, id, since, url, events: [...new Set(events)].join(" ") };
      const testEvent = { type: "webhook.test", timestamp: toIsoTime(now()), data: {} };
      if ((await postEvent(hook, `test_${generateSecret().slice(0, 8)}`, testEvent)) === 0)
        throw new AttestryError("POLICY_FORBIDDEN", `${host} does not answer. Start its receiver, then subscribe.`);
      const facts = { name: principal.name, host };
      await access.actions.perform(principal, {
        action: "webhook-set",
        facts,
        ...(await webhookStore.preparePut(hook)),
      });
      if (retries.get(id)?.dueAt !== Number.POSITIVE_INFINITY) retries.delete(id);
      sender.wake(0);
      return describe(principal.name);
    },
    describe,
    unsubscribe,
    wake: () => sender.wake(100),
    async close() {
      abortController.abort();
      await sender.close();
    },
  };
}
