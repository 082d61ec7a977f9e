/** Reads and writes feeds, nights and alarms. Each change is an administrative action. */
import { hash } from "node:crypto";
import { AttestryError, decodeHex, decodeUtf8, encodeUtf8 } from "@attestry/core";
import type { FeedAlarm, FeedLine, FeedNight } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import {
  type ActionFacts,
  type ActionName,
  createLocalPrincipal,
  type Principal,
  type Role,
} from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { createDerivedStore, createSealedStore, type RowChange } from "@attestry/notary/internal/collections";
import { decrypt, encrypt } from "@attestry/platform/internal/keys";
import type { FeedDefinition } from "../model/feed-definition.ts";
import type { ItemToWrite } from "../model/feed-target.ts";
import { alarmRows, detailRows, feedRows, nightRows } from "./feed-collections.ts";
import { upgradeAlarm, upgradeNight } from "./upgrade-summaries.ts";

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

/** Names a list that is stored encrypted. */
export interface StoredPages {
  /** A keyed hash of the content. */
  readonly id: string;
  readonly count: number;
}

/** A part of a night's row. It names no record. */
export interface RefusalSummary {
  /** The size of the log when it was written. The largest marks the current one. */
  readonly logSize: number;
  readonly openCount: number;
  /** Whether an open entry names a folder or an archive. Those come first. */
  readonly hasUnread?: true;
  readonly entries?: StoredPages | undefined;
  readonly heldRows?: StoredPages | undefined;
  readonly flagged?: StoredPages | undefined;
  /** The pages before these, which a crash may have left. */
  readonly replaced?: readonly StoredPages[];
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
  /** A keyed hash of its tables alone. */
  readonly tablesDigest?: string | undefined;
  /** When its newest table was written, in milliseconds of Unix time. */
  readonly writtenAtMs?: number | undefined;
  /** When its oldest required table was written. */
  readonly completeAt: string;
  /** The key of its dated set of tables. */
  readonly set?: string | undefined;
  /** Its own folder or its date, by which it is known when the office writes it again. */
  readonly place?: string | undefined;
  /** What was open after it, less what was dismissed before the next night. Without it, the night's refused lines are open. */
  readonly refusals?: RefusalSummary | undefined;
  /** The hash of the cache that it has left. */
  readonly cache?: string;
  /** How many pages list the imported records that its export was the first to cover. */
  readonly foundPages?: number | undefined;
  /** By alarm, for the groups whose lists it has shortened: how many records are left. */
  readonly memberCounts?: Readonly<Record<string, number>> | undefined;
  /** The open and rejected groups whose differences its export had. */
  readonly groupIds?: readonly string[] | undefined;
  /** The `decidedSize` of the last accepted group that it knew of, and that had records left. */
  readonly lastDecidedSize?: number | undefined;
  /** True if the alarm's difference went away in this night, and false if it came back. */
  readonly goneByAlarm?: Readonly<Record<string, boolean>> | undefined;
}

export interface StoredAlarm
  extends Pick<FeedAlarm, "id" | "kind" | "state" | "night" | "raisedAt" | "count" | "decided"> {
  /** A keyed hash of the difference, by which it is known when it returns. */
  readonly difference: string;
  /** From `recordKeyOf`. An alarm may lack it: see `findRecordKey`. */
  readonly recordKey?: string;
  /** The export merely lacks something, as a truncated one would. */
  readonly isLoss: boolean;
  /** `isLoss` follows from the alarm's kind alone, so the row may have been marked as deleted instead. */
  readonly isLossGuessed?: true;
  /** It was rejected because it could not be accepted, so its record's image waits for a clerk. */
  readonly withholdsImage?: boolean;
  /** It is a group with a list of its members. A group may lack one: see `isListlessGroup`. */
  readonly hasMembers?: boolean;
  /** For a group: the office may have deleted, blacked out, hidden or ended what its members have. */
  readonly isWithdrawal?: boolean;
  /** For a group that one decision settles: a keyed hash of its members' pattern (`findPattern`). */
  readonly pattern?: string | undefined;
  /** For such a group: who has accepted it. The decision covers no record that is hidden from them. */
  readonly acceptedBy?: Pick<Principal, "kind" | "id" | "name" | "registerRoles"> & { readonly roles: readonly Role[] };
  /** The sizes of the log when it was raised, and decided. */
  readonly raisedSize: number;
  readonly decidedSize?: number;
}

/** Stands for a record in an alarm's row, which administrators can read. @param hashText from `FeedStore.loadHasher` */
export const recordKeyOf = (hashText: (text: string) => string, feed: string, number: string): string =>
  hashText(JSON.stringify(["record", feed, number])).slice(0, 32);

/** The ids of the details of a group's sample. Each is like those of a single alarm. */
export const listSampleIds = ({
  id,
  count = 0,
  hasMembers,
}: Pick<StoredAlarm, "id" | "count" | "hasMembers">): string[] =>
  Array.from({ length: hasMembers ? Math.min(count, sampleSize) : 0 }, (_, index) =>
    hash("sha256", `sample ${id} ${index}`).slice(0, 32),
  );

/** A record of a group, with a keyed hash of its difference. */
export type GroupMember = readonly [number: string, difference: string];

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
  /** As the log has them, even if a stored row was edited. */
  listLoggedFeeds(): Promise<StoredFeed[]>;
  /** Also finds a definition that was replaced, or whose feed is stopped. */
  findDefinition(hash: string): Promise<FeedDefinition | undefined>;
  putFeed(principal: Principal, feed: StoredFeed, action?: "feed-approved"): Promise<void>;
  /** Oldest first. */
  listNights(feed: string): Promise<StoredNight[]>;
  /** Compares the stored row with the log. Call it for each night that is shown. */
  checkNight(id: string): Promise<void>;
  putNight(feed: string, night: StoredNight, lines?: readonly FeedLine[]): Promise<void>;
  readLines(night: string): Promise<FeedLine[] | undefined>;
  /** A page of an encrypted list, such as a group's members. Undefined if it is lost. */
  readListPage<T>(list: string, page: number): Promise<T[] | undefined>;
  putListPage(list: string, page: number, items: readonly unknown[]): Promise<void>;
  /** Does nothing if the page has been removed. */
  updateListPage(list: string, page: number, items: readonly unknown[]): Promise<void>;
  removeListPage(list: string, page: number): Promise<void>;
  /** @param night with its `refusals` as they are afterwards */
  putDismissal(
    principal: Principal,
    feed: string,
    night: StoredNight,
    facts: { readonly refusal: string; readonly count: number; readonly reason: string },
  ): Promise<void>;
  /** @param night with its `refusals`, which now say that later exports may be lost */
  putRestoreNote(feed: string, night: StoredNight): Promise<void>;
  /** Leaves it to the feed's next night to say that exports may be lost. @param feed undefined for every feed */
  deferRestoreNote(feed: string | undefined): Promise<void>;
  /** The log's entry of the last `deferRestoreNote`. */
  findDeferredRestoreNote(feed: string): Promise<number | undefined>;
  /** Oldest first. */
  listAlarms(feed: string): Promise<StoredAlarm[]>;
  /** Grows whenever any notary raises or decides an alarm, or logs a night, which may shorten a group. */
  countAlarmChanges(): Promise<number>;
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

export const sampleSize = 5;

const listPageIdOf = (list: string, page: number): string => hash("sha256", `${list} ${page}`).slice(0, 32);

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
    const plaintext = decrypt(await loadKey(), Buffer.from(row.content, "base64"));
    if (plaintext === undefined)
      throw new AttestryError("UNAVAILABLE_MISMATCH", "A feed's details cannot be decrypted.");
    return JSON.parse(decodeUtf8(plaintext));
  }

  async function toRow(id: string, value: unknown): Promise<{ id: string; content: string }> {
    const content = encrypt(await loadKey(), encodeUtf8(JSON.stringify(value)));
    return { id, content: Buffer.from(content).toString("base64") };
  }

  const prepareNight = (feed: string, night: StoredNight) => () =>
    nights.preparePut({ id: night.id, feed, summary: JSON.stringify(night) });

  async function putDetails(id: string, value: unknown): Promise<void> {
    const row = await toRow(id, value);
    await writeLock.run(async () => {
      if ((await details.find({ id })).length > 0) return details.update(row);
      await details.remove({ id }); // one whose seal no longer counts
      await details.add(row);
    });
  }

  const parseSummaries = <T>(rows: readonly { feed: string; summary: string }[], feed: string): T[] =>
    rows.flatMap((row) => (row.feed === feed ? (JSON.parse(row.summary) as T) : []));

  const toFeed = ({ name, definitions }: { name: string; definitions: string }): StoredFeed => ({
    name,
    ...JSON.parse(definitions),
  });

  return {
    readLogSize,
    listFeeds: async () => (await feeds.list()).map(toFeed),
    listLoggedFeeds: async () => (await feeds.listLogged()).map(toFeed),
    async findDefinition(wanted) {
      const findIn = (rows: readonly { readonly definitions?: string }[]) =>
        rows
          .flatMap(({ definitions }) => (definitions ? (JSON.parse(definitions) as StoredFeed).definitions : []))
          .find((definition) => definition.hash === wanted);
      const current = findIn(await feeds.listLogged());
      if (current !== undefined) return current;
      const actions = await access.actions.listAll();
      const known = "knownItems" in actions ? actions.knownItems : actions;
      return findIn(known.flatMap((action) => feedRows.rowsWrittenBy?.(action) ?? []));
    },
    putFeed(principal, { name, ...rest }, action) {
      const definition = rest.definitions.at(-1)?.hash;
      const prepare = () => feeds.preparePut({ name, definitions: JSON.stringify(rest) });
      return definition === undefined
        ? perform(principal, "feed-stopped", { feed: name }, prepare)
        : perform(principal, action ?? "feed-proposed", { feed: name, definition }, prepare);
    },
    listNights: async (feed) =>
      parseSummaries<StoredNight>(await nights.listLogged(), feed)
        .map(upgradeNight)
        .sort((a, b) => a.startSize - b.startSize),
    checkNight: async (id) => void (await nights.read({ id })),
    async putNight(feed, night, lines) {
      const { id, state, counts } = night;
      if (lines !== undefined) await putDetails(id, lines);
      const prepare = prepareNight(feed, night);
      if (state === "running") await perform(feedPrincipal, "feed-night-started", { feed, night: id }, prepare);
      else await perform(feedPrincipal, "feed-night-ended", { feed, night: id, state, ...counts }, prepare);
    },
    readLines: readDetails,
    readListPage: (list, page) => readDetails(listPageIdOf(list, page)),
    putListPage: (list, page, items) => putDetails(listPageIdOf(list, page), items),
    updateListPage: (list, page, items) =>
      writeLock.run(async () => details.update(await toRow(listPageIdOf(list, page), items))),
    removeListPage: (list, page) =>
      writeLock.run(async () => void (await details.remove({ id: listPageIdOf(list, page) }))),
    putDismissal: (principal, feed, night, facts) =>
      perform(principal, "feed-refusals-dismissed", { feed, ...facts }, prepareNight(feed, night)),
    putRestoreNote: (feed, night) =>
      perform(feedPrincipal, "feed-restore-noted", { feed, night: night.id }, prepareNight(feed, night)),
    deferRestoreNote: (feed) =>
      access.actions.record(feedPrincipal, "feed-restore-noted", feed === undefined ? {} : { feed }),
    async findDeferredRestoreNote(feed) {
      const { actions } = await access.sources.readHistory();
      const proposal = actions.findIndex(({ action, facts }) => action === "feed-proposed" && facts["feed"] === feed);
      return actions.findLast(
        ({ action, facts }, index) =>
          action === "feed-restore-noted" &&
          !("night" in facts) &&
          ("feed" in facts ? facts["feed"] === feed : index > proposal),
      )?.entryIndex;
    },
    listAlarms: async (feed) =>
      parseSummaries<StoredAlarm>(await alarms.listLogged(), feed)
        .map(upgradeAlarm)
        .sort((a, b) => a.raisedSize - b.raisedSize),
    countAlarmChanges: async () => (await alarms.countChanges()) + (await nights.countChanges()),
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
