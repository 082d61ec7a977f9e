/** What was last seen of each channel for notices. It is kept in a file, so that it outlasts a restart. */
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { v } from "@attestry/core/internal/schema";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { createJsonSaver, readSavedJson } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { NoticeChannel, NoticeConfig } from "./notice-config.ts";

/** All times are in milliseconds of Unix time. */
export interface DeliveryFailure {
  readonly since: number;
  readonly at: number;
  readonly problem: string;
}

export interface ChannelRecord {
  /** Whom the two times are about: see `hashReceivers`. */
  readonly receiversHash?: string;
  /** When a notice was last accepted for the people on duty. */
  readonly lastAcceptedAt?: number;
  /** When the mail server last took a login, with or without a mail. */
  readonly lastConnectedAt?: number;
  /** The oldest failure that has not ended. */
  readonly failure?: DeliveryFailure;
}

export type DeliveryRecord = Readonly<Record<NoticeChannel, ChannelRecord>>;

/**
 * Only a success in the same scope ends a failure. `connection`: reaching the server and logging in. `sending`: handing
 * it a message. `public`: recipients outside the agency. `to:…`: one of the people on duty.
 */
export type FailureScope = "connection" | "sending" | "public" | `to:${string}`;

export interface DeliveryRecorder {
  get(): DeliveryRecord;
  /** Forgets the successes of each channel whose receivers have changed. */
  setReceivers(config: NoticeConfig): void;
  noteSuccess(channel: NoticeChannel, time: "lastAcceptedAt" | "lastConnectedAt"): void;
  /** Takes over what another notary of the database has had accepted for the same receivers. */
  adoptSuccesses(other: DeliveryRecord): void;
  noteFailure(channel: NoticeChannel, scope: FailureScope, problem: string): void;
  endFailures(channel: NoticeChannel, hasEnded: (scope: string) => boolean): void;
  /** Resolves when the record is on the disk. Never rejects. */
  flush(): Promise<void>;
  /** Flushes, and writes nothing after that. */
  close(): Promise<void>;
}

interface StoredChannel extends Omit<ChannelRecord, "failure"> {
  readonly failures: Readonly<Record<string, DeliveryFailure>>;
}

type StoredRecord = Record<NoticeChannel, StoredChannel>;

const channelSchema = v.object({
  receiversHash: v.exactOptional(v.string()),
  lastAcceptedAt: v.exactOptional(v.number()),
  lastConnectedAt: v.exactOptional(v.number()),
  failures: v.record(v.string(), v.object({ since: v.number(), at: v.number(), problem: v.string() })),
});
const recordSchema = v.object({ mail: channelSchema, webhook: channelSchema });

const readStored = (path: string): StoredRecord =>
  readSavedJson<StoredRecord>(path, recordSchema) ?? { mail: { failures: {} }, webhook: { failures: {} } };

function summarize({ mail, webhook }: StoredRecord): DeliveryRecord {
  const toRecord = ({ failures, ...times }: StoredChannel): ChannelRecord => {
    const [failure] = Object.values(failures).sort((first, second) => first.since - second.since);
    return { ...times, ...(failure && { failure }) };
  };
  return { mail: toRecord(mail), webhook: toRecord(webhook) };
}

/** Stands for where a channel's notices go, without a webhook's secret. Undefined if the channel is not set up. */
export function hashReceivers({ mail, webhook }: NoticeConfig, channel: NoticeChannel): string | undefined {
  const receivers = channel === "mail" ? mail && [mail.host, mail.from, mail.to.toSorted()] : webhook?.href;
  return receivers && encodeHex(sha256(encodeUtf8(JSON.stringify(receivers))));
}

export function readDeliveryRecord({ deliveries }: Pick<DataFolder, "deliveries">): DeliveryRecord {
  return summarize(readStored(deliveries));
}

export function loadDeliveryRecorder(
  path: string,
  nowMs: () => number,
  logger: Pick<Logger, "error">,
): DeliveryRecorder {
  const stored = readStored(path);
  const save = createJsonSaver(path, () => stored, logger);
  let lastSave: Promise<void> = Promise.resolve();
  let isClosed = false;
  const update = (channel: NoticeChannel, change: Partial<StoredChannel>): void => {
    stored[channel] = { ...stored[channel], ...change };
    if (!isClosed) lastSave = save();
  };
  return {
    get: () => summarize(stored),
    setReceivers(config) {
      for (const channel of ["mail", "webhook"] as const) {
        const receiversHash = hashReceivers(config, channel);
        if (receiversHash === stored[channel].receiversHash) continue;
        stored[channel] = { failures: stored[channel].failures };
        update(channel, receiversHash === undefined ? {} : { receiversHash });
      }
    },
    noteSuccess: (channel, time) => update(channel, { [time]: nowMs() }),
    adoptSuccesses(other) {
      for (const channel of ["mail", "webhook"] as const) {
        const { receiversHash, lastAcceptedAt = 0 } = other[channel];
        if (receiversHash === stored[channel].receiversHash && lastAcceptedAt > (stored[channel].lastAcceptedAt ?? 0))
          update(channel, { lastAcceptedAt });
      }
    },
    noteFailure(channel, scope, problem) {
      const { failures } = stored[channel];
      const at = nowMs();
      update(channel, { failures: { ...failures, [scope]: { since: failures[scope]?.since ?? at, at, problem } } });
    },
    endFailures(channel, hasEnded) {
      const failures = Object.entries(stored[channel].failures);
      const remaining = failures.filter(([scope]) => !hasEnded(scope));
      if (remaining.length < failures.length) update(channel, { failures: Object.fromEntries(remaining) });
    },
    flush: () => lastSave,
    close() {
      isClosed = true;
      return lastSave;
    },
  };
}
