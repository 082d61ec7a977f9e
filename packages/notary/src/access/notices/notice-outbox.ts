/**
 * The queue of outgoing notices. Notices with one subject and recipient are bundled into one message, stored on the
 * disk, and sent again until the receiver accepts them. A crash can repeat a message; it does not lose one.
 */

import { startOutbox } from "@attestry/core/internal/outbox";
import { v } from "@attestry/core/internal/schema";
import { msPerDay } from "@attestry/core/internal/units";
import { backOff } from "@attestry/core/retry";
import { createJsonSaver, readSavedJson } from "@attestry/platform/internal/system";
import { LRUCache } from "lru-cache";
import type { Logger } from "pino";
import type { NoticeChannel, NoticeMessage } from "./notice-channels.ts";

/** The outbox's delays, in milliseconds. */
export interface OutboxDelays {
  /** The delay from a bundle's first notice until it is sent. */
  readonly gatherDelayMs: number;
  /**
   * The minimum time between two bundles with the same subject and recipient; also the longest wait between attempts.
   */
  readonly minIntervalMs: number;
  /** The delay after the first failure; it doubles with each further failure. */
  readonly retryDelayMs: number;
}

export interface NoticeBundle extends NoticeMessage {
  readonly channel: NoticeChannel;
  /** When the bundle's first notice came, in milliseconds of Unix time. */
  readonly since: number;
  /** Why the last attempt failed. */
  readonly problem?: string;
}

export interface NoticeOutbox {
  /** Resolves when the notice is on the disk. Never rejects. */
  add(channel: NoticeChannel, message: NoticeMessage): Promise<void>;
  /**
   * Takes over the notices that another notary could not deliver, except lines that were already queued here. Resolves
   * when they are on the disk.
   */
  takeOver(bundles: readonly NoticeBundle[]): Promise<void>;
  listPending(): NoticeBundle[];
  /** Does not wait for a delivery that is under way: it is repeated after the next start. */
  close(): Promise<void>;
}

export interface NoticeOutboxDeps {
  readonly path: string;
  readonly delays?: OutboxDelays | undefined;
  readonly logger: Pick<Logger, "error">;
  deliver(channel: NoticeChannel, message: NoticeMessage): Promise<void>;
}

const defaultDelays: OutboxDelays = { gatherDelayMs: 10_000, minIntervalMs: 600_000, retryDelayMs: 5000 };
const maxLines = 100;
const maxLineLength = 500;
const maxRecentLines = 10_000;
/** Limits on bundles for recipients other than the people on duty: their number, and their age. */
const otherRecipientLimits = { maxCount: 1000, maxAgeMs: 3 * msPerDay };

const textSchema = v.string();
const outboxFileSchema = v.array(
  v.object({
    channel: v.picklist(["mail", "webhook"]),
    subject: textSchema,
    lines: v.array(textSchema),
    more: v.number(),
    advice: textSchema,
    to: v.exactOptional(textSchema),
    isForDuty: v.exactOptional(v.boolean()),
    since: v.number(),
    problem: v.exactOptional(textSchema),
  }),
);

/** Reads the waiting bundles from an outbox's file. */
export const readOutbox = (path: string): NoticeBundle[] => readSavedJson<NoticeBundle[]>(path, outboxFileSchema) ?? [];

const keyOf = ({ channel, subject, to }: NoticeBundle): string => JSON.stringify([channel, subject, to]);

function mergeBundles(first: NoticeBundle, next: NoticeBundle | undefined): NoticeBundle {
  const lines = [...first.lines, ...(next?.lines ?? [])];
  const more = first.more + (next?.more ?? 0) + Math.max(0, lines.length - maxLines);
  return { ...first, lines: lines.slice(0, maxLines), more };
}

/** The bundles of one key: at most one that is being sent, and one that gathers. */
interface BundleQueue {
  sending?: NoticeBundle | undefined;
  gathering?: NoticeBundle | undefined;
  failures: number;
  /** When the queue is looked at next, by the monotonic clock; infinite while a bundle is being sent. */
  dueAt: number;
}

export function loadNoticeOutbox({ path, delays = defaultDelays, logger, deliver }: NoticeOutboxDeps): NoticeOutbox {
  const queues = new Map<string, BundleQueue>();
  const listPending = (): NoticeBundle[] =>
    [...queues.values()].flatMap(({ sending, gathering }) =>
      sending ? mergeBundles(sending, gathering) : (gathering ?? []),
    );
  const save = createJsonSaver(path, listPending, logger);
  let lastSave: Promise<void> = Promise.resolve();
  let isClosed = false;
  /** Recently queued lines, each prefixed with its bundle's key, so that `adopt` can skip them. */
  const recentLines = new LRUCache<string, true>({ max: maxRecentLines });

  const store = {
    takeDueItems: () => [...queues].filter(([, { dueAt }]) => dueAt <= performance.now()),
    nextDueInMs: () => Math.min(...[...queues.values()].map(({ dueAt }) => dueAt)) - performance.now(),
  };
  const sender = startOutbox(store, send, { name: "sending notices", concurrency: Number.POSITIVE_INFINITY });

  function enqueue(bundle: NoticeBundle): void {
    const key = keyOf(bundle);
    for (const line of bundle.lines) recentLines.set(key + line, true);
    const queue = queues.get(key) ?? { failures: 0, dueAt: performance.now() + delays.gatherDelayMs };
    sender.wake(delays.gatherDelayMs);
    queues.set(key, queue);
    queue.gathering = queue.gathering ? mergeBundles(queue.gathering, bundle) : mergeBundles(bundle, undefined);
  }

  async function send([key, queue]: [string, BundleQueue]): Promise<void> {
    queue.dueAt = Number.POSITIVE_INFINITY;
    const bundle = queue.gathering;
    if (bundle === undefined) return void queues.delete(key);
    [queue.sending, queue.gathering] = [bundle, undefined];
    const problem = await deliver(bundle.channel, bundle).then(
      () => undefined,
      ({ message }: Error) => message,
    );
    if (isClosed) return;
    queue.sending = undefined;
    queue.failures = problem === undefined ? 0 : queue.failures + 1;
    if (problem !== undefined) {
      const isGivenUp = bundle.to !== undefined && Date.now() - bundle.since > otherRecipientLimits.maxAgeMs;
      logger.error({ channel: bundle.channel, problem, isGivenUp }, "a notice could not be sent");
      if (!isGivenUp) queue.gathering = mergeBundles({ ...bundle, problem }, queue.gathering);
    }
    queue.dueAt =
      performance.now() +
      (problem === undefined
        ? delays.minIntervalMs
        : backOff(queue.failures, delays.retryDelayMs, delays.minIntervalMs));
    lastSave = save();
  }

  for (const bundle of readOutbox(path)) enqueue(bundle);
  return {
    async add(channel, message) {
      const lines = message.lines.map((line) => line.slice(0, maxLineLength));
      const bundle = { ...message, lines, channel, since: Date.now() };
      if (isClosed) return;
      if (message.to !== undefined && queues.size >= otherRecipientLimits.maxCount && !queues.has(keyOf(bundle)))
        return logger.error({ channel }, "a notice was dropped: too many are waiting");
      enqueue(bundle);
      lastSave = save();
      return lastSave;
    },
    async takeOver(bundles) {
      if (isClosed || bundles.length === 0) return;
      for (const bundle of bundles) {
        const lines = bundle.lines.filter((line) => !recentLines.has(keyOf(bundle) + line));
        if (lines.length > 0) enqueue({ ...bundle, lines });
      }
      lastSave = save();
      return lastSave;
    },
    listPending,
    async close() {
      isClosed = true;
      void sender.close();
      await lastSave;
    },
  };
}
