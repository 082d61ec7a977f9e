/** Reads and writes feeds, nights and alarms. Each change is an administrative action. */
import { createCipheriv, createDecipheriv, hash, randomBytes } from "node:crypto";
import { decodeHex } from "@attestry/core";
import type { FeedAlarm, FeedLine, FeedNight } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import type { AccessControl } from "../../../access/access-control.ts";
import type { ActionFacts, ActionName } from "../../../access/action-event.ts";
import { createLocalPrincipal, type Principal } from "../../../access/roles.ts";
import { createDerivedStore, type RowChange } from "../../../log/state/derived-collection.ts";
import { createSealedStore } from "../../../log/state/sealed-collection.ts";
import type { FeedDefinition } from "../model/feed-definition.ts";
import type { ItemToWrite } from "../model/feed-target.ts";
import { alarmRows, detailRows, feedRows, nightRows } from "./feed-collections.ts";

export interface StoredFeed {
  readonly name: string;
  readonly target: FeedDefinition["target"];
  /**
   * The definition that was approved when the newest one was proposed, and the newest definition. Empty if the feed is
   * stopped.
   */
  readonly definitions: readonly FeedDefinition[];
  /** ISO 8601. */
  readonly proposedAt: string;
  /**
   * For cases: the identities of whoever proposed the newest definition. `approvedHash` names the definition that a
   * custodian has approved.
   */
  readonly proposedBy?: readonly string[];
  readonly approvedHash?: string | undefined;
}

export interface StoredNight extends FeedNight {
  /** The size of the log when it was first started. It orders nights. */
  readonly startSize: number;
  /** The hash of the definition that it was read by. */
  readonly definition: string;
  /** Of an export in a folder. */
  readonly signature?: string | undefined;
  /** A keyed hash of all its records and files. */
  readonly digest?: string;
  /** The hash of the cache that it has left. */
  readonly cache?: string;
}

export interface StoredAlarm
  extends Pick<FeedAlarm, "id" | "kind" | "state" | "night" | "raisedAt" | "count" | "decided"> {
  /** A keyed hash of the difference, by which it is known when it returns. */
  readonly difference: string;
  /** The sizes of the log when it was raised, and decided. */
  readonly raisedSize: number;
  readonly decidedSize?: number;
}

export interface AlarmDetails {
  /** Undefined for an alarm that stands for many records. */
  readonly number?: string | undefined;
  /** Without values. */
  readonly differences: FeedAlarm["differences"];
  readonly lastSeenAt: string;
  /** The record's version when the difference was last seen. */
  readonly version?: string;
  /** Undefined once it is accepted, and if it must not be kept. */
  readonly item?: ItemToWrite | undefined;
  /** The item's `storedFiles`. It is kept longer than the item, so that the files can be erased with their record. */
  readonly storedFiles?: string | undefined;
  readonly obstacle?: FeedAlarm["obstacle"];
}

/**
 * Nights and alarms are listed as the log has them, so that no list reads a row for each. The other methods throw
 * UNAVAILABLE_MISMATCH for a row that was edited.
 */
export interface FeedStore {
  listFeeds(): Promise<StoredFeed[]>;
  putFeed(principal: Principal, feed: StoredFeed, action?: "feed-approved"): Promise<void>;
  /** Oldest first. */
  listNights(feed: string): Promise<StoredNight[]>;
  /** Compares the stored row with the log. Call it for each night that is shown. */
  checkNight(id: string): Promise<void>;
  putNight(feed: string, night: StoredNight, lines?: readonly FeedLine[]): Promise<void>;
  readLines(night: string): Promise<FeedLine[] | undefined>;
  /** Oldest first. */
  listAlarms(feed: string): Promise<StoredAlarm[]>;
  /** Compares the stored row with the log. Call it for each alarm that is shown. */
  checkAlarm(id: string): Promise<void>;
  /** @param principal who decides it */
  putAlarm(feed: string, alarm: StoredAlarm, principal?: Principal): Promise<void>;
  readAlarmDetails(alarm: string): Promise<AlarmDetails | undefined>;
  putAlarmDetails(alarm: string, details: AlarmDetails): Promise<void>;
  /** Returns a keyed hash function, in 64 hexadecimal digits. */
  loadHasher(): Promise<(text: string) => string>;
  readLogSize(): number;
}

export interface FeedStoreDeps {
  readonly access: Pick<AccessControl, "actions" | "sources">;
  /** A secret of the notary for that purpose, in 64 hexadecimal digits. */
  readonly deriveSecret: (purpose: string) => Promise<string>;
  readonly readLogSize: () => number;
}

/** The actor of what a feed does by itself. No token can have this name. */
export const feedPrincipal: Principal = createLocalPrincipal("notary (feeds)");

const cipherName = "aes-256-gcm";
const nonceBytes = 12;
const tagBytes = 16;

export function createFeedStore({ access, deriveSecret, readLogSize }: FeedStoreDeps): FeedStore {
  const feeds = createDerivedStore(feedRows, access.sources);
  const nights = createDerivedStore(nightRows, access.sources);
  const alarms = createDerivedStore(alarmRows, access.sources);
  const details = createSealedStore(detailRows, access.sources);
  // Two changes that build on the same state of a table would conflict.
  const writeLock = createLock();
  const loadKey = async (): Promise<Uint8Array> => decodeHex(await deriveSecret("feed details"));

  const perform = (actor: Principal, action: ActionName, facts: ActionFacts, prepare: () => Promise<RowChange>) =>
    writeLock.run(async () => access.actions.perform(actor, { action, facts, ...(await prepare()) }));

  async function readDetails<T>(id: string): Promise<T | undefined> {
    const [row] = await details.find({ id });
    if (row === undefined) return undefined;
    const bytes = Buffer.from(row.content, "base64");
    const decipher = createDecipheriv(cipherName, await loadKey(), bytes.subarray(0, nonceBytes));
    decipher.setAuthTag(bytes.subarray(-tagBytes));
    return JSON.parse(
      String(Buffer.concat([decipher.update(bytes.subarray(nonceBytes, -tagBytes)), decipher.final()])),
    );
  }

  async function putDetails(id: string, value: unknown): Promise<void> {
    const nonce = randomBytes(nonceBytes);
    const cipher = createCipheriv(cipherName, await loadKey(), nonce);
    const parts = [nonce, cipher.update(JSON.stringify(value)), cipher.final(), cipher.getAuthTag()];
    const row = { id, content: Buffer.concat(parts).toString("base64") };
    await writeLock.run(async () => {
      if ((await details.find({ id })).length > 0) return details.update(row);
      await details.remove({ id }); // one whose seal no longer counts
      await details.add(row);
    });
  }

  const parseSummaries = <T>(rows: readonly { feed: string; summary: string }[], feed: string): T[] =>
    rows.flatMap((row) => (row.feed === feed ? (JSON.parse(row.summary) as T) : []));

  return {
    readLogSize,
    listFeeds: async () => (await feeds.list()).map(({ name, definitions }) => ({ name, ...JSON.parse(definitions) })),
    putFeed(principal, { name, ...rest }, action) {
      const definition = rest.definitions.at(-1)?.hash;
      const prepare = () => feeds.preparePut({ name, definitions: JSON.stringify(rest) });
      return definition === undefined
        ? perform(principal, "feed-stopped", { feed: name }, prepare)
        : perform(principal, action ?? "feed-proposed", { feed: name, definition }, prepare);
    },
    listNights: async (feed) =>
      parseSummaries<StoredNight>(await nights.listLogged(), feed).sort((a, b) => a.startSize - b.startSize),
    checkNight: async (id) => void (await nights.read({ id })),
    async putNight(feed, night, lines) {
      const { id, state, counts } = night;
      if (lines !== undefined) await putDetails(id, lines);
      const prepare = () => nights.preparePut({ id, feed, summary: JSON.stringify(night) });
      if (state === "running") await perform(feedPrincipal, "feed-night-started", { feed, night: id }, prepare);
      else await perform(feedPrincipal, "feed-night-ended", { feed, night: id, state, ...counts }, prepare);
    },
    readLines: readDetails,
    listAlarms: async (feed) =>
      parseSummaries<StoredAlarm>(await alarms.listLogged(), feed).sort((a, b) => a.raisedSize - b.raisedSize),
    checkAlarm: async (id) => void (await alarms.read({ id })),
    putAlarm(feed, alarm, principal = feedPrincipal) {
      const { id, kind, state, decided } = alarm;
      const prepare = () => alarms.preparePut({ id, feed, summary: JSON.stringify(alarm) });
      return decided === undefined
        ? perform(principal, "feed-alarm-raised", { feed, alarm: id, kind }, prepare)
        : perform(principal, "feed-alarm-decided", { feed, alarm: id, state, reason: decided.reason }, prepare);
    },
    readAlarmDetails: readDetails,
    putAlarmDetails: putDetails,
    async loadHasher() {
      const secret = await deriveSecret("feed fingerprints");
      // SHA-512/256 cannot be extended, so a secret prefix is a key. An HMAC would cost three times as much for each row.
      return (text) => hash("sha512-256", secret + text);
    },
  };
}
