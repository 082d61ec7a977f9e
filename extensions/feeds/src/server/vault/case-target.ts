/** The vault's cases as a feed's target: each row's files become an exhibit (docs/format/feed.md, "Cases"). */
import { AttestryError, decodeHex } from "@attestry/core";
import type { FeedRefusal } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { dayFormatOf } from "@attestry/intake/feed";
import { can, labelOf } from "@attestry/notary/internal/access";
import { type AccessControl, listLoggedPeople } from "@attestry/notary/internal/access-store";
import { inChunks, yieldToRequests } from "@attestry/platform/internal/system";
import type { Actor, Vault } from "@attestry/vault/internal/vault";
import type { FeedItem, FeedTarget, ItemToWrite, StoreResult } from "../model/feed-target.ts";
import { type FeedStore, feedPrincipal } from "../store/feed-store.ts";
import { compareRecording, hashFileList } from "./compare-recording.ts";
import { fileBeside, fileRecording } from "./file-recording.ts";
import { createFollowedRecordings, type FollowedRecording, type RecordingState } from "./followed-recordings.ts";
import { checkCaseMapping, findRecordClass, parseRecordingValues, type TimeFormat } from "./recording-values.ts";
import { hasAllContent, listMainFiles, type StoreRequest, storeRecordings } from "./store-recordings.ts";
import { createCopyReader, encodeTrailer, eraseCopies } from "./unaccepted-copies.ts";

export interface CaseTargetDeps {
  readonly vault: Vault;
  readonly access: Pick<AccessControl, "sources" | "notaryIssuer">;
  readonly store: FeedStore;
  readonly timeZone: string | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  isRegister(name: string): boolean;
}

/**
 * How many versions of a recording are remembered. An export that returns to an older version is judged like any other
 * change.
 */
const maxVersions = 20;
/** This many exhibits are filed at once, so that they share the log's writes. */
const groupSize = 32;

export function createCaseTarget(feed: string, deps: CaseTargetDeps): FeedTarget {
  const { vault, access, store, timeZone, now } = deps;
  const issuer = access.notaryIssuer;
  const loadSecret = async () => decodeHex((await store.loadHasher())("the facts of feeds for cases"));
  const recordings = createFollowedRecordings(feed, { vault, issuer, loadSecret });
  const readFeed = async () => (await store.listFeeds()).find(({ name }) => name === feed);
  const actorFor = (purpose: string, who = feedPrincipal.name): Actor => ({
    who,
    purpose: `${purpose} (feed ${feed})`,
  });
  const takingActor = actorFor("taken from the office's own system");

  async function readTimeFormat(): Promise<TimeFormat> {
    const { definitions = [], approvedHash } = (await readFeed()) ?? {};
    const approved = definitions.find(({ hash }) => hash === approvedHash);
    return { dayFormat: dayFormatOf(approved?.mapping), timeZone };
  }

  const hasOwnStaff = async (caseNumber: string): Promise<boolean> =>
    (await listLoggedPeople(access.sources)).some(
      ({ roles, left_at }) => left_at === null && roles.split(" ").some((role) => role.endsWith(`:${caseNumber}`)),
    );

  /** `storedFiles` has the objects' ids, with spaces between them. */
  async function storeObjects(request: Omit<StoreRequest, "feed">): Promise<StoreResult> {
    const hashText = await store.loadHasher();
    const objects = await storeRecordings({ vault, issuer, hashText, now }, { ...request, feed });
    const isErased = objects.some(({ state }) => state === "erased");
    // An acceptance that was cut off has stored the exhibits, and has erased their copies.
    if (isErased && !(request.trailer !== undefined && (await hasAllContent(vault, request.item.files))))
      return { refusal: { code: "erased" } };
    return { storedFiles: objects.map(({ id }) => id).join(" ") };
  }

  const storeExhibits = (item: FeedItem, read: StoreRequest["read"], actor: Actor) =>
    storeObjects({ item, read, actor, recordClass: findRecordClass(vault.recordClasses(), item.record.fields ?? {}) });

  /** The exhibits that these objects are, without sidecars and what is erased. */
  async function listExhibitIds(objectIds: readonly string[]): Promise<string[]> {
    const exhibits = await Array.fromAsync(objectIds, (id) => vault.readExhibit(id));
    return [...new Set(exhibits.flatMap(({ object }) => (object.state === "whole" ? object.id : [])))];
  }

  /** The feed's own state is written last, so that whatever a crash has cut off is done again. */
  async function write(
    item: ItemToWrite,
    previous: FollowedRecording | undefined,
    actor: Actor,
    writtenAs: RecordingState["writtenAs"],
  ): Promise<FeedRefusal | undefined> {
    const newIds = item.storedFiles?.split(" ") ?? [];
    const objectId = newIds[0] ?? previous?.object.id;
    if (objectId === undefined) return { code: "file_missing" };
    if ((await vault.readObject(objectId)).state === "erased") return { code: "erased" };
    const {
      values: before = {},
      versions = [],
      objectIds = previous ? [previous.object.id] : [],
    } = previous?.state ?? {};
    const { values: after, refusal } = item.isRemoved
      ? { values: before }
      : parseRecordingValues(item, await readTimeFormat());
    if (refusal !== undefined) return refusal;
    for (const id of await listExhibitIds(objectIds)) await fileRecording(vault, id, { before, after }, actor);
    const { case: _case, ...description } = after;
    for (const id of await listExhibitIds(newIds.filter((newId) => !objectIds.includes(newId)))) {
      await fileRecording(vault, id, { before: {}, after: previous === undefined ? after : description }, actor);
      if (previous !== undefined) await fileBeside(vault, id, previous.object.id, actor);
    }
    const files = item.files.length > 0 ? hashFileList(item) : (versions.at(-1)?.files ?? "");
    const isFileLost =
      item.files.length === 0 && !item.isRemoved && (item.isImageWithheld || previous?.state?.isFileLost);
    const state = {
      number: item.record.number,
      values: after,
      objectIds: [...new Set([...objectIds, ...newIds])],
      versions: [...versions, { row: item.fingerprint, files }].slice(-maxVersions),
      isRemoved: item.isRemoved,
      ...(isFileLost && { isFileLost }),
      writtenAs,
    };
    await recordings.write(objectId, state, previous);
    return undefined;
  }

  return {
    async propose({ mapping }, announce) {
      if (deps.isRegister(feed))
        throw new AttestryError(
          "MALFORMED_REQUEST",
          `"${feed}" is a register's name. Choose another, such as "cases".`,
        );
      checkCaseMapping(mapping);
      await announce();
    },
    readApproval: async ({ hash }) =>
      (await readFeed())?.approvedHash === hash ? { isApproved: true } : { isApproved: false, proposal: hash },
    listNumbers: recordings.listNumbers,
    async compare(items) {
      const comparisonDeps = { vault, timeFormat: await readTimeFormat(), hasOwnStaff };
      return Array.fromAsync(items, async (item) => {
        await yieldToRequests();
        return compareRecording(comparisonDeps, item, await recordings.read(item.record.number));
      });
    },
    async storeFiles(item, read) {
      if (listMainFiles(item.files).some(({ size }) => size === 0))
        return { refusal: { code: "file_unreadable", detail: "The file is empty." } };
      const followed = await recordings.read(item.record.number);
      if (followed === undefined) return storeExhibits(item, read, takingActor);
      const trailer = encodeTrailer((await store.loadHasher())(`the trailer of a swap after ${followed.entryIndex}`));
      const actor = actorFor("a copy of what has replaced an earlier file in the office's own system");
      return storeObjects({ item, read, actor, trailer, recordClass: undefined });
    },
    async add(items) {
      const refusals: (FeedRefusal | undefined)[] = [];
      for await (const group of inChunks(items, groupSize)) {
        const writes = group.map((item) => write(item, undefined, takingActor, "added"));
        // All are awaited first, so that none still runs when the night has ended with another's error.
        await Promise.allSettled(writes); // harmless: awaited elsewhere
        refusals.push(...(await Promise.all(writes)));
      }
      return refusals;
    },
    async change({ item, version, acceptedBy }) {
      const previous = await recordings.read(item.record.number);
      if (String(previous?.version) !== version) return { code: "rules", detail: "The feed has changed it meanwhile." };
      if (acceptedBy === undefined)
        return write(item, previous, actorFor("corrected in the office's own system"), "corrected");
      const actor = actorFor("accepted a change in the office's own system", labelOf(acceptedBy));
      const copyIds = item.storedFiles?.split(" ");
      if (copyIds === undefined) return write(item, previous, actor, undefined);
      const stored = await storeExhibits(item, createCopyReader(vault, item.files, copyIds, actor), actor).catch(
        fallbackIf(hasCode("POLICY_ERASED"), { refusal: { code: "erased" } } as const),
      );
      if (stored.refusal !== undefined) return stored.refusal;
      await eraseCopies(vault, copyIds, actor);
      return write({ ...item, storedFiles: stored.storedFiles }, previous, actor, undefined);
    },
    readInsights: async (principal, numbers) => numbers.map(() => (can(principal, "object:read") ? "values" : "none")),
    mayDecide: (principal) => can(principal, "object:classify"),
  };
}
